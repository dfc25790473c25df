import { PlusOutlined } from "@ant-design/icons";
import { useMutation, useQuery } from "@tanstack/react-query";
import { Link } from "@tanstack/react-router";
import { Alert, Button, Checkbox, Form, Modal, Select } from "antd";
import { useState } from "react";
import { placeOfFolder, useFolders } from "../access/folders";
import { may, useIdentity } from "../access/identity";
import { nameOf, useOutcome } from "../actions";
import { client, unwrap } from "../api/client";
import { InputNumber } from "../common/InputNumber";
import { SubmitOnEnter } from "../common/SubmitOnEnter";
import { useWords } from "../common/Words";
import { EncryptedField } from "../encryption/EncryptedField";
import { FolderSelect } from "../folders/FolderSelect";
import { useFormats } from "../i18n/format";
import { useImages, useUnusedVolumes, type Volume, volumeKind } from "../storage/volumes";
import { DisplayNameField } from "./DisplayNameField";
import { armFirmwares, firmwares } from "./firmwares";
import { type Guest, GuestFields, guestRequest } from "./GuestFields";
import { MoreDisks } from "./MoreDisks";
import { bytesOf, gib, sizeRules } from "./sizes";
import { isWhole, otherDisks } from "./templates";
import { useSupplies } from "./useSupplies";
import type { DialogProps } from "./VmDialog";
import { start } from "./vmActions";

interface Wanted extends Guest {
  displayName: string;
  folder?: string | null;
  tags?: string[];
  isStarted: boolean;
  copyWhileRunning?: boolean;
  cpuCores: number;
  memoryGib: number;
  diskGib: number;
  /** Empty ones beside the first, on the same datastore. */
  moreDisks?: { gib: number }[];
  datastore: string;
  image?: string;
  system?: string;
  drivers?: string;
  network?: string;
  /** Of a template's second and later network adapters. */
  moreNetworks?: (string | undefined)[];
  encrypted?: boolean;
  tpm?: boolean;
  keepTpm?: boolean;
  firmwareVolume?: string;
  firmware: "bios" | "uefi" | "secure-boot";
}

interface Place {
  /** Ids. The form begins in this folder, and keeps to this cluster. */
  folder?: string;
  cluster?: string;
}

/** Where this person makes a VM; undefined: nowhere. */
function useWhere(place: Place): Place | undefined {
  const who = useIdentity();
  const folders = useFolders();
  const own = folders.data?.items.find(
    (folder) =>
      (place.folder ?? folder.id) === folder.id &&
      (place.cluster ?? folder.cluster.id) === folder.cluster.id &&
      may(who, "operator", placeOfFolder(folder.cluster, folder)),
  );
  if (may(who, "operator", "some-cluster") && place.folder === undefined) return place;
  return own && { folder: own.id, cluster: own.cluster.id };
}

export function DeployDialog({ things: [template], onClose }: DialogProps<Volume>) {
  const where = useWhere({ cluster: template?.template?.cluster });
  return where ? <NewVmForm {...where} deployed={template} onClose={onClose} /> : null;
}

/** The buttons that make a VM, for those who may. What is left as it is in the form suits most systems. */
export function NewVm(place: Place) {
  const words = useWords();
  const [isOpen, setOpen] = useState(false);
  const operatesCluster = may(useIdentity(), "operator", "some-cluster");
  const where = useWhere(place);
  if (!where) return null;
  return (
    <>
      {operatesCluster && !place.folder ? <Link to="/vms/import">{words.t("imports.title")}</Link> : null}
      <Button type="primary" icon={<PlusOutlined />} onClick={() => setOpen(true)} data-testid="new-vm">
        {words.t("newVm.button")}
      </Button>
      {isOpen ? <NewVmForm {...where} onClose={() => setOpen(false)} /> : null}
    </>
  );
}

function choices(images: Volume[], kind: "disc" | "diskImage" | "template") {
  return images
    .filter((image) => (image.template ? "template" : volumeKind(image)) === kind)
    .map((image) => ({ value: image.id, label: image.displayName || image.name }));
}

const firmwareBytes = 8 << 20;

