import { Button, Checkbox, Form, Input, Modal, Select } from "antd";
import { showDialog } from "../actions";
import { client, unwrap } from "../api/client";
import { onlyIfNew } from "../api/edits";
import { useLive } from "../api/store";
import { FormDialog, required } from "../common/FormDialog";
import { InputNumber } from "../common/InputNumber";
import { ShellLine } from "../common/ShellLine";
import { useWords } from "../common/Words";
import { type DialogOf, type Site, useSites } from "./sites";

const mib = 1024 ** 2;

interface Typed {
  name: string;
  address: string;
  code?: string;
  newCode?: boolean;
  cluster?: string;
  subnet?: string;
  rate?: number | null;
}

/** Adds a peer site, or changes one. */
export function SiteDialog({ things: [site], onClose }: DialogOf<Site>) {
  const { t } = useWords();
  const sites = useSites();
  const { clusters } = useLive();
  async function save(typed: Typed, changed: Partial<Typed>) {
    const name = typed.name ?? site?.name ?? "";
    // Of a site that exists, the manager keeps what is left out.
    const sent = site ? changed : typed;
    const body = {
      address: sent.address?.trim(),
      code: typed.code?.trim() || undefined,
      newCode: typed.newCode,
      cluster: sent.cluster,
      subnet: sent.subnet?.trim(),
      bytesPerSecond: "rate" in sent ? Math.round((sent.rate ?? 0) * mib) : undefined,
    };
    const made = unwrap(
      "peer site",
      await client.PUT("/peer-sites/{site}", { params: { path: { site: name }, ...onlyIfNew(!site) }, body }),
    );
    if (!made.code) return t("sites.saved", { name });
    showDialog({ key: "code", group: "change", label: () => name, Dialog: CodeDialog }, [{ ...made, id: name }]);
    return undefined;
  }
  return (
    <FormDialog<Typed>
      title={site ? `${t("sites.peer")} · ${site.name}` : t("sites.addSite")}
      initial={site && { ...site, rate: site.bytesPerSecond / mib || null }}
      loading={sites}
      save={save}
      onClose={onClose}
    >
      {site ? null : (
        <Form.Item name="name" label={t("table.name")} extra={t("sites.nameHint")} rules={required}>
          <Input />
        </Form.Item>
      )}
      <Form.Item name="address" label={t("sites.address")} rules={required}>
        <Input placeholder="https://10.2.0.10:7480" />
      </Form.Item>
      {site?.state === "connected" ? null : (
        <Form.Item name="code" label={t("sites.code")} extra={t("sites.codeHint")}>
          <Input autoComplete="off" />
        </Form.Item>
      )}
      {site && site.state !== "pairing" ? (
        <Form.Item name="newCode" valuePropName="checked" extra={t("sites.newCodeHint")}>
          <Checkbox>{t("sites.newCode")}</Checkbox>
        </Form.Item>
      ) : null}
      {clusters.length > 1 ? (
        <Form.Item name="cluster" label={t("sites.cluster")} rules={required}>
          <Select options={clusters.map(({ name }) => ({ value: name }))} />
        </Form.Item>
      ) : null}
      <Form.Item name="subnet" label={t("sites.subnet")} extra={t("sites.subnetHint")}>
        <Input placeholder="10.9.0.0/24" />
      </Form.Item>
      <Form.Item name="rate" label={t("sites.bandwidth")} extra={t("sites.bandwidthHint")}>
        <InputNumber min={0} suffix="MiB/s" className="site-number" />
      </Form.Item>
    </FormDialog>
  );
}

function CodeDialog({ things: [site], onClose }: DialogOf<Site>) {
  const { t } = useWords();
  return (
    <Modal
      open
      title={t("sites.code")}
      onCancel={onClose}
      footer={<Button onClick={onClose}>{t("sites.close")}</Button>}
    >
      <p>{t("sites.codeMeans", { site: site?.name })}</p>
      <ShellLine line={site?.code ?? ""} />
    </Modal>
  );
}

export function WitnessDialog({ things: [site], onClose }: DialogOf<Site>) {
  const { t } = useWords();
  if (!site) return null;
  return (
    <FormDialog<{ address: string; code?: string }>
      title={`${t("sites.witness")} · ${site.name}`}
      initial={{ address: site.witness?.address }}
      save={async ({ address, code }) => {
        const body = { address: address.trim(), code: code?.trim() || undefined };
        unwrap(
          "witness",
          await client.PUT("/peer-sites/{site}/witness", { params: { path: { site: site.name } }, body }),
        );
        return t("sites.saved", { name: site.name });
      }}
      onClose={onClose}
    >
      <p>{t("sites.witnessMeans")}</p>
      <Form.Item name="address" label={t("sites.witnessAddress")} rules={required}>
        <Input placeholder="10.3.0.10" />
      </Form.Item>
      <Form.Item name="code" label={t("sites.witnessCode")} rules={site.witness ? [] : required}>
        <Input autoComplete="off" />
      </Form.Item>
    </FormDialog>
  );
}
