import { Alert, Checkbox, Form, Input, Modal, Select } from "antd";
import type { Schemas } from "../api/client";
import { InputNumber } from "../common/InputNumber";
import { SubmitOnEnter } from "../common/SubmitOnEnter";
import { useWords } from "../common/Words";

export const roles = ["management", "storage", "migration", "guest"] as const;

type Role = (typeof roles)[number];
type Profile = Schemas["NetworkProfile"];
type Typed = Pick<Profile, "bond" | "gateway"> & Record<Role, Schemas["ProfileNetwork"] & { used: boolean }>;

interface Props {
  edited: Profile;
  busy: boolean;
  error: Error | null;
  onSave: (profile: Profile) => void;
  onClose: () => void;
}

const required = [{ required: true }];

/** Edits the profile of a cluster's host networks. */
export function ProfileDialog({ edited, busy, error, onSave, onClose }: Props) {
  const words = useWords();
  const [form] = Form.useForm<Typed>();
  const networks = roles.map((role) => {
    const known = edited.networks.find((one) => one.role === role);
    return [role, { adapters: edited.networks[0]?.adapters, mtu: 1500, ...known, used: known !== undefined }];
  });
  const save = (typed: Typed) =>
    onSave({
      revision: edited.revision,
      bond: typed.bond,
      gateway: typed.gateway?.trim(),
      networks: roles
        .filter((role) => typed[role].used)
        .map((role) => {
          const { adapters, vlan, mtu, addresses } = typed[role];
          return { role, adapters, vlan: vlan ?? 0, mtu: mtu ?? 1500, addresses: addresses?.trim() ?? "" };
        }),
    });
  return (
    <Modal
      open
      width={960}
      title={words.t("hostNetworks.edit")}
      okText={words.t("networks.apply")}
      confirmLoading={busy}
      onOk={form.submit}
      onCancel={onClose}
    >
      <Form
        form={form}
        layout="vertical"
        initialValues={{ bond: edited.bond, gateway: edited.gateway, ...Object.fromEntries(networks) }}
        onFinish={save}
      >
        {roles.map((role) => (
          <NetworkFields key={role} name={role} />
        ))}
        <div className="net-fields">
          <Form.Item name="bond" label={words.t("networks.bond")}>
            <Select
              options={(["active-backup", "lacp"] as const).map((value) => ({
                value,
                label: words.t(`networks.${value}`),
              }))}
            />
          </Form.Item>
          <Form.Item name="gateway" label={words.t("hostNetworks.gateway")}>
            <Input />
          </Form.Item>
        </div>
        <SubmitOnEnter />
      </Form>
      <p className="muted">{words.t("hostNetworks.explained")}</p>
      {error ? <Alert type="error" showIcon message={error.message} /> : null}
    </Modal>
  );
}

function NetworkFields({ name }: { name: Role }) {
  const words = useWords();
  const used = Form.useWatch([name, "used"]);
  return (
    <>
      <Form.Item name={[name, "used"]} valuePropName="checked" style={{ marginBottom: 4 }}>
        <Checkbox disabled={name === "management"}>
          <strong>{words.t(`hostNetworks.${name}`)}</strong>
        </Checkbox>
      </Form.Item>
      {used ? (
        <div className="net-fields">
          <Form.Item name={[name, "adapters"]} label={words.t("hostNetworks.adapters")} rules={required}>
            <Select mode="tags" tokenSeparators={[",", "，", " "]} placeholder="eno1, eno2" notFoundContent={null} />
          </Form.Item>
          <Form.Item name={[name, "vlan"]} label={words.t("hostNetworks.vlan")}>
            <InputNumber precision={0} />
          </Form.Item>
          <Form.Item name={[name, "mtu"]} label="MTU">
            <InputNumber precision={0} />
          </Form.Item>
          {name === "guest" ? null : (
            <Form.Item name={[name, "addresses"]} label={words.t("hostNetworks.addresses")} rules={required}>
              <Input placeholder="10.0.9.11-10.0.9.99/24" />
            </Form.Item>
          )}
        </div>
      ) : null}
    </>
  );
}
