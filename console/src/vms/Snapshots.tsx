import { useQuery } from "@tanstack/react-query";
import { Alert, Button, Checkbox, Form, Space, Table, Tag } from "antd";
import { useState } from "react";
import { client, type Schemas, succeed, unwrap } from "../api/client";
import { requireUnchanged } from "../api/edits";
import { refreshMillis } from "../api/vms";
import { emptyText } from "../common/emptyText";
import { InputNumber } from "../common/InputNumber";
import { Panel } from "../common/Panel";
import { PointField } from "../common/PointField";
import { useWords } from "../common/Words";
import { useFormats } from "../i18n/format";
import type { Vm } from "../model/types";
import { OwnDataOf } from "../storage/snapshots";
import { mayUse } from "./rights";
import { EditSnapshotDialog } from "./SnapshotDialog";
import { useWork } from "./useVmDetail";
import { type DialogProps, VmDialog } from "./VmDialog";

type Snapshot = Schemas["VmSnapshot"];
type Deed = "revert" | "giveUp" | "delete";

/** HTTP: the VM has none. */
const noPlan = 404;

const isBrokenRevert = ({ stage, problem }: Snapshot) => stage === "reverting" && Boolean(problem);

export function Snapshots({ vm }: { vm: Vm }) {
  const words = useWords();
  const formats = useFormats();
  const [open, setOpen] = useState<{ deed: Deed | "edit"; snapshot: Snapshot }>();
  const snapshots = useQuery({
    queryKey: ["snapshots", vm.id],
    queryFn: async () =>
      unwrap("snapshots", await client.GET("/vms/{vm}/snapshots", { params: { path: { vm: vm.id } } })).items,
    refetchInterval: refreshMillis,
  });
  const button = (deed: Deed | "edit", snapshot: Snapshot, isOffered = true) => (
    <Button size="small" disabled={!isOffered} onClick={() => setOpen({ deed, snapshot })}>
      {words.t(deed === "edit" ? "vmPage.edit" : `vmSnapshot.${deed}`)}
    </Button>
  );
  // The question must name a disk that is added while it is open.
  const present = (opened: Snapshot) => snapshots.data?.find(({ id }) => id === opened.id) ?? opened;
  const dialog = { vm, things: open ? [present(open.snapshot)] : [], onClose: () => setOpen(undefined) };
  return (
    <div className="stack">
      {snapshots.error ? <Alert type="error" showIcon title={snapshots.error.message} /> : null}
      {vm.isSuspended ? <Alert type="info" showIcon title={words.t("suspend.fixed")} /> : null}
      <Panel title={words.t("vmTab.snapshots")}>
        <Table<Snapshot>
          rowKey="id"
          size="small"
          dataSource={snapshots.data?.toReversed() ?? []}
          loading={snapshots.isPending}
          pagination={false}
          locale={{ emptyText: emptyText(snapshots, words.t(vm.sharesDisks ? "sharedDisk.notWith" : "snapshot.none")) }}
          columns={[
            {
              title: words.t("table.name"),
              key: "name",
              className: "wrap",
              render: (_, snapshot) => (
                <>
                  <strong>{snapshot.displayName || snapshot.name}</strong>
                  <div className="muted vm-text">{snapshot.description}</div>
                </>
              ),
            },
            {
              title: words.t("snapshot.taken"),
              key: "taken",
              render: (_, snapshot) => formats.dateTime(Date.parse(snapshot.takenAt)),
            },
            {
              title: words.t("list.ownData"),
              key: "size",
              align: "right",
              render: (_, snapshot) => <OwnDataOf vm={vm.id} snapshot={snapshot.id} />,
            },
            {
              title: words.t("table.state"),
              key: "stage",
              className: "wrap",
              render: (_, snapshot) => (
                <>
                  {isBrokenRevert(snapshot) ? null : words.t(`snapshot.${snapshot.stage}`)}{" "}
                  {snapshot.frozen ? <Tag>{words.t("snapshot.frozen")}</Tag> : null}
                  {snapshot.holdsMemory ? <Tag>{words.t("suspend.tag")}</Tag> : null}
                  {snapshot.history ? <Tag>{words.t("snapshot.hasPoints")}</Tag> : null}
                  {snapshot.problem ? <div className="text-fault">{formats.text(snapshot.problem.text)}</div> : null}
                </>
              ),
            },
            {
              key: "buttons",
              hidden: !mayUse(vm),
              align: "right",
              render: (_, snapshot) => (
                <Space>
                  {isBrokenRevert(snapshot) ? button("giveUp", snapshot) : null}
                  {button(
                    "revert",
                    snapshot,
                    !vm.isSuspended && (snapshot.stage === "ready" || isBrokenRevert(snapshot)),
                  )}
                  {button("edit", snapshot)}
                  {button("delete", snapshot)}
                </Space>
              ),
            },
          ]}
        />
      </Panel>
      {vm.sharesDisks ? null : <Plan vm={vm} />}
      {open?.deed === "edit" ? <EditSnapshotDialog {...dialog} /> : null}
      {open && open.deed !== "edit" ? <Question deed={open.deed} {...dialog} /> : null}
    </div>
  );
}

