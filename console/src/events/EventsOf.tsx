import { Button, Table } from "antd";
import { LoadFailure } from "../common/LoadFailure";
import { useWords } from "../common/Words";
import { TimeFilter } from "../lists/TimeFilter";
import { useList } from "../lists/useList";
import { useListFilter } from "../lists/useListFilter";
import { isDetail } from "../model/events";
import { useColumns } from "./columns";
import { useStoredEvents } from "./stored";

/** The events of one VM, host or cluster, by its id. */
export function EventsOf({ vm, host, cluster }: { vm?: string; host?: string; cluster?: string }) {
  const words = useWords();
  const view = useListFilter("events", { time: "" });
  const { time } = view.filter;
  const { stored, rows, pages } = useStoredEvents(
    { vm, host, cluster, time, limit: 50 },
    (event) =>
      !isDetail(event) &&
      (!vm || event.vmId === vm) &&
      (!host || event.hostId === host) &&
      (!cluster || event.clusterId === cluster),
  );
  const list = useList({ view, columns: useColumns(false).filter(({ key }) => key !== "code"), rows, pages });
  return (
    <>
      <div className="filters">
        <TimeFilter value={time} onChange={(next) => view.change({ time: next })} />
        {list.tools}
      </div>
      {stored.error && rows.length === 0 ? (
        <LoadFailure error={stored.error} onRetry={() => stored.refetch()} />
      ) : (
        <Table
          rowKey="id"
          size="small"
          {...list.table}
          loading={stored.isLoading && rows.length === 0}
          pagination={false}
          locale={{ emptyText: words.t(time ? "table.noMatch" : "table.empty") }}
        />
      )}
      {stored.hasNextPage ? (
        <Button className="older" loading={stored.isFetchingNextPage} onClick={() => stored.fetchNextPage()}>
          {words.t("events.older")}
        </Button>
      ) : null}
    </>
  );
}
