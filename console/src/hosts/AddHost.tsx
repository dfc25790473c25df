import { LoadingOutlined } from "@ant-design/icons";
import { useQuery } from "@tanstack/react-query";
import { Link, useNavigate } from "@tanstack/react-router";
import { Alert, Button, Checkbox, Form, Input, Modal, Radio, Select } from "antd";
import { useState } from "react";
import { client, type Schemas, unwrap } from "../api/client";
import { useLive } from "../api/store";
import { FormDialog, required } from "../common/FormDialog";
import { nameProblem, nameRules } from "../common/names";
import { ShellLine } from "../common/ShellLine";
import { useWords } from "../common/Words";
import type { Cluster, Host } from "../model/types";
import { BmcFields, BmcLogin } from "./BmcForm";
import { bmcRequest, type TypedBmc, typedOf } from "./bmc";
import { AddressField, NetworkFields } from "./HostForms";
import { type JoinWish, joinCommand, joinLine } from "./joinLine";

// Keys for a host are given out only on the management node itself. So the console writes the lines, and watches.

const watchMillis = 3000;

/** `things` holds the cluster, where one is meant. */
export function AddHostDialog({ things: [cluster], onClose }: { things: readonly Cluster[]; onClose: () => void }) {
  const { clusters } = useLive();
  const [isByHand, setByHand] = useState(false);
  return isByHand ? (
    <RegisterDialog cluster={cluster ?? clusters[0]} onClose={onClose} />
  ) : (
    <JoinDialog cluster={(cluster ?? clusters[0])?.name} onByHand={() => setByHand(true)} onClose={onClose} />
  );
}

export function ReplaceDialog({ things, onClose }: { things: readonly Host[]; onClose: () => void }) {
  return <JoinDialog replaced={things[0]} onClose={onClose} />;
}

interface JoinProps {
  replaced?: Host;
  /** The name of the one that is proposed. */
  cluster?: string;
  onByHand?: () => void;
  onClose: () => void;
}

function JoinDialog({ replaced, cluster, onByHand, onClose }: JoinProps) {
  const { clusters } = useLive();
  const words = useWords();
  const [form] = Form.useForm<JoinWish>();
  const wish: JoinWish = Form.useWatch([], form) ?? {};
  const target = wish.cluster ?? cluster;
  const name = replaced?.name ?? wish.name;
  const line = name && nameProblem(name) ? undefined : joinLine({ ...wish, name }, !!replaced);
  const failing = (problem: (typed: string) => string | undefined) => [
    {
      validator: async (_: unknown, typed?: string) => {
        const found = typed && problem(typed);
        if (found) throw new Error(found);
      },
    },
  ];
  return (
    <Modal
      open
      width={640}
      style={{ top: 40 }}
      title={replaced ? words.t("addHost.replaceTitle", { name }) : words.t("addHost.title")}
      onCancel={onClose}
      footer={
        <>
          {onByHand ? <Button onClick={onByHand}>{words.t("addHost.byHand")}</Button> : null}
          <Button onClick={onClose}>{words.t("thing.close")}</Button>
        </>
      }
    >
      <Form
        form={form}
        name="join"
        layout="vertical"
        className="dialog-form"
        requiredMark={false}
        initialValues={{ bmcWay: "found", cluster }}
      >
        {replaced ? <Alert type="warning" showIcon title={words.t("addHost.replaceHelp")} /> : null}
        <h3>1. {words.t("addHost.ask")}</h3>
        <div className="muted">{words.t("addHost.askHelp")}</div>
        <ShellLine line="holdfast setup" />
        <Form.Item
          name="printed"
          label={words.t("addHost.printed")}
          rules={failing((typed) => (joinCommand(typed) ? undefined : words.t("addHost.printedWrong")))}
        >
          <Input autoComplete="off" placeholder="sh …/install.sh join … --code …" />
        </Form.Item>
        <h3>2. {words.t("addHost.describe")}</h3>
        {replaced ? null : (
          <Form.Item name="name" label={words.t("table.name")} rules={failing(nameProblem)}>
            <Input placeholder={words.t("addHost.nameHelp")} />
          </Form.Item>
        )}
        {replaced || clusters.length < 2 ? null : (
          <Form.Item name="cluster" label={words.t("thing.cluster")}>
            <Select options={clusters.map(({ name }) => ({ value: name }))} />
          </Form.Item>
        )}
        <Form.Item name="bmcWay" label={words.t("table.bmc")}>
          <Radio.Group
            options={[
              { value: "found", label: words.t("addHost.bmcFound") },
              { value: "typed", label: words.t("addHost.bmcTyped") },
              { value: "none", label: words.t("addHost.bmcNone") },
            ]}
          />
        </Form.Item>
        {wish.bmcWay === "typed" ? <BmcLogin password="elsewhere" /> : null}
        <h3>3. {words.t("addHost.type")}</h3>
        <p className="muted">{words.t(line ? "addHost.typeHelp" : "addHost.incomplete")}</p>
        {line ? <ShellLine line={line} /> : null}
        <Arrivals key={target} cluster={target} replaced={replaced} onOpen={onClose} />
      </Form>
    </Modal>
  );
}