function Question({ vm, deed, ...props }: { vm: Vm; deed: Deed } & DialogProps<Snapshot>) {
  const words = useWords();
  // A guest is powered off only if the question has said so.
  const restart = deed === "revert" && vm.state !== "stopped";
  const send = async (snapshot: Snapshot, { settings, before }: { settings?: boolean; before?: string }) => {
    const path = { vm: vm.id, snapshot: snapshot.id };
    const requests = {
      revert: () =>
        client.POST("/vms/{vm}/snapshots/{snapshot}/actions/revert", {
          params: {
            path,
            query: { restart: restart || snapshot.holdsMemory === true, settings, before: before || undefined },
          },
        }),
      giveUp: () => client.POST("/vms/{vm}/snapshots/{snapshot}/actions/give-up-revert", { params: { path } }),
      delete: () => client.DELETE("/vms/{vm}/snapshots/{snapshot}", { params: { path } }),
    };
    return succeed("snapshot", await requests[deed]());
  };
  return (
    <VmDialog {...props} label={words.t(`vmSnapshot.${deed}`)} isDanger send={send}>
      <Consequence vm={vm} deed={deed} takenAt={props.things[0]?.takenAt ?? ""} />
      {restart ? <Alert type="warning" showIcon title={words.t("vmSnapshot.restarts")} /> : null}
      {deed === "revert" && props.things[0] ? <RevertFields snapshot={props.things[0]} /> : null}
    </VmDialog>
  );
}

function Consequence({ vm, deed, takenAt }: { vm: Vm; deed: Deed; takenAt: string }) {
  const time = useFormats().dateTime(Date.parse(Form.useWatch<string>("before")) || Date.parse(takenAt));
  return <p>{useWords().t(`vmSnapshot.${deed}Means`, { name: vm.displayName, time })}</p>;
}

function RevertFields({ snapshot: { diskChanges = [], holdsSettings, holdsMemory, history } }: { snapshot: Snapshot }) {
  const words = useWords();
  const formats = useFormats();
  return (
    <div className="stack revert-fields">
      {history ? (
        <PointField
          label={words.t("snapshot.point")}
          allSince={history.allSince}
          options={[
            { value: "", label: words.t("snapshot.itself") },
            ...history.kept
              .toReversed()
              .map(({ at, name }) => ({ value: at, label: `${formats.dateTime(Date.parse(at))} ${name}`.trim() })),
          ]}
        />
      ) : null}
      {diskChanges.map(({ text }) => (
        <Alert key={text.en} type="warning" showIcon title={formats.text(text)} />
      ))}
      {holdsMemory ? <Alert type="info" showIcon title={words.t("suspend.revertMeans")} /> : null}
      <Form.Item
        name="settings"
        hidden={holdsMemory}
        valuePropName="checked"
        extra={words.t(holdsSettings ? "vmSnapshot.settingsMeans" : "vmSnapshot.noSettings")}
      >
        <Checkbox disabled={!holdsSettings}>{words.t("vmSnapshot.settings")}</Checkbox>
      </Form.Item>
    </div>
  );
}

/** Snapshots that are taken by themselves. */
function Plan({ vm }: { vm: Vm }) {
  const words = useWords();
  const { does } = useWork(vm);
  const path = { params: { path: { vm: vm.id } } };
  const load = async () => {
    const answer = await client.GET("/vms/{vm}/snapshot-plan", path);
    return answer.response.status === noPlan ? null : unwrap("snapshot plan", answer);
  };
  const plan = useQuery({
    queryKey: ["snapshots", vm.id, "plan"],
    queryFn: load,
  });
  if (plan.data === undefined || (!plan.data && !mayUse(vm))) return null;
  const { everyMinutes, keep } = plan.data ?? { everyMinutes: 24 * 60, keep: 7 };
  const save = (wish: { hours: number; keep: number }) =>
    does(words.t("snapshot.planBegin"), async () => {
      requireUnchanged(plan.data, await load(), (of) => [of?.everyMinutes, of?.keep]);
      const body = { everyMinutes: Math.round(wish.hours * 60), keep: wish.keep };
      unwrap("snapshot plan", await client.PUT("/vms/{vm}/snapshot-plan", { ...path, body }));
    });
  const end = () =>
    does(words.t("snapshot.planEnd"), async () =>
      succeed("snapshot plan", await client.DELETE("/vms/{vm}/snapshot-plan", path)),
    );
  return (
    <Panel title={words.t("vmSnapshot.plan")}>
      <p className="muted">{words.t(plan.data ? "vmSnapshot.planOn" : "vmSnapshot.planOff")}</p>
      <Form
        key={`${everyMinutes} ${keep}`}
        layout="inline"
        requiredMark={false}
        disabled={!mayUse(vm)}
        initialValues={{ hours: everyMinutes / 60, keep }}
        onFinish={save}
      >
        <Form.Item name="hours" label={words.t("snapshot.hours")} rules={[{ required: true }]}>
          <InputNumber min={0.25} max={8760} />
        </Form.Item>
        <Form.Item name="keep" label={words.t("snapshot.keep")} rules={[{ required: true }]}>
          <InputNumber min={1} max={32} precision={0} />
        </Form.Item>
        <Space>
          <Button htmlType="submit">{words.t(plan.data ? "snapshot.planChange" : "snapshot.planBegin")}</Button>
          {plan.data ? <Button onClick={end}>{words.t("snapshot.planEnd")}</Button> : null}
        </Space>
      </Form>
    </Panel>
  );
}
