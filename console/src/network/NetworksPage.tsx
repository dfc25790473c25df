import { useMutation, useQuery } from "@tanstack/react-query";
import { Alert, Button, Empty, Popconfirm, Skeleton, Space } from "antd";
import { useState } from "react";
import "./network.css";
import { useMay } from "../access/identity";
import { client, type Schemas, unwrap } from "../api/client";
import { useLive } from "../api/store";
import { LoadFailure } from "../common/LoadFailure";
import { useWords } from "../common/Words";
import { useFormats } from "../i18n/format";
import { PageOfCluster } from "../readiness/PageOfCluster";
import { SwitchDialog } from "./SwitchDialog";
import { SwitchDrawing } from "./SwitchDrawing";

/** Without a definition, the switch is removed. */
type Change = { name: string; definition?: Schemas["SwitchDefinition"] };

/** The distributed switches of a cluster. */
export function NetworksPage() {
  return <PageOfCluster title={useWords().t("page.networks")} Content={Switches} />;
}

export function Switches({ cluster }: { cluster: string }) {
  const words = useWords();
  const formats = useFormats();
  const may = useMay("administrator", {
    cluster: useLive().clusters.find(({ id }) => id === cluster)?.name ?? cluster,
  });
  const [edited, setEdited] = useState<Schemas["Switch"] | "new">();
  const switches = useQuery({
    queryKey: ["switches", cluster],
    queryFn: async () =>
      unwrap("switches", await client.GET("/clusters/{cluster}/switches", { params: { path: { cluster } } })).items,
    refetchInterval: 2000,
  });
  const change = useMutation({
    mutationFn: async ({ name, definition: body }: Change) => {
      const params = { path: { cluster, switch: name } };
      return unwrap(
        "switch",
        await (body
          ? client.PUT("/clusters/{cluster}/switches/{switch}", { params, body })
          : client.DELETE("/clusters/{cluster}/switches/{switch}", { params })),
      );
    },
    onSuccess: () => setEdited(undefined),
    onSettled: () => switches.refetch(),
  });
  const edit = (next: typeof edited) => {
    change.reset();
    setEdited(next);
  };
  if (switches.error && !edited) return <LoadFailure error={switches.error} onRetry={() => switches.refetch()} />;
  if (!switches.data) return <Skeleton active />;
  return (
    <>
      {change.error && !edited ? <Alert type="error" showIcon message={change.error.message} /> : null}
      {switches.data.length === 0 ? <Empty description={words.t("networks.none")} /> : null}
      {switches.data.map((one) => (
        <section className="net-card" key={one.name}>
          <header>
            <h2>{one.name}</h2>
            <span className="muted">
              {one.removing
                ? words.t("networks.removing")
                : `${words.t(`networks.${one.definition.bond ?? "active-backup"}`)} · MTU ${one.definition.mtu}`}
            </span>
            {may ? (
              <Space>
                {one.failure ? (
                  <Button onClick={() => change.mutate(one.removing ? { name: one.name } : one)}>
                    {words.t("networks.again")}
                  </Button>
                ) : null}
                <Button onClick={() => edit(one)}>{words.t("networks.edit")}</Button>
                <Popconfirm title={words.t("networks.removeAsk")} onConfirm={() => change.mutate({ name: one.name })}>
                  <Button danger>{words.t("networks.remove")}</Button>
                </Popconfirm>
              </Space>
            ) : null}
          </header>
          {one.failure ? <Alert type="error" showIcon message={formats.text(one.failure.text)} /> : null}
          <SwitchDrawing shown={one} />
        </section>
      ))}
      {may ? (
        <div>
          <Button type="primary" onClick={() => edit("new")}>
            {words.t("networks.add")}
          </Button>
        </div>
      ) : null}
      {edited ? (
        <SwitchDialog
          edited={edited === "new" ? undefined : edited}
          taken={switches.data.map(({ name }) => name)}
          busy={change.isPending}
          error={change.error}
          onSave={(name, definition) => change.mutate({ name, definition })}
          onClose={() => edit(undefined)}
        />
      ) : null}
    </>
  );
}
