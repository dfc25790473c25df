import { Form, Select } from "antd";
import type { Schemas } from "../api/client";
import { InputNumber } from "../common/InputNumber";
import { useWords } from "../common/Words";
import { useFormats } from "../i18n/format";
import type { Volume } from "../storage/volumes";
import { sizeRules } from "./sizes";
import { useSupplies } from "./useSupplies";
import type { VmDetail } from "./useVmDetail";

// What the dialogs for a private and for a shared disk have in common.

/** A running VM's host must reach the datastore, and below 5 % of free space nothing new is made there. */
function takesDisk(vm: VmDetail, { id, hosts, space }: Partial<Schemas["Datastore"]>, isNew: boolean) {
  const isReached =
    !vm.host ||
    !hosts ||
    vm.disks.some((disk) => disk.datastore.id === id) ||
    hosts.some(({ host, state }) => host.id === vm.host?.id && (state === "ok" || state === "degraded"));
  return isReached && !(isNew && space && space.freeBytes < 0.05 * space.capacityBytes);
}

/** The datastores on which the VM can get a disk, and the first values of `NewDiskFields`. */
export function useDiskStores(vm: VmDetail, isNew: boolean) {
  const stores = useSupplies(vm.folder?.id, vm.cluster.id).stores?.filter((store) => takesDisk(vm, store, isNew));
  const usual = stores?.find(({ id }) => id === vm.disks[0]?.datastore.id) ?? stores?.[0];
  return { stores, initial: { datastore: usual?.id, diskGib: 20 } };
}

export function NewDiskFields({ stores }: { stores: readonly Schemas["Reference"][] }) {
  const words = useWords();
  return (
    <div className="form-row">
      <Form.Item name="diskGib" label={words.t("newVm.disk")} rules={sizeRules}>
        <InputNumber />
      </Form.Item>
      <Form.Item
        name="datastore"
        label={words.t("volume.datastore")}
        rules={[{ required: true, message: words.t("volume.noDirectory") }]}
      >
        <Select options={stores.map((store) => ({ value: store.id, label: store.name }))} />
      </Form.Item>
    </div>
  );
}

interface VolumeProps {
  label: string;
  volumes: readonly Volume[];
  loading: { isPending: boolean; error: Error | null };
  onChange?: (id: string) => void;
}

export function VolumeField({ label, volumes, loading, onChange }: VolumeProps) {
  const words = useWords();
  const formats = useFormats();
  const age = ({ replaced, replacedBy }: Volume) => {
    if (!replaced) return [];
    return [replacedBy ? words.t("volume.oldCopy", { name: replacedBy.name }) : words.t("volume.outdated")];
  };
  return (
    <Form.Item name="volume" label={label} extra={loading.error?.message} rules={[{ required: true }]}>
      <Select
        showSearch={{ optionFilterProp: "label" }}
        loading={loading.isPending}
        options={volumes.map((volume) => ({
          value: volume.id,
          label: [volume.name, volume.datastore.name, formats.bytes(volume.sizeBytes), ...age(volume)].join(" · "),
        }))}
        onChange={onChange}
      />
    </Form.Item>
  );
}
