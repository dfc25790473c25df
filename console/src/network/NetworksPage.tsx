import { useMutation, useQuery } from "@tanstack/react-query";
import { Alert, Button, Popconfirm, Skeleton, Space } from "antd";
import { useState } from "react";
import "./network.css";
import { useMay } from "../access/identity";
import { useOutcome } from "../actions";
import { client, type Schemas, unwrap } from "../api/client";
import { onlyIfNew } from "../api/edits";
import { useLive } from "../api/store";
import { LoadFailure } from "../common/LoadFailure";
import { useWords } from "../common/Words";
import { useFormats } from "../i18n/format";
import { PageOfCluster } from "../readiness/PageOfCluster";
import "../common/panel.css";
import { HostNetworks } from "./HostNetworks";
import { NetworkTable } from "./NetworkTable";
import { switchesQuery } from "./networks";
import { SwitchDialog } from "./SwitchDialog";
import { SwitchDrawing } from "./SwitchDrawing";

/** Without a definition, the switch is removed. */
type Change = { name: string; definition?: Schemas["SwitchDefinition"] };

/** The networks of a cluster, its distributed switches, and its hosts' own networks. */
export function NetworksPage() {
  return <PageOfCluster title={useWords().t("page.networks")} Content={Networks} />;
}

function Networks({ cluster }: { cluster: string }) {
  const words = useWords();
  return (
    <div className="stack">
      <NetworkTable cluster={cluster} />
      <section>
        <h2>{words.t("networkPage.switches")}</h2>
        <Switches cluster={cluster} />
      </section>
      <section>
        <h2>{words.t("hostNetworks.title")}</h2>
        <HostNetworks cluster={cluster} />
      </section>
    </div>
  );
}

/** With `only`, the switch of this name alone. */
export function Switches({ cluster, only }: { cluster: string; only?: string }) {
  const outcome = useOutcome();
  const words = useWords();
  const formats = useFormats();
  const may = useMay("administrator", {
    cluster: useLive().clusters.find(({ id }) => id === cluster)?.name ?? cluster,
  });
  const [edited, setEdited] = useState<Schemas["Switch"] | "new">();
  const switches = useQuery(switchesQuery(cluster));
  const change = useMutation({
    mutationFn: async ({ name, definition: body }: Change) => {
      const params = { path: { cluster, switch: name } };
      return unwrap(
        "switch",
        await (body
          ? client.PUT("/clusters/{cluster}/switches/{switch}", {
              params: { ...params, ...onlyIfNew(edited === "new") },
              body,
            })
          : client.DELETE("/clusters/{cluster}/switches/{switch}", { params })),
      );
    },
    onSuccess: (_, { name, definition }) => {
      outcome.done(words.t(definition ? "networkPage.applying" : "networkPage.removing", { name }));
      setEdited(undefined);
    },
    onSettled: () => switches.refetch(),
  });
  const edit = (next: typeof edited) => {
    change.reset();
    setEdited(next);
  };
  if (switches.error && !edited) return <LoadFailure error={switches.error} onRetry={() => switches.refetch()} />;
  if (!switches.data) return <Skeleton active />;
  return (
    <div className="stack">
      {change.error && !edited ? <Alert type="error" showIcon message={change.error.message} /> : null}
      {switches.data.length === 0 ? <p className="muted">{words.t("networks.none")}</p> : null}
      {switches.data
        .filter(({ name }) => !only || name === only)
        .map((one) => (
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
      {may && !only ? (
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
    </div>
  );
}
