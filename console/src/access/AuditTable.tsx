import { useInfiniteQuery } from "@tanstack/react-query";
import { Alert, Button, Input, Select, Table } from "antd";
import { useEffect, useState } from "react";
import { client, type Schemas, unwrap } from "../api/client";
import { emptyText } from "../common/emptyText";
import { useWords } from "../common/Words";
import { useFormats } from "../i18n/format";
import { csvTime } from "../lists/csv";
import { byAge } from "../lists/pages";
import { periodOf, TimeFilter } from "../lists/TimeFilter";
import { type Column, useList } from "../lists/useList";
import { useListFilter } from "../lists/useListFilter";
import { useGrantName } from "./grants";
import "./access.css";

type Entry = Schemas["AuditEntry"];

const outcomes: Schemas["AuditOutcome"][] = ["done", "begun", "refused", "denied", "failed"];
const mostObjects = 5;

/** The entries about one object, by its id, or all. */
export function AuditTable({ about }: { about?: string }) {
  const { t } = useWords();
  const view = useListFilter("audit", { object: "", actor: "", outcome: "", time: "" });
  const { filter, change } = view;
  const outcome = outcomes.find((each) => each === filter.outcome);
  const asked = { object: about ?? (filter.object || undefined), actor: filter.actor || undefined, outcome };
  const load = async (page: { before?: number; limit?: number }) =>
    unwrap("audit", await client.GET("/audit", { params: { query: { ...asked, ...periodOf(filter.time), ...page } } }));
  const known = useInfiniteQuery({
    queryKey: ["audit", asked, filter.time],
    retry: false,
    initialPageParam: undefined as number | undefined,
    queryFn: ({ pageParam: before }) => load({ before }),
    getNextPageParam: (page) => page.next ?? undefined,
  });
  const rows = known.data?.pages.flatMap((page) => page.items) ?? [];
  const list = useList({ view, columns: useColumns(), rows, pages: byAge(load) });
  return (
    <>
      <div className="filters">
        {about ? null : (
          <WholeName label={t("list.objectHint")} value={filter.object} onChange={(object) => change({ object })} />
        )}
        <WholeName label={t("audit.actor")} value={filter.actor} onChange={(actor) => change({ actor })} />
        <TimeFilter value={filter.time} onChange={(time) => change({ time })} />
        <Select
          allowClear
          className="filter-outcome"
          placeholder={t("audit.outcome")}
          aria-label={t("audit.outcome")}
          value={outcome}
          onChange={(word) => change({ outcome: word ?? "" })}
          options={outcomes.map((word) => ({ value: word, label: t(`audit.outcomes.${word}`) }))}
        />
        {list.tools}
      </div>
      {known.error ? <Alert type="error" showIcon title={known.error.message} /> : null}
      <Table<Entry>
        {...list.table}
        rowKey="id"
        size="middle"
        className="wide-table"
        loading={known.isPending}
        pagination={false}
        expandable={{ expandedRowRender: (entry) => <pre>{JSON.stringify(entry.details, null, 2)}</pre> }}
        locale={{ emptyText: emptyText(known, t("table.noMatch")) }}
      />
      {known.hasNextPage ? (
        <Button className="older" loading={known.isFetchingNextPage} onClick={() => void known.fetchNextPage()}>
          {t("events.older")}
        </Button>
      ) : null}
    </>
  );
}

/** The manager goes through the whole audit for a name, so it is not asked at each letter. */
function WholeName({ label, value, onChange }: { label: string; value: string; onChange: (name: string) => void }) {
  const [typed, setTyped] = useState(value);
  useEffect(() => setTyped(value), [value]);
  return (
    <Input.Search
      allowClear
      className="filter-text"
      placeholder={label}
      aria-label={label}
      value={typed}
      onChange={(change) => setTyped(change.target.value)}
      onSearch={(name) => onChange(name.trim())}
    />
  );
}

function useColumns(): Column<Entry>[] {
  const { t } = useWords();
  const formats = useFormats();
  const grantName = useGrantName();
  const plain = (key: string, title: string, text: (entry: Entry) => string | undefined): Column<Entry> => ({
    key,
    title: t(title),
    csv: text,
    render: (_, entry) => text(entry),
  });
  const request = ({ details }: Entry) =>
    `${details.operation?.split(" ")[0] ?? ""} ${details.path?.replace("/api/v1", "")}`;
  const objects = (entry: Entry) => [...new Set(entry.objects?.map((each) => each.displayName || each.name))];
  return [
    {
      ...plain("at", "events.time", (entry) => csvTime(Date.parse(entry.at))),
      className: "num",
      render: (_, entry) => formats.dateTime(Date.parse(entry.at)),
    },
    {
      ...plain("what", "audit.what", (entry) => formats.text(entry.text) || request(entry)),
      className: "wrap",
      isFixed: true,
    },
    {
      ...plain("outcome", "audit.outcome", (entry) => t(`audit.outcomes.${entry.outcome}`)),
      render: (_, { outcome, details }) => (
        <>
          {t(`audit.outcomes.${outcome}`)}
          {details.code ? <span className="cell-note">{details.code}</span> : null}
        </>
      ),
    },
    plain("actor", "audit.actor", (entry) => entry.actor),
    {
      ...plain("roles", "access.roles", (entry) => entry.details.roles?.map(grantName).join(" · ")),
      className: "wrap",
    },
    { ...plain("from", "table.address", (entry) => entry.details.from), className: "num" },
    {
      ...plain("objects", "list.object", (entry) => objects(entry).join(", ")),
      className: "wrap",
      isOptional: true,
      render: (_, entry) =>
        objects(entry).slice(0, mostObjects).join(", ") + (objects(entry).length > mostObjects ? " …" : ""),
    },
    { ...plain("request", "list.request", request), className: "wrap", isOptional: true },
  ];
}
