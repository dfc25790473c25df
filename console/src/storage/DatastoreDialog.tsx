import { useMutation } from "@tanstack/react-query";
import { Alert, Checkbox, Form, Input, Modal, Radio, Select } from "antd";
import { useOutcome } from "../actions";
import { alertType, client, type Schemas, unwrap } from "../api/client";
import { changedOf } from "../api/edits";
import { useLive } from "../api/store";
import { InputNumber } from "../common/InputNumber";
import { nameRules } from "../common/names";
import { SubmitOnEnter } from "../common/SubmitOnEnter";
import { useWords } from "../common/Words";
import "./storage.css";

type Datastore = Schemas["Datastore"];

export interface Typed {
  name: string;
  cluster: string;
  kind: keyof typeof fieldsOf;
  monitors: string;
  pool: string;
  cephUsername: string;
  cephKey: string;
  path: string;
  server: string;
  export: string;
  version?: (typeof nfsVersions)[number];
  wwid: string;
  reservations?: boolean;
  thin: boolean;
  portal: string;
  target: string;
  leaseLun: number;
  username?: string;
  password?: string;
  inFlightMillis: number;
}

export const nfsVersions = ["4.2", "4.1", "4.0", "3"] as const;

const fieldsOf = {
  nfs: ["server", "export"],
  iscsi: ["portal", "target"],
  ceph: ["monitors", "pool", "cephUsername"],
  san: ["wwid"],
  directory: ["path"],
  local: ["path"],
} as const;

const required = [{ required: true }];

const login = ({ username = "", password = "" }: Typed) =>
  username || password ? { chap: { username, password } } : {};

export function place(typed: Typed) {
  switch (typed.kind) {
    case "nfs":
      return { nfs: { server: typed.server.trim(), export: typed.export.trim(), version: typed.version } };
    case "ceph": {
      const monitors = typed.monitors.split(/[\s,，]+/).filter(Boolean);
      return { ceph: { monitors, pool: typed.pool, username: typed.cephUsername, key: typed.cephKey.trim() } };
    }
    case "san":
      // Ticked leaves it to the trial of the array.
      return {
        san: {
          wwid: typed.wwid.trim(),
          thin: typed.thin,
          ...(typed.reservations === false && { reservations: false }),
        },
      };
    case "iscsi":
      return { iscsi: { portal: typed.portal, target: typed.target, leaseLun: typed.leaseLun, ...login(typed) } };
    case "directory":
      return { sharedPath: { path: typed.path } };
    case "local":
      return { sharedPath: { path: typed.path }, local: true };
  }
}

async function save(store: Datastore | undefined, typed: Typed) {
  const { name, cluster, inFlightMillis } = typed;
  if (!store)
    return unwrap("datastore", await client.POST("/datastores", { body: { name, cluster, ...place(typed) } }));
  const params = { path: { datastore: store.id } };
  const nfs = typed.version && typed.version !== store.nfs?.version ? { nfs: { version: typed.version } } : {};
  const body = { ...changedOf({ inFlightMillis: store.inFlightMillis }, { inFlightMillis }), ...login(typed), ...nfs };
  return unwrap("datastore", await client.PATCH("/datastores/{datastore}", { params, body }));
}

