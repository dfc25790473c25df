import { CloseOutlined } from "@ant-design/icons";
import { keepPreviousData, useQuery } from "@tanstack/react-query";
import { AutoComplete, Button, Checkbox, Form, Input, Select, type SelectProps } from "antd";
import { useState } from "react";
import { client, succeed, unwrap } from "../api/client";
import { namesakeIn, onlyIfNew, pick, requireUnchanged } from "../api/edits";
import { useNetworks } from "../api/hosts";
import { FormDialog, required } from "../common/FormDialog";
import { InputNumber } from "../common/InputNumber";
import { useWords } from "../common/Words";
import { type DialogOf, loadPlans, type Plan, useSites } from "./sites";

type Kept = "name" | "site" | "groups" | "rpoSeconds" | "witness" | "datastore" | "drillNetwork" | "waitSeconds";
type Typed = Pick<Plan, Kept | "stayOff" | "excludedDisks" | "ipAddresses" | "paused"> & {
  networks?: string[];
  addresses?: string;
};

const pairs = (typed = "") =>
  typed
    .replace(/\s*=\s*/g, "=")
    .split(/[\s,，]+/)
    .filter(Boolean);

/** Adds a plan with a peer site, or changes one. */
export function ReplicationDialog({ things: [plan], onClose }: DialogOf<Plan>) {
  const { t } = useWords();
  const sites = useSites();
  const names = sites.data?.filter(({ state }) => state !== "pairing").map(({ name }) => name) ?? [];
  async function save({ name, networks, addresses, ...rest }: Typed) {
    const fields = ["networks", "addresses", ...Object.keys(rest)];
    if (plan) requireUnchanged(plan, namesakeIn(await loadPlans(), plan), (of) => pick(of, fields));
    const stayOff = rest.stayOff?.filter((vm) => rest.groups.some(({ vms }) => vms.includes(vm)));
    const left = plan?.groups
      .flatMap(({ vms }) => vms)
      .filter((vm) => !rest.groups.some(({ vms }) => vms.includes(vm)));
    const stays = (entry: string) => !left?.some((vm) => entry.startsWith(`${vm}:`));
    const body = {
      ...rest,
      stayOff,
      excludedDisks: rest.excludedDisks?.filter(stays),
      ipAddresses: rest.ipAddresses?.filter(stays),
      networks: pairs(networks?.join()),
      addresses: pairs(addresses?.toLowerCase()),
    };
    const params = { path: { plan: name }, ...onlyIfNew(!plan) };
    unwrap("recovery plan", await client.PUT("/recovery-plans/{plan}", { params, body }));
    return t(left?.length ? "sites.savedWithout" : "sites.saved", { name, names: left?.join(", ") });
  }
  return (
    <FormDialog<Typed>
      title={t(plan ? "sites.editPlan" : "sites.addPlan")}
      width={680}
      loading={sites}
      initial={
        plan
          ? { ...plan, addresses: plan.addresses.join(", ") }
          : { site: names[0], groups: [{ vms: [] }], rpoSeconds: 60, waitSeconds: 300 }
      }
      save={save}
      onClose={onClose}
    >
      <div className="site-fields">
        <Form.Item name="name" label={t("table.name")} rules={required}>
          <Input disabled={!!plan} />
        </Form.Item>
        <Form.Item name="site" label={t("sites.peer")} rules={required}>
          <Select disabled={!!plan} options={names.map((value) => ({ value }))} />
        </Form.Item>
      </div>
      <Groups />
      <StayOff />
      <div className="site-fields">
        {(["excludedDisks", "ipAddresses"] as const).map((name) => (
          <Form.Item key={name} name={name} label={t(`sites.${name}`)} extra={t(`sites.${name}Hint`)}>
            <Select mode="tags" open={false} suffixIcon={null} tokenSeparators={[",", "，", " "]} />
          </Form.Item>
        ))}
      </div>
      <div className="site-fields">
        <Form.Item name="rpoSeconds" label={t("sites.rpoSeconds")} extra={t("sites.rpoHint")} rules={required}>
          <InputNumber precision={0} />
        </Form.Item>
        <Form.Item name="waitSeconds" label={t("sites.waitSeconds")} rules={required}>
          <InputNumber precision={0} />
        </Form.Item>
        <Targets />
        <Form.Item name="addresses" label={t("sites.addresses")} extra={t("sites.addressesHint")}>
          <Input />
        </Form.Item>
      </div>
      <Form.Item name="witness" valuePropName="checked" extra={t("sites.useWitnessHint")}>
        <Checkbox>{t("sites.useWitness")}</Checkbox>
      </Form.Item>
      {plan ? null : (
        <Form.Item name="paused" valuePropName="checked">
          <Checkbox>{t("sites.beginPaused")}</Checkbox>
        </Form.Item>
      )}
    </FormDialog>
  );
}

