import { Button, Segmented, Select, Switch, Table } from "antd";
import { useState } from "react";
import { useLive } from "../api/store";
import { usePageTitle } from "../app/usePageTitle";
import { LoadFailure } from "../common/LoadFailure";
import { useHostChoice } from "../common/useHostChoice";
import { useWords } from "../common/Words";
import { SearchBox } from "../lists/SearchBox";
import { TimeFilter } from "../lists/TimeFilter";
import { useList } from "../lists/useList";
import { useListFilter } from "../lists/useListFilter";
import { type EventFilter, isDetail, matches } from "../model/events";
import { useColumns } from "./columns";
import { useStoredEvents } from "./stored";

const severities = ["all", "info", "warning", "error"] as const;

/** The timeline of the whole platform: the stream's newest on top of the stored pages. */
export function EventsPage() {
  const words = useWords();
  const live = useLive();
  const view = useListFilter("events", { text: "", severity: "all", host: "", time: "" });
  const { text, host, time } = view.filter;
  const filter: EventFilter = {
    text,
    severity: severities.find((each) => each === view.filter.severity) ?? "all",
    hostId: host || null,
  };
  const { hosts, searching } = useHostChoice();
  const [isBoth, setBoth] = useState(false);
  const [hasDetails, setDetails] = useState(false);
  usePageTitle(words.t("page.events"));
  const { stored, rows, pages } = useStoredEvents(
    { host: host || undefined, time, limit: 200 },
    (event) => matches(event, filter) && (hasDetails || !isDetail(event)),
  );
  const columns = useColumns(isBoth).filter(({ key }) => hasDetails || key !== "code");
  const list = useList({ view, columns, rows, pages });
  return (
    <div className="page">
      <div className="page-head">
        <h1>{words.t("page.events")}</h1>
        <span className="muted">{words.t("events.count", { count: rows.length })}</span>
      </div>
      <div className="filters">
        <SearchBox label={words.t("events.search")} value={text} onChange={(typed) => view.change({ text: typed })} />
        <Segmented
          aria-label={words.t("events.severity")}
          value={filter.severity}
          onChange={(severity) => view.change({ severity })}
          options={severities.map((value) => ({
            value,
            label: words.t(`events.${value}`),
          }))}
        />
        <Select
          className="filter-host"
          {...searching}
          aria-label={words.t("events.host")}
          value={host}
          onChange={(id) => view.change({ host: id })}
          options={[
            { value: "", label: words.t("events.anyHost") },
            ...hosts.map(({ id, name }) => ({ value: id, label: name })),
          ]}
        />
        <TimeFilter value={time} onChange={(next) => view.change({ time: next })} />
        <span className="switch-line">
          <Switch size="small" checked={isBoth} onChange={setBoth} aria-label={words.t("events.both")} />
          {words.t("events.both")}
        </span>
        <span className="switch-line">
          <Switch size="small" checked={hasDetails} onChange={setDetails} aria-label={words.t("events.details")} />
          {words.t("events.details")}
        </span>
        {list.tools}
      </div>
      {stored.error && rows.length === 0 ? (
        <LoadFailure error={stored.error} onRetry={() => stored.refetch()} />
      ) : (
        <Table
          rowKey="id"
          size="small"
          {...list.table}
          loading={stored.isLoading && !live.isKnown}
          pagination={false}
          scroll={{ x: true }}
          locale={{ emptyText: words.t("events.empty") }}
        />
      )}
      {stored.hasNextPage ? (
        <Button className="older" loading={stored.isFetchingNextPage} onClick={() => stored.fetchNextPage()}>
          {words.t("events.older")}
        </Button>
      ) : null}
    </div>
  );
}
