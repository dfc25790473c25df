import type { Vm } from "../model/types";

// What a VM's hardware rules out, as the key of the text that says so.

export function againstLiveMigration(vm: Vm): string | undefined {
  if (vm.sharesDisks) return "sharedDisk.onlyCold";
  return vm.hasPassthrough ? "passthrough.onlyCold" : undefined;
}
