import { Form, Input, Select } from "antd";
import type { ReactNode } from "react";
import { changeFolder, createFolder, type Folder, moveVm } from "../access/folders";
import { nameOf, useOutcome } from "../actions";
import type { Schemas } from "../api/client";
import { useLiveDatastores } from "../api/datastores";
import { changedOf } from "../api/edits";
import { useLive } from "../api/store";
import { FormDialog } from "../common/FormDialog";
import { InputNumber } from "../common/InputNumber";
import { useWords } from "../common/Words";
import type { Vm } from "../model/types";
import { useDeviceLabels } from "../passthrough/labels";
import { FolderSelect } from "./FolderSelect";
import { limits } from "./quota";
import "../access/folders.css";

interface Of<T> {
  things: readonly T[];
  onClose: () => void;
}

interface AskProps<Values> {
  label: string;
  subject: string;
  initial?: Partial<Values>;
  /** Gives the name to tell the success with; null when it has told the outcome itself. */
  send: (values: Values) => Promise<{ name: string } | null>;
  onClose: () => void;
  children: ReactNode;
}

function Ask<Values>({ label, subject, send, ...rest }: AskProps<Values>) {
  const { t } = useWords();
  const save = async (values: Values) => {
    const made = await send(values);
    return made ? t("actions.done", { label, name: made.name }) : undefined;
  };
  return <FormDialog {...rest} width={460} title={`${label} · ${subject}`} save={save} />;
}

function NameField() {
  const { t } = useWords();
  const rules = [
    { required: true, whitespace: true, message: t("name.missing") },
    { pattern: /^[^/]*$/, message: t("folders.noSlash") },
  ];
  return (
    <Form.Item name="name" label={t("table.name")} rules={rules}>
      <Input autoFocus maxLength={128} />
    </Form.Item>
  );
}

function NewFolder({
  subject,
  where,
  onClose,
}: {
  subject: string;
  where: { cluster?: string; parent?: string };
  onClose: () => void;
}) {
  const send = ({ name }: { name: string }) => createFolder({ ...where, name: name.trim() });
  return (
    <Ask label={useWords().t("folders.new")} subject={subject} send={send} onClose={onClose}>
      <NameField />
    </Ask>
  );
}

export function NewTopFolder({ things: [cluster], onClose }: Of<Schemas["Reference"]>) {
  return cluster && <NewFolder subject={cluster.name} where={{ cluster: cluster.id }} onClose={onClose} />;
}

export function NewSubfolder({ things: [parent], onClose }: Of<Folder>) {
  return parent && <NewFolder subject={parent.path} where={{ parent: parent.id }} onClose={onClose} />;
}

export function RenameFolder({ things: [folder], onClose }: Of<Folder>) {
  const { t } = useWords();
  if (!folder) return null;
  const send = ({ name }: { name: string }) => changeFolder(folder, { name: name.trim() });
  return (
    <Ask
      label={t("folders.rename")}
      subject={folder.path}
      initial={{ name: folder.name }}
      send={send}
      onClose={onClose}
    >
      <NameField />
    </Ask>
  );
}

export function MoveFolder({ things: [folder], onClose }: Of<Folder>) {
  const { t } = useWords();
  if (!folder) return null;
  const send = ({ parent }: { parent: string | null }) => changeFolder(folder, { parent: parent ?? "/" });
  const initial = { parent: folder.parent?.id ?? null };
  return (
    <Ask label={t("folders.move")} subject={folder.path} initial={initial} send={send} onClose={onClose}>
      <Form.Item name="parent" label={t("folders.target")} extra={t("folders.moveEffect")}>
        <FolderSelect cluster={folder.cluster.id} without={folder} />
      </Form.Item>
    </Ask>
  );
}

