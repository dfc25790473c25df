import { useQuery } from "@tanstack/react-query";
import { Alert, Form, Input, Select } from "antd";
import { client, type Schemas, succeed, unwrap } from "../api/client";
import { FormDialog, required } from "../common/FormDialog";
import { InputNumber } from "../common/InputNumber";
import { useWords } from "../common/Words";
import { useCells } from "./cells";
import type { DialogOf } from "./sites";

type Replica = Schemas["Replica"];

const gib = 2 ** 30;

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
      save={async (_, body) => {
        unwrap("retention", await client.PATCH("/replica-retention", { body }));
        return t("sites.retentionSaved");
      }}
      onClose={onClose}
    >
      <Alert type="info" showIcon title={t("sites.retentionMeans")} />
      <Form.Item name="minutes" label={t("sites.keepMinutes")} rules={required}>
        <InputNumber min={0} max={60} precision={0} />
      </Form.Item>
      <Form.Item name="hours" label={t("sites.keepHours")} rules={required}>
        <InputNumber min={1} max={72} precision={0} />
      </Form.Item>
      <Form.Item name="days" label={t("sites.keepDays")} rules={required}>
        <InputNumber min={0} max={31} precision={0} />
      </Form.Item>
      <Form.Item
        name="budgetBytes"
        label={t("sites.budget")}
        extra={t("sites.budgetHint")}
        getValueProps={(bytes) => ({ value: bytes ? bytes / gib : null })}
        normalize={(typed) => Math.round((typed ?? 0) * gib)}
      >
        <InputNumber min={0} max={8192} />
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

export function SeedDialog({ things: [replica], onClose }: DialogOf<Replica>) {
  const { t } = useWords();
  const cells = useCells();
  const [form] = Form.useForm<{ repository: string; backup: string }>();
  const repository = Form.useWatch("repository", form);
  const repositories = useQuery({
    queryKey: ["seed-repositories"],
    queryFn: async () => unwrap("repositories", await client.GET("/backup-repositories")).items,
  });
  const params = { path: { repository }, query: { vm: replica?.name } };
  const backups = useQuery({
    queryKey: ["seed-backups", params],
    queryFn: async () =>
      unwrap("backups", await client.GET("/backup-repositories/{repository}/backups", { params })).items,
    enabled: !!repository,
    staleTime: "static",
    gcTime: 0,
    retry: false,
  });
  if (!replica) return null;
  const label = t("sites.seed");
  return (
    <FormDialog
      title={`${label} · ${replica.name}`}
      okText={label}
      form={form}
      loading={repositories}
      save={async (body) => {
        unwrap("seed", await client.POST("/vms/{vm}/actions/seed", { params: { path: { vm: replica.id } }, body }));
        return t("actions.begun", { label, name: replica.name });
      }}
      onClose={onClose}
    >
      <Alert type={backups.error ? "error" : "info"} showIcon title={backups.error?.message ?? t("sites.seedMeans")} />
      <Form.Item name="repository" label={t("sites.repository")} rules={required}>
        <Select
          options={repositories.data?.map(({ name }) => ({ value: name }))}
          onChange={() => form.resetFields(["backup"])}
        />
      </Form.Item>
      <Form.Item name="backup" label={t("sites.backup")} rules={required}>
        <Select
          loading={backups.isFetching}
          options={backups.data?.map(({ id, takenAt }) => ({ value: id, label: cells.time(takenAt) }))}
        />
      </Form.Item>
    </FormDialog>
  );
}
