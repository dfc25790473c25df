import { Table } from "antd";
import { showDialog } from "../actions";
import { light } from "../api/adapt";
import type { Schemas } from "../api/client";
import { leaseError } from "../api/rawErrors";
import { useLive } from "../api/store";
import { CapacityBar } from "../common/CapacityBar";
import { ClusterLink, DatastoreLink, HostLink, NetworkLink } from "../common/links";
import { ChangeButton, Lines, Lit, Panel } from "../common/Panel";
import { useWords } from "../common/Words";
import { useFormats } from "../i18n/format";
import { type Capacity, type Host, planeNames } from "../model/types";
import { BridgeState, bridgeOf } from "../network/BridgeState";
import { useNetworksOf } from "../network/networks";
import { Space } from "../storage/Space";
import { type Bmc, kindNames } from "./bmc";
import { hostActions, mayChangeHosts } from "./hostActions";

interface Props {
  host: Host;
  raw: Schemas["Host"];
}

export function HostSummary({ host, raw }: Props) {
  const words = useWords();
  const formats = useFormats();
  const since = (at: number | null) => (at === null ? [] : [words.t("thing.since", { time: formats.dateTime(at) })]);
  const cores = (value: number) => words.t("host.cores", { count: Number(value.toFixed(1)) });
  const planes = planeNames.map((name) => {
    const plane = host.planes[name];
    // What a silent host last said of its storage no longer holds.
    const isOld = name === "storage" && host.agent.word !== "connected";
    const notes = [...since(plane.since), ...(plane.light === "ok" || isOld ? [] : plane.evidence.map(formats.text))];
    return [words.plane(name), <Lit key={name} light={plane.light} notes={notes} />] as const;
  });
  const facts = (["power", "bmc", "agent", "watchdog"] as const).map((name) => {
    const { light, word, detail } = host[name];
    const notes = name === "power" ? [] : detail.map(formats.text);
    return [words.fact(name), <Lit key={name} light={light} word={words.fact(word)} notes={notes} />] as const;
  });
  const { signOfLife, fencedAt } = raw.power;
  const sign = words.t(signOfLife ? "hostBmc.signShown" : "hostBmc.signNotShown");
  const fencing = [
    ...(raw.bmc && signOfLife !== undefined ? [[words.t("hostBmc.signOfLife"), sign] as const] : []),
    ...(fencedAt ? [[words.t("hostBmc.fencedAt"), formats.dateTime(Date.parse(fencedAt))] as const] : []),
  ];
  const { address, reportedAddress: from = address } = raw;
  const addresses = from === address ? [] : [[words.t("hostPage.reportsFrom"), from] as const];
  const accelerator = host.accelerator && words.t(`hostPage.${host.accelerator}`, { defaultValue: host.accelerator });
  return (
    <div className="panels">
      <Panel title={words.t("hostPage.connections")}>
        <Lines lines={[...planes, ...addresses]} />
      </Panel>
      <Panel title={words.t("hostPage.control")}>
        <Lines lines={[...facts, ...fencing]} />
      </Panel>
      <Panel title={words.t("hostPage.hardware")}>
        <div className="stack">
          <Use label={words.t("host.cpu")} capacity={host.cpu} show={cores} />
          <Use label={words.t("host.memory")} capacity={host.memory} show={formats.bytes} />
          {raw.hardware ? <Health {...raw.hardware} /> : null}
        </div>
      </Panel>
      <Panel title={words.t("thing.general")}>
        <Lines
          lines={[
            [words.t("table.address"), host.address],
            [
              words.t("thing.vms"),
              <HostLink key="vms" host={host} tab="vms">
                {words.t("host.vms", { count: host.vmCount })}
              </HostLink>,
            ],
            ...(raw.moveAddress ? [[words.t("health.moveAddress"), raw.moveAddress] as const] : []),
            [words.t("hostPage.architecture"), host.architecture],
            [words.t("hostPage.accelerator"), accelerator],
            [words.t("hostPage.rack"), raw.rack],
            [words.t("hostPage.site"), raw.site],
            [words.t("hostPage.version"), host.version],
          ]}
        />
      </Panel>
    </div>
  );
}

function Health({ faults, correctedMemoryErrors, hugePagePoolBytes }: Schemas["HostHardware"]) {
  const words = useWords();
  const formats = useFormats();
  const parts = faults.map(({ kind, part }) => (
    <div key={`${kind} ${part}`}>
      <Lit light="fault" word={`${words.t(`health.${kind}`, { defaultValue: kind })} · ${part}`} />
    </div>
  ));
  return (
    <Lines
      lines={[
        [words.t("health.title"), parts.length ? parts : words.t("health.well")],
        [words.t("health.corrected"), formats.integer(correctedMemoryErrors)],
        ...(hugePagePoolBytes ? [[words.t("health.pool"), formats.bytes(hugePagePoolBytes)] as const] : []),
      ]}
    />
  );
}

function Use({ label, capacity, show }: { label: string; capacity: Capacity; show: (value: number) => string }) {
  const words = useWords();
  const { allocated, total, used } = capacity;
  return (
    <div>
      <CapacityBar label={label} capacity={capacity} show={show} />
      <span className="cell-note">
        {words.t("host.allocated", { allocated: show(allocated), total: show(total) })}
        {used === null ? null : ` · ${words.t("host.used", { used: show(used) })}`}
      </span>
    </div>
  );
}