export function MoveVms({ things, onClose }: Of<Vm>) {
  const { t } = useWords();
  const outcome = useOutcome();
  const [first] = things;
  if (!first) return null;
  const label = t("folders.moveVms");
  const subject = things.length === 1 ? nameOf(first) : t("actions.many", { number: things.length });
  const send = async ({ folder }: { folder: string | null }) => {
    await outcome.eachOfDialog(label, things, (vm) => moveVm(vm, folder));
    return null;
  };
  return (
    <Ask label={label} subject={subject} initial={{ folder: first.folder?.id ?? null }} send={send} onClose={onClose}>
      <Form.Item name="folder" label={t("folders.target")} extra={t("folders.moveEffect")}>
        <FolderSelect cluster={first.clusterId} />
      </Form.Item>
    </Ask>
  );
}

export function SetAllowed({ things: [folder], onClose }: Of<Folder>) {
  const { t } = useWords();
  const { clusters } = useLive();
  const stores = useLiveDatastores();
  const labels = useDeviceLabels(folder?.cluster.id).data;
  if (!folder) return null;
  const options = {
    networks: (clusters.find(({ id }) => id === folder.cluster.id)?.networks ?? []).map((value) => ({ value })),
    datastores: stores
      .filter(({ cluster }) => cluster.id === folder.cluster.id)
      .map(({ id, name }) => ({ value: id, label: name })),
    deviceLabels: labels?.map(({ name }) => ({ value: name })),
  };
  const initial = {
    networks: folder.allowed?.networks ?? undefined,
    datastores: folder.allowed?.datastores ?? undefined,
    deviceLabels: folder.allowed?.deviceLabels ?? undefined,
  };
  // An emptied list allows all. One that was empty already allows none, and stays so.
  const listed = (chosen?: string[], before?: string[]) => (chosen?.length || before?.length === 0 ? chosen : null);
  const send = ({ networks, datastores, deviceLabels }: typeof initial) =>
    changeFolder(folder, {
      allowed: changedOf<NonNullable<Folder["allowed"]>>(initial, {
        networks: listed(networks, initial.networks) ?? null,
        datastores: listed(datastores, initial.datastores) ?? null,
        deviceLabels: listed(deviceLabels, initial.deviceLabels) ?? null,
      }),
    });
  return (
    <Ask label={t("folders.setAllowed")} subject={folder.path} initial={initial} send={send} onClose={onClose}>
      <p className="muted folder-hint">{t("folders.allowedHint")}</p>
      {(["networks", "datastores", "deviceLabels"] as const).map((key) => (
        <Form.Item key={key} name={key} label={t(`folders.${key}`)}>
          <Select
            mode="multiple"
            options={options[key]}
            placeholder={
              initial[key]?.length === 0 ? "–" : t(key === "deviceLabels" ? "folders.allLabels" : "folders.all")
            }
          />
        </Form.Item>
      ))}
    </Ask>
  );
}

export function SetQuota({ things: [folder], onClose }: Of<Folder>) {
  const { t } = useWords();
  if (!folder) return null;
  const convert = (quota: Schemas["Quota"], how: (value: number, unit: number) => number): Schemas["Quota"] =>
    Object.fromEntries(limits.map(({ key, unit }) => [key, quota[key] == null ? null : how(quota[key], unit)]));
  const initial = convert(folder.quota, (value, unit) => value / unit);
  const send = (values: Schemas["Quota"]) =>
    changeFolder(folder, {
      quota: changedOf(
        folder.quota,
        convert(values, (value, unit) => Math.round(value * unit)),
      ),
    });
  return (
    <Ask label={t("folders.setQuota")} subject={folder.path} initial={initial} send={send} onClose={onClose}>
      <p className="muted folder-hint">{t("folders.quotaHint")}</p>
      <div className="quota-fields">
        {limits.map(({ key, unit }) => (
          <Form.Item key={key} name={key} label={t(`folders.${key}`)}>
            <InputNumber
              min={0}
              max={1_000_000}
              precision={unit === 1 ? 0 : undefined}
              suffix={unit === 1 ? undefined : "GiB"}
              placeholder={t("folders.noLimit")}
            />
          </Form.Item>
        ))}
      </div>
    </Ask>
  );
}
