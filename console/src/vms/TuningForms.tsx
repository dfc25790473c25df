import { Checkbox, Form } from "antd";
import type { Schemas } from "../api/client";
import { InputNumber } from "../common/InputNumber";
import { useWords } from "../common/Words";
import { SettingsForm } from "./SettingsForm";
import { bytesOf, gib, mib } from "./sizes";
import type { VmDetail } from "./useVmDetail";

interface Props {
  vm: VmDetail;
  may: boolean;
}

/** The manager's 0 is an empty field. */
const shown = (value: number | undefined, unit = 1) => (value ? value / unit : null);
const whole = [{ type: "integer" as const, min: 0 }];
const amount = [{ type: "number" as const, min: 0 }];

export function TuningForm({ vm, may, tuning }: Props & { tuning: Schemas["Tuning"] }) {
  const words = useWords();
  const { fast, hugePages, numaNodes } = tuning;
  const maxima = { maxCpuCores: shown(tuning.maxCpuCores), maxMemory: shown(tuning.maxMemoryBytes, gib) };
  const item = (name: string) => ({ name, label: words.t(`tuning.${name}`) });
  return (
    <SettingsForm
      vm={vm}
      may={may}
      name="tuning"
      title={words.t("tuning.title")}
      values={{ fast, hugePages, numaNodes, ...maxima }}
      change={({ maxCpuCores, maxMemory, ...rest }) => ({
        hardware: { tuning: { ...rest, maxCpuCores: maxCpuCores ?? 0, maxMemoryBytes: bytesOf(maxMemory ?? 0) } },
      })}
    >
      {["fast", "hugePages"].map((name) => (
        <Form.Item key={name} name={name} valuePropName="checked" extra={words.t(`tuning.${name}Help`)}>
          <Checkbox>{words.t(`tuning.${name}`)}</Checkbox>
        </Form.Item>
      ))}
      <div className="form-row">
        <Form.Item {...item("numaNodes")} rules={[{ required: true, type: "integer", min: 1, max: 8 }]}>
          <InputNumber />
        </Form.Item>
        <Form.Item
          {...item("maxCpuCores")}
          hidden={vm.hardware?.machine === "virt" && !tuning.maxCpuCores}
          rules={whole}
        >
          <InputNumber placeholder={words.t("tuning.off")} />
        </Form.Item>
        <Form.Item {...item("maxMemory")} rules={amount}>
          <InputNumber placeholder={words.t("tuning.off")} />
        </Form.Item>
      </div>
      <p className="muted">{words.t("tuning.maximaHelp")}</p>
    </SettingsForm>
  );
}

export function CpuForm({ vm, may }: Props) {
  const words = useWords();
  return (
    <SettingsForm
      vm={vm}
      may={may}
      name="cpu"
      title={words.t("devices.cpu")}
      values={{ cpuShares: vm.cpuShares, reservation: shown(vm.cpuReservationMillicores, 1000) }}
      change={({ cpuShares, reservation }) => ({
        cpuShares,
        cpuReservationMillicores: Math.round((reservation ?? 0) * 1000),
      })}
    >
      <div className="form-row">
        <Form.Item
          name="cpuShares"
          label={words.t("devices.shares")}
          rules={[{ required: true, type: "integer", min: 10, max: 10_000 }]}
        >
          <InputNumber step={50} />
        </Form.Item>
        <Form.Item
          name="reservation"
          label={words.t("devices.reservation")}
          rules={[{ type: "number", min: 0, max: (vm.next ?? vm).cpuCores }]}
        >
          <InputNumber step={0.5} placeholder={words.t("devices.noReservation")} />
        </Form.Item>
      </div>
      <p className="muted">{words.t("devices.cpuHelp")}</p>
    </SettingsForm>
  );
}

export function LimitsForm({ vm, may, limits }: Props & { limits: Schemas["IoLimits"] }) {
  const words = useWords();
  const values = {
    diskIops: shown(limits.diskIops),
    diskRate: shown(limits.diskBytesPerSecond, mib),
    networkRate: shown(limits.networkBytesPerSecond, mib),
  };
  const bytes = (rate: number | null) => Math.round((rate ?? 0) * mib);
  return (
    <SettingsForm
      vm={vm}
      may={may}
      name="limits"
      title={words.t("tuning.limits")}
      values={values}
      change={({ diskIops, diskRate, networkRate }) => ({
        limits: {
          diskIops: diskIops ?? 0,
          diskBytesPerSecond: bytes(diskRate),
          networkBytesPerSecond: bytes(networkRate),
        },
      })}
    >
      {Object.keys(values).map((name) => (
        <Form.Item
          key={name}
          name={name}
          label={words.t(`tuning.${name}`)}
          rules={name === "diskIops" ? whole : amount}
        >
          <InputNumber placeholder={words.t("tuning.unlimited")} style={{ width: 200 }} />
        </Form.Item>
      ))}
      <p className="muted">{words.t("tuning.limitsHelp")}</p>
    </SettingsForm>
  );
}
