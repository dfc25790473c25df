import { useMutation } from "@tanstack/react-query";
import { Alert, Checkbox, Form, Input, Modal, Select } from "antd";
import { useOutcome } from "../actions";
import { alertType, client, type Schemas, unwrap } from "../api/client";
import { InputNumber } from "../common/InputNumber";
import { SubmitOnEnter } from "../common/SubmitOnEnter";
import { useWords } from "../common/Words";
import { nfsVersions } from "./DatastoreDialog";

type Datastore = Schemas["Datastore"];
type Typed = Record<"server" | "export" | "portal" | "target" | "path", string> & {
  leaseLun: number;
  version?: (typeof nfsVersions)[number];
  acceptOlder?: boolean;
};

const required = [{ required: true }];

function fieldsOf(store: Datastore) {
  if (store.nfs) return ["server", "export"] as const;
  return store.iscsi ? (["portal", "target"] as const) : (["path"] as const);
}

function address(store: Datastore, typed: Typed) {
  const version = typed.version || undefined;
  if (store.nfs) return { nfs: { server: typed.server.trim(), export: typed.export.trim(), version } };
  if (store.iscsi) return { iscsi: { portal: typed.portal, target: typed.target, leaseLun: typed.leaseLun } };
  return { sharedPath: { path: typed.path } };
}

/** Every host tries the address before the manager answers. A warning about the copy stays until it is closed. */
export function DatastoreAddress({ store, onClose }: { store: Datastore; onClose: () => void }) {
  const words = useWords();
  const outcome = useOutcome();
  const [form] = Form.useForm<Typed>();
  const saving = useMutation({
    mutationFn: async (typed: Typed) => {
      const params = { path: { datastore: store.id } };
      const body = { ...address(store, typed), acceptOlder: typed.acceptOlder };
      return unwrap("datastore", await client.PATCH("/datastores/{datastore}", { params, body }));
    },
    onSuccess: ({ name, copiedWhileRunning }) => {
      outcome.done(words.t("thing.saved", { name }));
      if (!copiedWhileRunning) onClose();
    },
  });
  const ran = saving.data?.copiedWhileRunning;
  return (
    <Modal
      open
      title={words.t("datastorePage.addressOf", { name: store.name })}
      okText={words.t("datastores.save")}
      confirmLoading={saving.isPending}
      onOk={ran ? onClose : form.submit}
      onCancel={onClose}
    >
      <div className="notes">
        {saving.error ? <Alert type={alertType(saving.error)} showIcon message={saving.error.message} /> : null}
        {ran ? (
          <Alert type="warning" showIcon message={words.t("datastorePage.copiedEarly", { names: ran.join(", ") })} />
        ) : null}
      </div>
      <p>{words.t("datastorePage.addressHelp")}</p>
      <Form
        form={form}
        layout="vertical"
        initialValues={{ ...store.sharedPath, ...store.nfs, ...store.iscsi }}
        onFinish={(typed) => saving.mutate(typed)}
      >
        {fieldsOf(store).map((field) => (
          <Form.Item key={field} name={field} label={words.t(`datastores.${field}`)} rules={required}>
            <Input />
          </Form.Item>
        ))}
        {store.nfs ? (
          <Form.Item name="version" label={words.t("datastores.version")}>
            <Select options={nfsVersions.map((value) => ({ value }))} />
          </Form.Item>
        ) : null}
        {store.iscsi ? (
          <Form.Item name="leaseLun" label={words.t("datastores.leaseLun")} rules={required}>
            <InputNumber min={0} precision={0} />
          </Form.Item>
        ) : null}
        <Form.Item name="acceptOlder" valuePropName="checked">
          <Checkbox>{words.t("datastorePage.acceptOlder")}</Checkbox>
        </Form.Item>
        <SubmitOnEnter />
      </Form>
    </Modal>
  );
}
