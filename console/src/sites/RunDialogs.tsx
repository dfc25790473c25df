import { Alert, Checkbox, Form, Input, Table } from "antd";
import { type ComponentType, type ReactNode, useState } from "react";
import { client, type Schemas, succeed, unwrap } from "../api/client";
import { FormDialog, required } from "../common/FormDialog";
import { InputNumber } from "../common/InputNumber";
import { PointField } from "../common/PointField";
import { useWords } from "../common/Words";
import { useFormats } from "../i18n/format";
import { pagesOf, useCells } from "./cells";
import { allSinceOf, instantsOf, isBound, lossOf, pointOf } from "./points";
import { type DialogOf, isStandby, type Plan, usePlans, useSites } from "./sites";
import { VmTitle } from "./VmTitle";

interface Props {
  plan: Plan;
  /** Why the plan's state can't be trusted. The dialog then takes no order. */
  error: Error | null;
  onClose: () => void;
}

interface Typed {
  confirm: string;
  before?: string;
  keepMinutes: number;
}

const at = ({ name }: Plan) => ({ params: { path: { plan: name } } });

/** A dialog may stay open for minutes. It shows the plan as it is now, and refuses after another person's move. */
const following = (Dialog: ComponentType<Props>) =>
  function Following({ things: [opened], onClose }: DialogOf<Plan>) {
    const { t } = useWords();
    const { data, error } = usePlans();
    if (!opened) return null;
    const plan = data?.find(({ name }) => name === opened.name) ?? opened;
    const moved = plan.replication.role === opened.replication.role ? null : new Error(t("sites.moved"));
    return <Dialog plan={plan} error={error ?? moved} onClose={onClose} />;
  };

interface OrderProps extends Props {
  word: string;
  isReady?: boolean;
  /** It touches no real service, so nobody must type the plan's name. */
  isHarmless?: boolean;
  /** Gives the answer, or the sentence that tells of the success. */
  send: (typed: Typed) => Promise<{ error?: unknown; response: Response } | string>;
  children: ReactNode;
}

function Order({ plan: { name }, word, error, isReady = true, isHarmless, send, onClose, children }: OrderProps) {
  const { t } = useWords();
  const [form] = Form.useForm<Typed>();
  const isConfirmed = Form.useWatch("confirm", form) === name;
  const label = t(`sites.${word}`);
  return (
    <FormDialog<Typed>
      title={`${label} · ${name}`}
      okText={label}
      width={620}
      form={form}
      initial={{ before: "", keepMinutes: 0 }}
      loading={{ isPending: false, error }}
      isDanger={!isHarmless}
      isReady={isReady && (isHarmless || isConfirmed)}
      save={async (typed) => {
        const answer = await send(typed);
        if (typeof answer === "string") return answer;
        return t(succeed(word, answer) ? "actions.begun" : "actions.done", { label, name });
      }}
      onClose={onClose}
    >
      {children}
      {isHarmless ? null : (
        <Form.Item name="confirm" label={t("sites.confirm")}>
          <Input autoComplete="off" />
        </Form.Item>
      )}
    </FormDialog>
  );
}

function PointChoice({ plan, isReal }: { plan: Plan; isReal?: boolean }) {
  const { t } = useWords();
  const cells = useCells();
  const before = Form.useWatch<string | undefined>("before");
  const { vms } = plan.replication;
  const rows = vms.map((vm) => ({ ...vm, point: pointOf(vm, before), loss: lossOf(vm, pointOf(vm, before)) }));
  const lacking = rows.filter(({ point }) => !point).length;
  const losses = rows.flatMap(({ loss }) => loss ?? []);
  const hourly = instantsOf(vms).map((value) => ({ value, label: cells.time(value) }));
  return (
    <>
      <PointField
        label={t("sites.point")}
        allSince={allSinceOf(vms)}
        options={[{ value: "", label: t("sites.newest") }, ...hourly]}
      />
      {lacking ? <Alert type="error" showIcon title={t("sites.lacking", { number: lacking })} /> : null}
      {isReal && losses.length ? (
        <p>
          <strong>
            {t(rows.some((row) => isBound(row, row.point)) ? "sites.wouldLoseMore" : "sites.wouldLose", {
              span: cells.span(Math.max(...losses)),
            })}
          </strong>
        </p>
      ) : null}
      <Table
        className="site-points"
        rowKey="name"
        size="small"
        pagination={pagesOf(5)}
        dataSource={rows}
        columns={[
          { title: t("sites.vm"), className: "wrap", render: (_, vm) => <VmTitle vm={vm} /> },
          { title: t("sites.point"), render: (_, row) => cells.point(row.point, isBound(row, row.point)) },
          { title: t("sites.age"), render: (_, { loss }) => cells.span(loss) },
        ]}
      />
    </>
  );
}

export const DrillDialog = following(function Drill(props) {
  const { t } = useWords();
  const { plan } = props;
  return (
    <Order
      {...props}
      word="drill"
      isHarmless
      send={({ before, keepMinutes }) =>
        client.POST("/recovery-plans/{plan}/actions/test-failover", {
          ...at(plan),
          body: { before: before || undefined, keepSeconds: keepMinutes * 60 },
        })
      }
    >
      <p>{t(plan.drillNetwork ? "sites.drillMeans" : "sites.drillAloneMeans", { network: plan.drillNetwork })}</p>
      <PointChoice plan={plan} />
      <Form.Item name="keepMinutes" label={t("sites.keep")} extra={t("sites.keepHint")} rules={required}>
        <InputNumber min={0} max={1440} precision={0} />
      </Form.Item>
    </Order>
  );
});

