import { Segmented } from "antd";
import { useState } from "react";
import type { Schemas } from "../api/client";
import { VmLink } from "../common/links";
import { useWords } from "../common/Words";
import { csvTime } from "../lists/csv";
import { ReportTable, useColumnKinds } from "./ReportTable";

type Row = Schemas["ReportVm"];

/** Each stands for the findings that begin with it. */
const filters = ["", "idle", "oversized", "no-agent"];

/** The inventory, with what each VM has used. */
export function ReportVms({ vms }: { vms: Row[] }) {
  const words = useWords();
  const { text, number, bytes } = useColumnKinds<Row>();
  const [shown, setShown] = useState("");
  const having = (filter: string) =>
    filter ? vms.filter(({ findings }) => findings.some((finding) => finding.startsWith(filter))) : vms;
  const optional = [
    bytes("estate.memoryAverage", (vm) => vm.memoryAverageBytes),
    number("estate.measuredHours", (vm) => vm.measuredHours),
    text("thing.cluster", (vm) => vm.cluster),
    text("table.host", (vm) => vm.host),
    text("vmPage.system", (vm) => vm.system),
    text("templates.created", (vm) => (vm.createdAt ? csvTime(Date.parse(vm.createdAt)) : "")),
    text("templates.kind", ({ template }) => template && `${template.name} ${template.version}`.trim()),
    bytes("table.disks", (vm) => vm.diskBytes),
    number("page.snapshots", (vm) => vm.snapshots),
    text("page.datastores", (vm) => vm.datastores.join(" ")),
    text("page.networks", (vm) => vm.networks.join(" ")),
    text("estate.macs", (vm) => vm.macs.join(" ")),
    text("vmPage.addresses", (vm) => vm.addresses.join(" ")),
    text("vmCard.tags", (vm) => vm.tags.join(" ")),
    text("vmCard.contact", (vm) => vm.contact),
    text("vmCard.notes", (vm) => vm.notes),
  ];
  return (
    <ReportTable<Row>
      name="inventory"
      rows={having(shown)}
      rowKey={(vm) => vm.id}
      note={words.t("estate.findingsMean")}
      columns={[
        { ...text("table.name", (vm) => vm.displayName), isFixed: true, render: (_, vm) => <VmLink vm={vm} /> },
        text("vmPage.folder", (vm) => vm.folder),
        text("table.state", ({ state }) => words.t(`vm.${state}`, { defaultValue: state })),
        number("table.cpu", (vm) => vm.cpuCores),
        number("estate.cpuAverage", (vm) => vm.cpuAverageCores),
        number("estate.cpuPeak", (vm) => vm.cpuPeakCores),
        bytes("table.memory", (vm) => vm.memoryBytes),
        bytes("estate.memoryPeak", (vm) => vm.memoryPeakBytes),
        text("estate.findings", (vm) => vm.findings.map((finding) => words.t(`estate.${finding}`)).join(", ")),
        ...optional.map((column) => ({ ...column, isOptional: true })),
      ]}
    >
      <Segmented
        aria-label={words.t("estate.findings")}
        value={shown}
        onChange={setShown}
        options={filters.map((value) => ({
          value,
          label: `${words.t(value ? `estate.${value}` : "events.all")} ${having(value).length}`,
        }))}
      />
    </ReportTable>
  );
}
