import { DownloadOutlined } from "@ant-design/icons";
import { useQuery } from "@tanstack/react-query";
import { Button, Space } from "antd";
import { client, unwrap } from "../api/client";
import { LoadFailure } from "../common/LoadFailure";
import { ShellLine } from "../common/ShellLine";
import { useWords } from "../common/Words";
import { useFormats } from "../i18n/format";
import type { Failover } from "../model/types";
import { Outages } from "../services/Outages";
import { Block } from "./StoryTables";

// Both are asked for, because the stream tells nothing more of a failover that has ended.

export function ServiceOutages({ failover: { id, isRunning } }: { failover: Failover }) {
  const { t } = useWords();
  const { data } = useQuery({
    queryKey: ["failover-services", id, isRunning],
    queryFn: async () =>
      unwrap("failover", await client.GET("/failovers/{failover}", { params: { path: { failover: id } } })).services ??
      [],
    refetchInterval: ({ state }) =>
      isRunning || state.data?.some((one) => one.downMillis === undefined) ? 2000 : false,
  });
  if (!data?.length) return null;
  return (
    <Block title={t("page.services")}>
      <div className="block-body">
        <Outages services={data} />
      </div>
    </Block>
  );
}

export function SignedRecords({ failover: { id } }: { failover: Failover }) {
  const { t } = useWords();
  const { bytes } = useFormats();
  const { data, error, refetch } = useQuery({
    queryKey: ["failover-records", id],
    queryFn: async () =>
      unwrap("records", await client.GET("/failover-records", { params: { query: { failover: id } } })),
    refetchInterval: ({ state }) => (state.data?.items.length ? false : 5000),
  });
  const newest = data?.items[0];
  return (
    <Block title={t("services.record")} hint={t("services.recordHelp")}>
      <div className="block-body">
        {error ? <LoadFailure error={error} onRetry={() => refetch()} /> : null}
        {data && !newest ? <p className="muted">{t("services.noRecord")}</p> : null}
        <Space wrap>
          {data?.items.map((record) => (
            <Button
              key={record.id}
              download
              href={`/api/v1/failover-records/${record.id}/content`}
              icon={<DownloadOutlined aria-hidden="true" />}
            >
              {t("services.download", { size: bytes(record.sizeBytes) })}
            </Button>
          ))}
        </Space>
        {newest ? <ShellLine line={`holdfast verify ${newest.id}.hfr --key ${data.key}`} /> : null}
      </div>
    </Block>
  );
}