/** Offers the peer's names. Others can be typed, for a silent or older peer tells none. */
function Targets() {
  const { t } = useWords();
  const chosen = Form.useWatch<string | undefined>("site");
  const { networks = [], datastores = [] } = useSites().data?.find(({ name }) => name === chosen) ?? {};
  const offered = { datastore: datastores, drillNetwork: networks };
  const mapped = Form.useWatch<string[] | undefined>("networks")?.map((pair) => pair.split("=")[0]);
  const mappings = useNetworks()
    .filter((here) => !mapped?.includes(here))
    .flatMap((here) => networks.filter((there) => there !== here).map((there) => ({ value: `${here}=${there}` })));
  return (
    <>
      {(["datastore", "drillNetwork"] as const).map((name) => (
        <Form.Item key={name} name={name} label={t(`sites.${name}`)} extra={t(`sites.${name}Hint`)}>
          <AutoComplete options={offered[name].map((value) => ({ value }))} showSearch={{ filterOption: true }} />
        </Form.Item>
      ))}
      <Form.Item name="networks" label={t("sites.networks")} extra={t("sites.networksHint")}>
        <Select mode="tags" options={mappings} tokenSeparators={[",", "，"]} />
      </Form.Item>
    </>
  );
}

function StayOff() {
  const { t } = useWords();
  const names = Form.useWatch<Plan["groups"] | undefined>("groups")?.flatMap((group) => group?.vms ?? []);
  return (
    <Form.Item name="stayOff" label={t("sites.stayOff")}>
      <Select mode="multiple" options={names?.map((value) => ({ value }))} />
    </Form.Item>
  );
}

function Groups() {
  const { t } = useWords();
  return (
    <Form.List name="groups">
      {(fields, { add, remove }) => (
        <>
          {fields.map(({ key, name }) => (
            <div key={key} className="site-group">
              <Form.Item name={[name, "vms"]} label={t("sites.groupOf", { number: name + 1 })} rules={required}>
                <VmNames />
              </Form.Item>
              {fields.length > 1 ? (
                <Button
                  type="text"
                  icon={<CloseOutlined />}
                  aria-label={t("sites.removeGroup")}
                  onClick={() => remove(name)}
                />
              ) : null}
            </div>
          ))}
          <div className="toolbar">
            <Button size="small" onClick={() => add({ vms: [] })}>
              {t("sites.addGroup")}
            </Button>
            <span className="muted">{t("sites.groupHint")}</span>
          </div>
        </>
      )}
    </Form.List>
  );
}

/** A plan knows its VMs by name. The manager searches, so that this works with any number of them. */
function VmNames(props: SelectProps) {
  const [search, setSearch] = useState("");
  const query = { search, from: 0, limit: 50 };
  const { data } = useQuery({
    queryKey: ["vm-choice", query],
    queryFn: async () => unwrap("vms", await client.GET("/vms", { params: { query } })).items,
    placeholderData: keepPreviousData,
  });
  return (
    <Select
      {...props}
      mode="multiple"
      options={data
        ?.filter(({ replica }) => !replica)
        .map(({ name, displayName }) => ({
          value: name,
          label: displayName && displayName !== name ? `${displayName} (${name})` : name,
        }))}
      showSearch={{ filterOption: false, onSearch: setSearch }}
      onOpenChange={(isOpen) => isOpen || setSearch("")}
    />
  );
}

export function RemovePlanDialog({ things: [plan], onClose }: DialogOf<Plan>) {
  const { t } = useWords();
  const isAway = useSites().data?.some(({ name, state }) => name === plan?.site && state !== "connected");
  if (!plan) return null;
  return (
    <FormDialog<{ force?: boolean }>
      title={`${t("sites.removePlan")} · ${plan.name}`}
      okText={t("sites.removePlan")}
      isDanger
      save={async (query) => {
        const params = { path: { plan: plan.name }, query };
        succeed("recovery plan", await client.DELETE("/recovery-plans/{plan}", { params }));
        return t("actions.done", { label: t("sites.removePlan"), name: plan.name });
      }}
      onClose={onClose}
    >
      <p>{t("sites.removePlanMeans")}</p>
      {isAway ? (
        <Form.Item name="force" valuePropName="checked">
          <Checkbox>{t("sites.force", { site: plan.site })}</Checkbox>
        </Form.Item>
      ) : null}
    </FormDialog>
  );
}
