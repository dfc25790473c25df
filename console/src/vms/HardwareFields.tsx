import { Checkbox, Form, Select, Space } from "antd";
import type { Schemas } from "../api/client";
import { useWords } from "../common/Words";

const bootDevices = ["disk", "cdrom", "network"] as const;

/** Boot order, machine version, CPU model, devices and TPM, as the fields below `hardware` of a form; and nesting. */
export function HardwareFields({ hardware, disks }: { hardware: Schemas["Hardware"]; disks: Schemas["Disk"][] }) {
  const words = useWords();
  const isArm = hardware.machine === "virt";
  const buses = [
    "virtio-scsi",
    "virtio-blk",
    ...(isArm ? [] : ["sata", "lsi", "megasas", "pvscsi", "mptsas"]),
    ...(hardware.machine === "pc" ? ["ide"] : []),
  ];
  const models = ["virtio", "e1000e", "e1000", "rtl8139", "vmxnet3"];
  return (
    <>
      <Space align="start" wrap>
        <Form.Item name={["hardware", "bootOrder"]} label={words.t("hardware.bootOrder")} rules={[{ required: true }]}>
          <Select
            mode="multiple"
            style={{ width: 300 }}
            options={bootDevices.map((value) => ({ value, label: words.t(`hardware.${value}`) }))}
          />
        </Form.Item>
        <Form.Item name={["hardware", "bootDisks"]} label={words.t("hardware.bootDisks")}>
          <Select
            mode="multiple"
            style={{ width: 250 }}
            placeholder={words.t("hardware.firstDisk")}
            options={disks.map((disk) => ({ value: disk.id }))}
          />
        </Form.Item>
        <Form.Item name={["hardware", "machineVersion"]} label={words.t("hardware.machineVersion")}>
          <Select
            style={{ width: 300 }}
            options={[
              { value: "auto", label: words.t("hardware.autoVersion") },
              { value: hardware.machineVersion ?? "", label: hardware.machineVersion || words.t("hardware.unpinned") },
            ]}
          />
        </Form.Item>
        <Form.Item name={["hardware", "cpuModel"]} hidden={isArm} label={words.t("hardware.cpuModel")}>
          <Select
            style={{ width: 250 }}
            options={[
              { value: "auto", label: words.t("hardware.auto") },
              { value: "host-model", label: words.t("hardware.hostModel") },
              ...(["auto", "host-model"].includes(hardware.cpuModel)
                ? []
                : [{ value: hardware.cpuModel, label: hardware.cpuModel }]),
            ]}
          />
        </Form.Item>
        <Form.Item name={["hardware", "diskBus"]} label={words.t("hardware.diskBus")}>
          <Select style={{ width: 146 }} options={buses.map((value) => ({ value }))} />
        </Form.Item>
        {Object.keys(hardware.diskBuses ?? {}).map((disk) => (
          <Form.Item key={disk} name={["hardware", "diskBuses", disk]} label={words.t("hardware.busOf", { disk })}>
            <Select style={{ width: 146 }} options={buses.map((value) => ({ value }))} />
          </Form.Item>
        ))}
        <Form.Item name={["hardware", "nicModel"]} hidden={isArm} label={words.t("hardware.nicModel")}>
          <Select style={{ width: 146 }} options={models.map((value) => ({ value }))} />
        </Form.Item>
      </Space>
      <Form.Item name={["hardware", "windows"]} hidden={isArm} valuePropName="checked" noStyle>
        <Checkbox>{words.t("hardware.windows")}</Checkbox>
      </Form.Item>
      {hardware.windows ? (
        <Form.Item name={["hardware", "timeZone"]} label={words.t("hardware.timeZone")}>
          <Select
            showSearch
            style={{ width: 250 }}
            placeholder={words.t("hardware.hostTimeZone")}
            options={[...new Set(["UTC", ...Intl.supportedValuesOf("timeZone")])].map((value) => ({ value }))}
          />
        </Form.Item>
      ) : null}
      <Form.Item name={["hardware", "tpm"]} valuePropName="checked" extra={isArm ? null : words.t("hardware.tpmHint")}>
        <Checkbox disabled={hardware.firmware === "bios"}>{words.t("hardware.tpm")}</Checkbox>
      </Form.Item>
      {hardware.firmware === "secure-boot" ? (
        <Form.Item
          name={["hardware", "secureBoot2023"]}
          valuePropName="checked"
          extra={words.t("hardware.secureBoot2023Hint")}
        >
          <Checkbox>{words.t("hardware.secureBoot2023")}</Checkbox>
        </Form.Item>
      ) : null}
    </>
  );
}
