import { ArrowUpOutlined, DeleteOutlined } from "@ant-design/icons";
import { Alert, Button, Checkbox, Form, Input, Modal, Select } from "antd";
import type { ReactNode } from "react";
import type { Schemas } from "../api/client";
import { InputNumber } from "../common/InputNumber";
import { SubmitOnEnter } from "../common/SubmitOnEnter";
import { useWords } from "../common/Words";

type Definition = Schemas["SwitchDefinition"];

interface Props {
  edited: Schemas["Switch"] | undefined;
  /** Names of the switches that exist: a new switch must not replace one. */
  taken: string[];
  busy: boolean;
  error: Error | null;
  onSave: (name: string, definition: Definition) => void;
  onClose: () => void;
}

const required = [{ required: true }];
const cards = <Select mode="tags" tokenSeparators={[",", "，", " "]} placeholder="eno3, eno4" notFoundContent={null} />;
const ruleChoices = {
  action: ["allow", "deny"],
  direction: ["in", "out"],
  protocol: ["any", "tcp", "udp", "icmp"],
} as const;

/** Adds a switch, or edits the given one with its port groups. */
export function SwitchDialog({ edited, taken, busy, error, onSave, onClose }: Props) {
  const words = useWords();
  const [form] = Form.useForm<Definition & { name: string }>();
  const free = async (_: unknown, name: string) => {
    if (!edited && taken.includes(name)) throw new Error(words.t("networks.taken"));
  };
  return (
    <Modal
      open
      width={960}
      title={edited?.name ?? words.t("networks.add")}
      okText={words.t("networks.apply")}
      confirmLoading={busy}
      onOk={form.submit}
      onCancel={onClose}
    >
      <Form
        form={form}
        layout="vertical"
        initialValues={{ name: edited?.name, bond: "active-backup", mtu: 1500, ...edited?.definition }}
        onFinish={({ name, ...typed }) => onSave(name, { ...typed, revision: edited?.definition.revision ?? 0 })}
      >
        <div className="net-fields">
          <Form.Item name="name" label={words.t("table.name")} rules={[...required, { validator: free }]}>
            <Input maxLength={11} disabled={edited !== undefined} />
          </Form.Item>
          <Form.Item name="uplinks" label={words.t("networks.uplinks")} rules={required}>
            {cards}
          </Form.Item>
          <Form.Item name="bond" label={words.t("networks.bond")}>
            <Select
              options={(["active-backup", "lacp"] as const).map((value) => ({
                value,
                label: words.t(`networks.${value}`),
              }))}
            />
          </Form.Item>
          <Form.Item name="mtu" label="MTU">
            <InputNumber precision={0} />
          </Form.Item>
        </div>
        <Rows name={["hostUplinks"]} add={words.t("networks.addHost")}>
          {(at) => (
            <div className="net-fields">
              <Form.Item name={[at, "host"]} label={words.t("networks.host")} rules={required}>
                <Input />
              </Form.Item>
              <Form.Item name={[at, "uplinks"]} label={words.t("networks.uplinks")} rules={required}>
                {cards}
              </Form.Item>
            </div>
          )}
        </Rows>
        <h3>{words.t("networks.portGroups")}</h3>
        <Rows name={["portGroups"]} add={words.t("networks.addPortGroup")} fresh={{ antiSpoofing: true }}>
          {(at) => <PortGroupFields group={at} />}
        </Rows>
        <SubmitOnEnter />
      </Form>
      <p className="muted">{words.t("networks.explained")}</p>
      {error ? <Alert type="error" showIcon message={error.message} /> : null}
    </Modal>
  );
}

function PortGroupFields({ group }: { group: number }) {
  const words = useWords();
  const form = Form.useFormInstance();
  const isTrunk = Boolean(Form.useWatch(["portGroups", group, "trunk"], form));
  // A trunk can have no anti-spoofing.
  const followTrunk = (trunk: string) => {
    if (Boolean(trunk) !== isTrunk) form.setFieldValue(["portGroups", group, "antiSpoofing"], !trunk);
  };
  return (
    <>
      <div className="net-fields">
        <Form.Item name={[group, "name"]} label={words.t("table.name")} rules={required}>
          <Input />
        </Form.Item>
        <Form.Item name={[group, "vlan"]} label="VLAN">
          <InputNumber precision={0} />
        </Form.Item>
        <Form.Item name={[group, "trunk"]} label={words.t("networks.trunk")}>
          <Input placeholder="10,20-29" onChange={(event) => followTrunk(event.target.value)} />
        </Form.Item>
        <Form.Item name={[group, "antiSpoofing"]} label={words.t("networks.antiSpoofing")} valuePropName="checked">
          <Checkbox disabled={isTrunk} />
        </Form.Item>
      </div>
      <Rows name={[group, "addresses"]} add={words.t("networks.addAddress")}>
        {(at) => (
          <div className="net-fields">
            {(["vm", "address"] as const).map((field) => (
              <Form.Item key={field} name={[at, field]} label={words.t(`networks.${field}`)} rules={required}>
                <Input />
              </Form.Item>
            ))}
          </div>
        )}
      </Rows>
      <Rows name={[group, "firewall"]} add={words.t("networks.addRule")}>
        {(at) => (
          <div className="net-fields">
            {(["action", "direction", "protocol"] as const).map((field) => (
              <Form.Item key={field} name={[at, field]} label={words.t(`networks.${field}`)} rules={required}>
                <Select options={ruleChoices[field].map((value) => ({ value, label: words.t(`networks.${value}`) }))} />
              </Form.Item>
            ))}
            {(["ports", "remote", "vm"] as const).map((field) => (
              <Form.Item key={field} name={[at, field]} label={words.t(`networks.${field}`)}>
                <Input placeholder={words.t("networks.any")} />
              </Form.Item>
            ))}
          </div>
        )}
      </Rows>
      <span className="muted">{words.t("networks.ruleOrder")}</span>
    </>
  );
}

/** A list of the form whose rows can be added, moved and removed. */
function Rows({
  name,
  add,
  fresh = {},
  children,
}: {
  name: (string | number)[];
  add: string;
  fresh?: object;
  children: (at: number) => ReactNode;
}) {
  const words = useWords();
  return (
    <Form.List name={name}>
      {(rows, list) => (
        <>
          {rows.map(({ key, name: at }) => (
            <div key={key} className="net-row">
              <div>{children(at)}</div>
              <Button
                type="text"
                aria-label={words.t("networks.up")}
                icon={<ArrowUpOutlined />}
                disabled={at === 0}
                onClick={() => list.move(at, at - 1)}
              />
              <Button
                type="text"
                aria-label={words.t("networks.remove")}
                icon={<DeleteOutlined />}
                onClick={() => list.remove(at)}
              />
            </div>
          ))}
          <Button type="link" onClick={() => list.add(fresh)}>
            {add}
          </Button>
        </>
      )}
    </Form.List>
  );
}
