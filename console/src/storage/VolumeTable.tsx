import { DownloadOutlined } from "@ant-design/icons";
import { Button, Table } from "antd";
import { Allowed } from "../access/Allowed";
import { placeOf } from "../access/identity";
import { nameOf } from "../actions";
import { useRowActions } from "../actions/useRowActions";
import { apiBase, type Schemas } from "../api/client";
import { useLive } from "../api/store";
import { LoadFailure } from "../common/LoadFailure";
import { DatastoreLink, VmLink } from "../common/links";
import { useWords } from "../common/Words";
import { useFormats } from "../i18n/format";
import { inGib } from "../lists/csv";
import { byPosition } from "../lists/pages";
import { SearchBox } from "../lists/SearchBox";
import { type Column, useList } from "../lists/useList";
import { useListFilter, usePaging } from "../lists/useListFilter";
import { FetchImage } from "./FetchImage";
import { UploadImage } from "./UploadImage";
import { placeOfVolume, volumeActions } from "./volumeActions";
import { isShared, loadVolumePage, useVolumePage, type Volume, volumeKind } from "./volumes";

const pageSize = 100;
const mostVms = 3;

/** The volumes of one datastore, or of all. */
export function VolumeTable({ store }: { store?: Schemas["Datastore"] }) {
  const words = useWords();
  const view = useListFilter("volumes", { search: "" });
  const search = view.filter.search.trim();
  const asked = { datastore: store?.id, search };
  const volumes = useVolumePage({ ...asked, from: (view.page - 1) * pageSize, limit: pageSize });
  const total = volumes.data?.total;
  const rows = volumes.data?.items ?? [];
  const actions = useRowActions(volumeActions, rows);
  const columns = [...useColumns(!store), { ...actions.column, key: "actions" }];
  const all = byPosition(async (part) => (await loadVolumePage({ ...asked, ...part })).items);
  const list = useList({ view, columns, rows, pages: (total ?? 0) > pageSize ? all : undefined });
  const pagination = usePaging(view, total, pageSize);
  if (volumes.error && !volumes.data) {
    return <LoadFailure error={volumes.error} onRetry={() => void volumes.refetch()} />;
  }
  return (
    <>
      <div className="toolbar">
        <SearchBox value={view.filter.search} onChange={(typed) => view.change({ search: typed })} />
        {actions.bar}
        <span className="toolbar-end">
          <Allowed to="operator">
            <FetchImage datastore={store?.id} />
          </Allowed>
          <Allowed to="operator" on={store ? placeOf(store) : "some-cluster"}>
            <UploadImage datastore={store?.id} />
          </Allowed>
          {list.tools}
        </span>
      </div>
      <Table
        {...actions.table}
        size="middle"
        className="wide-table"
        {...list.table}
        loading={volumes.isPending}
        pagination={pagination}
        locale={{ emptyText: words.t(search ? "table.noMatch" : "volume.none") }}
      />
    </>
  );
}

/** How far it is; a failure says why, and that it is tried again. */
export function Stage({ volume }: { volume: Volume }) {
  const words = useWords();
  const formats = useFormats();
  const failure = volume.progress?.failure;
  if (failure) return <span className="text-fault">{formats.text(failure.text)}</span>;
  const percent = volume.progress ? ` · ${volume.progress.percent} %` : "";
  return `${words.t(`volume.${volume.progress?.usable ? "copiedBack" : volume.stage}`)}${percent}`;
}

function useColumns(withDatastore: boolean): Column<Volume>[] {
  const words = useWords();
  const formats = useFormats();
  const placed = new Set(useLive().vms.flatMap((vm) => (vm.hostId ? vm.id : [])));
  const use = (volume: Volume) =>
    isShared(volume)
      ? words.t("sharedDisk.kind")
      : words.t(volume.template ? "templates.kind" : `volume.${volumeKind(volume)}`);
  const kind = (volume: Volume) => use(volume) + (volume.encrypted ? ` · ${words.t("encryption.full")}` : "");
  return [
    {
      title: words.t("table.name"),
      key: "name",
      isFixed: true,
      csv: nameOf,
      sortBy: nameOf,
      className: "wrap",
      render: (_, volume) => (
        <>
          <strong>{nameOf(volume)}</strong>
          {nameOf(volume) === volume.name ? null : <span className="cell-note">{volume.name}</span>}
        </>
      ),
    },
    { title: words.t("volume.kind"), key: "kind", csv: kind, sortBy: kind, render: (_, volume) => kind(volume) },
    {
      title: words.t("volume.datastore"),
      key: "datastore",
      csv: (volume) => volume.datastore.name,
      sortBy: (volume) => volume.datastore.name,
      hidden: !withDatastore,
      render: (_, volume) => <DatastoreLink datastore={volume.datastore} />,
    },
    {
      title: words.t("volume.size"),
      key: "size",
      csv: inGib(words.t("volume.size"), (volume: Volume) => volume.sizeBytes),
      sortBy: (volume) => volume.sizeBytes,
      align: "right",
      className: "num",
      render: (_, volume) => formats.bytes(volume.sizeBytes),
    },
    {
      title: words.t("list.used"),
      key: "used",
      align: "right",
      className: "num",
      csv: inGib(words.t("list.used"), (volume: Volume) => volume.usedBytes),
      sortBy: (volume) => volume.usedBytes,
      render: (_, { usedBytes }) => (usedBytes === undefined ? words.t("table.none") : formats.bytes(usedBytes)),
    },
    {
      title: words.t("table.state"),
      key: "state",
      csv: (volume) => words.t(`volume.${volume.stage}`),
      className: "wrap",
      render: (_, volume) => <Stage volume={volume} />,
    },
    {
      title: words.t("page.vms"),
      key: "vms",
      csv: ({ vms }) => vms.map(nameOf).join(", "),
      className: "wrap",
      render: (_, { vms, partOf, leftoverSnapshots, replaced, replacedBy }) => (
        <div className="link-list">
          {vms.slice(0, mostVms).map((vm) => (
            <VmLink key={vm.id} vm={vm} />
          ))}
          {vms.length > mostVms ? words.t("cluster.more", { number: vms.length - mostVms }) : null}
          {vms.length || partOf ? null : words.t("table.none")}
          {partOf ? <div>{words.t("templates.partOf", { name: partOf.name })}</div> : null}
          {replacedBy ? <div>{words.t("volume.oldCopy", { name: replacedBy.name })}</div> : null}
          {replaced && !replacedBy ? <div>{words.t("volume.outdated")}</div> : null}
          {leftoverSnapshots?.length ? (
            <div>{words.t("volume.leftovers", { names: leftoverSnapshots.join(", ") })}</div>
          ) : null}
        </div>
      ),
    },
    {
      title: <span className="visually-hidden">{words.t("volumeAction.download")}</span>,
      key: "download",
      width: 40,
      render: (_, volume) => (
        <Allowed to="operator" on={placeOfVolume(volume)}>
          <Button
            type="text"
            size="small"
            icon={<DownloadOutlined />}
            href={`${apiBase}/volumes/${volume.id}/content`}
            download
            disabled={
              volume.stage !== "ready" || volume.secret || (!volume.image && volume.vms.some((vm) => placed.has(vm.id)))
            }
            aria-label={words.t("download", { name: nameOf(volume) })}
          />
        </Allowed>
      ),
    },
  ];
}
