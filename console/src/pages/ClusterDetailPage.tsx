import { useQuery } from "@tanstack/react-query";
import { Link, useParams } from "@tanstack/react-router";
import { Alert, Skeleton } from "antd";
import { Allowed } from "../access/Allowed";
import { ActionBar } from "../actions";
import { adaptCluster } from "../api/adapt";
import { client, unwrap } from "../api/client";
import { useLiveDatastores } from "../api/datastores";
import { ClusterCpu } from "../cluster/ClusterCpu";
import { ClusterHa } from "../cluster/ClusterHa";
import { ClusterSettings } from "../cluster/ClusterSettings";
import { clusterActions } from "../cluster/clusterActions";
import { HaBanner } from "../cluster/HaBanner";
import { NextSteps } from "../cluster/NextSteps";
import { loadCluster } from "../cluster/queries";
import { RulesOf } from "../cluster/RulesOf";
import { Summary } from "../cluster/Summary";
import { useClusterView } from "../cluster/useClusterView";
import { LoadFailure } from "../common/LoadFailure";
import { DatastoreLink, NetworkLink } from "../common/links";
import { Panel } from "../common/Panel";
import { StatusGlyph } from "../common/StatusGlyph";
import { ThingPage } from "../common/ThingPage";
import { useThing } from "../common/useThing";
import { useWords } from "../common/Words";
import { HostTable } from "../hosts/HostTable";
import { useFormats } from "../i18n/format";
import type { Cluster } from "../model/types";
import { useNetworksOf } from "../network/networks";
import { DeviceLabels } from "../passthrough/DeviceLabels";
import { ClusterPower } from "../readiness/ClusterPower";
import { lightOf } from "../readiness/lights";
import { Space } from "../storage/Space";
import { eventsTab, vmsTab } from "./thingTabs";

const mostChecks = 6;
const mostNetworks = 30;
const checkMillis = 10_000;
const actions = clusterActions.filter(({ link }) => !link);

export function ClusterDetailPage() {
  const words = useWords();
  const { clusterName = "" } = useParams({ strict: false });
  const { data: raw, error, refetch } = useThing("/clusters", clusterName, loadCluster, "/cluster");
  if (!raw) return error ? <LoadFailure error={error} onRetry={() => refetch()} /> : <Skeleton active />;
  const cluster = adaptCluster(raw);
  const { id } = cluster;
  return (
    <ThingPage
      title={cluster.name}
      subtitle={[words.t("thing.cluster"), cluster.architecture].filter(Boolean).join(" · ")}
      actions={<ActionBar actions={actions} things={[cluster]} />}
      tabs={[
        { key: "summary", label: words.t("thing.summary"), children: <ClusterSummary cluster={cluster} /> },
        { key: "hosts", label: words.t("thing.hosts"), children: <HostTable cluster={id} /> },
        vmsTab(words, { cluster: id }),
        { key: "rules", label: words.t("clusterPage.rules"), children: <RulesOf cluster={id} /> },
        { key: "ha", label: words.t("clusterPage.ha"), children: <ClusterHa cluster={cluster} raw={raw} /> },
        { key: "cpu", label: words.t("clusterCpu.tab"), children: <ClusterCpu cluster={cluster} /> },
        { key: "devices", label: words.t("passthrough.tab"), children: <DeviceLabels cluster={id} /> },
        eventsTab(words, "cluster", id),
        { key: "settings", label: words.t("thing.settings"), children: <ClusterSettings raw={raw} /> },
      ]}
    >
      <div className="notes">
        <HaBanner cluster={cluster} />
        <ClusterPower cluster={cluster} />
      </div>
    </ThingPage>
  );
}

function ClusterSummary({ cluster }: { cluster: Cluster }) {
  const words = useWords();
  const { isLoading, hosts, vms, counted, page, failovers } = useClusterView(cluster.id);
  const datastores = useLiveDatastores().filter((store) => store.cluster.id === cluster.id);
  const { networks } = useNetworksOf([cluster]);
  if (isLoading) return <Skeleton active />;
  return (
    <div className="stack">
      <Summary hosts={hosts} vms={vms} counted={counted} page={page} lastFailover={failovers[0]} />
      <Allowed to="administrator">
        <NextSteps cluster={cluster} hosts={hosts} />
      </Allowed>
      <Protection cluster={cluster.id} />
      <div className="panels">
        <Panel title={words.t("page.datastores")}>
          {datastores.length ? null : <p className="muted">{words.t("datastores.none")}</p>}
          <dl className="panel-lines">
            {datastores.map((store) => (
              <div key={store.id}>
                <dt>
                  <DatastoreLink datastore={store} />
                </dt>
                <dd>
                  <Space store={store} />
                </dd>
              </div>
            ))}
          </dl>
        </Panel>
        <Panel title={words.t("page.networks")}>
          {networks.length ? null : <p className="muted">{words.t("networkPage.none")}</p>}
          <div className="link-list">
            {networks.slice(0, mostNetworks).map(({ name }) => (
              <NetworkLink key={name} name={name} cluster={cluster.name} />
            ))}
            {networks.length > mostNetworks ? (
              <Link to="/networks">{words.t("cluster.more", { number: networks.length - mostNetworks })}</Link>
            ) : null}
          </div>
        </Panel>
      </div>
    </div>
  );
}

/** The worst of the checks that are not green. */
function Protection({ cluster }: { cluster: string }) {
  const words = useWords();
  const formats = useFormats();
  const { data, error } = useQuery({
    queryKey: ["readiness", cluster],
    queryFn: async () => unwrap("readiness", await client.GET("/readiness", { params: { query: { cluster } } })),
    refetchInterval: checkMillis,
  });
  const open = (data?.checks ?? [])
    .filter(({ state }) => state !== "ok")
    .sort((a, b) => Number(b.state === "problem") - Number(a.state === "problem"));
  return (
    <Panel
      title={words.t("clusterPage.protection")}
      extra={<Link to="/readiness">{words.t("clusterPage.allChecks")}</Link>}
    >
      {error ? <Alert type="error" showIcon title={error.message} /> : null}
      {data && !error ? (
        <>
          <p>
            {words.t("readiness.vms", data.vms)}{" "}
            {open.length ? words.t("readiness.notGreen", { count: open.length }) : words.t("readiness.allGreen")}
          </p>
          <ul className="open-checks">
            {open.slice(0, mostChecks).map(({ topic, host, state, text }) => (
              <li key={`${topic} ${host?.id} ${text.en}`}>
                <StatusGlyph light={lightOf(state)} />
                <span>
                  {host ? <strong>{host.name} · </strong> : null}
                  {formats.text(text)}
                </span>
              </li>
            ))}
          </ul>
        </>
      ) : null}
    </Panel>
  );
}
