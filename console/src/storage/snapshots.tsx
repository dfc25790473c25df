import { keepPreviousData, useQuery } from "@tanstack/react-query";
import { client, type Schemas, unwrap } from "../api/client";
import { useWords } from "../common/Words";
import { useFormats } from "../i18n/format";

export type ListedSnapshot = Schemas["ListedSnapshot"];

interface Query {
  vm?: string;
  search?: string;
  from?: number;
  limit: number;
}

export const loadSnapshots = async (query: Query) =>
  unwrap("snapshots", await client.GET("/snapshots", { params: { query } }));

/** With their sizes, the oldest first. */
export function useAllSnapshots(query: Query) {
  return useQuery({
    queryKey: ["all-snapshots", query],
    queryFn: () => loadSnapshots(query),
    placeholderData: keepPreviousData,
    refetchInterval: 5000,
  });
}

/** What only this snapshot holds, or why that is not known. */
export function OwnData({ of }: { of: ListedSnapshot | undefined }) {
  const { t } = useWords();
  const formats = useFormats();
  if (of?.sizeBytes !== undefined) return <span title={t("list.ownDataMeans")}>{formats.bytes(of.sizeBytes)}</span>;
  return <span className="muted">{t(of?.measurable === false ? "list.notMeasurable" : "list.notMeasured")}</span>;
}

/** The same on the page of a VM. All its snapshots share one request. */
export function OwnDataOf({ vm, snapshot }: { vm: string; snapshot: string }) {
  const { data } = useAllSnapshots({ vm, limit: 1000 });
  return <OwnData of={data?.items.find((each) => each.snapshot?.id === snapshot)} />;
}
