import { useVm } from "../api/vms";

/** A plan knows its VMs by their names, and people know them by their display names. */
export function VmTitle({ vm }: { vm: { id: string; name: string } }) {
  return useVm(vm.id || null, false)?.displayName ?? vm.name;
}
