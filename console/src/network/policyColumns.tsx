import type { TableColumnsType } from "antd";
import type { ReactNode } from "react";
import type { Schemas } from "../api/client";
import { StatusGlyph } from "../common/StatusGlyph";
import type { Words } from "../common/Words";

type Row = Schemas["PolicyRow"];

/** The policy table of a cluster or a VM. Without `choice`, no row can be changed. */
export function policyColumns(words: Words, choice?: (row: Row) => ReactNode): TableColumnsType<Row> {
  return [
    ...(["management", "storage", "business"] as const).map((plane) => ({
      title: words.t(`policy.${plane}`),
      dataIndex: plane,
      width: "14%",
      render: (light: "ok" | "fault") => (
        <span className={`pill tone-${light}`}>
          <StatusGlyph light={light} />
          {words.t(`policy.${light}`)}
        </span>
      ),
    })),
    {
      title: words.t("policy.action"),
      render: (_, row) => (choice && !row.locked ? choice(row) : words.t(`policy.${row.action}`)),
    },
  ];
}
