import { keepPreviousData, useQuery } from "@tanstack/react-query";
import { Flex, Table } from "antd";
import { client, type Schemas, unwrap } from "../api/client";
import { LoadFailure } from "../common/LoadFailure";
import { Lit, Panel } from "../common/Panel";
import { ReportButtons } from "../common/ReportButtons";
import { useWords } from "../common/Words";
import { useFormats } from "../i18n/format";
import type { Light } from "../model/types";
import { pagesOf, useCells } from "./cells";
import type { Plan } from "./sites";

const lights: Record<string, Light> = { done: "ok", failed: "fault" };

/** The ended runs of all plans, also of removed ones. They are read again when a run of these plans changes. */
export function Reports({ plans }: { plans: Plan[] }) {
  const { t } = useWords();
  const { data, error, refetch } = useQuery({
    queryKey: [
      "recovery-reports",
      plans.flatMap(({ replication }) => replication.runs.map(({ task, state }) => task + state)),
    ],
    queryFn: async () => unwrap("reports", await client.GET("/recovery-reports")).items,
    placeholderData: keepPreviousData,
  });
  if (error) return <LoadFailure error={error} onRetry={() => void refetch()} />;
  if (!data?.length) return null;
  return (
    <Panel
      title={t("sites.reports")}
      extra={
        <Flex gap={8} className="no-print">
          <ReportButtons path="/recovery-reports?limit=99999" name="recovery-reports" />
        </Flex>
      }
    >
      <Runs runs={data} />
      {data.some(({ kind }) => kind === "failover") ? <p className="muted">{t("sites.atLeast")}</p> : null}
    </Panel>
  );
}

function Runs({ runs }: { runs: Schemas["PlanRun"][] }) {
  const { t } = useWords();
  const formats = useFormats();
  const cells = useCells();
  return (
    <Table
      rowKey={({ task, startedAt }) => task + startedAt}
      size="small"
      pagination={pagesOf(20)}
      dataSource={runs}
      expandable={{
        columnTitle: <span className="visually-hidden">{t("thing.vms")}</span>,
        rowExpandable: ({ vms }) => vms.length > 0,
        expandedRowRender: (run) => <Report run={run} />,
      }}
      columns={[
        { title: t("sites.report"), render: (_, { kind }) => cells.word("kind", kind) },
        { title: t("sites.ordered"), render: (_, { startedAt }) => cells.time(startedAt) },
        { title: t("sites.plan"), dataIndex: "plan" },
        { title: t("sites.actor"), dataIndex: "actor" },
        {
          title: t("table.state"),
          className: "wrap",
          render: (_, { state, failure }) => (
            <Lit
              light={lights[state] ?? "unknown"}
              word={t(`tasks.${state}`, { defaultValue: state })}
              notes={failure ? [formats.text(failure.text)] : []}
            />
          ),
        },
        { title: t("sites.lost"), render: (_, { kind, lostMillis }) => cells.lost(kind, lostMillis) },
        { title: "RTO", render: (_, { rtoMillis }) => cells.span(rtoMillis) },
        { title: t("sites.proof"), render: (_, { proof }) => cells.word("proven", proof) },
      ]}
    />
  );
}

function Report({ run }: { run: Schemas["PlanRun"] }) {
  const { t } = useWords();
  const cells = useCells();
  return (
    <Table
      rowKey="name"
      size="small"
      pagination={false}
      dataSource={run.vms}
      columns={[
        { title: t("sites.vm"), className: "wrap", dataIndex: "name" },
        { title: t("sites.point"), render: (_, { pointAt }) => cells.time(pointAt) },
        { title: t("sites.lost"), render: (_, { lostMillis }) => cells.lost(run.kind, lostMillis) },
        { title: t("sites.startedAfter"), render: (_, { startedMillis }) => cells.span(startedMillis) },
        { title: t("sites.answeredAfter"), render: (_, { answeredMillis }) => cells.span(answeredMillis) },
      ]}
    />
  );
}
