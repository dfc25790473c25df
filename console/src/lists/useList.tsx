import type { TableColumnType, TableProps } from "antd";
import { useRemembered } from "../common/remembered";
import { compareNames } from "../model/cluster";
import type { CsvValue } from "./csv";
import { ListTools } from "./ListTools";
import type { Pages } from "./pages";
import type { ListFilter } from "./useListFilter";

type Value<T> = (row: T) => CsvValue;

export interface Column<T> extends Omit<TableColumnType<T>, "key" | "sorter"> {
  key: string;
  /** Its value in a CSV file, or several by their titles. A column without one is always shown, such as a menu. */
  csv?: Value<T> | Record<string, Value<T>>;
  /** Lets people order the rows by it. */
  sortBy?: Value<T>;
  /** It is shown only to those who choose it. */
  isOptional?: boolean;
  /** It can't be hidden. */
  isFixed?: boolean;
}

interface Props<T, F> {
  view: ListFilter<F>;
  columns: readonly Column<T>[];
  rows: readonly T[];
  /** The key of the column that orders the rows at first. */
  order?: string;
  /** Where the manager pages and orders the list, and `rows` are only a part. */
  pages?: Pages<T>;
}

function compare(one: CsvValue, other: CsvValue): number {
  if (typeof one === "string" || typeof other === "string") return compareNames(String(one ?? ""), String(other ?? ""));
  return (one ?? -1) - (other ?? -1);
}

/** What all lists have: columns that people choose, an order, and CSV of every row that fits the filter. */
export function useList<T, F>({ view, columns, rows, order = "", pages }: Props<T, F>) {
  const [chosen, choose] = useRemembered<Record<string, boolean>>(`columns.${view.name}`, {});
  const offered = columns.filter(({ hidden }) => !hidden);
  const isShown = ({ key, isOptional, isFixed }: Column<T>) => isFixed || (chosen[key] ?? !isOptional);
  const shown = offered.filter(isShown);
  const sort = view.filter.sort || order;
  const isFalling = sort.startsWith("-");
  const sorted = pages ? undefined : offered.find(({ key }) => key === sort.replace(/^-/, ""));
  const by = sorted?.sortBy;
  const inOrder = by ? rows.toSorted((one, other) => (isFalling ? -1 : 1) * compare(by(one), by(other))) : rows;
  const table: Pick<TableProps<T>, "columns" | "dataSource" | "onChange" | "showSorterTooltip" | "sortDirections"> = {
    columns: shown.map(({ csv: _, sortBy, isOptional: __, isFixed: ___, ...column }) => ({
      ...column,
      sorter: !pages && !!sortBy,
      sortOrder: column.key !== sorted?.key ? null : isFalling ? "descend" : "ascend",
    })),
    dataSource: inOrder,
    showSorterTooltip: false,
    sortDirections: ["ascend", "descend", "ascend"],
    onChange: (_, __, sorter, { action }) => {
      const [{ columnKey, order: direction } = {}] = [sorter].flat();
      if (action === "sort") view.change({ sort: `${direction === "descend" ? "-" : ""}${columnKey}` });
    },
  };
  const tools = (
    <ListTools
      name={view.name}
      choices={offered
        .filter(({ csv }) => csv)
        .map((column) => ({
          key: column.key,
          title: String(column.title),
          isShown: isShown(column),
          isFixed: column.isFixed,
        }))}
      onChoose={(key, isChosen) => choose({ ...chosen, [key]: isChosen })}
      onReset={() => choose({})}
      fields={shown.flatMap(({ csv = {}, title }) =>
        Object.entries(typeof csv === "function" ? { [String(title)]: csv } : csv),
      )}
      pages={pages ?? (() => [inOrder])}
    />
  );
  return { table, tools };
}