/** The hosts that have come since the dialog was opened. */
function Arrivals({ replaced, cluster, onOpen }: Pick<JoinProps, "replaced" | "cluster"> & { onOpen: () => void }) {
  const words = useWords();
  const query = replaced ? { search: replaced.name } : { cluster };
  const { data: hosts, error } = useQuery({
    queryKey: ["arrivals", query],
    queryFn: async () => unwrap("hosts", await client.GET("/hosts", { params: { query } })).items,
    refetchInterval: watchMillis,
    // The person is in a terminal meanwhile.
    refetchIntervalInBackground: true,
    gcTime: 0,
  });
  const [before, setBefore] = useState<readonly Schemas["Host"][]>();
  if (hosts && !before) setBefore(hosts);
  const isNew = (host: Schemas["Host"]) =>
    replaced
      ? host.id === replaced.id && host.agent.state === "connected"
      : !!before && !before.some(({ id }) => id === host.id);
  const come = hosts?.filter(isNew) ?? [];
  if (error) return <Alert type="error" showIcon title={error.message} />;
  if (come.length === 0) {
    return <Alert role="status" type="info" showIcon icon={<LoadingOutlined />} title={words.t("addHost.waiting")} />;
  }
  return come.map(({ id, name, agent }) => (
    <Alert
      key={id}
      role="status"
      type={agent.state === "connected" ? "success" : "info"}
      showIcon
      title={words.t(agent.state === "connected" ? "addHost.joined" : "addHost.connecting", { name })}
      action={
        <Link to="/hosts/$hostName" params={{ hostName: name }} onClick={onOpen}>
          {words.t("addHost.open")}
        </Link>
      }
    />
  ));
}

/** The host's page then says how its agent gets its keys. */
function RegisterDialog({ cluster, onClose }: { cluster: Cluster | undefined; onClose: () => void }) {
  const words = useWords();
  const navigate = useNavigate();
  const { clusters } = useLive();
  const [hasBmc, setHasBmc] = useState(true);
  const save = async ({ bmc, ...host }: Omit<Schemas["NewHost"], "bmc"> & { bmc?: TypedBmc }) => {
    const body = { ...host, bmc: bmc && bmcRequest(bmc) };
    const { name } = unwrap("host", await client.POST("/hosts", { body }));
    void navigate({ to: "/hosts/$hostName", params: { hostName: name } });
    return words.t("addHost.registered", { name });
  };
  return (
    <FormDialog
      title={words.t("addHost.title")}
      okText={words.t("addHost.register")}
      width={640}
      initial={{ cluster: cluster?.id, bmc: typedOf(), networks: [] }}
      save={save}
      onClose={onClose}
    >
      <p className="muted">{words.t("addHost.byHandHelp")}</p>
      <div className="form-row">
        <Form.Item name="name" label={words.t("table.name")} rules={nameRules}>
          <Input />
        </Form.Item>
        <Form.Item name="cluster" label={words.t("thing.cluster")} rules={required}>
          <Select options={clusters.map(({ id, name }) => ({ value: id, label: name }))} />
        </Form.Item>
      </div>
      <AddressField />
      <p>
        <Checkbox checked={hasBmc} onChange={(change) => setHasBmc(change.target.checked)}>
          {words.t("table.bmc")}
        </Checkbox>
      </p>
      {hasBmc ? <BmcFields /> : null}
      <NetworkFields />
    </FormDialog>
  );
}
