import { Table } from "antd";
import type { Schemas } from "../api/client";
import { emptyText } from "../common/emptyText";
import { useWords } from "../common/Words";
import { useDeviceLabels } from "./labels";

/** How many devices of each label a cluster has. */
export function DeviceLabels({ cluster }: { cluster: string }) {
  const { t } = useWords();
  const labels = useDeviceLabels(cluster);
  return (
    <Table<Schemas["DeviceLabel"]>
      rowKey="name"
      size="middle"
      dataSource={labels.data}
      loading={labels.isPending}
      pagination={{ hideOnSinglePage: true, pageSize: 50, showSizeChanger: false }}
      locale={{ emptyText: emptyText(labels, t("passthrough.noLabels")) }}
      columns={[
        { title: t("passthrough.label"), render: (_, { name }) => <strong>{name}</strong> },
        { title: t("passthrough.tab"), render: (_, { free, total }) => t("passthrough.freeOf", { free, total }) },
        {
          title: t("thing.hosts"),
          render: (_, { hostCount }) => (
            <>
              {hostCount}
              {hostCount === 1 ? <span className="cell-note">{t("passthrough.oneHost")}</span> : null}
            </>
          ),
        },
        { title: t("passthrough.vlan"), render: (_, { vlan }) => vlan || t("table.none") },
      ]}
    />
  );
}
