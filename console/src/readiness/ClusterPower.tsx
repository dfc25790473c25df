import { useMutation, useQuery, useQueryClient } from "@tanstack/react-query";
import { Alert, Button, Form, Input, Modal } from "antd";
import { useState } from "react";
import { useMay } from "../access/identity";
import { client, unwrap } from "../api/client";
import { useWords } from "../common/Words";

const pollMillis = 2000;
const mostNames = 5;

const some = (names: readonly string[]) =>
  names.slice(0, mostNames).join(", ") + (names.length > mostNames ? ", …" : "");

/** The planned shutdown of a whole cluster, how far it is, and its start. */
export function ClusterPower({ cluster, name }: { cluster: string; name: string }) {
  const words = useWords();
  const queries = useQueryClient();
  const isOffered = useMay("administrator");
  const [isOpen, setOpen] = useState(false);
  const [form] = Form.useForm<{ confirm: string }>();
  const params = { path: { cluster } };
  const queryKey = ["shutdown", cluster];
  const { data } = useQuery({
    queryKey,
    queryFn: async () => unwrap("cluster", await client.GET("/clusters/{cluster}/shutdown", { params })),
    refetchInterval: pollMillis,
  });
  const onSettled = () => queries.invalidateQueries({ queryKey });
  const shutDown = useMutation({
    mutationFn: async (confirm: string) =>
      unwrap("cluster", await client.POST("/clusters/{cluster}/actions/shutdown", { params, body: { confirm } })),
    onSuccess: () => setOpen(false),
    onSettled,
  });
  const start = useMutation({
    mutationFn: async () => unwrap("cluster", await client.POST("/clusters/{cluster}/actions/start", { params })),
    onSettled,
  });
  const awaited = data?.hostsAwaited ?? [];
  const running = data?.vmsRunning ?? [];
  return (
    <div className="ready-power">
      {awaited.length > 0 ? (
        <Alert
          type="info"
          showIcon
          title={
            running.length > 0
              ? words.t("clusterPower.stopping", { names: some(running) })
              : words.t("clusterPower.down", { names: some(awaited) })
          }
        />
      ) : null}
      {start.error ? <Alert type="error" showIcon title={start.error.message} /> : null}
      {isOffered ? (
        <Button size="small" danger onClick={() => setOpen(true)}>
          {words.t("clusterPower.shutDown")}
        </Button>
      ) : null}
      {isOffered && awaited.length > 0 ? (
        <Button size="small" loading={start.isPending} onClick={() => start.mutate()}>
          {words.t("clusterPower.start")}
        </Button>
      ) : null}
      {isOpen ? (
        <Modal
          open
          title={words.t("clusterPower.shutDown")}
          okText={words.t("clusterPower.shutDown")}
          okButtonProps={{ danger: true }}
          confirmLoading={shutDown.isPending}
          onOk={form.submit}
          onCancel={() => setOpen(false)}
        >
          <p>{words.t("clusterPower.effect", { name })}</p>
          <Form form={form} layout="vertical" preserve={false} onFinish={({ confirm }) => shutDown.mutate(confirm)}>
            <Form.Item name="confirm" label={words.t("clusterPower.confirm")} rules={[{ required: true }]}>
              <Input autoComplete="off" />
            </Form.Item>
          </Form>
          {shutDown.error ? <Alert type="error" showIcon title={shutDown.error.message} /> : null}
        </Modal>
      ) : null}
    </div>
  );
}
