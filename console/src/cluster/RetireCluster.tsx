import { useQuery } from "@tanstack/react-query";
import { Alert, Checkbox, Form } from "antd";
import { useState } from "react";
import { client, type Schemas, unwrap } from "../api/client";
import { someNames } from "../common/someNames";
import { useWords } from "../common/Words";
import { useFormats } from "../i18n/format";
import type { Cluster } from "../model/types";
import { RestartReasons, useDatastore, useGuest, useNetworks, useTarget } from "../vms/targetCluster";
import { type DialogProps, VmDialog } from "../vms/VmDialog";

const outcomes: Schemas["RetirementItem"]["outcome"][] = ["restart", "pause", "move", "remove"];

/** Shows what would move and be removed, and begins the task once nothing blocks it. */
export function RetireCluster({ things, onClose }: DialogProps<Cluster>) {
  const words = useWords();
  const formats = useFormats();
  const retired = things.slice(0, 1);
  const path = { cluster: retired[0]?.id ?? "" };
  const { target, field } = useTarget([{ clusterId: path.cluster }]);
  const { datastore, datastoreField } = useDatastore(target?.id);
  const homeNetworks = retired.flatMap(({ networks }) => networks);
  const { lacking, networks, networkFields } = useNetworks(homeNetworks, target);
  const [discardMemory, setDiscardMemory] = useState(false);
  const [keepHosts, setKeepHosts] = useState(false);
  const { guest, guestField } = useGuest();
  const body = { to: target?.id ?? "", datastore, networks, discardMemory, guest, keepHosts };
  const { data: preview, error } = useQuery({
    queryKey: ["retirement", path, body],
    queryFn: async ({ signal }) => {
      const params = { path, query: { ...body, networks: networks.join(",") || undefined } };
      return unwrap("preview", await client.GET("/clusters/{cluster}/retirement", { params, signal }));
    },
    enabled: target !== undefined,
    staleTime: "static",
    gcTime: 0,
    retry: false,
  });
  const blockers = [...new Set(preview?.blockers.map(({ text }) => formats.text(text)))];
  const send = async () =>
    unwrap("retirement", await client.POST("/clusters/{cluster}/actions/retire", { params: { path }, body }));
  return (
    <VmDialog
      things={retired}
      label={words.t("retirement.title")}
      isReady={preview !== undefined && blockers.length === 0}
      isDanger
      width={640}
      send={send}
      onClose={onClose}
    >
      <p>{words.t("retirement.means")}</p>
      {field}
      {datastoreField}
      {networkFields(blockers.length > 0 || networks.length > 0 ? homeNetworks : lacking)}
      {guestField}
      <Form.Item>
        <Checkbox checked={keepHosts} onChange={(event) => setKeepHosts(event.target.checked)}>
          {words.t("retirement.keepHosts")}
        </Checkbox>
        <Checkbox checked={discardMemory} onChange={(event) => setDiscardMemory(event.target.checked)}>
          {words.t("changeCluster.discardMemory")}
        </Checkbox>
      </Form.Item>
      {outcomes.map((outcome) => {
        const items = preview?.items.filter((item) => item.outcome === outcome) ?? [];
        const values = { number: items.length, names: someNames(items) };
        return items.length > 0 ? <p key={outcome}>{words.t(`retirement.${outcome}`, values)}</p> : null;
      })}
      <RestartReasons of={preview?.items ?? []} />
      {error ? <Alert type="error" title={error.message} /> : null}
      {blockers.length > 0 ? (
        <Alert
          type="warning"
          title={words.t("retirement.blocked")}
          description={blockers.map((text) => <div key={text}>{text}</div>)}
        />
      ) : null}
    </VmDialog>
  );
}
