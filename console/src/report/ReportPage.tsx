import { keepPreviousData, useQuery } from "@tanstack/react-query";
import { Select, Skeleton, Tabs } from "antd";
import { useMay } from "../access/identity";
import { client, type Schemas, unwrap } from "../api/client";
import { usePageTitle } from "../app/usePageTitle";
import { LoadFailure } from "../common/LoadFailure";
import { useWords } from "../common/Words";
import { useListFilter } from "../lists/useListFilter";
import { ReportTable, useColumnKinds } from "./ReportTable";
import { ReportVms } from "./ReportVms";
import { Room } from "./Room";

const periods = ["last7", "last30", "last365", "thisMonth", "lastMonth"];

/** The manager counts in days of UTC. */
function boundsOf(period: string) {
  const now = new Date();
  const at = (months: number, day: number) =>
    new Date(Date.UTC(now.getUTCFullYear(), now.getUTCMonth() + months, day)).toISOString();
  if (period === "thisMonth") return { since: at(0, 1) };
  if (period === "lastMonth") return { since: at(-1, 1), until: at(0, 1) };
  return { since: at(0, now.getUTCDate() + 1 - Number(period.replace("last", ""))) };
}

export function ReportPage() {
  const words = useWords();
  usePageTitle(words.t("page.report"));
  const seesCluster = useMay("viewer", "some-cluster");
  const view = useListFilter("report", { period: "last30" });
  const period = periods.find((each) => each === view.filter.period) ?? "last30";
  const { data, error, refetch } = useQuery({
    queryKey: ["report", period],
    queryFn: async () => unwrap("report", await client.GET("/report", { params: { query: boundsOf(period) } })),
    placeholderData: keepPreviousData,
    refetchOnWindowFocus: false,
  });
  const tabs = (report: Schemas["Report"]) => [
    ...(seesCluster ? [{ key: "room", label: words.t("estate.room"), children: <Room report={report} /> }] : []),
    { key: "vms", label: words.t("page.vms"), children: <ReportVms vms={report.vms} /> },
    { key: "folders", label: words.t("estate.folders"), children: <Folders rows={report.folders} /> },
    ...(seesCluster
      ? [{ key: "orphans", label: words.t("estate.orphans"), children: <Orphans rows={report.orphans} /> }]
      : []),
  ];
  return (
    <div className="page">
      <div className="page-head">
        <h1>{words.t("page.report")}</h1>
        <Select
          aria-label={words.t("estate.period")}
          popupMatchSelectWidth={false}
          value={period}
          onChange={(next) => view.change({ period: next })}
          options={periods.map((value) => ({ value, label: words.t(`estate.${value}`) }))}
        />
      </div>
      {error ? (
        <LoadFailure error={error} onRetry={() => void refetch()} />
      ) : data ? (
        <Tabs destroyOnHidden items={tabs(data)} />
      ) : (
        <Skeleton active />
      )}
    </div>
  );
}

function Folders({ rows }: { rows: Schemas["ReportFolder"][] }) {
  const words = useWords();
  const { text, number } = useColumnKinds<Schemas["ReportFolder"]>();
  const figures = ["vmHours", "vcpuHours", "busyCoreHours", "memoryGibHours", "diskGibHours"] as const;
  return (
    <ReportTable
      name="folders"
      rows={rows}
      rowKey={(row) => row.cluster.id + row.id}
      note={words.t("estate.foldersMean")}
      columns={[
        text("vmPage.folder", (row) => row.path),
        text("thing.cluster", (row) => row.cluster.name),
        ...figures.map((figure) => number(`estate.${figure}`, (row) => row[figure])),
      ]}
    />
  );
}

function Orphans({ rows }: { rows: Schemas["ReportOrphan"][] }) {
  const words = useWords();
  const { text, bytes } = useColumnKinds<Schemas["ReportOrphan"]>();
  return (
    <ReportTable
      name="orphans"
      rows={rows}
      rowKey={(row) => row.id}
      note={words.t("estate.orphansMean")}
      columns={[
        text("table.name", (row) => row.name),
        text("volume.datastore", (row) => row.datastore.name),
        bytes("estate.size", (row) => row.sizeBytes),
        text("estate.findings", (row) => (row.replaced ? words.t("estate.replaced") : "")),
      ]}
    />
  );
}
