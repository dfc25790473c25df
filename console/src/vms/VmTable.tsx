import { Alert, Button, Input, Segmented, Table, type TableColumnsType } from "antd";
import { useState } from "react";
import { useIdentity } from "../access/identity";
import { ActionBar, ActionMenu, useContextMenu } from "../actions";
import { useLive } from "../api/store";
import { emptyText } from "../common/emptyText";
import { FolderLink, HostLink, VmLink } from "../common/links";
import { useWords } from "../common/Words";
import { useFormats } from "../i18n/format";
import { compareNames } from "../model/cluster";
import type { Vm } from "../model/types";
import { systemOf } from "./guest";
import { IfSeen } from "./IfSeen";
import { mayUse } from "./rights";
import { shareOf, Use } from "./Use";
import { pageSize, type Row, type Shown, useVmRows, type VmFilter } from "./useVmRows";
import { VmState } from "./VmState";
import { vmActions } from "./vmActions";
import "../common/panel.css";
import "./vms.css";

export type { VmFilter };

/** The VMs that fit a filter, with every action for one or for a selection. */
export function VmTable({ filter = {} }: { filter?: VmFilter }) {
  // Another filter has other pages, and must not inherit a selection.
  return <Listed key={JSON.stringify(filter)} filter={filter} />;
}

function Listed({ filter }: { filter: VmFilter }) {
  const words = useWords();
  const live = useLive();
  const [search, setSearch] = useState("");
  const [shown, setShown] = useState<Shown>("all");
  const [page, setPage] = useState(1);
  const [chosenIds, setChosenIds] = useState<React.Key[]>([]);
  const { rows, total, isPaged, isLoading, error } = useVmRows(filter, search, shown, page);
  const menuFor = useContextMenu(vmActions);
  // Of thousands of VMs some always change. Only the rows of those are drawn anew; the key covers what all rows share.
  const look = `${useFormats().locale} ${useIdentity()?.roles}`;
  const columns = useColumns(filter, isPaged).map((column) => ({
    ...column,
    // The manager orders its pages by name, and by nothing else.
    ...(isPaged ? { sorter: false, defaultSortOrder: undefined } : {}),
    shouldCellUpdate: (row: Row, was: Row) => row.detail !== was.detail || (!isPaged && row.vm !== was.vm),
  }));
  // A filter, or VMs that go, can leave fewer pages.
  const lastPage = Math.max(1, Math.ceil(total / pageSize));
  if (page > lastPage) setPage(lastPage);
  // Nothing is done to a VM that the list does not hold.
  const chosen = rows.filter(({ id }) => chosenIds.includes(id)).map(({ vm }) => vm);
  const usable = rows.filter(({ vm }) => mayUse(vm));
  const isFiltered = search !== "" || shown !== "all";
  return (
    <>
      <div className="toolbar vm-tools" data-testid="vm-tools">
        {chosen.length ? (
          <>
            <strong>{words.t("actions.chosen", { number: chosen.length })}</strong>
            <ActionBar actions={vmActions} things={chosen} />
            {rows.length > pageSize && chosen.length < usable.length ? (
              <Button type="text" onClick={() => setChosenIds(usable.map(({ id }) => id))}>
                {words.t("vmList.selectEvery", { number: usable.length })}
              </Button>
            ) : null}
            <Button type="text" onClick={() => setChosenIds([])}>
              {words.t("vmList.unselect")}
            </Button>
          </>
        ) : (
          <Segmented<Shown>
            aria-label={words.t("table.state")}
            value={shown}
            onChange={setShown}
            options={[
              { value: "all", label: words.t("events.all") },
              { value: "running", label: words.t("vm.running") },
              { value: "stopped", label: words.t("vm.stopped") },
              { value: "away", label: words.t("vmList.other"), title: words.t("vmList.otherHint") },
            ]}
          />
        )}
        <Input
          allowClear
          type="search"
          className="filter-text"
          placeholder={words.t("table.search")}
          aria-label={words.t("table.search")}
          onChange={(change) => setSearch(change.target.value.trim())}
        />
      </div>
      {error ? <Alert type="error" showIcon title={error.message} /> : null}
      <Table<Row>
        key={look}
        rowKey="id"
        size="small"
        className="wide-table vm-table"
        columns={columns}
        dataSource={rows}
        loading={!live.isKnown || isLoading}
        showSorterTooltip={false}
        onRow={({ vm }) => menuFor(chosenIds.includes(vm.id) ? chosen : [vm])}
        rowSelection={
          usable.length
            ? {
                selectedRowKeys: chosenIds,
                onChange: setChosenIds,
                getTitleCheckboxProps: () => ({ "aria-label": words.t("vmList.selectAll") }),
                getCheckboxProps: ({ vm }) => ({ disabled: !mayUse(vm), "aria-label": vm.displayName }),
              }
            : undefined
        }
        pagination={{
          hideOnSinglePage: true,
          pageSize,
          showSizeChanger: false,
          total,
          showTotal: (number) => words.t("vmPage.many", { number }),
          current: page,
          onChange: setPage,
        }}
        locale={{
          emptyText: emptyText({ error, isPending: isLoading }, words.t(isFiltered ? "table.noMatch" : "table.empty")),
        }}
      />
    </>
  );
}

