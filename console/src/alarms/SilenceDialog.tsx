import { Form, Input, Radio, Select } from "antd";
import { useMay } from "../access/identity";
import { client, type Schemas, unwrap } from "../api/client";
import { FormDialog, required } from "../common/FormDialog";
import { useWords } from "../common/Words";
import { type ObjectKind, ObjectSelect } from "./ObjectSelect";

interface Typed {
  kind: ObjectKind | "alarm";
  /** An id. */
  object?: string;
  minutes: number;
  comment?: string;
}

const hours = [1, 2, 4, 8, 12, 24];
const days = [3, 7, 14, 30];

/** Without an alarm, the object is chosen: a silence may begin before the work that raises alarms. */
export function SilenceDialog({ alarm, onClose }: { alarm?: Schemas["Alarm"]; onClose: () => void }) {
  const words = useWords();
  const [form] = Form.useForm<Typed>();
  const kinds: ObjectKind[] = useMay("operator", "some-cluster") ? ["host", "vm", "datastore", "cluster"] : ["vm"];
  const first = alarm ? "alarm" : kinds[0];
  const kind = Form.useWatch("kind", form) ?? first;
  const its = alarm?.object?.kind === "node" ? undefined : alarm?.object;
  async function save({ kind, object, minutes, comment }: Typed) {
    const body: Schemas["NewSilence"] = { minutes, comment };
    body[kind] = kind === "alarm" ? alarm?.key : (its?.id ?? object);
    unwrap("silence", await client.POST("/silences", { body }));
    return undefined;
  }
  const ofAlarm = [
    { value: "alarm", label: words.t("alarms.thisAlarm") },
    ...(its ? [{ value: its.kind, label: words.t("alarms.itsObject", { name: its.displayName || its.name }) }] : []),
  ];
  const title = words.t("alarms.silence");
  return (
    <FormDialog
      title={title}
      okText={title}
      form={form}
      initial={{ kind: first, minutes: 120 }}
      save={save}
      onClose={onClose}
    >
      <Form.Item name="kind" label={words.t(alarm ? "alarms.scope" : "alarms.kind")}>
        <Radio.Group
          options={alarm ? ofAlarm : kinds.map((value) => ({ value, label: words.t(`alarms.kinds.${value}`) }))}
          onChange={() => form.setFieldValue("object", undefined)}
        />
      </Form.Item>
      {alarm || !kind || kind === "alarm" ? null : (
        <Form.Item name="object" label={words.t("alarms.object")} rules={required}>
          <ObjectSelect key={kind} kind={kind} />
        </Form.Item>
      )}
      <Form.Item name="minutes" label={words.t("alarms.duration")} extra={words.t("alarms.silenceHelp")}>
        <Select
          options={[
            ...hours.map((count) => ({ value: count * 60, label: words.t("alarms.hours", { count }) })),
            ...days.map((count) => ({ value: count * 1440, label: words.t("alarms.days", { count }) })),
          ]}
        />
      </Form.Item>
      <Form.Item name="comment" label={words.t("alarms.comment")}>
        <Input />
      </Form.Item>
    </FormDialog>
  );
}
