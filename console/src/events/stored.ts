import { useInfiniteQuery } from "@tanstack/react-query";
import { adaptEvent } from "../api/adapt";
import { client, unwrap } from "../api/client";
import { useLive } from "../api/store";
import { byAge } from "../lists/pages";
import { isWithin, periodOf } from "../lists/TimeFilter";
import { merge } from "../model/events";
import type { TimelineEvent } from "../model/types";

interface Filter {
  vm?: string;
  host?: string;
  cluster?: string;
  /** As the time filter writes it. */
  time: string;
  limit: number;
}

/** The manager's events, newest first, a page at a time. `pages` gives all that are wanted, for a file. */
export function useStoredEvents({ time, ...filter }: Filter, isWanted: (event: TimelineEvent) => boolean) {
  const load = async (page: { before?: number; limit?: number }) => {
    const query = { ...filter, ...periodOf(time), ...page };
    const { items, next } = unwrap("events", await client.GET("/events", { params: { query } }));
    return { items: items.map(adaptEvent), next };
  };
  const stored = useInfiniteQuery({
    queryKey: ["events", filter, time],
    initialPageParam: undefined as number | undefined,
    queryFn: ({ pageParam: before }) => load({ before }),
    getNextPageParam: (page) => page.next ?? undefined,
  });
  const period = periodOf(time);
  const newest = useLive().events.filter(({ at }) => isWithin(at, period));
  const older = (stored.data?.pages ?? []).flatMap((page) => page.items);
  const pages = byAge(async (page) => {
    const { items, next } = await load(page);
    return { items: items.filter(isWanted), next };
  });
  return { stored, rows: merge(newest, older).filter(isWanted), pages };
}
