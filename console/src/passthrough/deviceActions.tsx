import { AutoComplete, Form } from "antd";
import type { Action } from "../actions";
import { client, type Schemas, unwrap } from "../api/client";
import { FormDialog } from "../common/FormDialog";
import { InputNumber } from "../common/InputNumber";
import { nameRules } from "../common/names";
import { someNames } from "../common/someNames";
import { useWords } from "../common/Words";
import { useDeviceLabels } from "./labels";

/** Its id and its name are its address. */
export type Device = Schemas["HostDevice"] & { id: string; product: string; clusterId: string };

type Labeling = Schemas["DeviceLabeling"];
type Typed = { label: string; vlan?: number | null };

const send = async (host: string, body: Labeling) =>
  unwrap("label", await client.POST("/hosts/{host}/actions/label-devices", { params: { path: { host } }, body }));

function LabelDialog({ things, onClose }: { things: readonly Device[]; onClose: () => void }) {
  const { t } = useWords();
  const [form] = Form.useForm<Typed>();
  const typed = Form.useWatch("label", form);
  const [first] = things;
  const labels = useDeviceLabels(first?.clusterId).data ?? [];
  if (!first) return null;
  const save = async ({ label, vlan }: Typed) => {
    await send(first.host, { addresses: things.map(({ address }) => address), label, vlan: vlan ?? undefined });
    return t("passthrough.labelled", { label });
  };
  return (
    <FormDialog<Typed>
      title={t("vmPage.of", { what: t("passthrough.setLabel"), name: someNames(things) })}
      form={form}
      initial={{ label: first.label }}
      save={save}
      onClose={onClose}
    >
      <p>{t("passthrough.labelMeans")}</p>
      <Form.Item name="label" label={t("passthrough.label")} rules={nameRules}>
        <AutoComplete
          options={labels
            .filter(({ name }) => name !== typed && name.includes(typed ?? ""))
            .map(({ name }) => ({ value: name }))}
        />
      </Form.Item>
      {things.every(({ networkFunction }) => networkFunction) ? (
        <Form.Item
          name="vlan"
          label={t("passthrough.vlan")}
          extra={t("passthrough.vlanMeans")}
          rules={[{ type: "integer", min: 0, max: 4094 }]}
        >
          <InputNumber placeholder={String(labels.find(({ name }) => name === typed)?.vlan ?? 0)} />
        </Form.Item>
      ) : null}
    </FormDialog>
  );
}

const both = { group: "label", role: "administrator", isForMany: true, isPrimary: () => true } as const;

export const deviceActions: Action<Device>[] = [
  {
    ...both,
    key: "label",
    label: ({ t }) => t("passthrough.setLabel"),
    whyNot: ({ state }, { t }) => (state === "free" ? null : t(`passthrough.states.${state}`)),
    Dialog: LabelDialog,
  },
  {
    ...both,
    key: "unlabel",
    label: ({ t }) => t("passthrough.unlabel"),
    isDanger: true,
    whyNot: ({ label, state }, { t }) =>
      state === "in-use" ? t("passthrough.states.in-use") : label ? null : t("passthrough.noLabel"),
    ask: (devices, { t }) => ({
      title: t("passthrough.unlabelAsk", { names: someNames(devices) }),
      consequences: t("passthrough.unlabelMeans"),
    }),
    run: ({ host, address }) => send(host, { addresses: [address], label: "" }),
  },
];
