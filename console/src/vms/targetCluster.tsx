import { useQuery } from "@tanstack/react-query";
import { Form, Select } from "antd";
import { useState } from "react";
import { client, type Schemas, unwrap } from "../api/client";
import { useLive } from "../api/store";
import { useWords } from "../common/Words";
import { useFormats } from "../i18n/format";
import type { Cluster } from "../model/types";

/** The first other cluster is chosen beforehand. */
export function useTarget(things: readonly { clusterId: string }[]) {
  const words = useWords();
  const { clusters } = useLive();
  const [picked, pick] = useState<string>();
  const isHome = ({ id }: { id: string }) => things.some(({ clusterId }) => clusterId === id);
  const others = clusters.filter((cluster) => !isHome(cluster));
  const target = others.find(({ id }) => id === picked) ?? others[0];
  const field = (
    <Form.Item label={words.t("changeCluster.target")} extra={target ? null : words.t("changeCluster.none")}>
      <Select
        aria-label={words.t("changeCluster.target")}
        value={target?.id}
        options={others.map(({ id, name }) => ({ value: id, label: name }))}
        onChange={pick}
      />
    </Form.Item>
  );
  return { target, homes: clusters.filter(isHome), field };
}

export function useDatastore(cluster: string | undefined) {
  const words = useWords();
  const [picked, pick] = useState<string>();
  const datastores = useQuery({
    queryKey: ["change-cluster", cluster],
    queryFn: async () =>
      unwrap("datastores", await client.GET("/datastores", { params: { query: { cluster } } })).items,
    enabled: cluster !== undefined,
  }).data;
  const datastore = datastores?.find(({ id }) => id === picked)?.id;
  const datastoreField = (
    <Form.Item label={words.t("kind.datastore")}>
      <Select
        aria-label={words.t("kind.datastore")}
        allowClear
        placeholder={words.t("changeCluster.anyDatastore")}
        value={datastore}
        options={datastores?.map(({ id, name }) => ({ value: id, label: name }))}
        onChange={pick}
      />
    </Form.Item>
  );
  return { datastore, datastoreField };
}

const wishes = ["auto", "pause", "restart"] as const;

/** What becomes of running guests. */
export function useGuest() {
  const words = useWords();
  const [guest, pick] = useState<(typeof wishes)[number]>("auto");
  const guestField = (
    <Form.Item label={words.t("changeCluster.guest")}>
      <Select
        aria-label={words.t("changeCluster.guest")}
        value={guest}
        options={wishes.map((value) => ({ value, label: words.t(`changeCluster.guests.${value}`) }))}
        onChange={pick}
      />
    </Form.Item>
  );
  return { guest, guestField };
}

/** Why guests restart. A whole cluster may have hundreds of such. */
export function RestartReasons({ of }: { of: readonly { whyRestart?: Schemas["Text"] | undefined }[] }) {
  const formats = useFormats();
  const reasons = new Set(of.flatMap(({ whyRestart }) => (whyRestart ? [formats.text(whyRestart.text)] : [])));
  return reasons.size > 0 ? (
    <ul style={{ maxHeight: 160, overflowY: "auto" }}>
      {[...reasons].map((text) => (
        <li key={text}>{text}</li>
      ))}
    </ul>
  ) : null;
}

export function useNetworks(homeNetworks: string[], target: Cluster | undefined) {
  const words = useWords();
  const [renamed, rename] = useState<Record<string, string | undefined>>({});
  const lacking = homeNetworks.filter((name) => target && !target.networks.includes(name));
  const networks = homeNetworks
    .filter((name) => target?.networks.includes(renamed[name] ?? ""))
    .map((name) => `${name}=${renamed[name]}`);
  const networkFields = (names: string[]) =>
    names.map((name) => (
      <Form.Item key={name} label={words.t("changeCluster.network", { name })}>
        <Select
          aria-label={words.t("changeCluster.network", { name })}
          allowClear
          placeholder={lacking.includes(name) ? undefined : words.t("changeCluster.sameNetwork")}
          value={renamed[name]}
          options={target?.networks.map((value) => ({ value }))}
          onChange={(value) => rename({ ...renamed, [name]: value })}
        />
      </Form.Item>
    ));
  return { lacking, networks, networkFields };
}
