import { OrderedListOutlined, TagsOutlined } from "@ant-design/icons";
import { lazy } from "react";
import type { Action } from "../actions";
import type { Vm } from "../model/types";
import { mayChange } from "./rights";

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
