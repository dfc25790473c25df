import { useMutation, useQuery } from "@tanstack/react-query";
import { Alert, Button, Checkbox, Form, Modal, Radio } from "antd";
import { useState } from "react";
import { useMay } from "../access/identity";
import { useOutcome } from "../actions";
import { client, type Schemas, unwrap } from "../api/client";
import { requireUnchanged } from "../api/edits";
import { SubmitOnEnter } from "../common/SubmitOnEnter";
import { useWords } from "../common/Words";

type Reserve = Schemas["ReservePolicy"];

/** Lets an administrator choose the failures for which a cluster keeps room. */
export function ReserveButton({ cluster }: { cluster: string }) {
  const words = useWords();
  const [isOpen, setOpen] = useState(false);
  if (!useMay("administrator")) return null;
  return (
    <>
      <Button size="small" onClick={() => setOpen(true)}>
        {words.t("reserve.set")}
      </Button>
      {isOpen ? <ReserveForm cluster={cluster} onClose={() => setOpen(false)} /> : null}
    </>
  );
}

function ReserveForm({ cluster, onClose }: { cluster: string; onClose: () => void }) {
  const words = useWords();
  const outcome = useOutcome();
  const [form] = Form.useForm<Reserve>();
  const params = { path: { cluster } };
  const load = async () => unwrap("cluster", await client.GET("/clusters/{cluster}", { params })).reserve ?? {};
  const present = useQuery({
    queryKey: ["reserve", cluster],
    queryFn: load,
    // It stays what the form began with.
    staleTime: "static",
    gcTime: 0,
  });
  const save = useMutation({
    mutationFn: async (reserve: Reserve) => {
      requireUnchanged(present.data, await load());
      return unwrap("cluster", await client.PATCH("/clusters/{cluster}", { params, body: { reserve } }));
    },
    onSuccess: ({ name }) => {
      outcome.done(words.t("thing.saved", { name }));
      onClose();
    },
  });
  const error = save.error ?? present.error;
  return (
    <Modal
      open
      title={words.t("reserve.set")}
      loading={present.isPending}
      confirmLoading={save.isPending}
      onOk={form.submit}
      onCancel={onClose}
    >
      {error ? <Alert type="error" showIcon message={error.message} /> : null}
      {present.data ? (
        <Form form={form} layout="vertical" initialValues={present.data} onFinish={save.mutate}>
          <Form.Item name="hosts" label={words.t("reserve.hosts")}>
            <Radio.Group options={[0, 1, 2, 3]} optionType="button" />
          </Form.Item>
          <Form.Item name="rack" valuePropName="checked">
            <Checkbox>{words.t("reserve.rack")}</Checkbox>
          </Form.Item>
          <Form.Item name="site" valuePropName="checked">
            <Checkbox>{words.t("reserve.site")}</Checkbox>
          </Form.Item>
          <Form.Item name="admission" label={words.t("reserve.admission")} extra={words.t("reserve.hint")}>
            <Radio.Group
              options={[
                { value: "warn", label: words.t("reserve.warn") },
                { value: "refuse", label: words.t("reserve.refuse") },
              ]}
            />
          </Form.Item>
          <SubmitOnEnter />
        </Form>
      ) : null}
    </Modal>
  );
}
