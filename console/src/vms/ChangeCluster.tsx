import { useQuery } from "@tanstack/react-query";
import { Alert, Checkbox, Form } from "antd";
import { useState } from "react";
import { client, type Schemas, succeed, unwrap } from "../api/client";
import { useWords } from "../common/Words";
import { useFormats } from "../i18n/format";
import type { Host, Vm } from "../model/types";
import type { Volume } from "../storage/volumes";
import { RestartReasons, useDatastore, useGuest, useNetworks, useTarget } from "./targetCluster";
import { type DialogProps, VmDialog } from "./VmDialog";

interface Judged extends Pick<Schemas["ClusterChangePreview"], "restarts" | "pauses" | "blockers"> {
  whyRestart: Schemas["Text"] | undefined;
  vm: Vm;
  /** The VM whose task takes this one along; absent: it has no partners, or not all are selected. */
  leader: Vm | undefined;
}

export function ChangeVmCluster({ things: vms, onClose }: DialogProps<Vm>) {
  const words = useWords();
  const formats = useFormats();
  const { target, homes, field } = useTarget(vms);
  const cluster = target?.id ?? "";
  const [discardMemory, setDiscardMemory] = useState(false);
  const { guest, guestField } = useGuest();
  const { datastore, datastoreField } = useDatastore(target?.id);
  const homeNetworks = [...new Set(homes.flatMap((home) => home.networks))];
  const { lacking, networks, networkFields } = useNetworks(homeNetworks, target);
  const preview = useQuery({
    queryKey: ["change-cluster", cluster, vms.map(({ id }) => id), datastore, networks, discardMemory, guest],
    // One after the other: a selection may be large.
    queryFn: async ({ signal }) => {
      const query = { cluster, datastore, networks: networks.join(",") || undefined, discardMemory, guest };
      const ask = async (vm: Vm, withPartners: boolean) => {
        const params = { path: { vm: vm.id }, query: { ...query, withPartners } };
        return unwrap("preview", await client.GET("/vms/{vm}/cluster-change", { params, signal }));
      };
      const answers: Judged[] = [];
      for (const vm of vms) {
        const { partners, restarts, pauses, whyRestart, ...alone } = await ask(vm, false);
        const isWhole = partners.length > 0 && partners.every(({ id }) => vms.some((each) => each.id === id));
        const earlier = isWhole ? answers.find((each) => partners.some(({ id }) => id === each.vm.id)) : undefined;
        const { blockers } = earlier ?? (isWhole ? await ask(vm, true) : alone);
        answers.push({
          vm,
          restarts,
          pauses,
          whyRestart,
          blockers,
          leader: isWhole ? (earlier?.leader ?? vm) : undefined,
        });
      }
      return answers;
    },
    enabled: target !== undefined,
    staleTime: "static",
    gcTime: 0,
    retry: false,
  });
  const free = (preview.data ?? []).filter(({ blockers }) => blockers.length === 0);
  const blockers = new Set(preview.data?.flatMap((answer) => answer.blockers.map(({ text }) => formats.text(text))));
  // A network of the same name blocks if it filters otherwise there. To choose it accepts that.
  const choices = blockers.size > 0 || networks.length > 0 ? homeNetworks : lacking;
  const restarts = free.filter((answer) => answer.restarts).length;
  const pauses = free.filter((answer) => answer.pauses).length;
  const begin = async (vm: Vm, withPartners: boolean) => {
    const body = { cluster, datastore, networks, discardMemory, guest, withPartners };
    return unwrap(
      "move",
      await client.POST("/vms/{vm}/actions/change-cluster", { params: { path: { vm: vm.id } }, body }),
    );
  };
  const begun = new Map<string, ReturnType<typeof begin>>();
  const send = (vm: Vm) => {
    const leader = free.find((answer) => answer.vm.id === vm.id)?.leader;
    if (!leader) return begin(vm, false);
    const answer = begun.get(leader.id) ?? begin(leader, true);
    begun.set(leader.id, answer);
    return answer;
  };
  return (
    <VmDialog
      things={free.length > 0 ? free.map(({ vm }) => vm) : vms}
      label={words.t("vmAction.changeCluster")}
      isReady={free.length > 0}
      isDanger={restarts > 0}
      width={640}
      send={send}
      onClose={onClose}
    >
      <p>{words.t("changeCluster.vmMeans")}</p>
      {field}
      {datastoreField}
      {networkFields(choices)}
      {guestField}
      <Form.Item>
        <Checkbox checked={discardMemory} onChange={(event) => setDiscardMemory(event.target.checked)}>
          {words.t("changeCluster.discardMemory")}
        </Checkbox>
      </Form.Item>
      {preview.error ? <Alert type="error" title={preview.error.message} /> : null}
      {blockers.size > 0 ? (
        <Alert
          type="warning"
          title={words.t("changeCluster.blocked")}
          description={[...blockers].map((text) => <div key={text}>{text}</div>)}
        />
      ) : null}
      {pauses > 0 ? <p>{words.t("changeCluster.pauses", { number: pauses })}</p> : null}
      {restarts > 0 ? <p>{words.t("changeCluster.restarts", { number: restarts })}</p> : null}
      <RestartReasons of={free} />
      {free.some(({ leader }) => leader) ? <p>{words.t("changeCluster.together")}</p> : null}
    </VmDialog>
  );
}

export function ChangeTemplateCluster(props: DialogProps<Volume>) {
  const words = useWords();
  const { target, homes, field } = useTarget(
    props.things.map(({ template }) => ({ clusterId: template?.cluster ?? "" })),
  );
  const { datastore, datastoreField } = useDatastore(target?.id);
  const { lacking, networks, networkFields } = useNetworks(
    [...new Set(homes.flatMap((home) => home.networks))],
    target,
  );
  const send = async (image: Volume) => {
    const asked = { params: { path: { volume: image.id } }, body: { cluster: target?.id ?? "", datastore, networks } };
    return unwrap("move", await client.POST("/volumes/{volume}/actions/change-cluster", asked));
  };
  return (
    <VmDialog {...props} label={words.t("vmAction.changeCluster")} isReady={target !== undefined} send={send}>
      <p>{words.t("changeCluster.templateMeans")}</p>
      {field}
      {datastoreField}
      {networkFields(lacking)}
    </VmDialog>
  );
}

export function ChangeHostCluster(props: DialogProps<Host>) {
  const words = useWords();
  const { target, field } = useTarget(props.things);
  const send = async (host: Host) => {
    const params = { path: { host: host.id } };
    succeed(
      "host",
      await client.POST("/hosts/{host}/actions/change-cluster", { params, body: { cluster: target?.id ?? "" } }),
    );
  };
  return (
    <VmDialog {...props} label={words.t("hostAction.changeCluster")} isReady={target !== undefined} send={send}>
      <p>{words.t("changeCluster.hostMeans")}</p>
      {field}
    </VmDialog>
  );
}
