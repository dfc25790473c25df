import { useQuery } from "@tanstack/react-query";
import { Alert, Checkbox, Form, Radio, Select, Tag } from "antd";
import { useState } from "react";
import { client, type Schemas, unwrap } from "../api/client";
import { InputNumber } from "../common/InputNumber";
import { VmLink } from "../common/links";
import { useWords } from "../common/Words";
import { isShared } from "../storage/volumes";
import { NewDiskFields, useDiskStores, VolumeField } from "./DiskFields";
import { bytesOf } from "./sizes";
import type { VmDetail } from "./useVmDetail";
import { type DialogProps, VmDialog } from "./VmDialog";

/** How a disk is shared, and with whom. */
export function Sharing({ disk }: { disk: Schemas["Disk"] }) {
  const words = useWords();
  if (!isShared(disk)) return null;
  return (
    <div className="link-list">
      <Tag>{words.t(disk.sharing === "multi-writer" ? "sharedDisk.multiWriter" : "sharedDisk.reservations")}</Tag>
      {disk.sharedWith?.length ? <span className="muted">{words.t("sharedDisk.with")}</span> : null}
      {disk.sharedWith?.map((vm) => (
        <VmLink key={vm.id} vm={vm} />
      ))}
    </div>
  );
}

const sources = ["new", "volume", "lun"] as const;

interface Values {
  datastore: string;
  diskGib: number;
  volume: string;
  target: string;
  lun: number;
  reservations: boolean;
}

export function AddSharedDisk({ vm, ...props }: { vm: VmDetail } & DialogProps<VmDetail>) {
  const words = useWords();
  const [source, setSource] = useState<(typeof sources)[number]>("new");
  const { stores, initial } = useDiskStores(vm, true);
  const params = { query: { cluster: vm.cluster.id } };
  const volumes = useQuery({
    queryKey: ["volumes", "shared", vm.id],
    enabled: source === "volume",
    gcTime: 0,
    queryFn: async () =>
      unwrap("volumes", await client.GET("/volumes", { params })).items.filter(
        (volume) => isShared(volume) && volume.stage === "ready" && volume.vms.every(({ id }) => id !== vm.id),
      ),
  });
  const targets = useQuery({
    queryKey: ["iscsi-targets", vm.cluster.id],
    enabled: source === "lun",
    gcTime: 0,
    queryFn: async () =>
      unwrap("datastores", await client.GET("/datastores", { params })).items.filter(({ iscsi }) => iscsi),
  });
  const diskOf = ({ datastore, diskGib, volume, target, lun, reservations }: Values): Schemas["NewDisk"] => {
    const sharing = "multi-writer";
    if (source === "new") return { datastore, sizeBytes: bytesOf(diskGib), sharing };
    if (source === "lun")
      return { datastore: target, volume: String(lun), sharing: reservations ? "scsi-reservations" : sharing };
    return { datastore: volumes.data?.find(({ id }) => id === volume)?.datastore.id ?? "", volume, sharing };
  };
  const send = async (_: VmDetail, values: Values) =>
    unwrap("disk", await client.POST("/vms/{vm}/disks", { params: { path: { vm: vm.id } }, body: diskOf(values) }));
  if (!stores) return null;
  const option = ({ id, name }: Schemas["Reference"]) => ({ value: id, label: name });
  return (
    <VmDialog {...props} label={words.t("sharedDisk.add")} initial={initial} send={send}>
      <Form.Item extra={vm.disks.some(isShared) ? null : words.t("sharedDisk.first")}>
        <Alert type="warning" showIcon title={words.t("sharedDisk.danger")} />
      </Form.Item>
      <Form.Item>
        <Radio.Group
          value={source}
          onChange={(event) => setSource(event.target.value)}
          options={sources.map((value) => ({ value, label: words.t(`sharedDisk.${value}`) }))}
        />
      </Form.Item>
      {source === "new" ? <NewDiskFields stores={stores} /> : null}
      {source === "volume" ? (
        <VolumeField label={words.t("sharedDisk.kind")} volumes={volumes.data ?? []} loading={volumes} />
      ) : null}
      {source === "lun" ? (
        <>
          <div className="form-row">
            <Form.Item
              name="lun"
              label={words.t("sharedDisk.lunNumber")}
              rules={[{ required: true, type: "integer", min: 0 }]}
            >
              <InputNumber />
            </Form.Item>
            <Form.Item
              name="target"
              label={words.t("sharedDisk.target")}
              extra={targets.error?.message}
              rules={[{ required: true }]}
            >
              <Select loading={targets.isPending} options={targets.data?.map(option)} />
            </Form.Item>
          </div>
          <Form.Item name="reservations" valuePropName="checked" extra={words.t("sharedDisk.reservationsMean")}>
            <Checkbox>{words.t("sharedDisk.reservations")}</Checkbox>
          </Form.Item>
        </>
      ) : null}
    </VmDialog>
  );
}