export function HostResources({ host, raw }: Props) {
  const words = useWords();
  const formats = useFormats();
  const { datastores, clusters } = useLive();
  const { networks } = useNetworksOf(clusters.filter(({ id }) => id === host.clusterId));
  const groups = networks.flatMap(({ name, group }) =>
    group
      ? {
          name,
          bridge: group.switch.name,
          uplinks: group.switch.hosts.find((one) => one.name === host.name)?.uplinks.map((card) => card.name),
        }
      : [],
  );
  return (
    <div className="stack">
      <section>
        <h2>{words.t("page.datastores")}</h2>
        <Table
          rowKey={({ datastore }) => datastore.id}
          size="middle"
          pagination={false}
          dataSource={raw.planes.storage.datastores}
          locale={{ emptyText: words.t("datastores.none") }}
          columns={[
            { title: words.t("table.name"), render: (_, { datastore }) => <DatastoreLink datastore={datastore} /> },
            {
              title: words.t("table.state"),
              className: "wrap",
              render: (_, { state, error }) => (
                <Lit light={light(state)} notes={error ? [formats.text(leaseError(error))] : []} />
              ),
            },
            {
              title: words.t("datastorePage.capacity"),
              render: (_, { datastore }) => <Space store={datastores.find(({ id }) => id === datastore.id)} />,
            },
            {
              title: words.t("hostPage.lastWrite"),
              align: "right",
              render: (_, { lastWriteMillis: millis }) =>
                millis === undefined ? words.t("table.none") : formats.duration(millis),
            },
          ]}
        />
      </section>
      <section>
        <h2>{words.t("page.networks")}</h2>
        <Table<Schemas["HostNetwork"]>
          rowKey="name"
          size="middle"
          pagination={{ hideOnSinglePage: true, pageSize: 50, showSizeChanger: false }}
          dataSource={[...raw.networks, ...groups]}
          locale={{ emptyText: words.t("hostPage.noNetworks") }}
          columns={[
            {
              title: words.t("table.name"),
              render: (_, { name }) => <NetworkLink name={name} cluster={raw.cluster.name} />,
            },
            { title: words.t("hostPage.carrier"), dataIndex: "bridge" },
            {
              title: words.t("hostPage.uplinks"),
              render: (_, { uplinks }) => uplinks?.join(", ") || words.t("table.none"),
            },
            { title: "MTU", render: (_, { name }) => bridgeOf(raw, name)?.mtu ?? words.t("table.none") },
            {
              title: words.t("hostPage.bridgeState"),
              className: "wrap",
              render: (_, { name }) => <BridgeState bridge={bridgeOf(raw, name)} />,
            },
          ]}
        />
      </section>
    </div>
  );
}

function BmcLines({ host, bmc }: { host: Host; bmc: Bmc }) {
  const words = useWords();
  const formats = useFormats();
  const { kind = "ipmi", timeoutMillis } = bmc;
  const outlets = bmc.outlets?.map(({ agent, address, plug }) => (
    <div key={`${address} ${plug}`}>{`${address} · ${words.t("outlets.plug")} ${plug} · ${agent}`}</div>
  ));
  const lines = [
    [words.t("hostBmc.kind"), kindNames[kind] ?? words.t(`hostBmc.${kind}`, { defaultValue: kind })],
    [words.t("table.address"), bmc.address],
    [words.t("hostBmc.port"), bmc.port],
    [words.t("hostBmc.username"), bmc.username],
    [words.t("hostBmc.certificate"), bmc.certificate],
    [words.t("hostBmc.timeout"), timeoutMillis && formats.duration(timeoutMillis)],
    [words.t("outlets.title"), outlets?.length && outlets],
    [words.t("table.state"), <Lit key="state" light={host.bmc.light} word={words.fact(host.bmc.word)} />],
  ] as const;
  return <Lines lines={lines.filter(([, value]) => value)} />;
}

export function HostSettings({ host, raw }: Props) {
  const words = useWords();
  const change = (key: string, what: string) => {
    const action = hostActions.find((one) => one.key === key);
    return action && mayChangeHosts() ? <ChangeButton what={what} onClick={() => showDialog(action, [host])} /> : null;
  };
  const panel = (key: string, title: string) => ({ title, extra: change(key, title) });
  return (
    <div className="panels">
      <Panel {...panel("edit", words.t("thing.general"))}>
        <Lines
          lines={[
            [words.t("table.name"), host.name],
            [words.t("table.address"), host.address],
            [words.t("thing.cluster"), <ClusterLink key="cluster" cluster={raw.cluster} />],
            [words.t("hostPage.initiator"), raw.initiator],
          ]}
        />
      </Panel>
      <Panel {...panel("bmc", words.t("table.bmc"))}>
        {raw.bmc ? <BmcLines host={host} bmc={raw.bmc} /> : <p className="muted">{words.t("hostPage.noBmc")}</p>}
      </Panel>
      <Panel {...panel("networks", words.t("page.networks"))}>
        <Lines lines={raw.networks.map(({ name, bridge }) => [name, `${words.t("hostPage.bridge")} ${bridge}`])} />
        {raw.networks.length ? null : <p className="muted">{words.t("table.empty")}</p>}
      </Panel>
      <Panel {...panel("rack", words.t("hostPage.rack"))}>
        <p className={raw.rack ? "" : "muted"}>{raw.rack || words.t("hostPage.noRack")}</p>
      </Panel>
      <Panel {...panel("site", words.t("hostPage.site"))}>
        <p className={raw.site ? "" : "muted"}>{raw.site || words.t("hostPage.noSite")}</p>
      </Panel>
    </div>
  );
}
