import { useSyncExternalStore } from "react";
import { store } from "../api/store";

interface Named {
  name: string;
  displayName?: string;
}

const known = new WeakMap<readonly Named[], ReadonlySet<string>>();

/** The display names that several of these have. */
function shared(all: readonly Named[]): ReadonlySet<string> {
  const found = known.get(all);
  if (found) return found;
  const seen = new Set<string>();
  const twice = new Set<string>();
  for (const { name, displayName } of all) (seen.has(displayName || name) ? twice : seen).add(displayName || name);
  known.set(all, twice);
  return twice;
}

/** Only its identifier tells it from another one of these. */
export const isTwin = ({ name, displayName }: Named, all: readonly Named[]) =>
  displayName !== undefined && displayName !== name && shared(all).has(displayName);

/** Follows the display name of a VM: its identifier, if another VM is called the same. */
export function Twin({ vm }: { vm: Named }) {
  const isNeeded = useSyncExternalStore(store.subscribe, () => isTwin(vm, store.read().vms));
  return isNeeded ? <span className="muted"> ({vm.name})</span> : null;
}
