import { useNavigate, useSearch } from "@tanstack/react-router";
import { Select } from "antd";
import type { ComponentType } from "react";
import { useLive } from "../api/store";
import { usePageTitle } from "../app/usePageTitle";
import { useWords } from "../common/Words";

/** A page about one cluster, with a choice of cluster where there are several. */
export function PageOfCluster({ title, Content }: { title: string; Content: ComponentType<{ cluster: string }> }) {
  const words = useWords();
  usePageTitle(title);
  const { clusters } = useLive();
  const navigate = useNavigate();
  const { cluster: named } = useSearch({ strict: false });
  const cluster = (clusters.find(({ name }) => name === named) ?? clusters[0])?.id;
  const choose = (chosen: string) => {
    const name = clusters.find(({ id }) => id === chosen)?.name;
    void navigate({ to: ".", search: (was) => ({ ...was, cluster: name }), replace: true });
  };
  return (
    <div className="page">
      <div className="page-head">
        <h1>{title}</h1>
        {clusters.length > 1 ? (
          <Select
            aria-label={words.t("cluster.choose")}
            value={cluster ?? null}
            onChange={choose}
            options={clusters.map(({ id, name }) => ({ value: id, label: name }))}
          />
        ) : null}
      </div>
      {cluster === undefined ? null : <Content key={cluster} cluster={cluster} />}
    </div>
  );
}
