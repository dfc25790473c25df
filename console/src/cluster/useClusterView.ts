import { useHostPage } from "../api/hosts";
import { mostVms, useLive } from "../api/store";
import { useVmPage } from "../api/vms";

/** Of many hosts. They are drawn anew every two seconds, and more would make the keys lag. */
export const cardsPerPage = 12;

/** What is drawn of a cluster, by its id. `from` chooses the page of hosts, where there are many. */
export function useClusterView(cluster: string | undefined, from = 0) {
  const live = useLive();
  // Of many VMs only those are drawn that need a look. The others are counted.
  const away = useVmPage({ cluster, state: "away", limit: mostVms }).page;
  // Without `from` the manager need not sort them.
  const running = useVmPage({ cluster, state: "running", limit: 1, from: undefined }).page;
  // Of many hosts one page is drawn, and those that need a look come first.
  const { page, error } = useHostPage({ cluster, overview: true, from, limit: cardsPerPage });
  const isHere = (item: { clusterId: string }) => !cluster || item.clusterId === cluster;
  return {
    isLoading: !live.isKnown || (live.areHostsLeftOut && !page && !error),
    page,
    error,
    hosts: (page?.hosts ?? live.hosts).filter(isHere),
    vms: (live.areVmsLeftOut ? (away?.vms ?? []) : live.vms).filter(isHere),
    counted: live.areVmsLeftOut ? { running: running?.total ?? 0, away: away?.total ?? 0 } : undefined,
    failovers: live.failovers.filter(isHere),
  };
}
