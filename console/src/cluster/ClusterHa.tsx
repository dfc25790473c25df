import { keepPreviousData, useQuery } from "@tanstack/react-query";
import { Link } from "@tanstack/react-router";
import { Alert, Input, Select, Table } from "antd";
import { useState } from "react";
import { placeOf, useMay } from "../access/identity";
import { ActionBar, nameOf, useOutcome } from "../actions";
import { client, type Schemas, unwrap } from "../api/client";
import { emptyText } from "../common/emptyText";
import { VmLink } from "../common/links";
import { Lines, Lit, Panel } from "../common/Panel";
import { useWords } from "../common/Words";
import { useFormats } from "../i18n/format";
import type { Cluster } from "../model/types";
import { ReserveButton } from "../readiness/ReserveForm";
import { ClusterSites } from "./ClusterSites";
import { pauseHa, resumeHa } from "./clusterActions";

const pageSize = 25;
const priorities = ["highest", "high", "medium", "low", "lowest", "never"] as const;
const switches = [pauseHa, resumeHa].map((action) => ({ ...action, isPrimary: () => true }));

export function ClusterHa({ cluster, raw }: { cluster: Cluster; raw: Schemas["Cluster"] }) {
  const words = useWords();
  const isActive = cluster.haMode === "active";
  const reserve = raw.reserve ?? {};
  return (
    <div className="stack">
      <div className="panels">
        <Panel title={words.t("clusterPage.haState")} extra={<ActionBar actions={switches} things={[cluster]} />}>
          <p>
            <Lit light={isActive ? "ok" : "degraded"} word={words.t(`haMode.${cluster.haMode}`)} />
          </p>
          <p>
            <Link to="/policy" search={{ cluster: cluster.name }}>
              {words.t("clusterPage.policyLink")}
            </Link>
          </p>
        </Panel>
        <Panel title={words.t("readiness.topic.reserve")} extra={<ReserveButton cluster={cluster.id} />}>
          <Lines
            lines={[
              [words.t("reserve.hosts"), reserve.hosts],
              [words.t("reserve.rack"), words.t(reserve.rack ? "thing.yes" : "thing.no")],
              [words.t("reserve.site"), words.t(reserve.site ? "thing.yes" : "thing.no")],
              [words.t("reserve.admission"), words.t(`reserve.${reserve.admission ?? "warn"}`)],
            ]}
          />
        </Panel>
        {cluster.sites.length > 1 ? <ClusterSites cluster={raw} /> : null}
      </div>
      <Priorities cluster={cluster} />
    </div>
  );
}

function Priorities({ cluster }: { cluster: Cluster }) {
  const words = useWords();
  const formats = useFormats();
  const outcome = useOutcome();
  const mayChange = useMay("operator", placeOf(cluster));
  const [{ search, number }, setView] = useState({ search: "", number: 1 });
  const query = { cluster: cluster.id, search, from: (number - 1) * pageSize, limit: pageSize };
  const vms = useQuery({
    queryKey: ["priorities", query],
    queryFn: async () => unwrap("vms", await client.GET("/vms", { params: { query } })),
    placeholderData: keepPreviousData,
    refetchInterval: 5000,
  });
  const choose = (vm: Schemas["Vm"], priority: Schemas["RestartPriority"]) =>
    outcome.each(
      words.t("clusterPage.prioritySet", { priority: words.t(`clusterPage.priority.${priority}`) }),
      [vm],
      async () =>
        unwrap("vm", await client.PATCH("/vms/{vm}", { params: { path: { vm: vm.id } }, body: { priority } })),
    );
  const options = priorities.map((value) => ({ value, label: words.t(`clusterPage.priority.${value}`) }));
  return (
    <section>
      <h2>{words.t("clusterPage.priorities")}</h2>
      <div className="toolbar">
        <Input.Search
          allowClear
          className="filter-text"
          placeholder={words.t("table.search")}
          aria-label={words.t("table.search")}
          onChange={(change) => setView({ search: change.target.value.trim(), number: 1 })}
        />
        <span className="muted">{words.t("clusterPage.prioritiesHelp")}</span>
      </div>
      {vms.error ? <Alert type="error" showIcon title={vms.error.message} /> : null}
      <Table
        rowKey="id"
        size="small"
        dataSource={vms.data?.items}
        loading={vms.isPending}
        locale={{ emptyText: emptyText(vms, words.t(search ? "table.noMatch" : "table.empty")) }}
        pagination={{
          hideOnSinglePage: number === 1,
          pageSize,
          showSizeChanger: false,
          total: vms.data?.total,
          current: number,
          onChange: (next) => setView({ search, number: next }),
        }}
        columns={[
          { title: words.t("table.name"), className: "wrap", render: (_, vm) => <VmLink vm={vm} /> },
          {
            title: words.t("table.priority"),
            render: (_, vm) => (
              <Select
                size="small"
                style={{ width: 140 }}
                aria-label={words.t("clusterPage.priorityOf", { name: nameOf(vm) })}
                disabled={!mayChange}
                options={options}
                value={vm.priority ?? "medium"}
                onChange={(priority) => choose(vm, priority)}
              />
            ),
          },
          {
            title: words.t("table.protection"),
            className: "wrap",
            render: (_, vm) => formats.text(vm.protection?.text),
          },
        ]}
      />
    </section>
  );
}
