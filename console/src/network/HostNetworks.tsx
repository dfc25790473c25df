import { useMutation, useQuery } from "@tanstack/react-query";
import { Alert, Button, Skeleton, Space, Table, Tag } from "antd";
import { useState } from "react";
import { useMay } from "../access/identity";
import { useOutcome } from "../actions";
import { client, type Schemas, unwrap } from "../api/client";
import { useLive } from "../api/store";
import { LoadFailure } from "../common/LoadFailure";
import { useWords } from "../common/Words";
import { useFormats } from "../i18n/format";
import { ProfileDialog, roles } from "./ProfileDialog";

type Host = Schemas["HostNetworks"]["hosts"][number];

const colours = {
  applied: "success",
  differs: "warning",
  applying: "processing",
  manual: "default",
  unknown: "default",
};

/** The bonds, VLANs and addresses that each host has, and the profile that sets them. */
export function HostNetworks({ cluster }: { cluster: string }) {
  const outcome = useOutcome();
  const words = useWords();
  const formats = useFormats();
  const may = useMay("administrator", {
    cluster: useLive().clusters.find(({ id }) => id === cluster)?.name ?? cluster,
  });
  const [edited, setEdited] = useState<Schemas["NetworkProfile"]>();
  const params = { path: { cluster } };
  const networks = useQuery({
    queryKey: ["host-networks", cluster],
    queryFn: async () => unwrap("host networks", await client.GET("/clusters/{cluster}/host-networks", { params })),
    // Each answer asks every host.
    refetchInterval: ({ state }) => (state.data?.taskId ? 3000 : 30_000),
  });
  const change = useMutation({
    mutationFn: async (body: Schemas["NetworkProfile"]) =>
      unwrap("host networks", await client.PUT("/clusters/{cluster}/host-networks", { params, body })),
    onSuccess: () => {
      outcome.done(words.t("hostNetworks.begun"));
      setEdited(undefined);
    },
    onSettled: () => networks.refetch(),
  });
  const edit = (next: typeof edited) => {
    change.reset();
    setEdited(next);
  };
  if (networks.error && !edited) return <LoadFailure error={networks.error} onRetry={() => networks.refetch()} />;
  if (!networks.data) return <Skeleton active />;
  const { profile, hosts, failure, taskId } = networks.data;
  if (!profile) return <p className="muted">{words.t("hostNetworks.none")}</p>;
  return (
    <div className="stack">
      {change.error && !edited ? <Alert type="error" showIcon message={change.error.message} /> : null}
      {failure ? <Alert type="error" showIcon message={formats.text(failure.text)} /> : null}
      {taskId ? <Alert type="info" showIcon message={words.t("hostNetworks.begun")} /> : null}
      <Table<Host>
        size="small"
        rowKey="name"
        dataSource={hosts}
        pagination={{ hideOnSinglePage: true, pageSize: 20, showSizeChanger: false }}
        columns={[
          { title: words.t("networks.host"), dataIndex: "name" },
          {
            title: words.t("hostNetworks.state"),
            render: (_, { state }) => <Tag color={colours[state]}>{words.t(`hostNetworks.${state}`)}</Tag>,
          },
          ...roles.map((role) => ({
            title: words.t(`hostNetworks.${role}`),
            render: (_: unknown, host: Host) => <Network network={host.networks.find((one) => one.role === role)} />,
          })),
        ]}
      />
      {may && !taskId ? (
        <Space>
          <Button onClick={() => edit(profile)}>{words.t("hostNetworks.edit")}</Button>
          {profile.revision && (failure || hosts.some(({ state }) => state === "differs")) ? (
            <Button loading={change.isPending} onClick={() => change.mutate(profile)}>
              {words.t("hostNetworks.again")}
            </Button>
          ) : null}
        </Space>
      ) : null}
      {edited ? (
        <ProfileDialog
          edited={edited}
          busy={change.isPending}
          error={change.error}
          onSave={change.mutate}
          onClose={() => edit(undefined)}
        />
      ) : null}
    </div>
  );
}

function Network({ network }: { network: Schemas["ProfileNetwork"] | undefined }) {
  if (!network) return "–";
  const details = [network.adapters.join(" + "), network.vlan ? `VLAN ${network.vlan}` : "", `MTU ${network.mtu}`];
  return (
    <>
      <div>{network.addresses || "vmbr0"}</div>
      <div className="muted">{details.filter(Boolean).join(" · ")}</div>
    </>
  );
}
