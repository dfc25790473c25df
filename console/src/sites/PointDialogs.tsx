import { useQuery } from "@tanstack/react-query";
import { Alert, Form, Input, InputNumber, Select } from "antd";
import { client, type Schemas, succeed, unwrap } from "../api/client";
import { FormDialog, required } from "../common/FormDialog";
import { useWords } from "../common/Words";
import { useCells } from "./cells";
import type { DialogOf } from "./sites";

type Replica = Schemas["Replica"];

export function RetentionDialog({ onClose }: DialogOf<Replica>) {
  const { t } = useWords();
  const stored = useQuery({
    queryKey: ["replica-retention"],
    queryFn: async () => unwrap("retention", await client.GET("/replica-retention")),
    // A form that begins with older figures could shorten the retention.
    gcTime: 0,
  });
  return (
    <FormDialog<Schemas["ReplicaRetention"]>
      title={t("sites.retention")}
      loading={stored}
      initial={stored.data}
      save={async (body) => {
        unwrap("retention", await client.PATCH("/replica-retention", { body }));
        return t("sites.retentionSaved");
      }}
      onClose={onClose}
    >
      <Alert type="info" showIcon title={t("sites.retentionMeans")} />
      <Form.Item name="hours" label={t("sites.keepHours")} rules={required}>
        <InputNumber min={1} max={72} precision={0} />
      </Form.Item>
      <Form.Item name="days" label={t("sites.keepDays")} rules={required}>
        <InputNumber min={0} max={31} precision={0} />
      </Form.Item>
    </FormDialog>
  );
}

export function KeepPointDialog({ things: [replica], onClose }: DialogOf<Replica>) {
  const { t } = useWords();
  const cells = useCells();
  if (!replica) return null;
  const older = replica.kept.filter(({ name }) => !name).map(({ id, at }) => ({ value: id, label: cells.time(at) }));
  return (
    <FormDialog<{ name: string; point: string }>
      title={`${t("sites.keepPoint")} · ${replica.name}`}
      initial={{ point: "" }}
      save={async (body) => {
        const params = { path: { vm: replica.id } };
        const { at, name } = unwrap("point", await client.POST("/vms/{vm}/points", { params, body }));
        return t("sites.pointKept", { time: cells.time(at), name });
      }}
      onClose={onClose}
    >
      <Form.Item name="point" label={t("sites.point")}>
        <Select options={[{ value: "", label: t("sites.newest") }, ...older.reverse()]} />
      </Form.Item>
      <Form.Item name="name" label={t("table.name")} extra={t("sites.keepPointMeans")} rules={required}>
        <Input maxLength={31} />
      </Form.Item>
    </FormDialog>
  );
}

export function DeletePointDialog({ things: [replica], onClose }: DialogOf<Replica>) {
  const { t } = useWords();
  const cells = useCells();
  if (!replica) return null;
  const label = t("sites.deletePoint");
  return (
    <FormDialog<{ point: string }>
      title={`${label} · ${replica.name}`}
      okText={label}
      isDanger
      save={async ({ point }) => {
        const params = { path: { vm: replica.id, point } };
        succeed("point", await client.DELETE("/vms/{vm}/points/{point}", { params }));
        return t("actions.done", { label, name: replica.name });
      }}
      onClose={onClose}
    >
      <Alert type="warning" showIcon title={t("sites.deletePointMeans")} />
      <Form.Item name="point" label={t("sites.point")} rules={required}>
        <Select options={replica.kept.map(({ id, at, name }) => ({ value: id, label: name || cells.time(at) }))} />
      </Form.Item>
    </FormDialog>
  );
}
