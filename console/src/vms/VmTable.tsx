import { Alert, Button, Segmented, Select, Table } from "antd";
import { useState } from "react";
import { useIdentity } from "../access/identity";
import { ActionBar, useContextMenu } from "../actions";
import { useLive } from "../api/store";
import { emptyText } from "../common/emptyText";
import { useWords } from "../common/Words";
import { useFormats } from "../i18n/format";
import { SearchBox } from "../lists/SearchBox";
import { useList } from "../lists/useList";
import { useListFilter, usePaging } from "../lists/useListFilter";
import { mayUse } from "./rights";
import { pageSize, type Row, type Shown, useVmRows, type VmFilter } from "./useVmRows";
import { vmActions } from "./vmActions";
import { useVmColumns } from "./vmColumns";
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
  const view = useListFilter("vms", { search: "", state: "all", tag: "" });
  const { tag, state } = view.filter;
  const search = view.filter.search.trim();
  const shown = (["running", "stopped", "away"] as const).find((each) => each === state) ?? "all";
  const [chosenIds, setChosenIds] = useState<React.Key[]>([]);
  const { rows, total, tags, pages, isLoading, error } = useVmRows(filter, { search, shown, tag }, view.page);
  const isPaged = pages !== undefined;
  const menuFor = useContextMenu(vmActions);
  // Of thousands of VMs some always change. Only the rows of those are drawn anew; the key covers what all rows share.
  const look = `${useFormats().locale} ${useIdentity()?.roles}`;
  const columns = useVmColumns(filter, isPaged).map((column) => ({
    ...column,
    shouldCellUpdate: (row: Row, was: Row) => row.detail !== was.detail || (!isPaged && row.vm !== was.vm),
  }));
  const list = useList({ view, columns, rows, order: "name", pages });
  const pagination = usePaging(view, total, pageSize);
  // Nothing is done to a VM that the list does not hold.
  const chosen = rows.filter(({ id }) => chosenIds.includes(id)).map(({ vm }) => vm);
  const usable = rows.filter(({ vm }) => mayUse(vm));
  const isFiltered = search !== "" || shown !== "all" || tag !== "";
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
            onChange={(next) => view.change({ state: next })}
            options={[
              { value: "all", label: words.t("events.all") },
              { value: "running", label: words.t("vm.running") },
              { value: "stopped", label: words.t("vm.stopped") },
              { value: "away", label: words.t("vmList.other"), title: words.t("vmList.otherHint") },
            ]}
          />
        )}
        <SearchBox value={view.filter.search} onChange={(typed) => view.change({ search: typed })} />
        {/* The actions of a selection need their room. */}
        {chosen.length && !tag ? null : (
          <TagFilter known={tags} value={tag} onChange={(next) => view.change({ tag: next })} />
        )}
        {chosen.length ? null : list.tools}
      </div>
      {error ? <Alert type="error" showIcon title={error.message} /> : null}
      <Table<Row>
        key={look}
        {...list.table}
        rowKey="id"
        size="small"
        className="wide-table vm-table"
        loading={!live.isKnown || isLoading}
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
        pagination={{ ...pagination, showTotal: (number) => words.t("vmPage.many", { number }) }}
        locale={{
          emptyText: emptyText({ error, isPending: isLoading }, words.t(isFiltered ? "table.noMatch" : "table.empty")),
        }}
      />
    </>
  );
}

/** Offers the tags that the list knows, and whatever is typed. */
function TagFilter({ known, value, onChange }: { known: string[]; value: string; onChange: (tag: string) => void }) {
  const words = useWords();
  const [typed, setTyped] = useState("");
  const offered = new Set([...known, typed.trim()].filter(Boolean));
  return (
    <Select
      allowClear
      showSearch={{ onSearch: setTyped }}
      className="filter-tag"
      placeholder={words.t("list.tag")}
      aria-label={words.t("list.tag")}
      value={value || undefined}
      onChange={(tag) => onChange(tag ?? "")}
      options={[...offered].map((tag) => ({ value: tag }))}
    />
  );
}
