import { adaptHost, adaptVm } from "../api/adapt";
import { client, type Schemas, unwrap } from "../api/client";
import { store } from "../api/store";
import { addressOf } from "../common/addresses";
import { networkOf } from "../model/network";

export type Hit = Schemas["SearchHit"];

export function addressOfHit({ kind, id, name, cluster, template }: Hit): string {
  if (kind !== "volume") return addressOf(kind, { id, name, clusterName: cluster.name });
  return `/${template ? "templates?templates" : "volumes?volumes"}.search=${encodeURIComponent(name)}`;
}

/** The whole thing that a hit stands for, as its actions need it. */
export async function thingOf({ kind, id, name, cluster }: Hit) {
  const { clusters, datastores } = store.read();
  if (kind === "vm") return adaptVm(unwrap(kind, await client.GET("/vms/{vm}", { params: { path: { vm: id } } })));
  if (kind === "host")
    return adaptHost(unwrap(kind, await client.GET("/hosts/{host}", { params: { path: { host: id } } })));
  if (kind === "folder")
    return unwrap(kind, await client.GET("/folders/{folder}", { params: { path: { folder: id } } }));
  return kind === "network" ? networkOf(cluster, name) : [...clusters, ...datastores].find((each) => each.id === id);
}
