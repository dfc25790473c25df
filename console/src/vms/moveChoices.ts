import type { Schemas } from "../api/client";
import type { Text, Vm } from "../model/types";

type MoveTarget = Schemas["MoveTargets"]["items"][number];

export interface MoveChoice {
  host: MoveTarget["host"];
  freeMemoryBytes: number;
  /** `tooSmall`: it has room for each of them, but not for all. */
  verdict: "fits" | "refused" | "tooSmall";
  refusals: { vm: Vm; why: Text | null }[];
  /** Each once, though many VMs may have it. */
  warnings: Text[];
}

/** Leaves out the VMs that no host takes, so that they do not hold the others up. If that is all of them, none. */
export function withoutStuck(vms: readonly Vm[], targets: readonly (readonly MoveTarget[])[]) {
  const isFree = targets.map((list) => list.some(({ fits }) => fits));
  const goes = (_: unknown, index: number) => isFree[index] || !isFree.includes(true);
  const stuck = vms.flatMap((vm, index) => (goes(vm, index) ? [] : { vm, why: targets[index]?.[0]?.reason?.text }));
  return { vms: vms.filter(goes), targets: targets.filter(goes), stuck };
}

/** Judges each host for all VMs together. Those that fit come first, in the manager's order. */
export function moveChoices(vms: readonly Vm[], targets: readonly (readonly MoveTarget[])[]): MoveChoice[] {
  const byHost = targets.map((list) => new Map(list.map((target) => [target.host.id, target])));
  const hosts = new Map(targets.flat().map((target) => [target.host.id, target]));
  const choices = [...hosts.values()].map(({ host, freeMemoryBytes }): MoveChoice => {
    const coming = vms
      .map((vm, index) => ({ vm, target: byHost[index]?.get(host.id) }))
      .filter(({ vm }) => vm.hostId !== host.id);
    const refusals = coming
      .filter(({ target }) => !target?.fits)
      .map(({ vm, target }) => ({ vm, why: target?.reason?.text ?? null }));
    const needed = coming.reduce((sum, { vm }) => sum + vm.memoryBytes, 0);
    const isTooSmall = coming.length > 1 && needed > freeMemoryBytes;
    const verdict = refusals.length ? "refused" : isTooSmall ? "tooSmall" : "fits";
    const warned = coming.flatMap(({ target }) => target?.warning?.text ?? []);
    const warnings = [...new Map(warned.map((text) => [text.en, text])).values()];
    return { host, freeMemoryBytes, verdict, refusals, warnings };
  });
  // Whoever moves several VMs most often wants them off their hosts.
  const rank = ({ host, verdict, warnings }: MoveChoice) =>
    verdict !== "fits" ? 3 : warnings.length ? 2 : Number(vms.some((vm) => vm.hostId === host.id));
  return choices.sort((one, other) => rank(one) - rank(other));
}
