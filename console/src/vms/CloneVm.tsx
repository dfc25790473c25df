import { useQuery } from "@tanstack/react-query";
import { Checkbox, Form, Select } from "antd";
import { client, unwrap } from "../api/client";
import { useWords } from "../common/Words";
import { EncryptedField } from "../encryption/EncryptedField";
import type { Vm } from "../model/types";
import { DisplayNameField } from "./DisplayNameField";
import { type Guest, GuestFields, guestRequest } from "./GuestFields";
import { useSupplies } from "./useSupplies";
import { loadVm } from "./useVmDetail";
import { type DialogProps, VmDialog } from "./VmDialog";

interface Wanted extends Guest {
  displayName: string;
  datastore?: string;
  newTpm?: boolean;
  encrypted?: boolean;
  disconnected?: boolean;
}

/** Copies all disks and the settings of a VM; by default to the datastore of its first disk. */
export async function makeTemplate(vm: string, displayName: string, datastore?: string) {
  const { cluster, disks } = await loadVm(vm);
  const body = {
    cluster: cluster.id,
    datastore: datastore ?? disks[0]?.datastore.id ?? "",
    displayName,
    templateOf: vm,
  };
  return unwrap("volume", await client.POST("/volumes", { body }));
}

/** Makes a VM with copies of this one's disks. */
export async function makeClone(vm: Pick<Vm, "id" | "clusterId">, wanted: Wanted) {
  const body = {
    displayName: wanted.displayName.trim(),
    cluster: vm.clusterId,
    copyOf: vm.id,
    ...(wanted.datastore ? { datastore: wanted.datastore } : {}),
    ...(wanted.disconnected ? { disconnected: true } : {}),
    ...(wanted.encrypted ? { encrypted: true } : {}),
    ...guestRequest(wanted),
    ...(wanted.newTpm ? { tpmState: "new" as const } : {}),
  };
  return unwrap("vm", await client.POST("/vms", { body }));
}

export function CloneDialog(props: DialogProps<Vm>) {
  const words = useWords();
  const [vm] = props.things;
  const { stores = [] } = useSupplies(vm?.folder?.id, vm?.clusterId);
  if (!vm) return null;
  return (
    <VmDialog<Vm, Wanted>
      {...props}
      label={words.t("vmAction.clone")}
      initial={{ displayName: words.t("vmPage.cloneName", { name: vm.displayName }), way: "none" }}
      width={600}
      send={makeClone}
    >
      <p>{words.t(vm.state === "stopped" ? "newVm.cloneHint" : "vmPage.cloneRunning")}</p>
      <DisplayNameField />
      <Form.Item name="datastore" label={words.t("volume.datastore")}>
        <Select
          allowClear
          placeholder={words.t("vmPage.asOriginal")}
          options={stores.map((store) => ({ value: store.id, label: store.name }))}
        />
      </Form.Item>
      <Form.Item name="disconnected" valuePropName="checked">
        <Checkbox>{words.t("devices.startDisconnected")}</Checkbox>
      </Form.Item>
      <EncryptedField isInherited={!!vm.encryption} />
      <CloneGuest vm={vm.id} />
    </VmDialog>
  );
}

export function TemplateDialog(props: DialogProps<Vm>) {
  const words = useWords();
  const { stores = [] } = useSupplies(undefined, props.things[0]?.clusterId);
  return (
    <VmDialog<Vm, { displayName: string; datastore?: string }>
      {...props}
      label={words.t("vmAction.template")}
      initial={{ displayName: words.t("vmPage.templateName", { name: props.things[0]?.displayName }) }}
      send={(vm, { displayName, datastore }) => makeTemplate(vm.id, displayName.trim(), datastore)}
    >
      <p>{words.t("newVm.templateHint")}</p>
      <DisplayNameField />
      <Form.Item name="datastore" label={words.t("volume.datastore")}>
        <Select
          allowClear
          placeholder={words.t("templates.asFirstDisk")}
          options={stores.map((store) => ({ value: store.id, label: store.name }))}
        />
      </Form.Item>
    </VmDialog>
  );
}

function CloneGuest({ vm }: { vm: string }) {
  const words = useWords();
  const hardware = useQuery({ queryKey: ["vm", vm], queryFn: () => loadVm(vm) }).data?.hardware;
  return (
    <>
      {hardware?.tpm ? (
        <Form.Item name="newTpm" valuePropName="checked" extra={words.t("hardware.newTpmHint")}>
          <Checkbox>{words.t("hardware.newTpm")}</Checkbox>
        </Form.Item>
      ) : null}
      <GuestFields windows={hardware?.windows === true} />
    </>
  );
}
