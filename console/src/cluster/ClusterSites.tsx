import { AutoComplete, Button, Form } from "antd";
import { useState } from "react";
import { useMay } from "../access/identity";
import { client, type Schemas, succeed } from "../api/client";
import { FormDialog, required } from "../common/FormDialog";
import { Lines, Panel } from "../common/Panel";
import { useWords } from "../common/Words";

const choices = (names: readonly string[]) => names.map((value) => ({ value }));

/** The sites of a stretched cluster, and of those management nodes and arbiters that are no hosts. */
export function ClusterSites({ cluster }: { cluster: Schemas["Cluster"] }) {
  const words = useWords();
  const [isOpen, setOpen] = useState(false);
  const mayChange = useMay("administrator");
  const { sites = [], managementSites = {} } = cluster;
  const title = words.t("clusterPage.managementSite");
  const save = async ({ address, site = "" }: { address: string; site?: string }) => {
    const body = { managementSites: { [address.trim()]: site.trim() } };
    succeed("cluster", await client.PATCH("/clusters/{cluster}", { params: { path: { cluster: cluster.id } }, body }));
    return words.t("thing.saved", { name: cluster.name });
  };
  return (
    <Panel
      title={words.t("clusterPage.stretched")}
      extra={
        mayChange ? (
          <Button size="small" onClick={() => setOpen(true)}>
            {title}
          </Button>
        ) : null
      }
    >
      <Lines lines={[[words.t("rules.sites"), sites.join(", ")], ...Object.entries(managementSites)]} />
      {isOpen ? (
        <FormDialog title={title} initial={{}} save={save} onClose={() => setOpen(false)}>
          <p className="muted">{words.t("clusterPage.managementSiteHelp")}</p>
          <Form.Item name="address" label={words.t("table.address")} rules={required}>
            <AutoComplete options={choices(Object.keys(managementSites))} showSearch={{ filterOption: true }} />
          </Form.Item>
          <Form.Item name="site" label={words.t("hostPage.site")}>
            <AutoComplete options={choices(sites)} showSearch={{ filterOption: true }} />
          </Form.Item>
        </FormDialog>
      ) : null}
    </Panel>
  );
}
