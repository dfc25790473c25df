import type { Schemas } from "../api/client";
import { type Login, loginOf } from "../imports/LoginFields";

type Member = Schemas["NewWaveVm"];

/** The values of a wave's form. */
export interface Plan extends Partial<Login> {
  name: string;
  cluster?: string;
  vms: Member[];
  networks: Schemas["NamePair"][];
  datastores: Schemas["NamePair"][];
  datastore?: string;
  folder?: string | null;
  testNetwork?: string;
  pauseSeconds: number;
  fullCopy: boolean;
  encrypted?: boolean;
}

export const mostVms = 50;

export const emptyPlan: Plan = { name: "", vms: [], networks: [], datastores: [], pauseSeconds: 30, fullCopy: false };

export function planOf(wave: Schemas["Wave"]): Plan {
  const { name, cluster, url, user, thumbprint, networks, datastores, pauseSeconds, fullCopy } = wave;
  return {
    ...{ name, cluster, url, user, thumbprint, networks, datastores, pauseSeconds, fullCopy },
    vms: wave.vms.map(({ vm, name, after, diskBus, nicModel }) => ({ vm, name, after, diskBus, nicModel })),
    datastore: wave.datastore || undefined,
    encrypted: wave.encrypted,
    folder: wave.folder || null,
    testNetwork: wave.testNetwork || undefined,
  };
}

export function bodyOf(plan: Plan): Schemas["NewWave"] {
  const { cluster, vms, networks, datastores, datastore, testNetwork, pauseSeconds, fullCopy } = plan;
  return {
    ...loginOf(plan),
    ...{ cluster, vms, networks, datastores, datastore, testNetwork, pauseSeconds, fullCopy },
    encrypted: plan.encrypted,
    folder: plan.folder ?? undefined,
  };
}

/** A report reads better with names, but vSphere lets two VMs have the same. */
export function choicesOf(vms: readonly Schemas["VsphereVm"][]): { value: string; label: string }[] {
  const counts = new Map<string, number>();
  for (const { name } of vms) counts.set(name, (counts.get(name) ?? 0) + 1);
  return vms.map(({ id, name }) =>
    counts.get(name) === 1 ? { value: name, label: name } : { value: id, label: `${name} (${id})` },
  );
}

/** The members after a change of the choice. Nobody waits for a VM that has left. */
export function membersOf(chosen: readonly string[], former: readonly Member[]): Member[] {
  return chosen.map((vm) => {
    const member = former.find((one) => one.vm === vm);
    return { ...member, vm, after: (member?.after ?? []).filter((needed) => chosen.includes(needed)) };
  });
}
