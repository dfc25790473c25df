import { useQuery } from "@tanstack/react-query";
import { Table } from "antd";
import { client, unwrap } from "../api/client";
import { LoadFailure } from "../common/LoadFailure";
import { Lit } from "../common/Panel";
import { useWords } from "../common/Words";
import { pagesOf, useCells } from "./cells";

/** How a plan has met its RPO, hour by hour. */
export function RpoHistory({ plan }: { plan: string }) {
  const { t } = useWords();
  const cells = useCells();
  const { data, error, refetch } = useQuery({
    queryKey: ["rpo-history", plan],
    queryFn: async () =>
      unwrap("RPO history", await client.GET("/recovery-plans/{plan}/rpo-history", { params: { path: { plan } } }))
        .items,
    refetchInterval: 60_000,
  });
  if (error) return <LoadFailure error={error} onRetry={() => void refetch()} />;
  return (
    <Table
      rowKey="startAt"
      size="small"
      loading={!data}
      pagination={pagesOf(12)}
      dataSource={data}
      columns={[
        { title: t("sites.hour"), render: (_, { startAt }) => cells.time(startAt) },
        {
          title: "RPO",
          render: (_, { missedMillis, rpoSeconds }) => (
            <Lit
              light={missedMillis ? "fault" : "ok"}
              word={t(missedMillis ? "sites.missedFor" : "sites.metThen", {
                seconds: rpoSeconds,
                span: cells.span(missedMillis),
              })}
            />
          ),
        },
        { title: t("sites.worstAge"), render: (_, { worstAgeMillis }) => cells.span(worstAgeMillis) },
        { title: t("sites.watchedFor"), render: (_, { watchedMillis }) => cells.span(watchedMillis) },
      ]}
    />
  );
}
