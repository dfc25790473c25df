import { useQuery, useQueryClient } from "@tanstack/react-query";
import { useNavigate } from "@tanstack/react-router";
import { useEffect } from "react";
import { ApiError } from "../api/client";
import { refreshMillis } from "../api/vms";

interface Named {
  id: string;
  name: string;
}

/**
 * The thing that the address `folder/name` names, asked for again and again. When it is renamed, the address follows.
 * When it is removed, the page gives way to `list`.
 */
export function useThing<T extends Named>(
  folder: string,
  name: string,
  load: (nameOrId: string) => Promise<T>,
  list = folder,
) {
  const queries = useQueryClient();
  const navigate = useNavigate();
  const queryKey = ["thing", folder, name];
  const asked = useQuery({
    queryKey,
    queryFn: () => load(queries.getQueryData<T>(queryKey)?.id ?? name),
    refetchInterval: refreshMillis,
    retry: false,
    // Another thing may get the name.
    gcTime: 0,
  });
  const present = asked.data?.name;
  const isGone = asked.error instanceof ApiError && asked.error.status === 404;
  useEffect(() => {
    if (present === undefined) return;
    if (isGone) void navigate({ to: list, replace: true });
    else if (present !== name) void navigate({ to: `${folder}/${present}`, search: true, replace: true });
  }, [folder, list, name, present, isGone, navigate]);
  return asked;
}
