import { Form, Input, Radio, Select } from "antd";
import { client, type Schemas, unwrap } from "../api/client";
import { namesakeIn, onlyIfNew, requireUnchanged } from "../api/edits";
import { useVm } from "../api/vms";
import { FormDialog, required } from "../common/FormDialog";
import { InputNumber } from "../common/InputNumber";
import { nameRules } from "../common/names";
import { VmSelect } from "../common/VmSelect";
import { useWords } from "../common/Words";
import { loadServices, type Service } from "./services";

/** VMs by their ids, times in seconds. */
interface Typed {
  name: string;
  vms: string[];
  addresses?: Record<string, string | undefined>;
  needs: Schemas["ServiceNeeds"];
  kind: Schemas["Probe"]["kind"];
  from: "host" | "manager";
  port?: number | null;
  path?: string;
  command?: string;
  timeout: number;
  recovery?: number | null;
  reset?: number | null;
}

const kinds = ["tcp", "http", "https", "command"] as const;
const usualPorts: Record<string, string> = { http: "80", https: "443" };
const millis = (seconds?: number | null) => Math.round((seconds ?? 0) * 1000);

function probeOf({ kind, from, port, path, command = "", timeout }: Typed): Schemas["Probe"] {
  const probe = { kind, timeoutMillis: millis(timeout) };
  if (kind === "command") return { ...probe, command: command.trim().split(/\r?\n/) };
  return { ...probe, from, port: port ?? undefined, path: path || undefined };
}

const bodyOf = (typed: Typed): Schemas["ServiceChange"] => ({
  vms: typed.vms.map((vm) => ({ vm, address: typed.addresses?.[vm] })),
  needs: typed.needs,
  probe: probeOf(typed),
  recoveryMillis: millis(typed.recovery),
  resetAfterMillis: millis(typed.reset),
});

const typedOf = ({ name, vms, needs, probe, recoveryMillis, resetAfterMillis }: Service): Typed => ({
  name,
  vms: vms.map(({ vm }) => vm.id),
  addresses: Object.fromEntries(vms.map(({ vm, address }) => [vm.id, address])),
  needs,
  kind: probe.kind,
  from: probe.from ?? "host",
  port: probe.port || null,
  path: probe.path,
  command: probe.command?.join("\n"),
  timeout: (probe.timeoutMillis ?? 2000) / 1000,
  recovery: recoveryMillis / 1000 || null,
  reset: resetAfterMillis / 1000 || null,
});

/** Changes a service, or adds one where it has no name yet. */
export function ServiceDialog({ things, onClose }: { things: readonly Service[]; onClose: () => void }) {
  const { t } = useWords();
  const service = things[0] as Service;
  const cluster = service.cluster.id;
  const [form] = Form.useForm<Typed>();
  const initial = typedOf(service);
  const { kind, from, vms } = { ...initial, ...Form.useWatch([], { form, preserve: true }) };
  const options = (group: string, values: readonly string[]) =>
    values.map((value) => ({ value, label: t(`services.${group}.${value}`) }));
  const save = async (typed: Typed) => {
    const { name } = typed;
    if (service.name) requireUnchanged(service, namesakeIn(await loadServices(cluster), service), typedOf);
    const params = { path: { cluster, service: name }, ...onlyIfNew(!service.name) };
    unwrap("service", await client.PUT("/clusters/{cluster}/services/{service}", { params, body: bodyOf(typed) }));
    return t("services.saved", { name });
  };
  return (
    <FormDialog
      title={service.name ? t("services.editTitle", { name: service.name }) : t("services.add")}
      width={600}
      form={form}
      initial={initial}
      save={save}
      onClose={onClose}
    >
      <Form.Item name="name" label={t("table.name")} rules={nameRules} hidden={!!service.name}>
        <Input />
      </Form.Item>
      <Form.Item name="vms" label={t("thing.vms")} rules={required}>
        <VmSelect cluster={cluster} mode="multiple" />
      </Form.Item>
      <Form.Item name="needs" label={t("services.needs")} hidden={vms.length < 2}>
        <Radio.Group options={options("need", ["all", "any"])} />
      </Form.Item>
      <div className="form-row">
        <Form.Item name="kind" label={t("services.probe")}>
          <Select options={options("kinds", kinds)} />
        </Form.Item>
        <Form.Item name="timeout" label={t("services.timeout")} rules={required}>
          <InputNumber min={0.1} max={20} />
        </Form.Item>
      </div>
      {kind === "command" ? (
        <Form.Item name="command" label={t("services.command")} extra={t("services.commandHelp")} rules={required}>
          <Input.TextArea autoSize={{ minRows: 2 }} spellCheck={false} />
        </Form.Item>
      ) : (
        <>
          <div className="form-row">
            <Form.Item name="from" label={t("services.from")}>
              <Select options={options("origin", ["host", "manager"])} />
            </Form.Item>
            <Form.Item name="port" label={t("services.port")} rules={kind === "tcp" ? required : []}>
              <InputNumber min={1} max={65_535} precision={0} placeholder={usualPorts[kind]} />
            </Form.Item>
          </div>
          {kind === "tcp" ? null : (
            <Form.Item name="path" label={t("services.path")}>
              <Input placeholder="/" />
            </Form.Item>
          )}
          {vms.map((vm) => (
            <Address key={vm} vm={vm} isNeeded={from === "manager"} />
          ))}
        </>
      )}
      <div className="form-row">
        <Form.Item name="recovery" label={t("services.recoverySeconds")} extra={t("services.recoveryHelp")}>
          <InputNumber min={1} max={86_400} />
        </Form.Item>
        <Form.Item name="reset" label={t("services.reset")} extra={t("services.resetHelp")}>
          <InputNumber min={30} max={86_400} />
        </Form.Item>
      </div>
    </FormDialog>
  );
}

function Address({ vm, isNeeded }: { vm: string; isNeeded: boolean }) {
  const { t } = useWords();
  const name = useVm(vm, false)?.displayName ?? "…";
  return (
    <Form.Item name={["addresses", vm]} label={t("services.address", { name })} rules={isNeeded ? required : []}>
      <Input placeholder={isNeeded ? undefined : t("services.addressHint")} />
    </Form.Item>
  );
}
