import { Checkbox, Form, Input, Select } from "antd";
import { client, unwrap } from "../api/client";
import { namesakeIn, onlyIfNew, requireUnchanged } from "../api/edits";
import { useLive } from "../api/store";
import { FormDialog, required } from "../common/FormDialog";
import { InputNumber } from "../common/InputNumber";
import { nameRules } from "../common/names";
import { useWords } from "../common/Words";
import { EncryptedField } from "../encryption/EncryptedField";
import { FolderSelect } from "../folders/FolderSelect";
import { LoginFields } from "../imports/LoginFields";
import { useDirectories } from "../storage/volumes";
import { Members } from "./Members";
import { Pairs } from "./Pairs";
import { bodyOf, emptyPlan, type Plan, planOf } from "./plan";
import { loadWaves, pathOf, type Wave } from "./waves";

const options = (names: readonly string[]) => names.map((value) => ({ value }));

/** Changes the plan of a wave. Without one, it plans a new wave. */
export function PlanDialog({ things: [wave], onClose }: { things: readonly Wave[]; onClose: () => void }) {
  const { t } = useWords();
  const [form] = Form.useForm<Plan>();
  const { clusters } = useLive();
  const initial = wave ? planOf(wave) : { ...emptyPlan, cluster: clusters[0]?.name };
  const clusterName = Form.useWatch("cluster", form) ?? initial.cluster;
  const cluster = clusters.find(({ name }) => name === clusterName);
  const networks = cluster?.networks ?? [];
  const stores = (useDirectories().data ?? []).filter((one) => one.cluster.id === cluster?.id).map(({ name }) => name);
  const save = async (plan: Plan) => {
    if (wave) requireUnchanged(wave, namesakeIn(await loadWaves(), wave), planOf);
    const params = { ...pathOf(plan), ...onlyIfNew(!wave) };
    unwrap("wave", await client.PUT("/waves/{wave}", { params, body: bodyOf(plan) }));
    return t("waves.saved", { name: plan.name });
  };
  return (
    <FormDialog
      title={wave ? t("waves.editTitle", { name: wave.name }) : t("waves.add")}
      width={820}
      form={form}
      initial={initial}
      save={save}
      onClose={onClose}
    >
      <div className="form-row">
        <Form.Item name="name" label={t("table.name")} rules={nameRules} hidden={!!wave}>
          <Input />
        </Form.Item>
        <Form.Item name="cluster" label={t("imports.cluster")} hidden={clusters.length < 2}>
          <Select
            options={options(clusters.map(({ name }) => name))}
            onChange={() => form.setFieldsValue({ datastore: undefined, folder: null, testNetwork: undefined })}
          />
        </Form.Item>
      </div>
      <LoginFields passwordHint={t("waves.passwordHint")} />
      <Members knownNetworks={networks} />
      <Pairs of="networks" choices={networks} />
      <Pairs of="datastores" choices={stores} />
      <div className="form-row">
        <Form.Item name="datastore" label={t("waves.datastore")}>
          <Select allowClear options={options(stores)} />
        </Form.Item>
        <Form.Item name="folder" label={t("waves.folder")}>
          <FolderSelect cluster={cluster?.id} />
        </Form.Item>
      </div>
      <div className="form-row">
        <Form.Item name="testNetwork" label={t("waves.testNetwork")} extra={t("waves.testNetworkHint")}>
          <Select allowClear options={options(networks)} />
        </Form.Item>
        <Form.Item name="pauseSeconds" label={t("waves.pause")} rules={required}>
          <InputNumber min={0} max={3600} precision={0} />
        </Form.Item>
      </div>
      <EncryptedField />
      <Form.Item name="fullCopy" valuePropName="checked" extra={t("waves.fullCopyHint")}>
        <Checkbox>{t("waves.fullCopy")}</Checkbox>
      </Form.Item>
    </FormDialog>
  );
}
