import { Checkbox, Form, Input } from "antd";
import { useVerdicts } from "../actions";
import { client, type Schemas, unwrap } from "../api/client";
import { useWords } from "../common/Words";
import { useFormats } from "../i18n/format";
import type { Vm } from "../model/types";
import { DisplayNameField } from "./DisplayNameField";
import { MemoryPause } from "./MemoryPause";
import { type DialogProps, VmDialog } from "./VmDialog";

interface Labels {
  displayName: string;
  description: string;
}

function LabelFields() {
  const words = useWords();
  return (
    <>
      <DisplayNameField />
      <Form.Item name="description" label={words.t("vmSnapshot.description")}>
        <Input.TextArea rows={3} maxLength={4000} />
      </Form.Item>
    </>
  );
}

export function SnapshotDialog(props: DialogProps<Vm>) {
  const words = useWords();
  const formats = useFormats();
  const runs = props.things.some(({ state }) => state === "running");
  const running = props.things.filter(({ state }) => state === "running");
  const { judge } = useVerdicts(running, "dialog");
  const noMemory = running.map((vm) => judge(vm, "memory-snapshot")?.whyNot).find(Boolean);
  return (
    <VmDialog<Vm, Labels & { memory?: boolean }>
      {...props}
      label={words.t("vmAction.snapshot")}
      initial={{ displayName: words.t("vmSnapshot.proposal", { time: formats.dateTime(Date.now()) }), description: "" }}
      send={async (vm, { displayName, description, memory }) => {
        const withMemory = memory && vm.state !== "stopped" ? { memory } : {};
        const body = { displayName: displayName.trim(), description, ...withMemory };
        return unwrap("snapshot", await client.POST("/vms/{vm}/snapshots", { params: { path: { vm: vm.id } }, body }));
      }}
    >
      <p>{words.t("vmSnapshot.means")}</p>
      <LabelFields />
      <Form.Item
        name="memory"
        valuePropName="checked"
        extra={noMemory ?? words.t(runs ? "suspend.includeMeans" : "suspend.includeOff")}
      >
        <Checkbox disabled={!runs || !!noMemory}>{words.t("suspend.include")}</Checkbox>
      </Form.Item>
      <Form.Item noStyle dependencies={["memory"]}>
        {(form) => (form.getFieldValue("memory") ? <MemoryPause vms={props.things} /> : null)}
      </Form.Item>
    </VmDialog>
  );
}

export function EditSnapshotDialog({ vm, ...props }: { vm: Vm } & DialogProps<Schemas["VmSnapshot"]>) {
  const words = useWords();
  const [snapshot] = props.things;
  return (
    <VmDialog<Schemas["VmSnapshot"], Labels>
      {...props}
      label={words.t("vmPage.edit")}
      okText={words.t("vmCard.save")}
      initial={{ displayName: snapshot?.displayName || snapshot?.name, description: snapshot?.description ?? "" }}
      send={async ({ id }, _, { displayName, description }) => {
        const params = { path: { vm: vm.id, snapshot: id } };
        const body = { displayName: displayName?.trim(), description };
        return unwrap("snapshot", await client.PATCH("/vms/{vm}/snapshots/{snapshot}", { params, body }));
      }}
    >
      <LabelFields />
    </VmDialog>
  );
}
