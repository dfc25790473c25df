import { Alert, Input, Table, type TableColumnsType } from "antd";
import { useState } from "react";
import { useHostPage } from "../api/hosts";
import { useLive } from "../api/store";
import { emptyText } from "../common/emptyText";
import { ClusterLink, HostLink } from "../common/links";
import { Lit } from "../common/Panel";
import { useRowActions } from "../common/useRowActions";
import { useWords } from "../common/Words";
import { useFormats } from "../i18n/format";
import { compareNames, hostMatches, hostWord } from "../model/cluster";
import { type Host, planeNames } from "../model/types";
import { hostActions } from "./hostActions";
import { workWord } from "./work";

const pageSize = 100;

/** The hosts of one cluster, by its id, or of all. */
export function HostTable({ cluster }: { cluster?: string }) {
  const words = useWords();
  const live = useLive();
  const [text, setText] = useState("");
  const [number, setNumber] = useState(1);
  const { page, error } = useHostPage({ cluster, search: text, from: (number - 1) * pageSize, limit: pageSize });
  const rows =
    page?.hosts ?? live.hosts.filter((host) => (!cluster || host.clusterId === cluster) && hostMatches(host, text));
  const total = page?.total ?? rows.length;
  // A search, or hosts that go, can leave fewer pages.
  const lastNumber = Math.max(1, Math.ceil(total / pageSize));
  if (number > lastNumber) setNumber(lastNumber);
  const isLoading = !live.isKnown || (live.areHostsLeftOut && !page && !error);
  const actions = useRowActions(hostActions, rows);
  // The manager orders its pages by name, and by nothing else.
  const columns = useColumns(!cluster && live.clusters.length > 1).map((column) =>
    live.areHostsLeftOut ? { ...column, sorter: false } : column,
  );
  return (
    <>
      <div className="toolbar">
        <Input.Search
          allowClear
          className="filter-text"
          placeholder={words.t("table.search")}
          aria-label={words.t("table.search")}
          onChange={(change) => setText(change.target.value.trim())}
        />
        {actions.bar}
      </div>
      {error ? <Alert type="error" showIcon title={error.message} /> : null}
      <Table
        {...actions.table}
        size="middle"
        columns={[...columns, actions.column]}
        dataSource={rows}
        loading={isLoading}
        pagination={{
          hideOnSinglePage: true,
          pageSize,
          showSizeChanger: false,
          total,
          current: number,
          onChange: setNumber,
        }}
        className="wide-table"
        locale={{
          emptyText: emptyText({ error, isPending: isLoading }, words.t(text ? "table.noMatch" : "cluster.noHosts")),
        }}
      />
    </>
  );
}

function useColumns(withCluster: boolean): TableColumnsType<Host> {
  const words = useWords();
  const formats = useFormats();
  const { clusters } = useLive();
  const clusterOf = (host: Host) => clusters.find(({ id }) => id === host.clusterId);
  const notes = (host: Host) =>
    [
      workWord(host, words),
      host.agent.light === "ok" ? "" : `${words.fact("agent")}: ${words.fact(host.agent.word)}`,
      host.watchdog.light === "degraded" ? `${words.fact("watchdog")}: ${words.fact(host.watchdog.word)}` : "",
      host.accelerator === "tcg" ? words.t("hostPage.emulated") : "",
    ].filter(Boolean);
  const figures = ({ used, allocated, total }: Host["cpu"], show: (value: number) => string) => (
    <div className="cell-figures">
      {used === null || total <= 0
        ? words.t("table.none")
        : words.t("host.used", { used: formats.percent(Math.min(1, used / total)) })}
      <span className="cell-note">{words.t("host.allocated", { allocated: show(allocated), total: show(total) })}</span>
    </div>
  );
  const columns: TableColumnsType<Host> = [
    {
      title: words.t("table.name"),
      key: "name",
      defaultSortOrder: "ascend",
      sorter: (a, b) => compareNames(a.name, b.name),
      render: (_, host) => (
        <>
          <HostLink host={host}>
            <strong>{host.name}</strong>
          </HostLink>
          <span className="cell-note">{host.address}</span>
        </>
      ),
    },
    {
      title: words.t("table.state"),
      key: "state",
      render: (_, host) => <Lit light={host.light} word={words.hostState(hostWord(host))} notes={notes(host)} />,
    },
    {
      title: words.t("thing.cluster"),
      key: "cluster",
      hidden: !withCluster,
      render: (_, host) => {
        const cluster = clusterOf(host);
        return cluster ? <ClusterLink cluster={cluster} /> : null;
      },
    },
    ...planeNames.map((name) => ({
      title: words.plane(name),
      key: name,
      render: (_: unknown, host: Host) => <Lit light={host.planes[name].light} />,
    })),
    {
      title: words.t("table.bmc"),
      key: "bmc",
      render: (_, { bmc, power }) =>
        power.word === "off" ? (
          <Lit light={power.light} word={`${words.fact("power")}: ${words.fact("off")}`} />
        ) : (
          <Lit light={bmc.light} word={words.fact(bmc.word)} />
        ),
    },
    {
      title: words.t("table.cpu"),
      key: "cpu",
      align: "right",
      className: "num",
      render: (_, host) => figures(host.cpu, formats.decimal),
    },
    {
      title: words.t("table.memory"),
      key: "memory",
      align: "right",
      className: "num",
      render: (_, host) => figures(host.memory, formats.bytes),
    },
    {
      title: words.t("table.vms"),
      key: "vms",
      align: "right",
      className: "num",
      render: (_, host) => formats.integer(host.vmCount),
    },
  ];
  return columns;
}
