import { Button, Checkbox, Form, Popconfirm, Radio, Select, Space, Table, Tag } from "antd";
import { useState } from "react";
import { client, type Schemas, unwrap } from "../api/client";
import { InputNumber } from "../common/InputNumber";
import { DatastoreLink } from "../common/links";
import { Panel } from "../common/Panel";
import { useWords } from "../common/Words";
import { useFormats } from "../i18n/format";
import { DiskSize } from "../storage/DiskSize";
import { MoveDisk } from "../storage/MoveDisk";
import { isShared, useUnusedVolumes } from "../storage/volumes";
import { NewDiskFields, useDiskStores, VolumeField } from "./DiskFields";
import { IfSeen } from "./IfSeen";
import { LendDialog } from "./RescueDialogs";
import { AddSharedDisk, Sharing } from "./SharedDisk";
import { bytesOf, gib } from "./sizes";
import { loadVolumes, useWork, type VmDetail } from "./useVmDetail";
import { type DialogProps, VmDialog } from "./VmDialog";

type Disk = Schemas["Disk"];

export function Disks({ vm, may, mayDetach }: { vm: VmDetail; may: boolean; mayDetach: boolean }) {
  const words = useWords();
  const { does, isBusy } = useWork(vm);
  const [open, setOpen] = useState<"add" | "share" | Disk>();
  const [lent, setLent] = useState<string>();
  const dialog = { things: [vm], onClose: () => setOpen(undefined) };
  const remove = (disk: string) =>
    does(words.t("vmHardware.removed", { device: disk }), async () =>
      unwrap("disk", await client.DELETE("/vms/{vm}/disks/{disk}", { params: { path: { vm: vm.id, disk } } })),
    );
  const add = (
    <Space>
      <Button size="small" onClick={() => setOpen("add")}>
        {words.t("vmHardware.addDisk")}
      </Button>
      <Button size="small" onClick={() => setOpen("share")}>
        {words.t("sharedDisk.add")}
      </Button>
    </Space>
  );
  const buttons = (disk: Disk) => (
    <Space>
      {disk.readOnly || isShared(disk) ? null : (
        <Button size="small" onClick={() => setOpen(disk)}>
          {words.t("vmHardware.grow")}
        </Button>
      )}
      {isShared(disk) ? null : <MoveDisk vm={vm} device={disk.id} />}
      {vm.state !== "stopped" || disk.readOnly || disk.borrowed || isShared(disk) ? null : (
        <Button size="small" onClick={() => setLent(disk.id)}>
          {words.t("rescue.lend")}
        </Button>
      )}
      {mayDetach ? (
        <Popconfirm
          title={words.t("vmHardware.removeAsk", { device: disk.id })}
          description={words.t("vmHardware.removeDiskMeans")}
          okText={words.t("vmHardware.remove")}
          okButtonProps={{ danger: true }}
          onConfirm={() => remove(disk.id)}
        >
          <Button size="small" disabled={isBusy}>
            {words.t("vmHardware.remove")}
          </Button>
        </Popconfirm>
      ) : null}
    </Space>
  );
  return (
    <Panel title={words.t("table.disks")} extra={may ? add : null}>
      <Table<Disk>
        rowKey="id"
        size="small"
        pagination={false}
        dataSource={vm.disks}
        locale={{ emptyText: words.t("table.empty") }}
        columns={[
          {
            title: words.t("hardware.disk"),
            key: "id",
            render: (_, disk) => (
              <>
                <span>{disk.id}</span>
                <span className="cell-note">{disk.address}</span>
              </>
            ),
          },
          {
            title: words.t("volume.datastore"),
            key: "datastore",
            className: "wrap",
            render: (_, disk) => (
              <>
                <IfSeen cluster={vm.cluster.name} name={disk.datastore.name}>
                  <DatastoreLink datastore={disk.datastore} />
                </IfSeen>
                <span className="cell-note">{disk.volume}</span>
                {disk.encrypted ? <Tag>{words.t("encryption.full")}</Tag> : null}
                {disk.borrowed ? <Tag>{words.t("rescue.borrowed")}</Tag> : null}
                <Sharing disk={disk} />
              </>
            ),
          },
          {
            title: words.t("volume.size"),
            key: "size",
            align: "right",
            render: (_, disk) => <DiskSize vm={vm.id} disk={disk} />,
          },
          { key: "buttons", align: "right", hidden: !may, render: (_, disk) => buttons(disk) },
        ]}
      />
      {vm.firmwareVolume ? (
        <Space wrap style={{ marginTop: 12 }}>
          {words.t("hardware.firmwareVolume")}
          <IfSeen cluster={vm.cluster.name} name={vm.firmwareVolume.datastore.name}>
            <DatastoreLink datastore={vm.firmwareVolume.datastore} />
          </IfSeen>
          <span className="muted">{vm.firmwareVolume.volume}</span>
          {may ? <MoveDisk vm={vm} device="firmware" /> : null}
        </Space>
      ) : null}
      {lent ? <LendDialog vm={vm} disk={lent} onClose={() => setLent(undefined)} /> : null}
      {open === "add" ? <AddDisk vm={vm} {...dialog} /> : null}
      {open === "share" ? <AddSharedDisk vm={vm} {...dialog} /> : null}
      {typeof open === "object" ? <GrowDisk disk={open} {...dialog} /> : null}
    </Panel>
  );
}