/** Offers what deleted VMs have left of their firmware, if there is any. */
function KeptFirmware({ stores, onChoose }: { stores: readonly string[]; onChoose: () => void }) {
  const words = useWords();
  const kept = (useUnusedVolumes(true).data ?? []).filter(
    ({ name, sizeBytes, replaced, datastore }) =>
      name.includes("firmware") && sizeBytes === firmwareBytes && !replaced && stores.includes(datastore.id),
  );
  if (kept.length === 0) return null;
  return (
    <Form.Item
      name="firmwareVolume"
      label={words.t("hardware.keptFirmware")}
      extra={words.t("hardware.keptFirmwareHint")}
      preserve={false}
    >
      <Select
        allowClear
        options={kept.map(({ id, name, datastore }) => ({ value: id, label: `${name} · ${datastore.name}` }))}
        onSelect={onChoose}
      />
    </Form.Item>
  );
}

function NewVmForm({ folder, cluster, deployed, onClose }: Place & { deployed?: Volume; onClose: () => void }) {
  const words = useWords();
  const formats = useFormats();
  const [form] = Form.useForm<Wanted>();
  const outcome = useOutcome();
  const { stores, networksOf, isArm } = useSupplies(folder, cluster);
  const storeId = Form.useWatch("datastore", form);
  const clusterOf = (id: string | undefined) => (stores?.find((store) => store.id === id) ?? stores?.[0])?.cluster.id;
  const clusterId = clusterOf(storeId);
  const networks = networksOf(clusterId);
  const usualFirmware = (id: string | undefined) => (isArm(id) ? "uefi" : "bios");
  const isStarted = Form.useWatch("isStarted", form) ?? true;
  const volumes = useImages();
  const images = (volumes.data ?? []).filter(isWhole);
  const systems = useQuery({
    queryKey: ["operating-systems"],
    queryFn: async () => unwrap("systems", await client.GET("/operating-systems")).items,
  });
  const suit = (id: string) => {
    const os = systems.data?.find((one) => one.id === id);
    if (!os) return;
    if (os.windows && form.getFieldValue("way") === "cloudInit") form.setFieldValue("way", "none");
    const { cpuCores, tpm } = os;
    const firmware = isArm(clusterId) ? "uefi" : os.firmware;
    form.setFieldsValue({ cpuCores, firmware, tpm, memoryGib: os.memoryBytes / gib, diskGib: os.diskBytes / gib });
  };
  const valuesOf = (image: Volume | undefined): Partial<Wanted> => {
    if (!image?.template) return {};
    const { cpuCores, memoryBytes, networks: its = [] } = image.template;
    const store = stores?.find(({ id }) => id === image.datastore.id);
    const [network, ...moreNetworks] = its;
    const sizes = { cpuCores, memoryGib: memoryBytes / gib, diskGib: image.sizeBytes / gib };
    return { ...sizes, ...(store ? { datastore: store.id } : {}), network, moreNetworks, way: "none" };
  };
  const begin = (id: string | undefined) => {
    const isWindows = systems.data?.find((one) => one.id === form.getFieldValue("system"))?.windows;
    // A cloud image has no user without cloud-init. A template brings its own way.
    form.setFieldsValue({ way: isWindows ? "none" : "cloudInit", ...valuesOf(images.find((one) => one.id === id)) });
  };
  const chosenId = Form.useWatch("image", form);
  const chosen = deployed ?? images.find((volume) => volume.id === chosenId);
  const template = chosen?.template;
  const firmware = Form.useWatch("firmware", form) ?? "bios";
  const firmwareVolume = Form.useWatch("firmwareVolume", form);
  const system = Form.useWatch("system", form);
  const windows = (template?.hardware ?? systems.data?.find((one) => one.id === system))?.windows === true;
  const networkChoices = networks.map((name) => ({ value: name, label: name }));
  const create = useMutation({
    mutationFn: async (wanted: Wanted) => {
      const image = chosen;
      const drivers = images.find((volume) => volume.id === wanted.drivers);
      const isDisc = image !== undefined && volumeKind(image) === "disc";
      const sizeBytes = bytesOf(wanted.diskGib);
      const ofTemplate = ({ id, sizeBytes: least }: Volume) => ({
        template: id,
        datastore: wanted.datastore,
        ...(sizeBytes === bytesOf(least / gib) ? {} : { firstDiskBytes: sizeBytes }),
      });
      const anew = {
        disks: [
          { datastore: wanted.datastore, sizeBytes, ...(image && !isDisc ? { image: image.id } : {}) },
          ...(wanted.moreDisks ?? []).map((disk) => ({ datastore: wanted.datastore, sizeBytes: bytesOf(disk.gib) })),
        ],
        hardware: {
          firmware: wanted.firmware,
          tpm: wanted.tpm === true,
          windows,
          ...(drivers ? { drivers: { datastore: drivers.datastore.id, volume: drivers.file } } : {}),
          ...(isDisc ? { disc: { datastore: image.datastore.id, volume: image.file } } : {}),
        },
      };
      const vm = unwrap(
        "vm",
        await client.POST("/vms", {
          body: {
            displayName: wanted.displayName.trim(),
            cluster: clusterId,
            ...(wanted.folder ? { folder: wanted.folder } : {}),
            ...(wanted.tags?.length ? { tags: wanted.tags } : {}),
            cpuCores: wanted.cpuCores,
            memoryBytes: bytesOf(wanted.memoryGib),
            ...(image?.template ? ofTemplate(image) : anew),
            ...(wanted.encrypted ? { encrypted: true } : {}),
            ...(wanted.copyWhileRunning ? { copyWhileRunning: true } : {}),
            ...guestRequest(wanted),
            ...(wanted.keepTpm ? { tpmState: "copy" as const } : {}),
            ...(wanted.firmwareVolume ? { firmwareVolume: wanted.firmwareVolume } : {}),
            nics: [wanted.network, ...(wanted.moreNetworks ?? [])].flatMap((network) => (network ? [{ network }] : [])),
          },
        }),
      );
      // The VM exists now, so a start that fails must not leave the form open.
      await outcome.each(words.t("vmPage.create"), [vm], async () => vm);
      if (wanted.isStarted) await outcome.each(words.t("vmAction.start"), [vm], start);
    },
    onSuccess: onClose,
  });
  return (
    <Modal
      open
      width={600}
      centered
      title={deployed ? words.t("templates.deployTitle", { name: nameOf(deployed) }) : words.t("newVm.button")}
      okText={words.t(isStarted ? "newVm.create" : "vmPage.create")}
      confirmLoading={create.isPending}
      okButtonProps={{ disabled: !stores?.length }}
      onOk={form.submit}
      onCancel={onClose}
    >
      {stores?.length === 0 ? <Alert type="warning" showIcon message={words.t("volume.noDirectory")} /> : null}
      {stores ? (
        <Form
          form={form}
          layout="vertical"
          scrollToFirstError
          onFinish={(wanted) => create.isPending || create.mutate(wanted)}
          initialValues={{
            cpuCores: 2,
            memoryGib: 2,
            diskGib: 20,
            datastore: stores[0]?.id,
            network: networks[0],
            firmware: usualFirmware(clusterId),
            folder,
            isStarted: true,
            ...valuesOf(deployed),
          }}
        >
          <div className="form-row">
            <DisplayNameField />
            <Form.Item name="folder" label={words.t("vmPage.folder")}>
              <FolderSelect cluster={clusterId} />
            </Form.Item>
          </div>
          {deployed ? null : (
            <Form.Item name="image" label={words.t("newVm.begin")}>
              <Select
                allowClear
                placeholder={words.t("newVm.emptyDisk")}
                options={[
                  { label: words.t("page.templates"), options: choices(images, "template") },
                  { label: words.t("newVm.installed"), options: choices(images, "diskImage") },
                  { label: words.t("newVm.install"), options: choices(images, "disc") },
                ].filter((group) => group.options.length > 0)}
                onChange={begin}
              />
            </Form.Item>
          )}
          {template?.deprecated ? (
            <Form.Item>
              <Alert type="warning" showIcon title={words.t("templates.isDeprecated")} description={template.notes} />
            </Form.Item>
          ) : null}
          {template ? (
            <Form.Item
              name="tags"
              label={words.t("vmCard.tags")}
              extra={template.tags?.map((tag) => `+ ${tag}`).join(" ")}
              preserve={false}
            >
              <Select mode="tags" open={false} tokenSeparators={[",", "，", " "]} />
            </Form.Item>
          ) : null}
          {template ? null : (
            <Form.Item name="system" label={words.t("hardware.system")}>
              <Select
                showSearch={{ optionFilterProp: "label" }}
                placeholder={words.t("hardware.systemHint")}
                loading={systems.isPending}
                options={(systems.data ?? [])
                  .filter((os) => !(os.windows && isArm(clusterId)))
                  .map((os) => ({ value: os.id, label: os.name }))}
                onChange={suit}
              />
            </Form.Item>
          )}
          {windows && !template ? (
            <Form.Item
              name="drivers"
              label={words.t("hardware.drivers")}
              extra={words.t("hardware.driversHint")}
              initialValue={images.find((image) => /^virtio-win.*\.iso$/i.test(image.name))?.id}
            >
              <Select allowClear placeholder={words.t("hardware.noDisc")} options={choices(images, "disc")} />
            </Form.Item>
          ) : null}
          <div className="form-row">
            <Form.Item name="cpuCores" label={words.t("table.cpu")} rules={[{ required: true }]}>
              <InputNumber min={1} precision={0} />
            </Form.Item>
            <Form.Item name="memoryGib" label={words.t("newVm.memory")} rules={sizeRules}>
              <InputNumber />
            </Form.Item>
            <Form.Item
              name="diskGib"
              label={words.t(template ? "templates.firstDisk" : "newVm.disk")}
              rules={sizeRules}
            >
              <InputNumber />
            </Form.Item>
          </div>
          {template ? null : <MoreDisks />}
          {chosen && otherDisks(chosen).length > 0 ? (
            <p className="muted" style={{ marginBottom: 16 }}>
              {words.t("templates.otherDisks", {
                sizes: otherDisks(chosen)
                  .map(({ sizeBytes }) => formats.bytes(sizeBytes))
                  .join(", "),
              })}
            </p>
          ) : null}
          <div className="form-row">
            <Form.Item name="datastore" label={words.t("volume.datastore")}>
              <Select
                options={stores.map((store) => ({ value: store.id, label: store.name }))}
                onChange={(id) => {
                  // Folders and networks belong to one cluster.
                  if (clusterOf(id) !== clusterId)
                    form.setFieldsValue({ folder: null, network: networksOf(clusterOf(id))[0] });
                  if (isArm(clusterOf(id)) !== isArm(clusterId))
                    form.setFieldsValue({ firmware: usualFirmware(clusterOf(id)), tpm: false, system: undefined });
                }}
              />
            </Form.Item>
            <Form.Item name="network" label={words.t("newVm.network")}>
              <Select allowClear options={networkChoices} />
            </Form.Item>
            {template ? null : (
              <Form.Item name="firmware" label={words.t("newVm.firmware")}>
                <Select options={isArm(clusterId) ? armFirmwares : firmwares} />
              </Form.Item>
            )}
          </div>
          {[...(template?.networks ?? []).slice(1).keys()].map((index) => (
            <Form.Item
              key={index}
              name={["moreNetworks", index]}
              label={words.t("templates.network", { number: index + 2 })}
            >
              <Select allowClear options={networkChoices} />
            </Form.Item>
          ))}
          {template ? null : (
            <Form.Item name="tpm" valuePropName="checked" extra={isArm(clusterId) ? null : words.t("hardware.tpmHint")}>
              <Checkbox
                onChange={(event) => {
                  if (event.target.checked && form.getFieldValue("firmware") === "bios")
                    form.setFieldValue("firmware", "secure-boot");
                }}
              >
                {words.t("hardware.tpm")}
              </Checkbox>
            </Form.Item>
          )}
          {template || firmware === "bios" ? null : (
            <KeptFirmware
              key={clusterId}
              stores={stores.filter((store) => store.cluster.id === clusterId).map(({ id }) => id)}
              onChoose={() => form.setFieldValue("tpm", true)}
            />
          )}
          {template?.hardware.tpm && !firmwareVolume ? (
            <Form.Item name="keepTpm" valuePropName="checked" preserve={false} extra={words.t("hardware.keepTpmHint")}>
              <Checkbox>{words.t("hardware.keepTpm")}</Checkbox>
            </Form.Item>
          ) : null}
          <EncryptedField isInherited={chosen?.encrypted} />
          {chosen && volumeKind(chosen) === "diskImage" ? <GuestFields windows={windows} /> : null}
          <Form.Item name="isStarted" valuePropName="checked">
            <Checkbox>{words.t("vmPage.startNow")}</Checkbox>
          </Form.Item>
          {isStarted && chosen && volumeKind(chosen) !== "disc" ? (
            <Form.Item
              name="copyWhileRunning"
              valuePropName="checked"
              extra={words.t("newVm.atOnceHint")}
              preserve={false}
            >
              <Checkbox>{words.t("newVm.atOnce")}</Checkbox>
            </Form.Item>
          ) : null}
          <SubmitOnEnter />
        </Form>
      ) : null}
      {/* Beside the button: the top of a long form is out of sight. */}
      {create.error ? <Alert type="error" showIcon message={create.error.message} /> : null}
    </Modal>
  );
}
