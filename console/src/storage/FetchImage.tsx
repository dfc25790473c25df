import { CloudDownloadOutlined } from "@ant-design/icons";
import { Button, Form, Input } from "antd";
import { useState } from "react";
import { client, unwrap } from "../api/client";
import { FormDialog } from "../common/FormDialog";
import { useWords } from "../common/Words";
import { ImageName, ImageStore, imageName } from "./ImageFields";
import { useDirectories } from "./volumes";

interface Wanted {
  url: string;
  displayName: string;
  datastore?: string;
  checksum?: string;
}

function fileOf(url: string): string {
  const file = url.replace(/[?#].*/, "").replace(/.*\//, "");
  try {
    return decodeURIComponent(file);
  } catch {
    // It is still being typed.
    return file;
  }
}

/** Has the manager fetch an image from a web server; the list shows how far it is. */
export function FetchImage({ datastore }: { datastore?: string }) {
  const words = useWords();
  const [isOpen, setOpen] = useState(false);
  const directories = useDirectories();
  const target = datastore ?? directories.data?.[0]?.id;
  return (
    <>
      <Button icon={<CloudDownloadOutlined />} disabled={!target} onClick={() => setOpen(true)}>
        {words.t("volume.fetch")}
      </Button>
      {isOpen && target ? (
        <FetchDialog datastore={target} asksStore={!datastore} onClose={() => setOpen(false)} />
      ) : null}
    </>
  );
}

function FetchDialog({
  datastore,
  asksStore,
  onClose,
}: {
  datastore: string;
  asksStore: boolean;
  onClose: () => void;
}) {
  const words = useWords();
  const [form] = Form.useForm<Wanted>();
  const save = async (wanted: Wanted) => {
    const displayName = imageName(wanted.displayName, fileOf(wanted.url));
    unwrap("volume", await client.POST("/volumes", { body: { datastore, ...wanted, displayName, image: true } }));
    return words.t("volumeAction.fetching", { name: displayName });
  };
  return (
    <FormDialog
      title={words.t("volume.fetch")}
      okText={words.t("volume.fetchBegin")}
      form={form}
      initial={{ datastore }}
      save={save}
      onClose={onClose}
    >
      <Form.Item
        name="url"
        label={words.t("volume.url")}
        rules={[{ required: true, pattern: /^https?:\/\//i, message: words.t("volumeAction.url") }]}
      >
        <Input
          placeholder="https://…"
          onChange={({ target }) => form.setFieldValue("displayName", fileOf(target.value))}
        />
      </Form.Item>
      <ImageName autoFocus={false} />
      {asksStore ? <ImageStore /> : null}
      <Form.Item name="checksum" label={words.t("volume.checksum")}>
        <Input />
      </Form.Item>
    </FormDialog>
  );
}
