import { useQuery } from "@tanstack/react-query";
import { Link } from "@tanstack/react-router";
import { Button } from "antd";
import { useState } from "react";
import { client, unwrap } from "../api/client";
import { useLiveDatastores } from "../api/datastores";
import { Panel } from "../common/Panel";
import { StatusGlyph } from "../common/StatusGlyph";
import { useWords } from "../common/Words";
import type { Cluster, Host } from "../model/types";

const pollMillis = 15_000;

async function loadFacts(cluster: string) {
  const query = { cluster, from: 0, limit: 1 };
  const [images, vms, management, policies, receivers] = await Promise.all([
    client.GET("/volumes", { params: { query: { ...query, image: true } } }),
    client.GET("/vms", { params: { query } }),
    client.GET("/management"),
    client.GET("/backup-policies"),
    client.GET("/receivers"),
  ]);
  return {
    image: unwrap("volumes", images).items.length > 0,
    vm: unwrap("vms", vms).items.length > 0,
    manager: unwrap("management", management).mode === "pair",
    backups: unwrap("policies", policies).items.length > 0,
    notifications: unwrap("receivers", receivers).items.length > 0,
  };
}

/** What a new cluster still lacks. It goes away when all is done, or when the person hides it in this browser. */
export function NextSteps({ cluster, hosts }: { cluster: Cluster; hosts: readonly Host[] }) {
  const words = useWords();
  const datastores = useLiveDatastores();
  const hiddenKey = `holdfast.next-steps.${cluster.id}`;
  const [isHidden, setHidden] = useState(() => localStorage.getItem(hiddenKey) !== null);
  const { data: facts } = useQuery({
    queryKey: ["next-steps", cluster.id],
    queryFn: () => loadFacts(cluster.id),
    enabled: !isHidden,
    staleTime: 0,
    refetchInterval: ({ state }) => !(state.data && Object.values(state.data).every(Boolean)) && pollMillis,
  });
  if (isHidden || !facts) return null;
  const withoutBmc = hosts.find(({ bmc }) => bmc.word === "none");
  const steps = [
    { key: "hosts", isDone: hosts.length > 1, to: "/hosts" },
    { key: "bmcs", isDone: hosts.length > 0 && !withoutBmc, to: withoutBmc ? `/hosts/${withoutBmc.name}` : "/hosts" },
    { key: "datastore", isDone: datastores.some((store) => store.cluster.id === cluster.id), to: "/datastores" },
    { key: "image", isDone: facts.image, to: "/volumes" },
    { key: "vm", isDone: facts.vm, to: "/vms" },
    { key: "manager", isDone: facts.manager, to: "/management" },
    { key: "backups", isDone: facts.backups, to: "/backups" },
    { key: "notifications", isDone: facts.notifications, to: "/notifications" },
  ];
  const done = steps.filter(({ isDone }) => isDone).length;
  if (done === steps.length) return null;
  const hide = () => {
    localStorage.setItem(hiddenKey, "hidden");
    setHidden(true);
  };
  return (
    <div className="next-steps">
      <Panel
        title={facts.vm ? words.t("nextSteps.title") : words.t("nextSteps.welcome", { name: cluster.name })}
        extra={
          <>
            <span className="muted">{words.t("nextSteps.progress", { done, total: steps.length })}</span>
            <Button size="small" type="text" onClick={hide}>
              {words.t("nextSteps.hide")}
            </Button>
          </>
        }
      >
        <ol>
          {steps.map(({ key, isDone, to }, index) => (
            <li key={key} data-step={key} data-done={isDone}>
              {isDone ? <StatusGlyph light="ok" size={18} /> : <span className="step-number">{index + 1}</span>}
              <div>
                <Link to={to} search={{ cluster: cluster.name }}>
                  {words.t(`nextSteps.${key}`)}
                </Link>
                <span className="visually-hidden">{words.t(isDone ? "nextSteps.done" : "nextSteps.open")}</span>
                <span className="cell-note">{words.t(`nextSteps.${key}Help`)}</span>
              </div>
            </li>
          ))}
        </ol>
      </Panel>
    </div>
  );
}
