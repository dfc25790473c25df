import { useQuery } from "@tanstack/react-query";
import { Button, Checkbox, Form, Table, type TableColumnsType } from "antd";
import { useState } from "react";
import { client, type Schemas, succeed, unwrap } from "../api/client";
import { FormDialog, required } from "../common/FormDialog";
import { InputNumber } from "../common/InputNumber";
import { LoadFailure } from "../common/LoadFailure";
import { useWords } from "../common/Words";
import { ObjectLink } from "./ObjectLink";
import { ObjectSelect } from "./ObjectSelect";
import { useOperatesSomething } from "./operates";
import { WriteButton } from "./WriteButton";

type Threshold = Schemas["Threshold"];

interface Edited {
  threshold: Threshold;
  /** An object is chosen, and gets a threshold of its own. */
  isOverride: boolean;
}

async function reset({ name, object }: Threshold) {
  const params = { path: { threshold: name }, query: { object: object?.id } };
  return succeed("threshold", await client.DELETE("/thresholds/{threshold}", { params }));
}

export function Thresholds() {
  const words = useWords();
  const operates = { vm: useOperatesSomething("vm"), other: useOperatesSomething("other") };
  const [edited, setEdited] = useState<Edited | null>(null);
  const all = useQuery({
    queryKey: ["thresholds"],
    queryFn: async () => unwrap("thresholds", await client.GET("/thresholds")).items,
  });
  if (all.error && !all.data) return <LoadFailure error={all.error} onRetry={() => all.refetch()} />;
  const columns: TableColumnsType<Threshold> = [
    { title: words.t("alarms.threshold"), key: "name", render: (_, { name }) => words.t(`alarms.names.${name}`) },
    {
      title: words.t("alarms.scope"),
      key: "object",
      render: (_, { object, objectKind }) =>
        object ? <ObjectLink object={object} /> : words.t(`alarms.forAll.${objectKind}`),
    },
    {
      title: words.t("alarms.limit"),
      key: "limit",
      render: (_, { enabled, limit, unit }) =>
        !enabled ? words.t("alarms.off") : unit === "days" ? words.t("alarms.days", { count: limit }) : `${limit} %`,
    },
    {
      title: words.t("alarms.lasting"),
      key: "lasting",
      render: (_, { enabled, lastingMinutes }) =>
        enabled ? words.t("alarms.minutes", { count: lastingMinutes }) : words.t("table.none"),
    },
    {
      title: words.t("alarms.actions"),
      key: "actions",
      align: "right",
      render: (_, threshold) => (
        <div className="alarm-buttons">
          {threshold.mayChange && threshold.custom ? (
            <WriteButton
              label={words.t(threshold.object ? "alarms.removeOverride" : "alarms.toDefault")}
              write={() => reset(threshold)}
            />
          ) : null}
          {!threshold.object && operates[threshold.objectKind === "vm" ? "vm" : "other"] ? (
            <Button size="small" onClick={() => setEdited({ threshold, isOverride: true })}>
              {words.t("alarms.override")}
            </Button>
          ) : null}
          {threshold.mayChange ? (
            <Button size="small" onClick={() => setEdited({ threshold, isOverride: false })}>
              {words.t("alarms.edit")}
            </Button>
          ) : null}
        </div>
      ),
    },
  ];
  return (
    <>
      <Table
        rowKey={({ name, object }) => `${name} ${object?.id}`}
        size="middle"
        columns={columns}
        dataSource={all.data}
        loading={all.isLoading}
        pagination={{ pageSize: 50, hideOnSinglePage: true, showSizeChanger: false }}
        scroll={{ x: true }}
      />
      {edited ? <ThresholdDialog {...edited} onClose={() => setEdited(null)} /> : null}
    </>
  );
}

function ThresholdDialog({ threshold, isOverride, onClose }: Edited & { onClose: () => void }) {
  const words = useWords();
  const { name, object, objectKind, enabled, limit, lastingMinutes, unit } = threshold;
  async function save(typed: Schemas["ThresholdChange"], changed: Schemas["ThresholdChange"]) {
    const body = { ...(isOverride ? typed : changed), object: typed.object ?? object?.id };
    unwrap("threshold", await client.PATCH("/thresholds/{threshold}", { params: { path: { threshold: name } }, body }));
    return undefined;
  }
  const whose = object ? object.displayName || object.name : words.t(`alarms.forAll.${objectKind}`);
  return (
    <FormDialog
      title={`${words.t(`alarms.names.${name}`)} · ${isOverride ? words.t("alarms.override") : whose}`}
      initial={{ enabled, limit, lastingMinutes }}
      save={save}
      onClose={onClose}
    >
      {isOverride ? (
        <Form.Item name="object" label={words.t(`alarms.kinds.${objectKind}`)} rules={required}>
          <ObjectSelect kind={objectKind} />
        </Form.Item>
      ) : null}
      <Form.Item name="enabled" valuePropName="checked">
        <Checkbox>{words.t("alarms.enabled")}</Checkbox>
      </Form.Item>
      <Form.Item name="limit" label={words.t(`alarms.limitIn.${unit}`)} rules={required}>
        <InputNumber min={1} max={unit === "days" ? 3650 : 100} precision={0} />
      </Form.Item>
      <Form.Item name="lastingMinutes" label={words.t("alarms.lastingMinutes")} rules={required}>
        <InputNumber min={0} max={1440} precision={0} />
      </Form.Item>
    </FormDialog>
  );
}