interface NewDisk {
  datastore: string;
  diskGib: number;
  volume?: string;
  replaces?: string;
  allowReplaced?: boolean;
}

function AddDisk({ vm, ...props }: { vm: VmDetail } & DialogProps<VmDetail>) {
  const words = useWords();
  const [isNew, setNew] = useState(true);
  const { stores, initial } = useDiskStores(vm, isNew);
  const [chosenId, setChosenId] = useState<string>();
  const volumes = useUnusedVolumes(!isNew);
  const unused = (volumes.data ?? []).filter(
    (volume) => !isShared(volume) && !volume.secret && stores?.some(({ id }) => id === volume.datastore.id),
  );
  const oldCopy = isNew ? undefined : unused.find(({ id, replaced }) => id === chosenId && replaced);
  const isAgreed = async (_: unknown, isTicked?: boolean) => {
    if (!isTicked) throw new Error(words.t("vmHardware.oldDataNeeded"));
  };
  const send = async (_: VmDetail, { datastore, diskGib, volume, replaces, allowReplaced }: NewDisk) => {
    const chosen = unused.find(({ id }) => id === volume);
    const disk = chosen
      ? { datastore: chosen.datastore.id, volume: chosen.id, ...(allowReplaced ? { allowReplaced } : {}) }
      : { datastore, sizeBytes: bytesOf(diskGib) };
    const body = { ...disk, ...(replaces ? { replaces } : {}) };
    return unwrap("disk", await client.POST("/vms/{vm}/disks", { params: { path: { vm: vm.id } }, body }));
  };
  if (!stores) return null;
  return (
    <VmDialog {...props} label={words.t("vmHardware.addDisk")} initial={initial} send={send}>
      <Form.Item>
        <Radio.Group
          value={isNew}
          onChange={(event) => setNew(event.target.value)}
          options={[
            { value: true, label: words.t("vmHardware.newDisk") },
            { value: false, label: words.t("vmHardware.oldDisk") },
          ]}
        />
      </Form.Item>
      {isNew ? (
        <NewDiskFields stores={stores} />
      ) : (
        <VolumeField label={words.t("hardware.disk")} volumes={unused} loading={volumes} onChange={setChosenId} />
      )}
      {oldCopy ? (
        // The key takes the consent back when another copy is chosen.
        <Form.Item
          key={oldCopy.id}
          name="allowReplaced"
          valuePropName="checked"
          preserve={false}
          extra={words.t("vmHardware.oldDataMeans")}
          rules={[{ validator: isAgreed }]}
        >
          <Checkbox>{words.t("vmHardware.oldData")}</Checkbox>
        </Form.Item>
      ) : null}
      {vm.vacatedDisks?.length ? (
        <Form.Item name="replaces" label={words.t("hardware.replaces")}>
          <Select
            allowClear
            placeholder={words.t("hardware.newPlace")}
            options={vm.vacatedDisks.map((value) => ({ value }))}
          />
        </Form.Item>
      ) : null}
    </VmDialog>
  );
}

function GrowDisk({ disk, ...props }: { disk: Disk } & DialogProps<VmDetail>) {
  const words = useWords();
  const formats = useFormats();
  const size = formats.bytes(disk.sizeBytes);
  const isLarger = async (_: unknown, gibs: number | null) => {
    if (!gibs || bytesOf(gibs) <= disk.sizeBytes) throw new Error(words.t("vmHardware.mustGrow", { size }));
  };
  const send = async (vm: VmDetail, { diskGib }: { diskGib: number }) => {
    const volume = (await loadVolumes(vm.id)).find(({ file }) => file === disk.volume)?.id;
    if (!volume) throw new Error(words.t("vmHardware.notOurs"));
    const body = { sizeBytes: bytesOf(diskGib) };
    return unwrap(
      "volume",
      await client.POST("/volumes/{volume}/actions/resize", { params: { path: { volume } }, body }),
    );
  };
  return (
    <VmDialog
      {...props}
      label={words.t("vmHardware.growDisk", { disk: disk.id })}
      okText={words.t("vmHardware.grow")}
      initial={{ diskGib: disk.sizeBytes / gib }}
      send={send}
    >
      <p>{words.t("vmHardware.growMeans", { size })}</p>
      <Form.Item name="diskGib" label={words.t("vmHardware.newSize")} rules={[{ validator: isLarger }]}>
        <InputNumber autoFocus style={{ width: 160 }} />
      </Form.Item>
    </VmDialog>
  );
}
