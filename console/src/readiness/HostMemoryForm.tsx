import { useMutation, useQuery } from "@tanstack/react-query";
import { Alert, Button, Checkbox, Form, type FormRule, Modal } from "antd";
import { useState } from "react";
import { useMay } from "../access/identity";
import { useOutcome } from "../actions";
import { client, type Schemas, unwrap } from "../api/client";
import { requireUnchanged } from "../api/edits";
import { InputNumber } from "../common/InputNumber";
import { SubmitOnEnter } from "../common/SubmitOnEnter";
import { useWords } from "../common/Words";

type HostMemory = Schemas["HostMemory"];

const mib = 1024 ** 2;

/** Lets an administrator choose the memory that hosts keep from their guests. */
export function HostMemoryButton({ cluster }: { cluster: string }) {
  const words = useWords();
  const [isOpen, setOpen] = useState(false);
  if (!useMay("administrator")) return null;
  return (
    <>
      <Button size="small" onClick={() => setOpen(true)}>
        {words.t("hostMemory.set")}
      </Button>
      {isOpen ? <HostMemoryForm cluster={cluster} onClose={() => setOpen(false)} /> : null}
    </>
  );
}

/** The form holds bytes, and its field shows MiB. */
const inMib = {
  getValueProps: (bytes?: number | null) => ({ value: typeof bytes === "number" ? bytes / mib : null }),
  normalize: (typed: number | null) => (typed === null ? null : Math.round(typed * mib)),
};

function HostMemoryForm({ cluster, onClose }: { cluster: string; onClose: () => void }) {
  const words = useWords();
  const outcome = useOutcome();
  const [form] = Form.useForm<HostMemory>();
  const params = { path: { cluster } };
  const load = async () => unwrap("cluster", await client.GET("/clusters/{cluster}", { params })).hostMemory ?? {};
  const present = useQuery({
    queryKey: ["hostMemory", cluster],
    queryFn: load,
    // It stays what the form began with.
    staleTime: "static",
    gcTime: 0,
  });
  const save = useMutation({
    mutationFn: async (hostMemory: HostMemory) => {
      requireUnchanged(present.data, await load());
      return unwrap("cluster", await client.PATCH("/clusters/{cluster}", { params, body: { hostMemory } }));
    },
    onSuccess: ({ name }) => {
      outcome.done(words.t("thing.saved", { name }));
      onClose();
    },
  });
  const error = save.error ?? present.error;
  const size: FormRule[] = [{ required: true, type: "number", min: 0 }];
  return (
    <Modal
      open
      title={words.t("hostMemory.set")}
      loading={present.isPending}
      confirmLoading={save.isPending}
      onOk={form.submit}
      onCancel={onClose}
    >
      {error ? <Alert type="error" showIcon title={error.message} /> : null}
      <p>{words.t("hostMemory.hint")}</p>
      {present.data ? (
        <Form form={form} layout="vertical" initialValues={present.data} onFinish={save.mutate}>
          <Form.Item name="fixedBytes" label={words.t("hostMemory.fixed")} rules={size} {...inMib}>
            <InputNumber />
          </Form.Item>
          <Form.Item
            name="sharePercent"
            label={words.t("hostMemory.share")}
            rules={[{ required: true, type: "integer", min: 0, max: 50 }]}
          >
            <InputNumber />
          </Form.Item>
          <Form.Item name="perVmBytes" label={words.t("hostMemory.perVm")} rules={size} {...inMib}>
            <InputNumber />
          </Form.Item>
          <Form.Item name="services" valuePropName="checked">
            <Checkbox>{words.t("hostMemory.services")}</Checkbox>
          </Form.Item>
          <SubmitOnEnter />
        </Form>
      ) : null}
    </Modal>
  );
}
