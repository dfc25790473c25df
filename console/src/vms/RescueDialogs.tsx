import { useMutation, useQuery } from "@tanstack/react-query";
import { Alert, Button, Form, Input, Modal, Select } from "antd";
import { useId, useState } from "react";
import { apiBase, client, succeed, unwrap } from "../api/client";
import { required } from "../common/FormDialog";
import { useWords } from "../common/Words";
import type { Vm } from "../model/types";
import type { VmDetail } from "./useVmDetail";
import { type DialogProps, VmDialog } from "./VmDialog";

const pollMillis = 500;

interface Program {
  program: string;
  words?: string;
}

/** It stays open, because the output is its result. */
export function ExecDialog({ things, onClose }: DialogProps<Vm>) {
  const words = useWords();
  const form = useId();
  const vm = things[0]?.id ?? "";
  const start = useMutation({
    mutationFn: async (typed: Program) => {
      const body = { command: [typed.program.trim(), ...(typed.words ?? "").split("\n").filter(Boolean)] };
      return unwrap("guest", await client.POST("/vms/{vm}/guest/processes", { params: { path: { vm } }, body }));
    },
  });
  const path = { vm, process: String(start.data?.id) };
  const { data, error } = useQuery({
    queryKey: ["guest-process", path, start.submittedAt],
    queryFn: async () => unwrap("guest", await client.GET("/vms/{vm}/guest/processes/{process}", { params: { path } })),
    // The guest agent tells of the end only once.
    enabled: ({ state }) => start.isSuccess && !state.data?.exited,
    refetchInterval: ({ state }) => (state.error ? false : pollMillis),
  });
  const failure = start.error ?? error;
  return (
    <Modal
      open
      width={720}
      title={words.t("vmPage.of", { what: words.t("rescue.exec"), name: things[0]?.displayName })}
      okText={words.t("rescue.run")}
      okButtonProps={{ htmlType: "submit", form }}
      confirmLoading={start.isPending}
      onCancel={onClose}
    >
      <Form<Program> name={form} layout="vertical" requiredMark={false} onFinish={(typed) => start.mutate(typed)}>
        <Form.Item
          name="program"
          label={words.t("rescue.program")}
          rules={required}
          extra={words.t("rescue.execMeans")}
        >
          <Input placeholder="/bin/df" />
        </Form.Item>
        <Form.Item name="words" label={words.t("rescue.arguments")}>
          <Input.TextArea rows={3} />
        </Form.Item>
      </Form>
      {failure ? <Alert type="error" showIcon title={failure.message} /> : null}
      {data?.exited ? (
        <>
          <pre style={{ maxHeight: 360, overflow: "auto" }}>{`${data.output}${data.errors}`}</pre>
          {data.truncated ? <p>{words.t("rescue.truncated")}</p> : null}
          <Alert
            type={data.exitCode ? "warning" : "success"}
            title={words.t("rescue.ended", { code: data.exitCode })}
          />
        </>
      ) : null}
      {start.isSuccess && !data?.exited && !failure ? <Alert type="info" title={words.t("rescue.running")} /> : null}
    </Modal>
  );
}

export function CopyDialog(props: DialogProps<Vm>) {
  const words = useWords();
  const [path, setPath] = useState("");
  const [file, setFile] = useState<File>();
  const send = async (vm: Vm) =>
    succeed(
      "guest",
      await client.PUT("/vms/{vm}/guest/content", {
        params: { path: { vm: vm.id }, query: { path } },
        headers: { "Content-Type": "application/octet-stream" },
        body: "",
        bodySerializer: () => file,
      }),
    );
  const address = `${apiBase}/vms/${props.things[0]?.id}/guest/content?path=${encodeURIComponent(path)}`;
  return (
    <VmDialog {...props} label={words.t("rescue.copy")} okText={words.t("rescue.send")} isReady={!!file} send={send}>
      <Form.Item name="path" label={words.t("rescue.path")} rules={required} extra={words.t("rescue.copyMeans")}>
        <Input placeholder="/etc/fstab" onChange={(event) => setPath(event.target.value)} />
      </Form.Item>
      <Form.Item>
        <Button href={address} download={path.split(/[/\\]/).at(-1)} disabled={!path}>
          {words.t("rescue.fetch")}
        </Button>
      </Form.Item>
      <input type="file" aria-label={words.t("rescue.file")} onChange={(event) => setFile(event.target.files?.[0])} />
    </VmDialog>
  );
}

export function PasswordDialog(props: DialogProps<Vm>) {
  const words = useWords();
  const send = async (vm: Vm, body: { user: string; password: string }) =>
    succeed("guest", await client.PUT("/vms/{vm}/guest/password", { params: { path: { vm: vm.id } }, body }));
  return (
    <VmDialog {...props} label={words.t("rescue.password")} okText={words.t("thing.save")} send={send}>
      <Form.Item name="user" label={words.t("rescue.user")} rules={required}>
        <Input autoComplete="off" />
      </Form.Item>
      <Form.Item name="password" label={words.t("rescue.newPassword")} rules={required}>
        <Input.Password autoComplete="new-password" />
      </Form.Item>
    </VmDialog>
  );
}

export function LendDialog({ vm, disk, onClose }: { vm: VmDetail; disk: string; onClose: () => void }) {
  const words = useWords();
  const [search, setSearch] = useState("");
  const query = { cluster: vm.cluster.id, search, limit: 50 };
  const { data } = useQuery({
    queryKey: ["borrowers", query],
    queryFn: async () => unwrap("vms", await client.GET("/vms", { params: { query } })),
  });
  const others = (data?.items ?? []).filter(({ id }) => id !== vm.id);
  const send = async (_: VmDetail, body: { to: string }) =>
    unwrap(
      "disk",
      await client.POST("/vms/{vm}/disks/{disk}/actions/lend", { params: { path: { vm: vm.id, disk } }, body }),
    );
  return (
    <VmDialog things={[vm]} onClose={onClose} label={words.t("rescue.lend")} send={send}>
      <Form.Item name="to" label={words.t("rescue.borrower")} rules={required} extra={words.t("rescue.lendMeans")}>
        <Select
          showSearch={{ filterOption: false, onSearch: setSearch }}
          options={others.map(({ name }) => ({ value: name }))}
        />
      </Form.Item>
    </VmDialog>
  );
}
