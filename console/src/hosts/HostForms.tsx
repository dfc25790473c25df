import { DeleteOutlined } from "@ant-design/icons";
import { AutoComplete, Button, Form, Input, Select } from "antd";
import { useRef } from "react";
import { requireUnchanged } from "../api/edits";
import "./hosts.css";
import { useOutcome } from "../actions";
import { ApiError, client, type Schemas, succeed } from "../api/client";
import { useLive } from "../api/store";
import { FormDialog, required } from "../common/FormDialog";
import { nameRules } from "../common/names";
import { someNames } from "../common/someNames";
import { useWords } from "../common/Words";
import type { Host } from "../model/types";
import { BmcFields } from "./BmcForm";
import { bmcRequest, type TypedBmc, typedOf } from "./bmc";
import { loadHost, useHostOnce } from "./queries";

interface Props {
  things: readonly Host[];
  onClose: () => void;
}

async function change(host: Host, body: Schemas["HostChange"]): Promise<void> {
  succeed("host", await client.PATCH("/hosts/{host}", { params: { path: { host: host.id } }, body }));
}

function useTitle(action: string, hosts: readonly Host[]): string {
  const words = useWords();
  return words.t("hostDrain.title", { action: words.t(`hostAction.${action}`), names: someNames(hosts) });
}

export function NameDialog({ things, onClose }: Props) {
  const words = useWords();
  const host = things[0] as Host;
  const save = async (typed: { name: string; address: string }, { name, address }: Partial<typeof typed>) => {
    await change(host, { name, address: address?.trim() });
    return words.t("thing.saved", { name: typed.name });
  };
  return (
    <FormDialog title={useTitle("edit", things)} initial={host} save={save} onClose={onClose}>
      <Form.Item name="name" label={words.t("table.name")} extra={words.t("hostForm.cephName")} rules={nameRules}>
        <Input />
      </Form.Item>
      <AddressField />
    </FormDialog>
  );
}

export function AddressField() {
  const words = useWords();
  return (
    <Form.Item name="address" label={words.t("table.address")} extra={words.t("hostForm.addressHelp")} rules={required}>
      <Input />
    </Form.Item>
  );
}

export const RackDialog = (props: Props) => <PlaceDialog {...props} level="rack" />;
export const SiteDialog = (props: Props) => <PlaceDialog {...props} level="site" />;

function PlaceDialog({ things: hosts, onClose, level }: Props & { level: "rack" | "site" }) {
  const words = useWords();
  const outcome = useOutcome();
  const known = new Set(useLive().clusters.flatMap((cluster) => cluster[`${level}s`]));
  const save = async (typed: { rack?: string; site?: string }) =>
    void (await outcome.eachOfDialog(words.t(`hostAction.${level}`), hosts, (host) =>
      change(host, { [level]: (typed[level] ?? "").trim() }),
    ));
  return (
    <FormDialog
      title={useTitle(level, hosts)}
      initial={{ [level]: hosts[0]?.[level] ?? "" }}
      save={save}
      onClose={onClose}
    >
      <Form.Item name={level} label={words.t(`hostPage.${level}`)} extra={words.t(`hostForm.${level}Help`)}>
        <AutoComplete options={[...known].map((value) => ({ value }))} showSearch={{ filterOption: true }} />
      </Form.Item>
    </FormDialog>
  );
}

/** The manager tries the BMC before it answers. It refuses a wrong password, but stores a BMC that is silent. */
export function BmcDialog({ things, onClose }: Props) {
  const words = useWords();
  const host = things[0] as Host;
  const present = useHostOnce(host.id);
  // A silent BMC is stored, and the dialog stays open.
  const stored = useRef<Schemas["Host"]>(undefined);
  const save = async ({ bmc }: { bmc: TypedBmc }) => {
    requireUnchanged(stored.current ?? present.data, await loadHost(host.id), (of) => typedOf(of?.bmc));
    await change(host, { bmc: bmcRequest(bmc, present.data?.bmc) }).catch((error: unknown) => {
      const isRefused = error instanceof ApiError && error.problem?.field === "bmc.password" && error.status === 422;
      throw isRefused ? new Error(words.t("hostBmc.refused")) : error;
    });
    stored.current = await loadHost(host.id);
    const { power } = stored.current;
    // A BMC that stays as it was is not asked at once.
    if (power.state === "unknown") return words.t("thing.saved", { name: host.name });
    if (power.state !== "on" && power.state !== "off") throw new Error(words.t("hostBmc.silent"));
    return words.t("hostBmc.answers", { name: host.name, power: words.fact(power.state) });
  };
  return (
    <FormDialog
      title={useTitle("bmc", things)}
      okText={words.t("hostBmc.save")}
      width={640}
      initial={{ bmc: typedOf(present.data?.bmc) }}
      loading={present}
      save={save}
      onClose={onClose}
    >
      <p className="muted">{words.t("hostBmc.help")}</p>
      <BmcFields before={present.data?.bmc} />
    </FormDialog>
  );
}

const trimmed = (typed: string) => typed.trim();

export function NetworksDialog({ things, onClose }: Props) {
  const words = useWords();
  const host = things[0] as Host;
  const present = useHostOnce(host.id);
  const save = async ({ networks }: { networks: Schemas["HostNetwork"][] }) => {
    requireUnchanged(present.data, await loadHost(host.id), (of) => of?.networks);
    await change(host, { networks });
    return words.t("thing.saved", { name: host.name });
  };
  return (
    <FormDialog
      title={useTitle("networks", things)}
      width={640}
      initial={{ networks: present.data?.networks }}
      loading={present}
      save={save}
      onClose={onClose}
    >
      <NetworkFields />
    </FormDialog>
  );
}

/** The list `networks`. */
export function NetworkFields() {
  const words = useWords();
  return (
    <Form.List name="networks">
      {(rows, { add, remove }) => (
        <>
          <p className="muted">{words.t("hostForm.networksHelp")}</p>
          {rows.map(({ key, name }) => (
            <div key={key} className="host-network">
              <Form.Item name={[name, "name"]} label={words.t("hostForm.network")} rules={required} normalize={trimmed}>
                <Input />
              </Form.Item>
              <Form.Item
                name={[name, "bridge"]}
                label={words.t("hostPage.bridge")}
                rules={required}
                normalize={trimmed}
              >
                <Input />
              </Form.Item>
              <Form.Item name={[name, "uplinks"]} label={words.t("hostPage.uplinks")}>
                <Select mode="tags" open={false} suffixIcon={null} tokenSeparators={[",", "，", " "]} />
              </Form.Item>
              <Button
                type="text"
                icon={<DeleteOutlined />}
                aria-label={words.t("thing.remove")}
                onClick={() => remove(name)}
              />
            </div>
          ))}
          <p>
            <Button onClick={() => add({ uplinks: [] })}>{words.t("hostForm.addNetwork")}</Button>
          </p>
        </>
      )}
    </Form.List>
  );
}
