import { PlusOutlined, TagsOutlined } from "@ant-design/icons";
import { Button, Table, type TableColumnsType } from "antd";
import { lazy } from "react";
import { useMay } from "../access/identity";
import { type Action, nameOf, showDialog } from "../actions";
import { useRowActions } from "../actions/useRowActions";
import { store } from "../api/store";
import { usePageTitle } from "../app/usePageTitle";
import { LoadFailure } from "../common/LoadFailure";
import { DatastoreLink } from "../common/links";
import { useWords } from "../common/Words";
import { useFormats } from "../i18n/format";
import { SearchBox } from "../lists/SearchBox";
import { useListFilter } from "../lists/useListFilter";
import { Stage } from "../storage/VolumeTable";
import { placeOfVolume, volumeActions } from "../storage/volumeActions";
import { useImages, type Volume } from "../storage/volumes";
import { DescribeTemplate } from "./DescribeTemplate";
import { DeployDialog } from "./NewVm";
import { isWhole, otherDisks } from "./templates";

const deploy: Action<Volume> = {
  key: "deploy",
  label: (words) => words.t("templates.deploy"),
  icon: <PlusOutlined />,
  group: "use",
  role: "operator",
  place: () => "some-folder",
  whyNot: (image, words) => (isWhole(image) ? null : words.t("templates.notReady")),
  Dialog: DeployDialog,
};

const describe: Action<Volume> = {
  key: "describe",
  label: (words) => words.t("templates.describe"),
  icon: <TagsOutlined />,
  group: "use",
  role: "operator",
  place: placeOfVolume,
  Dialog: DescribeTemplate,
};

const changeCluster: Action<Volume> = {
  key: "changeCluster",
  label: (words) => words.t("vmAction.changeCluster"),
  group: "use",
  role: "administrator",
  place: () => "everywhere",
  isForMany: true,
  isShown: () => store.read().clusters.length > 1,
  whyNot: (image, words) => (isWhole(image) ? null : words.t("templates.notReady")),
  Dialog: lazy(async () => ({ default: (await import("./ChangeCluster")).ChangeTemplateCluster })),
};

const actions = [deploy, describe, changeCluster, ...volumeActions];

export function TemplatesPage() {
  const words = useWords();
  usePageTitle(words.t("page.templates"));
  const view = useListFilter("templates", { search: "" });
  const search = view.filter.search.trim().toLowerCase();
  const images = useImages();
  const rows = (images.data ?? [])
    .filter((image) => image.template && `${nameOf(image)} ${image.name}`.toLowerCase().includes(search))
    .sort((one, other) => nameOf(one).localeCompare(nameOf(other)));
  const offered = useRowActions(actions, rows);
  const columns = useColumns();
  return (
    <div className="page">
      <div className="page-head">
        <h1>{words.t("page.templates")}</h1>
      </div>
      <div className="toolbar">
        <SearchBox value={view.filter.search} onChange={(typed) => view.change({ search: typed })} />
        {offered.bar}
      </div>
      {images.error && !images.data ? (
        <LoadFailure error={images.error} onRetry={() => void images.refetch()} />
      ) : (
        <Table
          {...offered.table}
          size="middle"
          className="wide-table"
          columns={[...columns, offered.column]}
          dataSource={rows}
          loading={images.isPending}
          pagination={{ hideOnSinglePage: true, pageSize: 100, showSizeChanger: false }}
          locale={{ emptyText: words.t(search ? "table.noMatch" : "templates.none") }}
        />
      )}
    </div>
  );
}

function useColumns(): TableColumnsType<Volume> {
  const words = useWords();
  const formats = useFormats();
  const number = { align: "right", className: "num" } as const;
  return [
    {
      title: words.t("table.name"),
      className: "wrap",
      render: (_, image) => (
        <>
          <strong>{nameOf(image)}</strong>
          {nameOf(image) === image.name ? null : <span className="cell-note">{image.name}</span>}
          {image.template?.notes ? <span className="cell-note">{image.template.notes}</span> : null}
        </>
      ),
    },
    { title: words.t("templates.version"), className: "wrap", render: (_, { template }) => template?.version },
    { ...number, title: words.t("templates.deployed"), render: (_, { template }) => template?.vmCount },
    { ...number, title: words.t("table.cpu"), render: (_, { template }) => template?.cpuCores },
    {
      ...number,
      title: words.t("table.memory"),
      render: (_, { template }) => formats.bytes(template?.memoryBytes ?? 0),
    },
    {
      title: words.t("table.disks"),
      className: "wrap",
      render: (_, image) => [image, ...otherDisks(image)].map(({ sizeBytes }) => formats.bytes(sizeBytes)).join(" + "),
    },
    { title: words.t("volume.datastore"), render: (_, image) => <DatastoreLink datastore={image.datastore} /> },
    {
      title: words.t("table.state"),
      className: "wrap",
      render: (_, image) =>
        image.stage === "ready" && !isWhole(image) ? (
          words.t("volume.creating")
        ) : image.stage === "ready" && image.template?.deprecated ? (
          words.t("templates.deprecated")
        ) : (
          <Stage volume={image} />
        ),
    },
    {
      title: <span className="visually-hidden">{words.t("templates.deploy")}</span>,
      hidden: !useMay("operator", "some-folder"),
      align: "right",
      render: (_, image) => (
        <Button size="small" disabled={!isWhole(image)} onClick={() => showDialog(deploy, [image])}>
          {words.t("templates.deploy")}
        </Button>
      ),
    },
  ];
}
