import { DownloadOutlined } from "@ant-design/icons";
import { Button, Input, Table, type TableColumnsType } from "antd";
import { useState } from "react";
import { Allowed } from "../access/Allowed";
import { placeOf } from "../access/identity";
import { nameOf } from "../actions";
import { apiBase, type Schemas } from "../api/client";
import { useLive } from "../api/store";
import { LoadFailure } from "../common/LoadFailure";
import { DatastoreLink, VmLink } from "../common/links";
import { useRowActions } from "../common/useRowActions";
import { useWords } from "../common/Words";
import { useFormats } from "../i18n/format";
import { FetchImage } from "./FetchImage";
import { UploadImage } from "./UploadImage";
import { placeOfVolume, volumeActions } from "./volumeActions";
import { useVolumePage, type Volume, volumeKind } from "./volumes";

const pageSize = 100;
const mostVms = 3;

/** The volumes of one datastore, or of all. */
export function VolumeTable({ store }: { store?: Schemas["Datastore"] }) {
  const words = useWords();
  const [{ search, number }, setView] = useState({ search: "", number: 1 });
  const volumes = useVolumePage({ datastore: store?.id, search, from: (number - 1) * pageSize, limit: pageSize });
  const total = volumes.data?.total;
  if (total !== undefined && number > 1 && total <= (number - 1) * pageSize) setView({ search, number: number - 1 });
  const rows = volumes.data?.items ?? [];
  const actions = useRowActions(volumeActions, rows);
  const columns = useColumns(!store);
  if (volumes.error && !volumes.data) {
    return <LoadFailure error={volumes.error} onRetry={() => void volumes.refetch()} />;
  }
  return (
    <>
      <div className="toolbar">
        <Input.Search
          allowClear
          className="filter-text"
          placeholder={words.t("table.search")}
          aria-label={words.t("table.search")}
          onChange={(change) => setView({ search: change.target.value.trim(), number: 1 })}
        />
        {actions.bar}
        <span className="toolbar-end">
          <Allowed to="operator">
            <FetchImage datastore={store?.id} />
          </Allowed>
          <Allowed to="operator" on={store ? placeOf(store) : "some-cluster"}>
            <UploadImage datastore={store?.id} />
          </Allowed>
        </span>
      </div>
      <Table
        {...actions.table}
        size="middle"
        className="wide-table"
        columns={[...columns, actions.column]}
        dataSource={rows}
        loading={volumes.isPending}
        pagination={{
          hideOnSinglePage: true,
          pageSize,
          showSizeChanger: false,
          total,
          current: number,
          onChange: (next) => setView({ search, number: next }),
        }}
        locale={{ emptyText: words.t(search ? "table.noMatch" : "volume.none") }}
      />
    </>
  );
}

/** How far it is; a failure says why, and that it is tried again. */
function Stage({ volume }: { volume: Volume }) {
  const words = useWords();
  const formats = useFormats();
  const failure = volume.progress?.failure;
  if (failure) return <span className="text-fault">{formats.text(failure.text)}</span>;
  const percent = volume.progress ? ` · ${volume.progress.percent} %` : "";
  return `${words.t(`volume.${volume.progress?.usable ? "copiedBack" : volume.stage}`)}${percent}`;
}

function useColumns(withDatastore: boolean): TableColumnsType<Volume> {
  const words = useWords();
  const formats = useFormats();
  const placed = new Set(useLive().vms.flatMap((vm) => (vm.hostId ? vm.id : [])));
  return [
    {
      title: words.t("table.name"),
      className: "wrap",
      render: (_, volume) => (
        <>
          <strong>{nameOf(volume)}</strong>
          {nameOf(volume) === volume.name ? null : <span className="cell-note">{volume.name}</span>}
        </>
      ),
    },
    { title: words.t("volume.kind"), render: (_, volume) => words.t(`volume.${volumeKind(volume)}`) },
    {
      title: words.t("volume.datastore"),
      hidden: !withDatastore,
      render: (_, volume) => <DatastoreLink datastore={volume.datastore} />,
    },
    {
      title: words.t("volume.size"),
      align: "right",
      className: "num",
      render: (_, volume) => formats.bytes(volume.sizeBytes),
    },
    { title: words.t("table.state"), className: "wrap", render: (_, volume) => <Stage volume={volume} /> },
    {
      title: words.t("page.vms"),
      className: "wrap",
      render: (_, { vms, leftoverSnapshots, replaced, replacedBy }) => (
        <div className="link-list">
          {vms.slice(0, mostVms).map((vm) => (
            <VmLink key={vm.id} vm={vm} />
          ))}
          {vms.length > mostVms ? words.t("cluster.more", { number: vms.length - mostVms }) : null}
          {vms.length ? null : words.t("table.none")}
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
      width: 40,
      render: (_, volume) => (
        <Allowed to="operator" on={placeOfVolume(volume)}>
          <Button
            type="text"
            size="small"
            icon={<DownloadOutlined />}
            href={`${apiBase}/volumes/${volume.id}/content`}
            download
            disabled={volume.stage !== "ready" || (!volume.image && volume.vms.some((vm) => placed.has(vm.id)))}
            aria-label={words.t("download", { name: nameOf(volume) })}
          />
        </Allowed>
      ),
    },
  ];
}
