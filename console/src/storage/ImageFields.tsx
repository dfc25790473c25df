import { Form, Input, Select } from "antd";
import { may, placeOf, useIdentity } from "../access/identity";
import { useWords } from "../common/Words";
import { useDirectories } from "./volumes";

const longest = 128;

/** The field `displayName`: any script, with blanks. The manager derives the identifier. */
export function ImageName({ autoFocus = true }: { autoFocus?: boolean }) {
  const words = useWords();
  return (
    <Form.Item name="displayName" label={words.t("table.name")} rules={[{ required: true, whitespace: true }]}>
      <Input autoFocus={autoFocus} maxLength={longest} />
    </Form.Item>
  );
}

/** A disc is known by its ending, so its name keeps that of its file. */
export function imageName(typed: string, file: string): string {
  const name = typed.trim();
  return /\.iso$/i.test(file) && !/\.iso$/i.test(name) ? `${name}.iso` : name;
}

/** The datastores to which this person may send an image. */
export function useImageStores() {
  const who = useIdentity();
  return (useDirectories().data ?? []).filter((store) => may(who, "operator", placeOf(store)));
}

/** The field `datastore`. */
export function ImageStore() {
  const words = useWords();
  const stores = useImageStores();
  const hasClusters = new Set(stores.map(({ cluster }) => cluster.id)).size > 1;
  return (
    <Form.Item name="datastore" label={words.t("volume.datastore")}>
      <Select
        options={stores.map(({ id, name, cluster }) => ({
          value: id,
          label: hasClusters ? `${name} · ${cluster.name}` : name,
        }))}
      />
    </Form.Item>
  );
}
