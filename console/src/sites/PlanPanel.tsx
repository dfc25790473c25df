import { Alert, Collapse, Progress, Table } from "antd";
import { ActionBar } from "../actions";
import { useLive } from "../api/store";
import { VmLink } from "../common/links";
import { Lines, Lit, Panel } from "../common/Panel";
import { useWords } from "../common/Words";
import { useFormats } from "../i18n/format";
import { isActive, type Task } from "../model/tasks";
import { TaskList } from "../tasks/TaskList";
import { pagesOf, useCells } from "./cells";
import { RpoHistory } from "./RpoHistory";
import { planActions } from "./siteActions";
import { isStandby, type Plan } from "./sites";
import { VmTitle } from "./VmTitle";

/** One plan: where its VMs run, what a failover would lose, and how its runs have gone. */
export function PlanPanel({ plan }: { plan: Plan }) {
  const { t } = useWords();
  const formats = useFormats();
  const cells = useCells();
  const { role, rpoMet, ageMillis, failoverProof, startsHeld, problems, runs } = plan.replication;
  const isOwn = ({ id, kind, subject }: Task) =>
    runs.some((run) => run.task === id) || (kind === "replica-verification" && subject.name === plan.name);
  const tasks = useLive().tasks.filter((task) => isActive(task) && isOwn(task));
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
        {plan.replication.warnings?.map(({ text }) => (
          <Alert key={text.en} type="info" showIcon title={formats.text(text)} />
        ))}
        {tasks.length ? <TaskList tasks={tasks} /> : null}
        <Vms plan={plan} />
        <Collapse
          ghost
          size="small"
          destroyOnHidden
          items={[{ key: "rpo", label: t("sites.rpoHistory"), children: <RpoHistory plan={plan.name} /> }]}
        />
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
        {
          title: t("sites.vm"),
          className: "wrap",
          render: (_, vm) =>
            vm.id ? (
              <VmLink vm={vm}>
                <VmTitle vm={vm} />
              </VmLink>
            ) : (
              vm.name
            ),
        },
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
        { title: t("sites.newest"), width: 170, render: (_, { pointAt }) => cells.time(pointAt) },
        { title: t("sites.age"), width: 90, render: (_, { ageMillis }) => cells.span(ageMillis) },
        {
          title: t("sites.verified"),
          className: "wrap",
          render: (_, { verifiedAt, differedAt }) => (
            <>
              {verifiedAt ? cells.time(verifiedAt) : t("sites.neverVerified")}
              {differedAt ? (
                <span className="cell-note">{t("sites.differed", { time: cells.time(differedAt) })}</span>
              ) : null}
            </>
          ),
        },
        {
          title: t("sites.backlog"),
          width: 90,
          render: (_, { stage, backlogBytes }) =>
            stage === "waiting" && !backlogBytes ? t("table.none") : formats.bytes(backlogBytes),
        },
        {
          title: t("sites.hourly"),
          className: "wrap",
          width: 240,
          hidden: !isStandby(plan),
          render: (_, { points, allSince }) => (
            <>
              {points[0] ? t("sites.since", { number: points.length, time: cells.time(points[0]) }) : t("table.none")}
              {allSince ? (
                <span className="cell-note">{t("sites.everySince", { time: cells.time(allSince) })}</span>
              ) : null}
            </>
          ),
        },
      ]}
    />
  );
}