const byText = (text: (row: Row) => string | null | undefined) => (one: Row, other: Row) =>
  compareNames(text(one) ?? "", text(other) ?? "");

function useColumns(filter: VmFilter, isPaged: boolean): TableColumnsType<Row> {
  const words = useWords();
  const none = words.t("table.none");
  return [
    {
      title: words.t("table.name"),
      key: "name",
      className: "vm-name",
      defaultSortOrder: "ascend",
      sorter: byText(({ vm }) => vm.displayName),
      render: (_, { vm }) => (
        <VmLink vm={vm}>
          <strong>{vm.displayName}</strong>
          {/* One of the same name may be on any other page. */}
          {isPaged && vm.name !== vm.displayName ? <span className="muted"> ({vm.name})</span> : null}
        </VmLink>
      ),
    },
    {
      title: words.t("table.state"),
      key: "state",
      sorter: byText(({ vm }) => vm.state),
      render: (_, { vm }) => <State vm={vm} />,
    },
    {
      title: words.t("table.host"),
      key: "host",
      hidden: filter.host !== undefined,
      sorter: byText(({ vm }) => vm.hostName),
      render: (_, { vm }) =>
        vm.hostName ? (
          <IfSeen cluster={vm.clusterName} name={vm.hostName}>
            <HostLink host={{ name: vm.hostName }} />
          </IfSeen>
        ) : (
          none
        ),
    },
    {
      title: words.t("table.address"),
      key: "address",
      sorter: byText(({ detail }) => detail.addresses?.[0]),
      render: (_, { detail: { addresses = [] } }) => <span title={addresses.join("\n")}>{addresses[0] ?? none}</span>,
    },
    {
      title: words.t("vmPage.system"),
      key: "system",
      className: "vm-wrap",
      sorter: byText(({ detail }) => systemOf(detail)),
      render: (_, { detail }) => systemOf(detail) || none,
    },
    {
      title: words.t("vmPage.folder"),
      key: "folder",
      className: "vm-wrap",
      hidden: filter.folder !== undefined && !filter.subfolders,
      sorter: byText(({ vm }) => vm.folder?.name),
      render: (_, { vm }) => (vm.folder ? <FolderLink folder={vm.folder} /> : none),
    },
    ...(["cpuCores", "memoryBytes"] as const).map((of) => ({
      title: words.t(of === "cpuCores" ? "table.cpu" : "table.memory"),
      key: of,
      align: "right" as const,
      className: "num",
      sorter: (one: Row, other: Row) =>
        (shareOf({ vm: one.detail, of }) ?? -1) - (shareOf({ vm: other.detail, of }) ?? -1),
      render: (_: unknown, { detail }: Row) => <Use vm={detail} of={of} isShort />,
    })),
    {
      title: <span className="visually-hidden">{words.t("actions.menu")}</span>,
      key: "actions",
      width: 40,
      render: (_, { vm }) => <ActionMenu actions={vmActions} things={[vm]} />,
    },
  ];
}

/** With what is wrong: why it waits, or that HA would not bring it back. */
function State({ vm }: { vm: Vm }) {
  const words = useWords();
  const formats = useFormats();
  const isExposed = vm.state === "running" && !vm.isProtected;
  return (
    <>
      <VmState vm={vm} />
      {vm.reason ? <span className="cell-note vm-reason">{formats.text(vm.reason)}</span> : null}
      {isExposed ? (
        <span className="cell-note" title={formats.text(vm.protection)}>
          {words.t("vm.unprotected")}
        </span>
      ) : null}
    </>
  );
}
