import type { Schemas } from "../api/client";

type Vm = Pick<Schemas["ReplicatedVm"], "points" | "pointAt" | "allSince">;

const togetherMillis = 10 * 60_000;

/**
 * The instants to choose from, the newest first. The hourly points of several VMs lie seconds apart. Only the last of
 * such a round is offered, because an earlier one would put the other VMs a whole hour back.
 */
export function instantsOf(vms: readonly Vm[]): string[] {
  const all = vms.flatMap((vm) => vm.points.map((point) => ({ vm, point, at: Date.parse(point) })));
  const rounds: { point: string; at: number; vms: Set<Vm> }[] = [];
  for (const { vm, point, at } of all.sort((one, other) => other.at - one.at)) {
    const round = rounds.at(-1);
    if (round && round.at - at < togetherMillis && !round.vms.has(vm)) round.vms.add(vm);
    else rounds.push({ point, at, vms: new Set([vm]) });
  }
  return rounds.map(({ point }) => point);
}

/** The point from which a VM would start. Without `before`, its newest. */
export function pointOf({ points, pointAt, allSince }: Vm, before?: string): string | null {
  if (!before) return pointAt;
  // Only the host knows the times of the recent points. See `isBound`.
  if (allSince && pointAt && Date.parse(allSince) <= Date.parse(before) && Date.parse(before) < Date.parse(pointAt))
    return before;
  return [...points, pointAt].findLast((point) => point && Date.parse(point) <= Date.parse(before)) ?? null;
}

/** This is no known point, but the time up to which the history gives its last one. */
export const isBound = ({ points, pointAt }: Pick<Vm, "points" | "pointAt">, point: string | null) =>
  !!point && ![...points, pointAt].includes(point);

/** The span of writes that a start from this point loses at most. The browser's clock has no part in it. */
export function lossOf({ pointAt, ageMillis }: Schemas["ReplicatedVm"], point: string | null): number | null {
  return point && pointAt && ageMillis !== null ? ageMillis + Date.parse(pointAt) - Date.parse(point) : null;
}

/** Since when one of the VMs has all its points. A VM that was added later must not hide that. */
export const allSinceOf = (vms: readonly Vm[]) =>
  vms
    .flatMap(({ allSince }) => allSince ?? [])
    .sort()
    .at(0);