const failOver = (plan: Plan, body: Schemas["SiteFailover"]) =>
  client.POST("/recovery-plans/{plan}/actions/failover", { ...at(plan), body });

/** Later than any point. The browser's clock would differ between the two people of the four-eyes rule. */
const afterAllPoints = "9999-01-01T00:00:00Z";

function RetryChoice({ plan }: { plan: Plan }) {
  const { t } = useWords();
  const cells = useCells();
  const before = Form.useWatch<string | undefined>("before");
  const replicas = plan.replication.vms.filter(({ points }) => points.length);
  const tried = plan.replication.runs
    .filter(({ kind, proof }) => kind === "failover" || proof)
    .flatMap(({ vms }) => vms);
  const rows = replicas.map(({ id, name, points, allSince }) => ({
    id,
    name,
    points,
    pointAt: null,
    point: before
      ? pointOf({ points, allSince, pointAt: points.at(-1) ?? null }, before)
      : (tried.find((vm) => vm.name === name)?.pointAt ?? null),
  }));
  return (
    <>
      <PointField
        label={t("sites.point")}
        allSince={allSinceOf(replicas)}
        options={[
          { value: "", label: t("sites.samePoints") },
          { value: afterAllPoints, label: t("sites.newest") },
          ...instantsOf(replicas).map((value) => ({ value, label: cells.time(value) })),
        ]}
      />
      <Table
        className="site-points"
        rowKey="name"
        size="small"
        pagination={pagesOf(5)}
        dataSource={rows}
        columns={[
          { title: t("sites.vm"), className: "wrap", render: (_, vm) => <VmTitle vm={vm} /> },
          { title: t("sites.point"), render: (_, row) => cells.point(row.point, !!before && isBound(row, row.point)) },
        ]}
      />
    </>
  );
}

export const RetryDialog = following(function Retry(props) {
  const { plan } = props;
  return (
    <Order
      {...props}
      word="retry"
      send={({ confirm, before }) => failOver(plan, { confirm, before: before || undefined })}
    >
      <p>{useWords().t("sites.retryMeans")}</p>
      <RetryChoice plan={plan} />
    </Order>
  );
});

export const FailoverDialog = following(function Failover(props) {
  const { t } = useWords();
  const { plan } = props;
  const { site } = plan;
  const [isSure, setSure] = useState(false);
  const hasProof = plan.replication.failoverProof === "witness";
  const answers = useSites().data?.some(({ name, state }) => name === site && state === "connected");
  const formats = useFormats();
  const stopped = plan.replication.warnings?.find(({ code }) => code === "site-starts-stopped");
  const proof = hasProof ? "sites.withProof" : "sites.noProof";
  return (
    <Order
      {...props}
      word="failover"
      isReady={hasProof || isSure}
      send={({ confirm, before }) =>
        failOver(plan, { confirm, before: before || undefined, withoutProof: !hasProof && isSure })
      }
    >
      <Alert type={hasProof ? "info" : "error"} showIcon title={t(proof, { site })} description={t(`${proof}Means`)} />
      {answers ? <Alert type="warning" showIcon title={t("sites.stillAnswers", { site })} /> : null}
      <PointChoice plan={plan} isReal />
      {stopped ? <Alert type="warning" showIcon title={formats.text(stopped.text)} /> : null}
      {plan.stayOff?.length ? <p>{t("sites.staysOff", { names: plan.stayOff.join(", ") })}</p> : null}
      {hasProof ? null : (
        <p>
          <Checkbox checked={isSure} onChange={({ target }) => setSure(target.checked)}>
            {t("sites.madeSure")}
          </Checkbox>
        </p>
      )}
    </Order>
  );
});

export const SwitchOverDialog = following(function SwitchOver(props) {
  const { t } = useWords();
  const { plan } = props;
  return (
    <Order
      {...props}
      word="switchOver"
      send={({ confirm }) =>
        client.POST("/recovery-plans/{plan}/actions/switch-over", { ...at(plan), body: { confirm } })
      }
    >
      <p>
        <strong>{t(isStandby(plan) ? "sites.comesHere" : "sites.goesThere", { site: plan.site })}</strong>
      </p>
      <p>{t("sites.switchOverMeans")}</p>
      {plan.excludedDisks?.length ? (
        <Alert type="warning" showIcon title={t("sites.staysBehind", { names: plan.excludedDisks.join(", ") })} />
      ) : null}
    </Order>
  );
});

export const ConfirmHomeDialog = following(function ConfirmHome(props) {
  const { t } = useWords();
  const { plan } = props;
  return (
    <Order
      {...props}
      word="confirmHome"
      send={({ confirm }) =>
        client.POST("/recovery-plans/{plan}/actions/confirm-home", { ...at(plan), body: { confirm } })
      }
    >
      <Alert type="error" showIcon title={t("sites.confirmHomeMeans", { site: plan.site })} />
    </Order>
  );
});

export const ThawDialog = following(function Thaw(props) {
  const { t } = useWords();
  const formats = useFormats();
  const { name, site } = props.plan;
  return (
    <Order
      {...props}
      word="thaw"
      send={async ({ confirm }) => {
        const request = { params: { path: { lease: name } }, body: { confirm } };
        return formats.text(
          unwrap("thaw", await client.POST("/site-leases/{lease}/actions/thaw", request)).result.text,
        );
      }}
    >
      <Alert type="error" showIcon title={t("sites.thawMeans", { site })} />
    </Order>
  );
});
