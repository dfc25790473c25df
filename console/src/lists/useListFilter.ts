import { useLocation, useNavigate } from "@tanstack/react-router";
import { useEffect, useState } from "react";

export interface ListFilter<F> {
  /** Of the list. It keeps the parameters of two lists on one page apart. */
  name: string;
  filter: F & { sort: string };
  page: number;
  /** Any change but that of the page goes back to the first one. */
  change: (next: Partial<F> | { sort: string } | { page: string }) => void;
}

/** The filter, order and page of a list. They stand in the address, so Back, a reload and a link keep them. */
export function useListFilter<F extends Record<string, string>>(name: string, own: F): ListFilter<F> {
  const navigate = useNavigate();
  const { search, state } = useLocation();
  const usual: Record<string, string> = { ...own, sort: "", page: "1" };
  const inAddress = () => ({
    step: state.__TSR_index,
    values: Object.fromEntries(
      Object.entries(usual).map(([key, value]) => [
        key,
        String((search as Record<string, unknown>)[`${name}.${key}`] ?? value),
      ]),
    ),
  });
  // The address follows the typing late, so it counts only after a step in the history.
  const [known, setKnown] = useState(inAddress);
  if (known.step !== state.__TSR_index) setKnown(inAddress());
  const change = (next: object) => {
    const values: Record<string, string> = { ...known.values, page: "1", ...next };
    setKnown({ ...known, values });
    const parameters = Object.fromEntries(
      Object.entries(values).map(([key, value]) => [`${name}.${key}`, value === usual[key] ? undefined : value]),
    );
    void navigate({ to: ".", search: (was) => ({ ...was, ...parameters }), replace: true, resetScroll: false });
  };
  const page = Math.max(1, Math.trunc(Number(known.values.page)) || 1);
  return { name, filter: known.values as F & { sort: string }, page, change };
}

/** For a table's `pagination`. `total` is undefined while it is not known. */
export function usePaging<F>({ page, change }: ListFilter<F>, total: number | undefined, pageSize: number) {
  // Rows that go can leave fewer pages.
  const last = total === undefined ? page : Math.max(1, Math.ceil(total / pageSize));
  useEffect(() => {
    if (page > last) change({ page: String(last) });
  });
  return {
    hideOnSinglePage: true,
    showSizeChanger: false,
    pageSize,
    total,
    current: page,
    onChange: (next: number) => change({ page: String(next) }),
  };
}
