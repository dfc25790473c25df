import { useQuery } from "@tanstack/react-query";
import { Alert, Checkbox, Form, Input, Table } from "antd";
import { type Action, ActionBar } from "../actions";
import { client, type Schemas, unwrap } from "../api/client";
import { FormDialog } from "../common/FormDialog";
import { LoadFailure } from "../common/LoadFailure";
import { VmLink } from "../common/links";
import { Lit, Panel } from "../common/Panel";
import { PointField } from "../common/PointField";
import { useWords } from "../common/Words";
import { useFormats } from "../i18n/format";
import { pagesOf, useCells } from "./cells";
import { DeletePointDialog, KeepPointDialog, RetentionDialog, SeedDialog } from "./PointDialogs";
import { named } from "./siteActions";
import { type DialogOf, refetchInterval } from "./sites";
import { VmTitle } from "./VmTitle";

type Replica = Schemas["Replica"];
type Typed = Schemas["ReplicaRecovery"];

const actions: Action<Replica>[] = [
  { ...named("recover", "run"), isPrimary: () => true, Dialog: RecoverDialog },
  { ...named("seed", "change"), isShown: ({ plan, points }) => !!plan && !points.length, Dialog: SeedDialog },
  { ...named("keepPoint", "change"), isShown: ({ plan }) => !!plan, Dialog: KeepPointDialog },
  { ...named("deletePoint", "remove"), isDanger: true, isShown: ({ plan }) => !!plan, Dialog: DeletePointDialog },
];
const retention: Action<Replica> = { ...named("retention", "change"), isPrimary: () => true, Dialog: RetentionDialog };

/** Each replica at this site, also those without a plan. */
export function Replicas() {
  const { t } = useWords();
  const cells = useCells();
  const formats = useFormats();
  const { data, error, refetch } = useQuery({
    queryKey: ["replicas"],
    queryFn: async () => unwrap("replicas", await client.GET("/replicas")).items,
    refetchInterval,
  });
  if (error) return <LoadFailure error={error} onRetry={() => void refetch()} />;
  if (!data?.length) return null;
  return (
    <Panel title={t("sites.replicas")} extra={<ActionBar actions={[retention]} things={data.slice(0, 1)} />}>
      <Table<Replica>
        rowKey="id"
        size="small"
        tableLayout="fixed"
        pagination={pagesOf(10)}
        dataSource={data}
        columns={[
          {
            title: t("sites.vm"),
            className: "wrap",
            render: (_, vm) => (
              <VmLink vm={vm}>
                <VmTitle vm={vm} />
              </VmLink>
            ),
          },
          {
            title: t("sites.plan"),
            render: (_, { plan }) => plan || <Lit light="degraded" word={t("sites.nothing")} />,
          },
          {
            title: t("sites.newest"),
            className: "wrap",
            render: (_, { whole, points }) => (whole ? t("sites.whole") : cells.time(points.at(-1) ?? null)),
          },
          { title: t("sites.oldest"), className: "wrap", render: (_, { points }) => cells.time(points[0] ?? null) },
          {
            title: t("sites.historySize"),
            className: "wrap",
            render: (_, { history }) =>
              history ? `${formats.bytes(history.sizeBytes)} / ${formats.bytes(history.budgetBytes)}` : t("table.none"),
          },
          {
            title: t("sites.namedPoints"),
            className: "wrap",
            render: (_, { kept }) => [...new Set(kept.flatMap(({ name }) => name || []))].join(", ") || t("table.none"),
          },
          {
            title: <span className="visually-hidden">{t("thing.actions")}</span>,
            width: 240,
            render: (_, vm) => <ActionBar actions={actions} things={[vm]} />,
          },
        ]}
      />
    </Panel>
  );
}

function RecoverDialog({ things: [replica], onClose }: DialogOf<Replica>) {
  const { t } = useWords();
  const cells = useCells();
  const [form] = Form.useForm<Typed>();
  const isNew = !!Form.useWatch("newName", form);
  if (!replica) return null;
  const { id, name, whole, points, kept } = replica;
  const label = t("sites.recover");
  const older = points
    .slice(0, -1)
    .reverse()
    .map((value) => ({
      value,
      label: `${cells.time(value)} ${kept.find(({ at }) => at === value)?.name ?? ""}`.trim(),
    }));
  return (
    <FormDialog<Typed>
      title={`${label} · ${name}`}
      okText={label}
      width={620}
      form={form}
      initial={{ before: "", start: true }}
      isDanger
      save={async ({ before, newName, ...rest }) => {
        const body = { ...rest, before: before || undefined, newName: newName || undefined };
        unwrap("replica", await client.POST("/vms/{vm}/actions/recover", { params: { path: { vm: id } }, body }));
        return t("actions.begun", { label, name });
      }}
      onClose={onClose}
    >
      <Alert type="warning" showIcon title={t(isNew ? "sites.recoverNewMeans" : "sites.recoverMeans")} />
      <PointField
        label={t("sites.point")}
        allSince={replica.allSince}
        options={[{ value: "", label: t(whole ? "sites.whole" : "sites.newest") }, ...older]}
      />
      <Form.Item name="newName" label={t("sites.newName")} extra={t("sites.newNameHint")}>
        <Input />
      </Form.Item>
      <Form.Item name="start" valuePropName="checked">
        <Checkbox>{t("sites.startAfter")}</Checkbox>
      </Form.Item>
      {isNew ? null : (
        <Form.Item name="withoutProof" valuePropName="checked" extra={t("sites.originalOffHint")}>
          <Checkbox>{t("sites.originalOff")}</Checkbox>
        </Form.Item>
      )}
    </FormDialog>
  );
}
