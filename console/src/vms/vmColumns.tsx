import { Flex, Tag } from "antd";
import { ActionMenu } from "../actions";
import { FolderLink, HostLink, VmLink } from "../common/links";
import { useWords } from "../common/Words";
import { useFormats } from "../i18n/format";
import { inGib } from "../lists/csv";
import type { Column } from "../lists/useList";
import { isExposed } from "../model/cluster";
import type { Vm } from "../model/types";
import { systemOf } from "./guest";
import { IfSeen } from "./IfSeen";
import { shareOf, Use } from "./Use";
import type { Row, VmFilter } from "./useVmRows";
import { VmState } from "./VmState";
import { vmActions } from "./vmActions";

const diskBytes = ({ detail }: Row) => detail.disks.reduce((sum, disk) => sum + disk.sizeBytes, 0);
const distinct = (names: string[]) => [...new Set(names)].join(", ");

/** All that the list of VMs can show. */
export function useVmColumns(filter: VmFilter, isPaged: boolean): Column<Row>[] {
  const words = useWords();
  const formats = useFormats();
  const none = words.t("table.none");
  const plain = (key: string, title: string, text: (row: Row) => string | null | undefined): Column<Row> => ({
    key,
    title: words.t(title),
    className: "vm-wrap",
    csv: text,
    sortBy: text,
    render: (_, row) => text(row) || none,
  });
  const optional = (...column: Parameters<typeof plain>) => ({ ...plain(...column), isOptional: true });
  const use = (of: "cpuCores" | "memoryBytes", title: string, csv: Column<Row>["csv"]): Column<Row> => ({
    key: of,
    title: words.t(title),
    align: "right",
    className: "num",
    csv,
    sortBy: ({ detail }) => shareOf({ vm: detail, of }),
    render: (_, { detail }) => <Use vm={detail} of={of} isShort />,
  });
  const percent = (of: "cpuCores" | "memoryBytes") => (row: Row) => {
    const share = shareOf({ vm: row.detail, of });
    return share === undefined ? null : Math.round(share * 100);
  };
  return [
    {
      ...plain("name", "table.name", ({ vm }) => vm.displayName),
      className: "vm-name",
      isFixed: true,
      render: (_, { vm }) => (
        <VmLink vm={vm}>
          <strong>{vm.displayName}</strong>
          {/* One of the same name may be on any other page. */}
          {isPaged && vm.name !== vm.displayName ? <span className="muted"> ({vm.name})</span> : null}
        </VmLink>
      ),
    },
    optional("identifier", "list.identifier", ({ vm }) => vm.name),
    {
      ...plain("state", "table.state", ({ vm }) => words.stateOf(vm)),
      className: undefined,
      render: (_, { vm }) => <State vm={vm} />,
    },
    optional("cluster", "thing.cluster", ({ detail }) => detail.cluster.name),
    {
      ...plain("host", "table.host", ({ vm }) => vm.hostName),
      className: undefined,
      hidden: filter.host !== undefined,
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
      ...plain("address", "table.address", ({ detail }) => detail.addresses?.join(" ")),
      className: undefined,
      render: (_, { detail: { addresses = [] } }) => <span title={addresses.join("\n")}>{addresses[0] ?? none}</span>,
    },
    plain("system", "vmPage.system", ({ detail }) => systemOf(detail)),
    {
      ...plain("folder", "vmPage.folder", ({ vm }) => vm.folder?.path),
      hidden: filter.folder !== undefined && !filter.subfolders,
      render: (_, { vm }) => (vm.folder ? <FolderLink folder={vm.folder} /> : none),
    },
    {
      ...plain("tags", "vmCard.tags", ({ vm }) => vm.tags?.join(" ")),
      render: (_, { vm }) =>
        vm.tags?.length ? (
          <Flex gap={4} wrap>
            {vm.tags.map((tag) => (
              <Tag key={tag}>{tag}</Tag>
            ))}
          </Flex>
        ) : (
          none
        ),
    },
    optional("priority", "vmHa.priority", ({ detail }) => words.t(`vmHa.priorities.${detail.priority ?? "medium"}`)),
    optional("recoveryPlan", "page.recovery", ({ vm }) => vm.recoveryPlan || words.t("glance.none")),
    optional("contact", "vmCard.contact", ({ detail }) => detail.contact),
    optional("notes", "vmCard.notes", ({ detail }) => detail.notes),
    optional("networks", "list.networks", ({ detail }) => distinct(detail.nics.map(({ network }) => network))),
    optional("datastores", "page.datastores", ({ detail }) => distinct(detail.disks.map((it) => it.datastore.name))),
    {
      key: "disks",
      title: words.t("table.disks"),
      isOptional: true,
      align: "right",
      className: "num",
      csv: inGib(words.t("table.disks"), diskBytes),
      sortBy: diskBytes,
      render: (_, row) => formats.bytes(diskBytes(row)),
    },
    use("cpuCores", "table.cpu", {
      [words.t("list.vcpus")]: ({ detail }: Row) => detail.cpuCores,
      [words.t("list.cpuUsed")]: percent("cpuCores"),
    }),
    use("memoryBytes", "table.memory", {
      ...inGib(words.t("table.memory"), ({ detail }: Row) => detail.memoryBytes),
      [words.t("list.memoryUsed")]: percent("memoryBytes"),
    }),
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
  return (
    <>
      <VmState vm={vm} />
      {vm.reason ? <span className="cell-note vm-reason">{formats.text(vm.reason)}</span> : null}
      {isExposed(vm) ? (
        <span className="cell-note tone-degraded vm-exposed" title={formats.text(vm.protection)}>
          {words.t("vm.unprotected")}
        </span>
      ) : null}
    </>
  );
}
