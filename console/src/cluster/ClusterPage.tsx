import { Navigate } from "@tanstack/react-router";
import { Alert, Segmented } from "antd";
import { lazy, Suspense, useDeferredValue, useEffect, useRef, useState } from "react";
import { useTranslation } from "react-i18next";
import { useMay } from "../access/identity";
import "./cluster.css";
import "../common/panel.css";
import { ActionBar } from "../actions";
import { mostHosts, mostVms, useLive } from "../api/store";
import { usePreferences } from "../app/preferences";
import { usePageTitle } from "../app/usePageTitle";
import { ClusterLink } from "../common/links";
import { useFlip } from "../common/useFlip";
import { FailoverPanel } from "../failover/FailoverPanel";
import { heldHosts, picture } from "../model/cluster";
import type { Host, Vm } from "../model/types";
import { clusterActions } from "./clusterActions";
import { HaBanner } from "./HaBanner";
import { HostCard } from "./HostCard";
import { Summary } from "./Summary";
import { Unplaced } from "./Unplaced";
import { Unprotected } from "./Unprotected";
import { cardsPerPage, useClusterView } from "./useClusterView";

const NextSteps = lazy(async () => ({ default: (await import("./NextSteps")).NextSteps }));
const SiteNotice = lazy(async () => ({ default: (await import("../sites/Glance")).SiteNotice }));
const Pagination = lazy(() => import("antd/es/pagination"));
const ClusterPower = lazy(async () => ({ default: (await import("../readiness/ClusterPower")).ClusterPower }));

/** The cluster as a picture, with the failover that is under way above it. */
export function ClusterPage() {
  const { t } = useTranslation();
  const live = useLive();
  const [chosen, setChosen] = useState<string | null>(null);
  const cluster = live.clusters.find((item) => item.id === chosen) ?? live.clusters[0];
  usePageTitle(t("page.cluster"));
  const [number, setNumber] = useState(1);
  const from = (number - 1) * cardsPerPage;
  const { isLoading, page, error, hosts, vms, counted, failovers } = useClusterView(cluster?.id, from);
  if (page && from > 0 && from >= page.total) setNumber(1);
  const seesCluster = useMay("viewer", "some-cluster");
  const isAdministrator = useMay("administrator");
  // A screenful of hosts comes first. The other cards, and what lies below them, follow once that is drawn.
  const isWhole = useDeferredValue(!isLoading, false);
  if (live.isKnown && !seesCluster) return <Navigate to="/vms" replace />;
  if (isLoading)
    return (
      <p className="muted" role="status">
        {t("cluster.loading")}
      </p>
    );
  const drawn = page ? vms.filter((vm) => vm.hostId === null || hosts.some(({ id }) => id === vm.hostId)) : vms;
  // They greet a cluster without VMs. Later they must not push a failover out of sight.
  const isNew = vms.length === 0 && !counted?.running && !hosts.some((host) => host.vmCount) && failovers.length === 0;
  const steps = (
    <Suspense>
      {cluster && isAdministrator ? <NextSteps key={cluster.id} cluster={cluster} hosts={hosts} /> : null}
    </Suspense>
  );
  return (
    <div className="cluster">
      <div className="page-head">
        <h1>
          {t("page.cluster")}
          {cluster && live.clusters.length === 1 ? (
            <span className="page-subject">
              <ClusterLink cluster={cluster} />
            </span>
          ) : null}
        </h1>
        {live.clusters.length > 1 ? (
          <Segmented
            aria-label={t("cluster.choose")}
            options={live.clusters.map((item) => ({ value: item.id, label: item.name }))}
            value={cluster?.id}
            onChange={(id) => setChosen(String(id))}
          />
        ) : null}
        <ActionBar actions={clusterActions} things={cluster ? [cluster] : []} />
      </div>
      <div className="notes">
        <HaBanner cluster={cluster} />
        <Suspense>
          <SiteNotice />
        </Suspense>
        <Suspense>
          {cluster && hosts.some((host) => host.work?.kind === "shutdown") ? <ClusterPower cluster={cluster} /> : null}
        </Suspense>
      </div>
      {isNew ? steps : null}
      <Summary hosts={hosts} vms={vms} counted={counted} page={page} lastFailover={failovers[0]} />
      <FailoverPanel failovers={failovers} />
      <div className="notes">
        <Unprotected cluster={cluster?.id} />
      </div>
      {error ? <Alert type="error" showIcon message={error.message} /> : null}
      {error && !page ? null : (
        <Board
          hosts={hosts}
          vms={drawn}
          held={heldHosts(live.alarms)}
          isPart={live.areVmsLeftOut}
          isInOrder={!!page}
          most={isWhole ? mostHosts : firstScreen}
        />
      )}
      <Suspense>
        {isWhole && page && page.total > cardsPerPage ? (
          <Pagination
            showSizeChanger={false}
            pageSize={cardsPerPage}
            total={page.total}
            current={number}
            onChange={setNumber}
          />
        ) : null}
      </Suspense>
      {isWhole && !isNew ? steps : null}
    </div>
  );
}

const firstScreen = 6;

interface BoardProps {
  hosts: readonly Host[];
  vms: readonly Vm[];
  held: ReadonlySet<string>;
  /** The hosts have more VMs than these. */
  isPart: boolean;
  /** The manager has ordered the hosts. */
  isInOrder: boolean;
  /** Of the cards. */
  most: number;
}

function Board({ hosts, vms, held, isPart, isInOrder, most }: BoardProps) {
  const { t } = useTranslation();
  const { locale } = usePreferences();
  const board = useRef<HTMLDivElement>(null);
  const width = useWidth();
  const { hosts: cards, unplaced } = picture(hosts, vms, isInOrder);
  const signature = cards.map(({ host, vms }) => `${host.id}:${vms.map((vm) => vm.id).join(",")}`).join(";");
  useFlip(
    board,
    `${signature};${unplaced.map((vm) => vm.id).join(",")}`,
    `${locale}/${width}/${Math.min(most, hosts.length)}`,
  );
  if (hosts.length === 0 && vms.length === 0) {
    return (
      <section className="empty-state">
        <h2>{t("cluster.noHosts")}</h2>
        <p>{t("addHost.hint")}</p>
      </section>
    );
  }
  return (
    <div className="board" ref={board}>
      <section aria-label={t("cluster.hosts")} className="hosts">
        {cards.slice(0, most).map(({ host, vms }) => (
          <HostCard
            key={host.id}
            host={host}
            vms={vms}
            count={isPart ? host.vmCount : vms.length}
            tileLimit={Math.ceil(mostVms / hosts.length)}
            isHeld={held.has(host.id)}
          />
        ))}
      </section>
      {vms.length > 0 ? <Unplaced vms={unplaced} /> : null}
    </div>
  );
}

/** The window's width: a resize moves every tile, and that is no journey to be shown. */
function useWidth(): number {
  const [width, setWidth] = useState(() => window.innerWidth);
  useEffect(() => {
    const update = () => setWidth(window.innerWidth);
    window.addEventListener("resize", update);
    return () => window.removeEventListener("resize", update);
  }, []);
  return width;
}
