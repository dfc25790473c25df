import { DeleteOutlined, OrderedListOutlined, TagsOutlined } from "@ant-design/icons";
import { lazy } from "react";
import type { Action } from "../actions";
import type { Vm } from "../model/types";
import { mayChange, mayUse } from "./rights";

export const deleteSnapshots: Action<Vm> = {
  key: "deleteSnapshots",
  label: (words) => words.t("list.deleteNamedSnapshots"),
  icon: <DeleteOutlined />,
  group: "keep",
  isForMany: true,
  isShown: mayUse,
  Dialog: lazy(async () => ({ default: (await import("./DeleteSnapshotsDialog")).DeleteSnapshotsDialog })),
};

/** Settings that people give to many VMs at once. */
export const bulkActions: Action<Vm>[] = [
  {
    key: "tags",
    label: (words) => words.t("list.editTags"),
    icon: <TagsOutlined />,
    group: "order",
    isForMany: true,
    isShown: mayChange,
    Dialog: lazy(async () => ({ default: (await import("./BulkDialogs")).TagsDialog })),
  },
  {
    key: "priority",
    label: (words) => words.t("list.setPriority"),
    icon: <OrderedListOutlined />,
    group: "order",
    isForMany: true,
    isShown: mayChange,
    Dialog: lazy(async () => ({ default: (await import("./BulkDialogs")).PriorityDialog })),
  },
];
