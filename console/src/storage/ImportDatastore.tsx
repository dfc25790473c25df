import { useMutation, useQueryClient } from "@tanstack/react-query";
import { Alert, Checkbox, Form, Modal, Table, Typography } from "antd";
import { alertType, client, type Schemas, unwrap } from "../api/client";
import { SubmitOnEnter } from "../common/SubmitOnEnter";
import { useWords } from "../common/Words";
import { useFormats } from "../i18n/format";
import { ChapLogin, Location, place, type Typed } from "./DatastoreDialog";

type Asked = Typed & { formerHostsOff?: boolean; start?: boolean };

/** Takes over a datastore of a lost cluster; of a given one, what the cluster still lacks. */
export function ImportDatastore({ store, onClose }: { store: Schemas["Datastore"] | undefined; onClose: () => void }) {
  const words = useWords();
  const queries = useQueryClient();
  const [form] = Form.useForm<Asked>();
  const kind = Form.useWatch("kind", form) ?? "nfs";
  const importing = useMutation({
    mutationFn: async (typed: Asked) => {
      const where = store
        ? { name: store.id, cluster: store.cluster.id }
        : { name: typed.name, cluster: typed.cluster, ...place(typed) };
      const body = { ...where, formerHostsOff: typed.formerHostsOff ?? false, start: typed.start ?? false };
      return unwrap("datastore", await client.POST("/datastore-imports", { body }));
    },
    onSettled: () => void queries.invalidateQueries(),
  });
  const title = store ? words.t("datastores.importRestOf", { name: store.name }) : words.t("datastores.import");
  if (importing.data) {
    return (
      <Modal open title={title} onOk={onClose} onCancel={onClose} cancelButtonProps={{ style: { display: "none" } }}>
        <ImportReport report={importing.data} />
      </Modal>
    );
  }
  return (
    <Modal open title={title} confirmLoading={importing.isPending} onOk={form.submit} onCancel={onClose}>
      <Typography.Paragraph type="secondary">{words.t("datastores.importHelp")}</Typography.Paragraph>
      {importing.error ? <Alert type={alertType(importing.error)} showIcon message={importing.error.message} /> : null}
      {importing.isPending ? <Alert type="info" showIcon message={words.t("datastores.watching")} /> : null}
      <Form
        form={form}
        layout="vertical"
        initialValues={{ kind: "nfs", thin: true }}
        onFinish={(typed) => importing.mutate(typed)}
      >
        {store ? null : <Location kind={kind} imported />}
        {!store && kind === "iscsi" ? <ChapLogin help={null} /> : null}
        <Form.Item name="formerHostsOff" valuePropName="checked">
          <Checkbox>{words.t("datastores.formerHostsOff")}</Checkbox>
        </Form.Item>
        <Form.Item name="start" valuePropName="checked">
          <Checkbox>{words.t("datastores.startThose")}</Checkbox>
        </Form.Item>
        <SubmitOnEnter />
      </Form>
    </Modal>
  );
}

/** What became of each virtual machine. */
export function ImportReport({ report }: { report: Schemas["DatastoreImport"] }) {
  const words = useWords();
  const { locale } = useFormats();
  return (
    <>
      <Alert
        type={report.vms.some(({ problem }) => problem) ? "warning" : "success"}
        showIcon
        message={words.t("datastores.imported", { name: report.datastore.name, volumes: report.volumes })}
      />
      <Table
        size="small"
        rowKey="id"
        dataSource={report.vms}
        pagination={{ hideOnSinglePage: true }}
        locale={{ emptyText: words.t(report.definitionsFound ? "datastores.noVms" : "datastores.noDefinitions") }}
        columns={[
          { title: words.t("table.name"), dataIndex: "name" },
          {
            title: words.t("datastores.outcome"),
            key: "outcome",
            render: (_, { outcome, problem }) => (
              <>
                <div>{words.t(`datastores.outcomes.${outcome}`)}</div>
                {problem ? <Typography.Text type="secondary">{problem.text[locale]}</Typography.Text> : null}
              </>
            ),
          },
        ]}
      />
      {report.otherVolumes.length > 0 ? (
        <p>{words.t("datastores.otherVolumes", { names: report.otherVolumes.join(", ") })}</p>
      ) : null}
    </>
  );
}
