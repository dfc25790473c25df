import { memo } from "react";
import type { Schemas } from "../api/client";
import { useWords } from "../common/Words";
import { useFormats } from "../i18n/format";
import { TimeChart } from "../performance/TimeChart";
import "../performance/performance.css";
import { ReportTable, useColumnKinds } from "./ReportTable";

type Cluster = Schemas["ReportCluster"];
type Datastore = Schemas["ReportDatastore"];

/** How many more VMs fit, and when each datastore is full. */
export function Room({ report }: { report: Schemas["Report"] }) {
  const words = useWords();
  const formats = useFormats();
  const cluster = useColumnKinds<Cluster>();
  const store = useColumnKinds<Datastore>();
  const fullOn = ({ fullAt, growthBytesPerDay }: Datastore) =>
    fullAt?.slice(0, 10) ?? words.t(growthBytesPerDay === undefined ? "estate.tooEarly" : "estate.notSoon");
  const sizeOfEach = (row: Cluster) =>
    `${formats.decimal(row.averageCpuCores)} vCPU, ${formats.bytes(row.averageMemoryBytes)}`;
  return (
    <div className="stack">
      <ReportTable<Cluster>
        name="clusters"
        rows={report.clusters}
        rowKey={(row) => row.cluster.id}
        note={words.t("estate.roomMeans")}
        columns={[
          cluster.text("thing.cluster", (row) => row.cluster.name),
          cluster.number("page.hosts", (row) => row.hosts),
          cluster.number("page.vms", (row) => row.vms),
          cluster.bytes("table.memory", (row) => row.sums.memoryBytes),
          cluster.number("estate.moreVms", (row) => row.moreVms),
          cluster.number("estate.withoutReserve", (row) => row.moreVmsWithoutReserve),
          cluster.text("estate.each", sizeOfEach),
        ]}
      />
      <ReportTable<Datastore>
        name="datastores"
        rows={report.datastores}
        rowKey={(row) => row.datastore.id}
        columns={[
          store.text("volume.datastore", (row) => row.datastore.name),
          store.text("thing.cluster", (row) => row.cluster.name),
          store.bytes("estate.capacity", (row) => row.capacityBytes),
          store.bytes("estate.free", (row) => row.freeBytes),
          store.bytes("estate.growth", (row) => row.growthBytesPerDay && Math.max(0, row.growthBytesPerDay)),
          store.text("estate.fullOn", fullOn),
        ]}
      />
      <div className="time-charts">
        {report.datastores
          .filter(({ days }) => days.length > 1)
          .map((row) => (
            <FillChart key={row.datastore.id} of={row} />
          ))}
      </div>
    </div>
  );
}

/** Each render makes the plot anew, so only new figures may cause one. */
const FillChart = memo(function FillChart({ of: { datastore, days } }: { of: Datastore }) {
  const words = useWords();
  const formats = useFormats();
  return (
    <TimeChart
      title={datastore.name}
      times={days.map(({ at }) => Date.parse(at))}
      lines={[
        { name: words.t("estate.used"), values: days.map(({ usedBytes }) => usedBytes) },
        { name: words.t("estate.capacity"), values: days.map(({ capacityBytes }) => capacityBytes) },
      ]}
      show={formats.bytes}
      isBytes
    />
  );
});
