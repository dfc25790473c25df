import { Form, Input, Radio, Select } from "antd";
import { client, type Schemas, unwrap } from "../api/client";
import { namesakeIn, onlyIfNew, requireUnchanged } from "../api/edits";
import { useLive } from "../api/store";
import { FormDialog, required } from "../common/FormDialog";
import { InputNumber } from "../common/InputNumber";
import { nameRules } from "../common/names";
import { useHostChoice } from "../common/useHostChoice";
import { VmSelect } from "../common/VmSelect";
import { useWords } from "../common/Words";
import { kindOf, loadRules, type Rule } from "./RulesOf";

/** VMs by their ids, hosts by their names. */
interface Typed {
  name: string;
  kind: ReturnType<typeof kindOf>;
  strict: boolean;
  vms: string[];
  hosts: string[];
  sites: string[];
  priorities?: Record<string, number | null>;
  vm: string;
  dependsOn: string[];
}

const kinds = ["apart", "together", "vm-host", "depends-on"] as const;
const ids = (vms: readonly Schemas["Reference"][] = []) => vms.map(({ id }) => id);

function bodyOf({ kind, strict, vms, hosts, sites, priorities, vm, dependsOn }: Typed): Schemas["RuleChange"] {
  if (kind === "depends-on") return { kind, vm, dependsOn };
  if (kind === "apart-sites") return { kind: "apart", strict, vms, bySite: true };
  if (kind === "vm-site")
    return { kind: "vm-host", strict, vms, sites: sites.map((site) => ({ site, priority: priorities?.[site] ?? 0 })) };
  if (kind !== "vm-host") return { kind, strict, vms };
  return { kind, strict, vms, hosts: hosts.map((host) => ({ host, priority: priorities?.[host] ?? 0 })) };
}

const typedOf = (rule: Schemas["Rule"]) => ({
  name: rule.name,
  kind: kindOf(rule),
  strict: rule.strict ?? true,
  vms: ids(rule.vms),
  hosts: rule.hosts?.map(({ host }) => host.name) ?? [],
  sites: rule.sites?.map(({ site }) => site) ?? [],
  priorities: Object.fromEntries(
    rule.sites?.map(({ site, priority = 0 }) => [site, priority]) ??
      rule.hosts?.map(({ host, priority }) => [host.name, priority]) ??
      [],
  ),
  vm: rule.vm?.id,
  dependsOn: ids(rule.dependsOn),
});

/** Changes a rule, or adds one where it has no name yet. */
export function RuleDialog({ things, onClose }: { things: readonly Rule[]; onClose: () => void }) {
  const words = useWords();
  const rule = things[0] as Rule;
  const cluster = rule.cluster.id;
  const [form] = Form.useForm<Typed>();
  const initial = typedOf(rule);
  const { kind, strict, hosts, sites } = { ...initial, ...Form.useWatch([], { form, preserve: true }) };
  const known = useLive().clusters.find(({ id }) => id === cluster)?.sites ?? [];
  const offered = known.length > 1 || rule.kind !== initial.kind ? [...kinds, "apart-sites", "vm-site"] : kinds;
  const places = kind === "vm-host" ? hosts : kind === "vm-site" ? sites : undefined;
  const choice = useHostChoice(cluster);
  const save = async (typed: Typed) => {
    const { name } = typed;
    if (rule.name) requireUnchanged(rule, namesakeIn(await loadRules(cluster), rule), typedOf);
    const params = { path: { cluster, rule: name }, ...onlyIfNew(!rule.name) };
    unwrap("rule", await client.PUT("/clusters/{cluster}/rules/{rule}", { params, body: bodyOf(typed) }));
    return words.t("rules.saved", { name });
  };
  const two = [{ required: true, type: "array" as const, min: 2, message: words.t("rules.two") }];
  return (
    <FormDialog
      title={rule.name ? words.t("rules.editTitle", { name: rule.name }) : words.t("rules.add")}
      form={form}
      initial={initial}
      save={save}
      onClose={onClose}
    >
      <Form.Item name="name" label={words.t("table.name")} rules={nameRules} hidden={!!rule.name}>
        <Input />
      </Form.Item>
      <Form.Item name="kind" label={words.t("rules.kind")}>
        <Select options={offered.map((value) => ({ value, label: words.t(`rules.kinds.${value}`) }))} />
      </Form.Item>
      {kind === "depends-on" ? (
        <>
          <Form.Item name="vm" label={words.t("rules.vm")} rules={required}>
            <VmSelect cluster={cluster} />
          </Form.Item>
          <Form.Item name="dependsOn" label={words.t("rules.after")} rules={required}>
            <VmSelect cluster={cluster} mode="multiple" />
          </Form.Item>
        </>
      ) : (
        <Form.Item name="vms" label={words.t("thing.vms")} rules={places ? required : two} validateTrigger={[]}>
          <VmSelect cluster={cluster} mode="multiple" />
        </Form.Item>
      )}
      {kind === "vm-host" ? (
        <Form.Item name="hosts" label={words.t("thing.hosts")} rules={required}>
          <Select mode="multiple" options={choice.hosts.map(({ name }) => ({ value: name }))} {...choice.searching} />
        </Form.Item>
      ) : null}
      {kind === "vm-site" ? (
        <Form.Item name="sites" label={words.t("rules.sites")} rules={required}>
          <Select mode="multiple" options={known.map((value) => ({ value }))} />
        </Form.Item>
      ) : null}
      {places && places.length > 1
        ? places.map((name, index) => (
            <Form.Item
              key={name}
              name={["priorities", name]}
              layout="horizontal"
              label={words.t("rules.preference", { name })}
              extra={index === places.length - 1 ? words.t("rules.preferenceHelp") : undefined}
            >
              <InputNumber min={0} max={1000} precision={0} placeholder="0" />
            </Form.Item>
          ))
        : null}
      {kind === "depends-on" ? null : (
        <Form.Item
          name="strict"
          label={words.t("rules.strength")}
          extra={words.t(strict ? "rules.strictHelp" : "rules.softHelp")}
        >
          <Radio.Group
            options={[
              { value: true, label: words.t("rules.strict") },
              { value: false, label: words.t("rules.soft") },
            ]}
          />
        </Form.Item>
      )}
    </FormDialog>
  );
}
