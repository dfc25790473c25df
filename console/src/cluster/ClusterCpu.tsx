import { useQuery } from "@tanstack/react-query";
import { Alert, Button, Checkbox, Form, Skeleton, Table } from "antd";
import { useState } from "react";
import { placeOf, useMay } from "../access/identity";
import { nameOf } from "../actions";
import { client, type Schemas, unwrap } from "../api/client";
import { FormDialog } from "../common/FormDialog";
import { LoadFailure } from "../common/LoadFailure";
import { VmLink } from "../common/links";
import { Lines, Lit, Panel } from "../common/Panel";
import { useWords } from "../common/Words";
import { useFormats } from "../i18n/format";
import type { Cluster } from "../model/types";

type Cpu = Schemas["ClusterCpu"];

const refreshMillis = 10_000;
const pages = { hideOnSinglePage: true, pageSize: 25, showSizeChanger: false };
const names = (things: Schemas["Reference"][]) => things.map(nameOf).join(", ");

/** The CPU baseline, each host's CPU, and the guests that must restart to change their host. */
export function ClusterCpu({ cluster }: { cluster: Cluster }) {
  const words = useWords();
  const [isRaising, setRaising] = useState(false);
  const mayRaise = useMay("administrator", placeOf(cluster));
  const { data, error, refetch } = useQuery({
    queryKey: ["clusterCpu", cluster.id],
    queryFn: async () =>
      unwrap("cluster", await client.GET("/clusters/{cluster}/cpu", { params: { path: { cluster: cluster.id } } })),
    refetchInterval: refreshMillis,
  });
  if (!data) return error ? <LoadFailure error={error} onRetry={() => refetch()} /> : <Skeleton active />;
  const isArm = data.architecture === "aarch64";
  const whyNone = isArm ? "clusterCpu.arm" : "clusterCpu.none";
  const raise = (
    <Button size="small" onClick={() => setRaising(true)}>
      {words.t("clusterCpu.raise")}
    </Button>
  );
  return (
    <div className="stack">
      {data.baselines.length > 1 ? <Alert type="warning" showIcon title={words.t("clusterCpu.vendors")} /> : null}
      {data.untoldHosts.length ? (
        <Alert type="warning" showIcon title={words.t("clusterCpu.untold", { names: names(data.untoldHosts) })} />
      ) : null}
      {data.restartsForQemu10.length ? (
        <Alert type="info" showIcon title={words.t("clusterCpu.debian13", { names: names(data.restartsForQemu10) })} />
      ) : null}
      <Panel title={words.t("clusterCpu.baseline")} extra={mayRaise && !isArm ? raise : null}>
        <p className="muted">{words.t(data.baselines.length ? "clusterCpu.explained" : whyNone)}</p>
        {data.baselines.map((baseline) => (
          <Baseline key={baseline.vendor} baseline={baseline} />
        ))}
        {data.vmsWithOwnModel ? <p>{words.t("clusterCpu.ownModels", { number: data.vmsWithOwnModel })}</p> : null}
      </Panel>
      {data.restarts.length ? <Restarts restarts={data.restarts} /> : null}
      {data.hosts.length ? <Hosts hosts={data.hosts} /> : null}
      {isRaising ? <RaiseDialog cluster={cluster} cpu={data} onClose={() => setRaising(false)} /> : null}
    </div>
  );
}

function Baseline({ baseline }: { baseline: Schemas["CpuBaseline"] }) {
  const words = useWords();
  return (
    <Lines
      lines={[
        [words.t("clusterCpu.vendor"), baseline.vendor],
        [words.t("hardware.cpuModel"), baseline.model],
        [words.t("clusterCpu.pinned"), words.t(baseline.pinned ? "thing.yes" : "clusterCpu.unpinned")],
        [words.t("clusterCpu.gains"), baseline.gains.join(" ")],
        [words.t("clusterCpu.features"), baseline.features.join(" ")],
      ]}
    />
  );
}

function Restarts({ restarts }: { restarts: Cpu["restarts"] }) {
  const words = useWords();
  const formats = useFormats();
  return (
    <section>
      <h2>{words.t("clusterCpu.restarts")}</h2>
      <Table
        rowKey={({ vm }) => vm.id}
        size="small"
        dataSource={restarts}
        pagination={pages}
        columns={[
          { title: words.t("table.name"), render: (_, { vm }) => <VmLink vm={vm} /> },
          { title: words.t("table.host"), dataIndex: ["host", "name"] },
          {
            title: words.t("clusterCpu.takenBy"),
            render: (_, { tied }) => (
              <Lit light="degraded" word={words.t(tied ? "clusterCpu.noHost" : "clusterCpu.someHosts")} />
            ),
          },
          { title: words.t("clusterCpu.why"), className: "wrap", render: (_, { reason }) => formats.text(reason.text) },
        ]}
      />
    </section>
  );
}

function Hosts({ hosts }: { hosts: Cpu["hosts"] }) {
  const words = useWords();
  const told = (text: string) => text || words.t("table.none");
  return (
    <section>
      <h2>{words.t("page.hosts")}</h2>
      <Table
        rowKey={({ host }) => host.id}
        size="small"
        dataSource={hosts}
        pagination={pages}
        columns={[
          { title: words.t("table.name"), dataIndex: ["host", "name"] },
          { title: words.t("clusterCpu.vendor"), dataIndex: "vendor", render: told },
          { title: "QEMU", dataIndex: "qemuVersion", render: told },
          { title: "libvirt", dataIndex: "libvirtVersion", render: told },
          { title: words.t("clusterCpu.features"), render: (_, { features }) => features.length },
          { title: words.t("clusterCpu.lacks"), className: "wrap", render: (_, { lacks }) => told(lacks.join(" ")) },
        ]}
      />
    </section>
  );
}

function RaiseDialog({ cluster, cpu, onClose }: { cluster: Cluster; cpu: Cpu; onClose: () => void }) {
  const words = useWords();
  const gains = cpu.baselines.flatMap((baseline) => baseline.gains);
  const losses = [...new Set(cpu.hosts.flatMap((host) => host.lacks))];
  const save = async (body: { allowLower?: boolean; allVms?: boolean }) => {
    const params = { path: { cluster: cluster.id } };
    unwrap("cluster", await client.POST("/clusters/{cluster}/actions/raise-cpu", { params, body }));
    return words.t("clusterCpu.raised", { name: cluster.name });
  };
  return (
    <FormDialog title={words.t("clusterCpu.raise")} save={save} onClose={onClose}>
      <p>{words.t("clusterCpu.raiseHelp")}</p>
      {gains.length ? <p>{words.t("clusterCpu.willGain", { features: gains.join(" ") })}</p> : null}
      {losses.length ? (
        <Form.Item name="allowLower" valuePropName="checked">
          <Checkbox>{words.t("clusterCpu.allowLower", { features: losses.join(" ") })}</Checkbox>
        </Form.Item>
      ) : null}
      {cpu.vmsWithOwnModel ? (
        <Form.Item name="allVms" valuePropName="checked">
          <Checkbox>{words.t("clusterCpu.allVms")}</Checkbox>
        </Form.Item>
      ) : null}
    </FormDialog>
  );
}
