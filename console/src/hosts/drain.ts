import { adaptVm } from "../api/adapt";
import type { Schemas } from "../api/client";

/** `maintenance` moves the VMs away, and `closed` only keeps new ones out. */
export type Work = "maintenance" | "closed" | "reboot" | "shutdown";
export type Fate = "stay" | "migrate" | "cold" | "blocks" | "failover" | "freeze";

function wayOut(vm: Schemas["Vm"]): Fate {
  if (vm.liveMigration === false) return "cold";
  const { sharesDisks, hasPassthrough } = adaptVm(vm);
  if (!sharesDisks && !hasPassthrough) return "migrate";
  return vm.mayPowerOff ? "cold" : "blocks";
}

/** What work on its host does to a VM. */
export function fateOf(vm: Schemas["Vm"], work: Work, policy: Schemas["ShutdownPolicy"]): Fate {
  if (work === "closed") return "stay";
  if (work === "maintenance" || policy === "migrate") return wayOut(vm);
  if (policy !== "conditional") return policy;
  if (wayOut(vm) === "migrate") return "migrate";
  return work === "reboot" ? "freeze" : "failover";
}
