import { Button, Space } from "antd";
import { useState } from "react";
import { useMay } from "../access/identity";
import { client, succeed } from "../api/client";
import { FormDialog } from "../common/FormDialog";
import { useWords } from "../common/Words";
import type { KnownNetwork } from "./networks";

/** Whether a network has anti-spoofing. That of a port group is changed with its switch. */
export function AntiSpoofing({ network }: { network: KnownNetwork }) {
  const words = useWords();
  const { name, clusterId, clusterName, group, antiSpoofing } = network;
  const mayChange = useMay("administrator", { cluster: clusterName });
  // The dialog keeps its wish, also when somebody else changes the network meanwhile.
  const [wanted, setWanted] = useState<boolean>();
  const title = (on: boolean) => words.t(on ? "networkPage.filter" : "networkPage.unfilter");
  const save = async () => {
    const body = { antiSpoofing: { [name]: wanted === true } };
    succeed("cluster", await client.PATCH("/clusters/{cluster}", { params: { path: { cluster: clusterId } }, body }));
    return words.t("thing.saved", { name });
  };
  return (
    <Space>
      {words.t(antiSpoofing ? "networkPage.filtered" : "networkPage.unfiltered")}
      {mayChange && !group ? (
        <Button size="small" onClick={() => setWanted(!antiSpoofing)}>
          {title(!antiSpoofing)}
        </Button>
      ) : null}
      {wanted === undefined ? null : (
        <FormDialog title={title(wanted)} isDanger={!wanted} save={save} onClose={() => setWanted(undefined)}>
          <p>{words.t(wanted ? "networkPage.filterEffect" : "networkPage.unfilterEffect", { name })}</p>
        </FormDialog>
      )}
    </Space>
  );
}
