import { useMutation, useQuery } from "@tanstack/react-query";
import { Alert, Form, Input, Modal } from "antd";
import { useState } from "react";
import { useOutcome } from "../actions";
import { alertType, client, type Schemas, unwrap } from "../api/client";
import { someNames } from "../common/someNames";
import { useWords } from "../common/Words";

/** A person types the name of a datastore that is lost for good. */
export function ForgetDatastore({ store, onClose }: { store: Schemas["Datastore"]; onClose: () => void }) {
  const words = useWords();
  const outcome = useOutcome();
  const [confirm, setConfirm] = useState("");
  const { data: users } = useQuery({
    queryKey: ["vms-on-datastore", store.id],
    queryFn: async () => unwrap("datastore", await client.GET("/vms", { params: { query: { datastore: store.id } } })),
    gcTime: 0,
  });
  const forgetting = useMutation({
    mutationFn: async () => {
      const asked = { params: { path: { datastore: store.id } }, body: { confirm } };
      return unwrap("datastore", await client.POST("/datastores/{datastore}/actions/forget", asked));
    },
    onSuccess: () => {
      outcome.done(words.t("datastorePage.forgotten", { name: store.name }));
      onClose();
    },
  });
  return (
    <Modal
      open
      title={words.t("datastorePage.forgetAsk", { name: store.name })}
      okText={words.t("datastorePage.forget")}
      okButtonProps={{ danger: true, disabled: confirm !== store.name }}
      confirmLoading={forgetting.isPending}
      onOk={() => forgetting.mutate()}
      onCancel={onClose}
    >
      <div className="notes">
        {forgetting.error ? (
          <Alert type={alertType(forgetting.error)} showIcon message={forgetting.error.message} />
        ) : null}
      </div>
      <p>{words.t("datastorePage.forgetEffect")}</p>
      {users?.items.length ? <p>{words.t("datastorePage.forgetVms", { names: someNames(users.items) })}</p> : null}
      <Form layout="vertical">
        <Form.Item name="confirm" label={words.t("datastorePage.forgetName")}>
          <Input autoComplete="off" onChange={({ target }) => setConfirm(target.value)} />
        </Form.Item>
      </Form>
    </Modal>
  );
}
