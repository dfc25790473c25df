import { useQuery } from "@tanstack/react-query";
import { client, type Schemas, unwrap } from "./client";
import { useLive } from "./store";

/** Each names all its hosts, so the answer of a large site is long. */
const refreshMillis = 30_000;

/** Those of the stream. With many hosts it carries none, and the manager is asked once they are wanted. */
export function useLiveDatastores(isWanted = true): readonly Schemas["Datastore"][] {
  const { areHostsLeftOut, datastores } = useLive();
  const { data } = useQuery({
    queryKey: ["left-out-datastores"],
    enabled: areHostsLeftOut && isWanted,
    staleTime: refreshMillis,
    refetchInterval: refreshMillis,
    queryFn: async () => unwrap("datastores", await client.GET("/datastores")).items,
  });
  return areHostsLeftOut && data ? data : datastores;
}
