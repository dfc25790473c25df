import { useQuery } from "@tanstack/react-query";
import { Checkbox, Form, Select } from "antd";
import { client, unwrap } from "../api/client";
import { useWords } from "../common/Words";
import type { Vm } from "../model/types";
import { DisplayNameField } from "./DisplayNameField";
import { cloudInit, type Guest, GuestFields } from "./GuestFields";
import { useSupplies } from "./useSupplies";
import { loadVm } from "./useVmDetail";
import { type DialogProps, VmDialog } from "./VmDialog";

interface Wanted extends Guest {
  displayName: string;
  datastore?: string;
  renew?: boolean;
  newTpm?: boolean;
  disconnected?: boolean;
}

/** Makes an image of the VM's first disk. New VMs can begin with it. */
export async function makeTemplate(vm: string, displayName: string) {
  const { cluster, disks } = await loadVm(vm);
  const [disk] = disks;
  const body = {
    cluster: cluster.id,
    datastore: disk?.datastore.id ?? "",
    displayName,
    image: true,
    copyOf: disk?.volume,
  };
  return unwrap("volume", await client.POST("/volumes", { body }));
}

/** Makes a VM with copies of this one's disks. With `renew`, cloud-init tells the copy who it is. */
export async function makeClone(vm: Pick<Vm, "id" | "clusterId">, wanted: Wanted) {
  const body = {
    displayName: wanted.displayName.trim(),
    cluster: vm.clusterId,
    copyOf: vm.id,
    ...(wanted.datastore ? { datastore: wanted.datastore } : {}),
    ...(wanted.renew ? { cloudInit: cloudInit(wanted) } : {}),
    ...(wanted.disconnected ? { disconnected: true } : {}),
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
      initial={{ displayName: words.t("vmPage.cloneName", { name: vm.displayName }) }}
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
      <CloneGuest vm={vm.id} />
    </VmDialog>
  );
}

export function TemplateDialog(props: DialogProps<Vm>) {
  const words = useWords();
  return (
    <VmDialog<Vm, { displayName: string }>
      {...props}
      label={words.t("vmAction.template")}
      initial={{ displayName: words.t("vmPage.templateName", { name: props.things[0]?.displayName }) }}
      send={(vm, { displayName }) => makeTemplate(vm.id, displayName.trim())}
    >
      <p>{words.t("newVm.templateHint")}</p>
      <DisplayNameField />
    </VmDialog>
  );
}

function CloneGuest({ vm }: { vm: string }) {
  const words = useWords();
  const hardware = useQuery({ queryKey: ["vm", vm], queryFn: () => loadVm(vm) }).data?.hardware;
  const isRenewed = Form.useWatch("renew");
  return (
    <>
      {hardware?.tpm ? (
        <Form.Item name="newTpm" valuePropName="checked" extra={words.t("hardware.newTpmHint")}>
          <Checkbox>{words.t("hardware.newTpm")}</Checkbox>
        </Form.Item>
      ) : null}
      <Form.Item name="renew" valuePropName="checked" extra={words.t("guest.renewHint")}>
        <Checkbox>{words.t("guest.renew")}</Checkbox>
      </Form.Item>
      {isRenewed ? <GuestFields /> : null}
    </>
  );
}
