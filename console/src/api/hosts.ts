import { keepPreviousData, useQuery } from "@tanstack/react-query";
import type { Host } from "../model/types";
import { adaptHost } from "./adapt";
import { client, type Schemas, unwrap } from "./client";
import type { paths } from "./schema";
import { useLive } from "./store";
import { refreshMillis } from "./vms";

// With many hosts the stream carries none. Then the manager filters and pages, and a page asks for what it shows.

type HostQuery = NonNullable<paths["/hosts"]["get"]["parameters"]["query"]>;

export interface HostPage {
  hosts: readonly Host[];
  /** On all pages. */
  total: number;
  sums: Schemas["HostSums"] | undefined;
}

export async function loadHosts(query: HostQuery): Promise<HostPage> {
  const answer = unwrap("hosts", await client.GET("/hosts", { params: { query: { from: 0, ...query } } }));
  return { hosts: answer.items.map(adaptHost), total: answer.total ?? answer.items.length, sums: answer.sums };
}

/** One page by name. It asks nothing while the stream carries the hosts. `isFollowed` false asks once. */
export function useHostPage(query: HostQuery, isFollowed = true): { page: HostPage | undefined; error: Error | null } {
  const { areHostsLeftOut } = useLive();
  const { data, error } = useQuery({
    queryKey: ["host-page", query],
    enabled: areHostsLeftOut,
    refetchInterval: isFollowed && refreshMillis,
    placeholderData: keepPreviousData,
    queryFn: () => loadHosts(query),
  });
  return areHostsLeftOut ? { page: data, error } : { page: undefined, error: null };
}

/** The name of a host; undefined while it is not known. */
export function useHostName(id: string | null): string | undefined {
  const live = useLive();
  const { data } = useQuery({
    queryKey: ["host-name", id],
    enabled: live.areHostsLeftOut && id !== null,
    refetchOnWindowFocus: false,
    retry: false,
    queryFn: async () =>
      unwrap("host", await client.GET("/hosts/{host}", { params: { path: { host: id ?? "" } } })).name,
  });
  return live.hosts.find((host) => host.id === id)?.name ?? data;
}

/** The networks that any host has. */
export function useNetworks(): string[] {
  return [...new Set(useLive().clusters.flatMap((cluster) => cluster.networks))];
}
