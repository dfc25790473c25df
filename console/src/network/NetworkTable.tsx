import { useQuery } from "@tanstack/react-query";
import { Table } from "antd";
import { useContextMenu } from "../actions";
import { client, unwrap } from "../api/client";
import { useLive } from "../api/store";
import { emptyText } from "../common/emptyText";
import { NetworkLink } from "../common/links";
import { useWords, type Words } from "../common/Words";
import { networkActions } from "./networkActions";
import { type KnownNetwork, useNetworksOf } from "./networks";

export const kindOf = ({ group }: KnownNetwork, words: Words) =>
  group ? words.t("networkPage.portGroup", { name: group.switch.name }) : words.t("networkPage.bridge");

export function vlanOf({ group }: KnownNetwork, words: Words): string {
  if (!group) return words.t("table.none");
  if (group.trunk) return `${words.t("networks.trunk")} ${group.trunk}`;
  return group.vlan ? String(group.vlan) : words.t("networks.untagged");
}

export function VmCount({ network: { name, clusterId, group } }: { network: KnownNetwork }) {
  const words = useWords();
  const query = { cluster: clusterId, network: name, from: 0, limit: 1 };
  const { data } = useQuery({
    queryKey: ["network-vms", query],
    queryFn: async () => unwrap("vms", await client.GET("/vms", { params: { query } })).total ?? 0,
    enabled: !group,
    refetchInterval: 10_000,
  });
  const count = group ? (group.switch.vms[name]?.length ?? 0) : data;
  return count === undefined ? words.t("table.none") : words.t("host.vms", { count });
}

/** The networks of a cluster, by its id: plain bridges and port groups alike. */
export function NetworkTable({ cluster }: { cluster: string }) {
  const words = useWords();
  const menu = useContextMenu(networkActions);
  const { networks, isPending, failed } = useNetworksOf(useLive().clusters.filter(({ id }) => id === cluster));
  return (
    <Table
      rowKey="id"
      size="middle"
      dataSource={networks}
      loading={isPending}
      onRow={(network) => menu([network])}
      pagination={{ hideOnSinglePage: true, pageSize: 20, showSizeChanger: false }}
      locale={{ emptyText: emptyText({ error: failed?.error, isPending }, words.t("networkPage.none")) }}
      columns={[
        {
          title: words.t("table.name"),
          render: (_, { name, clusterName }) => (
            <NetworkLink name={name} cluster={clusterName}>
              <strong>{name}</strong>
            </NetworkLink>
          ),
        },
        { title: words.t("networkPage.kind"), render: (_, network) => kindOf(network, words) },
        { title: "VLAN", render: (_, network) => vlanOf(network, words) },
        { title: words.t("thing.vms"), align: "right", render: (_, network) => <VmCount network={network} /> },
      ]}
    />
  );
}
