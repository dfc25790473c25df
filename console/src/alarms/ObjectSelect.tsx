import { keepPreviousData, useQuery } from "@tanstack/react-query";
import { Select, type SelectProps } from "antd";
import { useState } from "react";
import { client, unwrap } from "../api/client";

export type ObjectKind = "host" | "vm" | "datastore" | "cluster";

async function find(kind: ObjectKind, search: string): Promise<{ id: string; name: string; displayName?: string }[]> {
  const params = { query: { search, from: 0, limit: 50 } };
  if (kind === "vm") return unwrap("vms", await client.GET("/vms", { params })).items;
  if (kind === "host") return unwrap("hosts", await client.GET("/hosts", { params })).items;
  const all =
    kind === "cluster"
      ? unwrap("clusters", await client.GET("/clusters")).items
      : unwrap("datastores", await client.GET("/datastores")).items;
  return all.filter(({ name }) => name.toLowerCase().includes(search.toLowerCase()));
}

/** Gives an id. The manager searches, so that this works with any number of VMs and hosts. */
export function ObjectSelect({ kind, ...props }: SelectProps & { kind: ObjectKind }) {
  const [search, setSearch] = useState("");
  const { data } = useQuery({
    queryKey: ["object-choice", kind, search],
    queryFn: () => find(kind, search),
    placeholderData: keepPreviousData,
  });
  return (
    <Select
      {...props}
      options={data?.map(({ id, name, displayName }) => ({
        value: id,
        label: displayName && displayName !== name ? `${displayName} (${name})` : name,
      }))}
      showSearch={{ filterOption: false, onSearch: setSearch }}
      onOpenChange={(isOpen) => isOpen || setSearch("")}
    />
  );
}
