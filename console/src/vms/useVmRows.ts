import { keepPreviousData, useQuery } from "@tanstack/react-query";
import { useEffect, useMemo } from "react";
import { adaptVm } from "../api/adapt";
import { client, unwrap } from "../api/client";
import { useLive } from "../api/store";
import { refreshMillis } from "../api/vms";
import { byPosition } from "../lists/pages";
import type { Vm } from "../model/types";
import type { VmDetail } from "./useVmDetail";

/** Ids; a network by its name. */
export interface VmFilter {
  host?: string;
  cluster?: string;
  folder?: string;
  /** With `folder`: those in its subfolders too. */
  subfolders?: boolean;
  datastore?: string;
  network?: string;
}

export type Shown = "all" | "running" | "stopped" | "away";

/** What a person has narrowed the list to. */
interface Narrowing {
  search: string;
  shown: Shown;
  tag: string;
}

export interface Row {
  id: string;
  vm: Vm;
  detail: VmDetail;
}

export const pageSize = 25;
/** Addresses and use are not in the stream. */
const wholeListMillis = 10_000;

const rowOf = (detail: VmDetail): Row => ({ id: detail.id, vm: adaptVm(detail), detail });

const isIn = ({ state }: Vm, shown: Shown) =>
  shown === "all" || (shown === "away" ? state !== "running" && state !== "stopped" : state === shown);

/**
 * While the stream carries the VMs, all that fit are loaded, so that any column can order them, and their states come
 * from the stream. With more VMs the manager searches and pages.
 */
export function useVmRows(filter: VmFilter, { search, shown, tag }: Narrowing, page: number) {
  const { vms, areVmsLeftOut: isPaged, isKnown } = useLive();
  const narrowed = { ...filter, search, state: shown === "all" ? undefined : shown, tag: tag || undefined };
  const query = isPaged ? { ...narrowed, from: (page - 1) * pageSize, limit: pageSize } : { ...filter, from: 0 };
  const { data, error, refetch } = useQuery({
    queryKey: ["vm-list", query],
    enabled: isKnown,
    refetchInterval: isPaged ? refreshMillis : wholeListMillis,
    refetchOnMount: "always",
    placeholderData: keepPreviousData,
    queryFn: async () => unwrap("vms", await client.GET("/vms", { params: { query } })),
  });
  const places = vms.map((vm) => `${vm.id} ${vm.hostId} ${vm.folder?.id}`).join();
  useEffect(() => {
    if (!places) return;
    // One request for a burst of changes.
    const timer = setTimeout(refetch, 300);
    return () => clearTimeout(timer);
  }, [places, refetch]);
  const rows = useMemo(() => {
    const items = data?.items ?? [];
    if (isPaged) return items.map(rowOf);
    const told = new Map(vms.map((vm) => [vm.id, vm]));
    const text = search.toLowerCase();
    return items.flatMap((detail): Row[] => {
      const vm = told.get(detail.id);
      const fits = vm && isIn(vm, shown) && [vm.name, vm.displayName].some((name) => name.toLowerCase().includes(text));
      return fits && (!tag || vm.tags?.includes(tag)) ? [{ id: vm.id, vm, detail }] : [];
    });
  }, [data, isPaged, vms, search, shown, tag]);
  const all = byPosition(async (part) =>
    unwrap("vms", await client.GET("/vms", { params: { query: { ...narrowed, ...part } } })).items.map(rowOf),
  );
  return {
    rows,
    total: data && (isPaged ? (data.total ?? 0) : rows.length),
    /** With many VMs, only those of this page. */
    tags: [...new Set(data?.items.flatMap(({ tags = [] }) => tags))].toSorted(),
    pages: isPaged ? all : undefined,
    isLoading: !data && !error,
    error,
  };
}
