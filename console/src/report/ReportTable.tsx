import { Table } from "antd";
import type { ReactNode } from "react";
import { useWords } from "../common/Words";
import { useFormats } from "../i18n/format";
import { inGib } from "../lists/csv";
import { type Column, useList } from "../lists/useList";
import { useListFilter, usePaging } from "../lists/useListFilter";

const pageSize = 50;

/** Makes columns that can be ordered and saved as CSV, by the key of their title. */
export function useColumnKinds<T>() {
  const words = useWords();
  const formats = useFormats();
  const text = (key: string, value: (row: T) => string | undefined): Column<T> => ({
    key,
    title: words.t(key),
    className: "wrap",
    csv: value,
    sortBy: value,
    render: (_, row) => value(row),
  });
  const decimals = new Intl.NumberFormat(formats.locale, { maximumFractionDigits: 2 }).format;
  const number = (
    key: string,
    value: (row: T) => number | undefined,
    show: (known: number) => string = decimals,
  ): Column<T> => ({
    key,
    title: words.t(key),
    align: "right",
    className: "num",
    csv: value,
    sortBy: value,
    render: (_, row) => {
      const known = value(row);
      return known === undefined ? words.t("table.none") : show(known);
    },
  });
  const bytes = (key: string, value: (row: T) => number | undefined): Column<T> => ({
    ...number(key, value, formats.bytes),
    csv: inGib(words.t(key), value),
  });
  return { text, number, bytes };
}

interface Props<T> {
  /** Names its CSV file, and its parameters in the address. */
  name: string;
  columns: Column<T>[];
  rows: readonly T[];
  rowKey: (row: T) => string;
  note?: string;
  /** Stands before the buttons. */
  children?: ReactNode;
}

export function ReportTable<T extends object>({ name, columns, rows, rowKey, note, children }: Props<T>) {
  const words = useWords();
  const view = useListFilter(name, {});
  const list = useList({ view, columns, rows, order: columns[0]?.key });
  const pagination = usePaging(view, rows.length, pageSize);
  return (
    <section>
      <div className="toolbar">
        {children}
        {list.tools}
      </div>
      <Table<T>
        {...list.table}
        rowKey={rowKey}
        size="small"
        className="wide-table"
        pagination={pagination}
        locale={{ emptyText: words.t("table.empty") }}
      />
      {note ? <p className="muted toolbar-below">{note}</p> : null}
    </section>
  );
}
