import { useQuery } from "@tanstack/react-query";
import { useRouter } from "@tanstack/react-router";
import { Alert, Checkbox, Table } from "antd";
import { useState } from "react";
import { client, type Schemas, succeed, unwrap } from "../api/client";
import { vmInAddress } from "../common/addresses";
import { someNames } from "../common/someNames";
import { useWords } from "../common/Words";
import { useFormats } from "../i18n/format";
import type { Vm } from "../model/types";
import { loadVm } from "./useVmDetail";
import { type DialogProps, VmDialog } from "./VmDialog";

/** Each disk of these VMs, with its volume if that may go with the VM; and the hardware of those with UEFI. */
async function loadDisks(vms: readonly Vm[]) {
  const rows = [];
  const detached = [];
  const uefi = new Map<string, Schemas["Hardware"]>();
  for (const vm of vms) {
    const asked = client.GET("/vms/{vm}/deletion", { params: { path: { vm: vm.id } } });
    const [detail, answer] = await Promise.all([loadVm(vm.id), asked]);
    const deletion = unwrap("deletion", answer);
    detached.push(...deletion.detached.map((name) => ({ name })));
    if (detail.hardware && detail.hardware.firmware !== "bios") uefi.set(vm.id, detail.hardware);
    for (const disk of detail.disks) {
      const volume = deletion.disks.find(({ id }) => id === disk.id)?.volume;
      rows.push({ vm, disk, volume });
    }
  }
  return { rows, detached, uefi };
}

export function DeleteDialog(props: DialogProps<Vm>) {
  const words = useWords();
  const formats = useFormats();
  const router = useRouter();
  const [isTicked, setTicked] = useState(true);
  const [firmwareChoice, setFirmwareChoice] = useState<boolean>();
  const disks = useQuery({
    queryKey: ["disks-to-delete", props.things.map((vm) => vm.id)],
    queryFn: () => loadDisks(props.things),
    staleTime: "static",
    gcTime: 0,
    retry: false,
  });
  const rows = disks.data?.rows ?? [];
  const plans = [...new Set(props.things.flatMap((vm) => vm.recoveryPlan || []))].join(", ");
  const hasOwn = rows.some((row) => row.volume);
  const withDisks = isTicked && disks.isSuccess;
  const uefi = disks.data?.uefi;
  // Disks that stay may open only with the keys in their TPM.
  const keepsFirmware = firmwareChoice ?? (!withDisks && [...(uefi?.values() ?? [])].some(({ tpm }) => tpm));
  return (
    <VmDialog
      {...props}
      label={words.t("vmAction.delete")}
      okText={words.t(withDisks && hasOwn ? "vmDelete.withDisks" : "vmAction.delete")}
      width={680}
      isDanger
      isReady={!disks.isPending}
      send={async (vm) => {
        // Unless a person has declined, the manager keeps the TPM of a disk that stays.
        const isChosen = keepsFirmware || firmwareChoice === false;
        const firmware = isChosen && uefi?.has(vm.id) ? { keepFirmware: keepsFirmware } : {};
        const params = { path: { vm: vm.id }, query: { disks: withDisks, ...firmware } };
        succeed("vm", await client.DELETE("/vms/{vm}", { params }));
        if (router.state.location.pathname === `/vms/${vmInAddress(vm)}`)
          await router.navigate({ to: "/vms", replace: true });
      }}
    >
      <p>{words.t(keepsFirmware ? "vmDelete.meansKept" : "vmDelete.means")}</p>
      {props.things.length > 1 ? <p className="muted">{props.things.map((vm) => vm.displayName).join(", ")}</p> : null}
      {plans ? <p>{words.t("vmDelete.replicated", { plans })}</p> : null}
      {disks.error ? (
        <Alert type="warning" showIcon title={words.t("vmDelete.unknown", { why: disks.error.message })} />
      ) : null}
      {hasOwn ? (
        <Checkbox style={{ marginBottom: 12 }} checked={isTicked} onChange={(event) => setTicked(event.target.checked)}>
          {words.t("vmDelete.disks")}
        </Checkbox>
      ) : null}
      {uefi?.size ? (
        <div style={{ marginBottom: 12 }}>
          <Checkbox checked={keepsFirmware} onChange={(event) => setFirmwareChoice(event.target.checked)}>
            {words.t("vmDelete.keepFirmware")}
          </Checkbox>
        </div>
      ) : null}
      {disks.isPending || rows.length ? (
        <Table
          size="small"
          style={{ marginBottom: 12 }}
          rowKey={({ vm, disk }) => `${vm.id} ${disk.id}`}
          loading={disks.isPending}
          dataSource={rows}
          pagination={{ pageSize: 8, hideOnSinglePage: true, showSizeChanger: false }}
          columns={[
            {
              title: words.t("hardware.disk"),
              key: "disk",
              className: "wrap",
              render: (_, { vm, disk, volume }) => volume ?? `${vm.displayName} ${disk.id}`,
            },
            { title: words.t("volume.datastore"), key: "datastore", render: (_, { disk }) => disk.datastore.name },
            {
              title: words.t("volume.size"),
              key: "size",
              align: "right",
              render: (_, { disk }) => formats.bytes(disk.sizeBytes),
            },
            {
              title: words.t("vmDelete.fate"),
              key: "fate",
              className: "wrap",
              render: (_, { volume }) =>
                volume && withDisks ? (
                  <strong className="text-fault">{words.t("vmDelete.goes")}</strong>
                ) : (
                  words.t(volume ? "vmDelete.stays" : "vmDelete.notOwn")
                ),
            },
          ]}
        />
      ) : null}
      {disks.data?.detached.length ? (
        <Alert type="info" showIcon title={words.t("vmDelete.detached", { names: someNames(disks.data.detached) })} />
      ) : null}
    </VmDialog>
  );
}