/** Adds a datastore, or changes the given one. The hosts try the storage before the manager answers. */
export function DatastoreDialog({ store, onClose }: { store: Datastore | undefined; onClose: () => void }) {
  const words = useWords();
  const outcome = useOutcome();
  const [form] = Form.useForm<Typed>();
  const kind = Form.useWatch("kind", form) ?? "nfs";
  const iscsi = store ? store.iscsi !== undefined : kind === "iscsi";
  const version = store?.nfs?.version || undefined;
  const saving = useMutation({
    mutationFn: (typed: Typed) => save(store, typed),
    onSuccess: ({ name }) => {
      outcome.done(words.t(store ? "thing.saved" : "datastorePage.added", { name }));
      onClose();
    },
  });
  return (
    <Modal
      open
      title={store?.name ?? words.t("datastores.add")}
      okText={words.t("datastores.save")}
      confirmLoading={saving.isPending}
      onOk={form.submit}
      onCancel={onClose}
    >
      <div className="notes">
        {saving.error ? <Alert type={alertType(saving.error)} showIcon message={saving.error.message} /> : null}
      </div>
      <Form
        form={form}
        layout="vertical"
        initialValues={{ kind: "nfs", thin: true, reservations: true, inFlightMillis: store?.inFlightMillis, version }}
        onFinish={(typed) => saving.mutate(typed)}
      >
        {store ? (
          <Form.Item
            name="inFlightMillis"
            label={words.t("datastores.inFlight")}
            extra={words.t("datastores.inFlightHelp")}
            rules={required}
          >
            <InputNumber min={0} max={600_000} precision={0} suffix="ms" style={{ width: 160 }} />
          </Form.Item>
        ) : (
          <Location kind={kind} />
        )}
        {store?.nfs ? (
          <Form.Item name="version" label={words.t("datastores.version")} extra={words.t("datastores.versionHelp")}>
            <Select placeholder={words.t("datastores.anyVersion")} options={nfsVersions.map((value) => ({ value }))} />
          </Form.Item>
        ) : null}
        {iscsi ? <ChapLogin help={store ? words.t("datastores.chapKept") : null} /> : null}
        <SubmitOnEnter />
      </Form>
    </Modal>
  );
}

export function ChapLogin({ help }: { help: string | null }) {
  const words = useWords();
  return (
    <>
      <Form.Item name="username" label={words.t("datastores.chapUsername")}>
        <Input autoComplete="off" />
      </Form.Item>
      <Form.Item name="password" label={words.t("datastores.chapPassword")} extra={help}>
        <Input.Password autoComplete="new-password" />
      </Form.Item>
    </>
  );
}

/** A SAN that is imported says itself how its disks lie there. */
export function Location({ kind, imported = false }: Pick<Typed, "kind"> & { imported?: boolean }) {
  const words = useWords();
  const { clusters } = useLive();
  const kinds = [
    ["nfs", "NFS"],
    ["san", words.t("datastores.san")],
    ["ceph", "Ceph"],
    ["directory", words.t("datastores.directory")],
    ["local", words.t("datastores.local")],
    ["iscsi", words.t("datastores.rawLuns")],
  ] as const;
  return (
    <>
      <Form.Item name="name" label={words.t("table.name")} rules={nameRules}>
        <Input />
      </Form.Item>
      <Form.Item name="cluster" label={words.t("page.cluster")} initialValue={clusters[0]?.name} rules={required}>
        <Select options={clusters.map(({ name }) => ({ value: name }))} />
      </Form.Item>
      <Form.Item name="kind" label={words.t("datastores.kind")}>
        <Radio.Group className="datastore-kinds">
          {kinds.map(([value, label]) => (
            <div key={value}>
              <Radio value={value}>{label}</Radio>
              <span className="cell-note">{words.t(`datastores.kinds.${value}`)}</span>
            </div>
          ))}
        </Radio.Group>
      </Form.Item>
      {fieldsOf[kind].map((field) => (
        <Form.Item key={field} name={field} label={words.t(`datastores.${field}`)} rules={required}>
          <Input />
        </Form.Item>
      ))}
      {kind === "san" && !imported ? (
        <Form.Item name="thin" valuePropName="checked" extra={words.t("datastores.thinHelp")}>
          <Checkbox>{words.t("datastores.thin")}</Checkbox>
        </Form.Item>
      ) : null}
      {kind === "san" && !imported ? (
        <Form.Item name="reservations" valuePropName="checked">
          <Checkbox>{words.t("datastores.reservations")}</Checkbox>
        </Form.Item>
      ) : null}
      {kind === "nfs" ? (
        <Form.Item name="version" label={words.t("datastores.version")} extra={words.t("datastores.nfsHelp")}>
          <Select
            allowClear
            placeholder={words.t("datastores.anyVersion")}
            options={nfsVersions.map((value) => ({ value }))}
          />
        </Form.Item>
      ) : null}
      {kind === "ceph" ? (
        <Form.Item name="cephKey" label={words.t("datastores.cephKey")} rules={required}>
          <Input.Password autoComplete="new-password" />
        </Form.Item>
      ) : null}
      {kind === "iscsi" ? (
        <Form.Item name="leaseLun" label={words.t("datastores.leaseLun")} rules={required}>
          <InputNumber min={0} precision={0} />
        </Form.Item>
      ) : null}
    </>
  );
}
