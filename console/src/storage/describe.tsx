import { light } from "../api/adapt";
import type { Schemas } from "../api/client";
import { Lit } from "../common/Panel";
import { someNames } from "../common/someNames";
import { useWords, type Words } from "../common/Words";
import { worst } from "../model/cluster";
import type { Light } from "../model/types";

type Datastore = Schemas["Datastore"];

export function kindOf({ nfs, iscsi, san, ceph, local }: Datastore, words: Words) {
  const folder = words.t(local ? "datastores.local" : "datastores.directory");
  return nfs ? "NFS" : iscsi ? words.t("datastores.rawLuns") : san ? "SAN" : ceph ? "Ceph" : folder;
}

export const locationOf = ({ nfs, iscsi, san, ceph, sharedPath }: Datastore) =>
  nfs
    ? `${nfs.server}:${nfs.export}`
    : iscsi
      ? `${iscsi.portal}/${iscsi.target}`
      : (san?.wwid ?? ceph?.pool ?? sharedPath?.path);

export const reachLight = ({ hosts }: Datastore): Light =>
  hosts.length ? worst(hosts.map(({ state }) => light(state))) : "unknown";

/** How many hosts reach a datastore well, and which do not. */
export function Reach({ store }: { store: Datastore }) {
  const words = useWords();
  const unwell = store.hosts
    .filter(({ state }) => state !== "ok")
    .map(({ host, state }) => ({ name: `${host.name} · ${words.light(state)}` }));
  const total = store.hosts.length;
  return (
    <Lit
      light={reachLight(store)}
      word={words.t("datastorePage.reached", { ok: total - unwell.length, total })}
      notes={unwell.length ? [someNames(unwell, 2)] : []}
    />
  );
}
