import { useQueries } from "@tanstack/react-query";
import { client, type Schemas, unwrap } from "../api/client";
import { byName } from "../model/cluster";
import type { Cluster, Network } from "../model/types";

/** A port group of a distributed switch, or else a bridge that each host has. */
export type KnownNetwork = Network & {
  group?: Schemas["PortGroup"] & { switch: Schemas["Switch"] };
  antiSpoofing: boolean;
};

export const switchesQuery = (cluster: string) => ({
  queryKey: ["switches", cluster],
  queryFn: async () =>
    unwrap("switches", await client.GET("/clusters/{cluster}/switches", { params: { path: { cluster } } })).items,
  refetchInterval: 2000,
});

export function networksOf(cluster: Cluster, switches: readonly Schemas["Switch"][]): KnownNetwork[] {
  const groups = new Map(
    switches.flatMap(
      (one) => one.definition.portGroups?.map((group) => [group.name, { ...group, switch: one }] as const) ?? [],
    ),
  );
  return [...new Set([...cluster.networks, ...groups.keys()])]
    .map((name) => ({
      id: `${cluster.id}/${name}`,
      name,
      clusterId: cluster.id,
      clusterName: cluster.name,
      group: groups.get(name),
      antiSpoofing: groups.get(name)?.antiSpoofing ?? cluster.antiSpoofing?.[name] ?? false,
    }))
    .sort(byName);
}

/** All networks that VMs of these clusters can have. */
export function useNetworksOf(clusters: readonly Cluster[]) {
  const asked = useQueries({ queries: clusters.map(({ id }) => switchesQuery(id)) });
  return {
    networks: clusters.flatMap((cluster, index) => networksOf(cluster, asked[index]?.data ?? [])),
    isPending: asked.some(({ isPending }) => isPending),
    failed: asked.find(({ error }) => error),
  };
}
