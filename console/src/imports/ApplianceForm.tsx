import { Alert, Checkbox, Form, Select } from "antd";
import { useNetworks } from "../api/hosts";
import { InputNumber } from "../common/InputNumber";
import { useWords } from "../common/Words";
import { useFormats } from "../i18n/format";
import type { ApplianceVm } from "../storage/appliance";
import { armFirmwares, firmwares } from "../vms/firmwares";
import { bytesOf, gib, sizeRules } from "../vms/sizes";
import { TargetForm } from "./TargetForm";
import type { Wanted } from "./takeVm";

type Machine = Pick<Wanted, "firmware" | "cpuCores" | "keepMacs" | "windows"> & { memoryGib: number; network?: string };

interface Props {
  source: ApplianceVm;
  isBusy: boolean;
  onImport: (wanted: Wanted) => void;
}

/** Shows what a VM of a file becomes and what stays behind, and lets the person change it. */
export function ApplianceForm({ source, isBusy, onImport }: Props) {
  const words = useWords();
  const formats = useFormats();
  const networks = useNetworks();
  const identity = [...source.cards.map((card) => card.mac), source.settings?.biosUuid].filter(Boolean);
  const disks = source.disks.map(
    (disk, index) => `${index + 1}. ${disk.file || words.t("imports.emptyDisk")}, ${formats.bytes(disk.sizeBytes)}`,
  );
  const notes = new Set(source.notes.map((note) => formats.text(note.text)));
  const { machine, diskBus, diskBuses = {}, nicModel, tpm } = source.hardware;
  const others = Object.entries(diskBuses).map(([disk, bus]) => `${disk}: ${bus}`);
  const devices = [machine, diskBus, ...others, nicModel, ...source.cards.map((card) => card.model), tpm && "TPM"]
    .filter(Boolean)
    .join(", ");
  if (source.refusal) return <Alert type="error" showIcon message={formats.text(source.refusal.text)} />;
  return (
    <TargetForm<Machine>
      source={{ name: source.name, networks: source.cards.map((card) => card.network) }}
      takesAnyName
      offersDrivers={!source.firmware && !source.settings?.snapshotPlan && source.disks.every((disk) => disk.file)}
      isBusy={isBusy}
      onImport={({ memoryGib, network, ...target }) =>
        onImport({ ...target, memoryBytes: bytesOf(memoryGib), ...(network ? { networks: [network] } : {}) })
      }
    >
      {source.cards.length === 0 ? (
        <Form.Item
          name="network"
          label={words.t("newVm.network")}
          initialValue={source.described ? undefined : networks[0]}
        >
          <Select allowClear options={networks.map((value) => ({ value }))} />
        </Form.Item>
      ) : null}
      {identity.length > 0 ? (
        <Form.Item
          name="keepMacs"
          valuePropName="checked"
          initialValue
          extra={words.t("imports.keepMacsHint", { macs: identity.join(", ") })}
        >
          <Checkbox>{words.t("imports.keepMacs")}</Checkbox>
        </Form.Item>
      ) : null}
      <div className="form-row">
        <Form.Item
          name="cpuCores"
          label={words.t("table.cpu")}
          initialValue={source.cpuCores}
          rules={[{ required: true, type: "integer", min: 1 }]}
        >
          <InputNumber />
        </Form.Item>
        <Form.Item
          name="memoryGib"
          label={words.t("newVm.memory")}
          initialValue={source.memoryBytes / gib}
          rules={sizeRules}
        >
          <InputNumber />
        </Form.Item>
      </div>
      <Form.Item
        name="firmware"
        label={words.t("newVm.firmware")}
        initialValue={source.hardware.firmware}
        extra={source.firmware ? words.t("imports.firmwareHint") : null}
      >
        <Select options={source.hardware.machine === "virt" ? armFirmwares : firmwares} />
      </Form.Item>
      <Form.Item name="windows" valuePropName="checked" initialValue={source.hardware.windows}>
        <Checkbox>{words.t("imports.windows")}</Checkbox>
      </Form.Item>
      {devices ? <Form.Item label={words.t("imports.devices")}>{devices}</Form.Item> : null}
      {disks.length > 0 ? <Form.Item label={words.t("imports.disks")}>{lines(disks)}</Form.Item> : null}
      {notes.size > 0 ? (
        <Form.Item>
          <Alert type="warning" showIcon message={words.t("imports.notes")} description={lines([...notes])} />
        </Form.Item>
      ) : null}
    </TargetForm>
  );
}

const lines = (texts: string[]) => texts.map((text) => <div key={text}>{text}</div>);
