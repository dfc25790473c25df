import type { Schemas } from "../api/client";
import type { VmDetail } from "./useVmDetail";

type Volume = Schemas["Volume"];

/** What goes with a VM. Images stay, and so does what is shared, borrowed or only read. The manager deletes the firmware volume. */
export function ownVolumes(vm: VmDetail, volumes: readonly Volume[]): Volume[] {
  return volumes.filter(
    ({ image, file, vms }) =>
      !image &&
      vms.length === 1 &&
      vms[0]?.id === vm.id &&
      file !== vm.firmwareVolume?.volume &&
      !vm.disks.some((disk) => disk.volume === file && (disk.borrowed || (disk.readOnly && disk.id !== "seed"))),
  );
}
