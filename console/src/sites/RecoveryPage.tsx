import { Button, Table } from "antd";
import { Allowed } from "../access/Allowed";
import { ActionMenu, showDialog } from "../actions";
import { usePageTitle } from "../app/usePageTitle";
import { LoadFailure } from "../common/LoadFailure";
import { Lit, Panel } from "../common/Panel";
import { useWords } from "../common/Words";
import { useFormats } from "../i18n/format";
import type { Light } from "../model/types";
import { useCells } from "./cells";
import { PlanPanel } from "./PlanPanel";
import { Replicas } from "./Replicas";
import { Reports } from "./Reports";
import { editPlan, editSite, siteActions } from "./siteActions";
import { type Site, usePlans, useSites } from "./sites";
import "./sites.css";

const lights: Record<string, Light> = { connected: "ok", pairing: "degraded", unreachable: "fault" };

/** Peer sites, and the recovery plans that replicate to them or from them. */
export function RecoveryPage() {
  const { t } = useWords();
  usePageTitle(t("page.recovery"));
  const sites = useSites();
  const plans = usePlans();
  // An old answer is not shown: people decide on a failover by it.
  for (const { error, refetch } of [sites, plans]) {
    if (error) return <LoadFailure error={error} onRetry={() => void refetch()} />;
  }
  const ownNames = [...new Set(sites.data?.flatMap(({ ownName }) => ownName || []))].join(", ");
  const isPaired = sites.data?.some(({ state }) => state !== "pairing");
  return (
    <div className="page">
      <div className="page-head">
        <h1>{t("page.recovery")}</h1>
        <Allowed to="administrator">
          <div className="action-bar">
            <Button
              type={isPaired ? "default" : "primary"}
              data-action="addSite"
              onClick={() => showDialog(editSite, [])}
            >
              {t("sites.addSite")}
            </Button>
            <Button type="primary" data-action="addPlan" disabled={!isPaired} onClick={() => showDialog(editPlan, [])}>
              {t("sites.addPlan")}
            </Button>
          </div>
        </Allowed>
      </div>
      <div className="stack">
        <Panel
          title={t("sites.peers")}
          extra={ownNames ? <strong>{t("sites.ownName", { name: ownNames })}</strong> : null}
        >
          <SiteTable sites={sites.data} />
        </Panel>
        {plans.data?.map((plan) => (
          <PlanPanel key={plan.name} plan={plan} />
        ))}
        {plans.data?.length === 0 ? <p className="muted">{t("sites.noPlans")}</p> : null}
        <Replicas />
        {plans.data ? <Reports plans={plans.data} /> : null}
      </div>
    </div>
  );
}

function SiteTable({ sites }: { sites: Site[] | undefined }) {
  const { t } = useWords();
  const formats = useFormats();
  const cells = useCells();
  return (
    <Table<Site>
      rowKey="id"
      size="small"
      pagination={false}
      loading={!sites}
      dataSource={sites}
      locale={{ emptyText: t("sites.noSites") }}
      columns={[
        {
          title: t("table.name"),
          render: (_, { name, address }) => (
            <>
              <strong>{name}</strong>
              <span className="cell-note">{address}</span>
            </>
          ),
        },
        {
          title: t("table.state"),
          className: "wrap",
          render: (_, { state, heardAt, problem }) => {
            const heard = state !== "connected" && heardAt ? t("sites.heard", { time: cells.time(heardAt) }) : "";
            const notes = [heard, formats.text(problem?.text)].filter(Boolean);
            return <Lit light={lights[state] ?? "unknown"} word={cells.word("state", state)} notes={notes} />;
          },
        },
        {
          title: t("sites.witness"),
          className: "wrap",
          render: (_, { witness }) =>
            witness ? (
              <Lit
                light={witness.reachable ? "ok" : "fault"}
                word={cells.word("state", witness.reachable ? "connected" : "unreachable")}
                notes={[witness.address, formats.text(witness.problem?.text)].filter(Boolean)}
              />
            ) : (
              t("table.none")
            ),
        },
        {
          title: t("sites.bandwidth"),
          render: (_, { bytesPerSecond }) => (bytesPerSecond ? `${formats.bytes(bytesPerSecond)}/s` : t("table.none")),
        },
        { title: t("sites.version"), render: (_, { version }) => version || t("table.none") },
        {
          title: <span className="visually-hidden">{t("thing.actions")}</span>,
          width: 40,
          render: (_, site) => <ActionMenu actions={siteActions} things={[site]} />,
        },
      ]}
    />
  );
}
