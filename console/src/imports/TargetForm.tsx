import { Button, Form, Input, Select } from "antd";
import type { ReactNode } from "react";
import { useNetworks } from "../api/hosts";
import { useLive } from "../api/store";
import { nameRules, proposeName } from "../common/names";
import { useWords } from "../common/Words";
import { EncryptedField } from "../encryption/EncryptedField";
import { useDirectories } from "../storage/volumes";
import { DriverFields, type Drivers } from "./DriverFields";

export interface Target extends Drivers {
  name: string;
  cluster: string;
  datastore: string;
  networks: string[];
  encrypted?: boolean;
}

interface Props<More> {
  source: { name: string; networks?: string[] };
  /** The name may be a display name. */
  takesAnyName?: boolean;
  offersDrivers?: boolean;
  /** Neither a SAN nor Ceph will do. */
  needsDirectory?: boolean;
  isBusy: boolean;
  onImport: (target: Target & More) => void;
  /** The fields of `More`. */
  children?: ReactNode;
}

/** Asks for the name, the datastore and the networks of an imported VM. */
export function TargetForm<More = unknown>(props: Props<More>) {
  const { source, takesAnyName, offersDrivers = true, needsDirectory, isBusy, onImport, children } = props;
  const words = useWords();
  const stores = useDirectories().data?.filter((store) => store.sharedPath || !needsDirectory);
  const [form] = Form.useForm();
  // virt-v2v works on plain copies.
  const isEncrypted = Form.useWatch("encrypted", form);
  const known = useNetworks();
  const { isKnown } = useLive();
  if (!stores || !isKnown) return null;
  const cards = (source.networks ?? []).map((name, slot) => ({ name, slot }));
  return (
    <Form<Target & More>
      form={form}
      layout="vertical"
      disabled={isBusy}
      style={{ maxWidth: 480 }}
      initialValues={{
        name: takesAnyName ? source.name : proposeName(source.name),
        datastore: stores[0]?.id,
        networks: cards.map((card) => known.find((name) => name === card.name)),
      }}
      onFinish={(values) =>
        onImport({
          ...values,
          networks: values.networks ?? [],
          cluster: stores.find((store) => store.id === values.datastore)?.cluster.name ?? "",
        })
      }
    >
      <Form.Item
        name="name"
        label={words.t("table.name")}
        rules={takesAnyName ? [{ required: true, whitespace: true, message: words.t("name.missing") }] : nameRules}
      >
        <Input />
      </Form.Item>
      <Form.Item
        name="datastore"
        label={words.t("volume.datastore")}
        rules={[{ required: true, message: words.t(needsDirectory ? "imports.noDirectory" : "volume.noDirectory") }]}
      >
        <Select options={stores.map((store) => ({ value: store.id, label: store.name }))} />
      </Form.Item>
      {cards.map(({ name, slot }) => (
        <Form.Item
          key={slot}
          name={["networks", slot]}
          label={words.t("imports.card", { name })}
          rules={[{ required: true }]}
        >
          <Select options={known.map((value) => ({ value }))} />
        </Form.Item>
      ))}
      {children}
      <EncryptedField />
      {offersDrivers && !isEncrypted ? <DriverFields /> : null}
      <Button type="primary" htmlType="submit" loading={isBusy}>
        {words.t("imports.title")}
      </Button>
    </Form>
  );
}
