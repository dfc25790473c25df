import { Alert, Progress, Table } from "antd";
import { ActionBar } from "../actions";
import type { Schemas } from "../api/client";
import { useLive } from "../api/store";
import { VmLink } from "../common/links";
import { Lines, Lit, Panel } from "../common/Panel";
import { useWords } from "../common/Words";
import { useFormats } from "../i18n/format";
import { isActive } from "../model/tasks";
import type { Light } from "../model/types";
import { TaskList } from "../tasks/TaskList";
import { pagesOf, useCells } from "./cells";
import { planActions } from "./siteActions";
import { isStandby, type Plan } from "./sites";

const lights: Record<string, Light> = { done: "ok", failed: "fault" };

/** One plan: where its VMs run, what a failover would lose, and how its runs have gone. */
export function PlanPanel({ plan }: { plan: Plan }) {
  const { t } = useWords();
  const formats = useFormats();
  const cells = useCells();
  const { role, rpoMet, ageMillis, failoverProof, startsHeld, problems, runs } = plan.replication;
  const tasks = useLive().tasks.filter((task) => isActive(task) && runs.some((run) => run.task === task.id));
  const rpo = t(ageMillis === null ? "sites.rpoNoPoint" : rpoMet ? "sites.rpoMet" : "sites.rpoMissed", {
    seconds: plan.rpoSeconds,
    age: cells.span(ageMillis),
  });
  return (
    <Panel title={plan.name} extra={<ActionBar actions={planActions} things={[plan]} />}>
      <div className="stack" data-plan-role={role}>
        <Lines
          lines={[
            [t("sites.thisSite"), t(`sites.role.${role}`, { site: plan.site, defaultValue: role })],
            ["RPO", <Lit key="rpo" light={rpoMet ? "ok" : "fault"} word={rpo} />],
            [t("sites.failoverProof"), cells.word("couldProve", failoverProof)],
          ]}
        />
        {startsHeld ? <Alert type="error" showIcon title={t("sites.held", { site: plan.site })} /> : null}
        {problems.map(({ text }) => (
          <Alert key={text.en} type="warning" showIcon title={formats.text(text)} />
        ))}
        {tasks.length ? <TaskList tasks={tasks} /> : null}
        <Vms plan={plan} />
        {runs.length ? <Reports runs={runs} /> : null}
        {runs.some(({ kind }) => kind === "failover") ? <p className="muted">{t("sites.atLeast")}</p> : null}
      </div>
    </Panel>
  );
}

function Vms({ plan }: { plan: Plan }) {
  const { t } = useWords();
  const formats = useFormats();
  const cells = useCells();
  return (
    <Table
      rowKey="name"
      size="small"
      tableLayout="fixed"
      pagination={pagesOf(10)}
      dataSource={plan.replication.vms}
      columns={[
        {
          title: t("sites.group"),
          width: 64,
          render: (_, { name }) => plan.groups.findIndex(({ vms }) => vms.includes(name)) + 1 || t("table.none"),
        },
        { title: t("sites.vm"), className: "wrap", render: (_, vm) => (vm.id ? <VmLink vm={vm} /> : vm.name) },
        {
          title: t("table.state"),
          className: "wrap",
          render: (_, { name, stage, percent, problem }) => (
            <>
              {cells.word("stage", stage)}
              {stage === "comparing" || stage === "catching-up" ? (
                <Progress aria-label={name} size="small" percent={percent} status="normal" />
              ) : null}
              {problem ? <span className="cell-note">{formats.text(problem.text)}</span> : null}
            </>
          ),
        },
        { title: t("sites.newest"), width: 200, render: (_, { pointAt }) => cells.time(pointAt) },
        { title: t("sites.age"), width: 120, render: (_, { ageMillis }) => cells.span(ageMillis) },
        {
          title: t("sites.backlog"),
          width: 90,
          render: (_, { stage, backlogBytes }) =>
            stage === "waiting" && !backlogBytes ? t("table.none") : formats.bytes(backlogBytes),
        },
        {
          title: t("sites.hourly"),
          className: "wrap",
          hidden: !isStandby(plan),
          render: (_, { points }) =>
            points[0] ? t("sites.since", { number: points.length, time: cells.time(points[0]) }) : t("table.none"),
        },
      ]}
    />
  );
}

function Reports({ runs }: { runs: Schemas["PlanRun"][] }) {
  const { t } = useWords();
  const formats = useFormats();
  const cells = useCells();
  return (
    <Table
      rowKey={({ task, startedAt }) => task + startedAt}
      size="small"
      pagination={false}
      dataSource={runs}
      expandable={{
        columnTitle: <span className="visually-hidden">{t("thing.vms")}</span>,
        rowExpandable: ({ vms }) => vms.length > 0,
        expandedRowRender: (run) => <Report run={run} />,
      }}
      columns={[
        { title: t("sites.report"), render: (_, { kind }) => cells.word("kind", kind) },
        { title: t("sites.ordered"), render: (_, { startedAt }) => cells.time(startedAt) },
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
      pagination={pagesOf(10)}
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
