import { client, type Schemas, unwrap } from "../api/client";
import { nameProblem } from "../common/names";
import { i18next } from "../i18n";
import { type ApplianceVm, contentOf } from "../storage/appliance";
import { send } from "../storage/upload";
import { discard } from "../storage/volumes";
import type { Target } from "./TargetForm";

/** What a person has made of a VM of a file. */
export interface Wanted extends Target {
  cpuCores: number;
  memoryBytes: number;
  firmware: NonNullable<Schemas["NewHardware"]["firmware"]>;
  keepMacs?: boolean;
  windows?: boolean;
}

function newVm(source: ApplianceVm, wanted: Wanted) {
  const { cluster, datastore, cpuCores, memoryBytes, firmware } = wanted;
  const name = wanted.name.trim();
  const { tpm, timeZone, secureBoot2023, ...hardware } = source.hardware;
  const { name: ownName, cluster: clusterOfFolder, folder, slots, biosUuid, ...settings } = source.settings ?? {};
  const needsQ35 = hardware.machine === "pc" && firmware === "secure-boot";
  const keepsName = ownName && ownName !== name && name === source.name;
  return {
    ...settings,
    ...(folder && clusterOfFolder === cluster ? { folder } : {}),
    ...(biosUuid && wanted.keepMacs !== false ? { biosUuid } : {}),
    ...(slots && !needsQ35 ? { slots } : {}),
    ...(keepsName ? { name: ownName, displayName: name } : nameProblem(name) ? { displayName: name } : { name }),
    cluster,
    cpuCores,
    memoryBytes,
    ...(wanted.encrypted ? { encrypted: true } : {}),
    disks: source.disks.map(({ sizeBytes }): Schemas["NewDisk"] => ({ datastore, sizeBytes })),
    nics: wanted.networks.map((network, slot) => {
      const { mac, connected, model } = source.cards[slot] ?? {};
      return {
        network,
        ...(wanted.keepMacs && mac ? { mac } : {}),
        ...(connected === false ? { connected } : {}),
        ...(model && !wanted.installDrivers ? { model } : {}),
      };
    }),
    hardware: {
      ...hardware,
      firmware,
      ...(wanted.windows === undefined ? {} : { windows: wanted.windows }),
      ...(timeZone && wanted.windows !== false ? { timeZone } : {}),
      ...(needsQ35 ? { machine: "q35" as const } : {}),
      ...(secureBoot2023 && firmware === "secure-boot" ? { secureBoot2023 } : {}),
      ...(tpm && firmware !== "bios" ? { tpm } : {}),
    },
  };
}

/** Sends the disks, and makes the VM of them. With drivers, the manager makes it later. A failure leaves nothing. */
export async function takeVm(
  files: File[],
  source: ApplianceVm,
  wanted: Wanted,
  { onProgress, signal }: { onProgress: (share: number) => void; signal: AbortSignal },
): Promise<void> {
  const { cluster, datastore, installDrivers, virtioWin } = wanted;
  const vm = newVm(source, wanted);
  // All these refuse before the upload, which can take hours.
  const packed = source.disks.find((disk) => disk.plainOnly);
  if (wanted.encrypted && packed) throw new Error(i18next.t("imports.plainOnly", { file: packed.file }));
  if (installDrivers)
    unwrap("drivers", await client.POST("/imports/drivers/preview", { body: { cluster, datastore, virtioWin } }));
  const { name, volumes, firmwareVolume } = unwrap("vm", await client.POST("/vms/preview", { body: vm }));

  // The variables decide whether Secure Boot is on.
  const firmware = wanted.firmware === source.hardware.firmware ? source.firmware : undefined;
  const contents = firmware ? [...source.disks, firmware] : source.disks;
  const total = contents.flatMap((disk) => disk.pieces).reduce((sum, piece) => sum + piece.length, 0);
  const disks = [...vm.disks];
  const made: string[] = [];
  let sent = 0;
  try {
    for (const [index, disk] of contents.entries()) {
      if (!disk.file) continue;
      const content = contentOf(files, disk);
      const called = volumes[index] ?? firmwareVolume;
      const volume = { cluster, datastore, name: called, sizeBytes: content.size, upload: true };
      const { id } = unwrap("volume", await client.POST("/volumes", { body: { ...volume, encrypted: vm.encrypted } }));
      made.push(id);
      const tell = (share: number) => onProgress((sent + share * content.size) / total);
      await send(id, disk.query, content, { onProgress: tell, signal });
      sent += content.size;
      if (disk !== firmware) disks[index] = { datastore, volume: id, ...(disk.readOnly ? { readOnly: true } : {}) };
    }
    const body = { ...vm, name, disks, ...(firmware ? { firmwareVolume: made.at(-1), takeFirmwareVolume: true } : {}) };
    if (installDrivers) unwrap("import", await client.POST("/imports/uploaded", { body: { ...body, virtioWin } }));
    else unwrap("vm", await client.POST("/vms", { body }));
  } catch (problem) {
    for (const volume of made) await discard(volume);
    throw problem;
  }
}
