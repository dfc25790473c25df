import { UploadOutlined } from "@ant-design/icons";
import { useMutation } from "@tanstack/react-query";
import { Alert, Button, Form, Input, Modal, Progress } from "antd";
import { useRef, useState } from "react";
import { SubmitOnEnter } from "../common/SubmitOnEnter";
import { useWords } from "../common/Words";
import { ImageName, ImageStore, imageName, useImageStores } from "./ImageFields";
import { uploadImage, useVolumesChanged } from "./volumes";

/** Sends an ISO file, or the image of a disk, to a shared directory. */
export function UploadImage({ datastore }: { datastore?: string }) {
  const words = useWords();
  const stores = useImageStores();
  const target = datastore ?? stores[0]?.id;
  const changed = useVolumesChanged();
  const input = useRef<HTMLInputElement>(null);
  const [share, setShare] = useState(0);
  const [chosen, setChosen] = useState<File>();
  const upload = useMutation({
    mutationFn: ({ file, ...typed }: { file: File } & Typed) => {
      setChosen(undefined);
      setShare(0);
      return uploadImage(file, typed, typed.datastore ?? target ?? "", setShare);
    },
    // Its task tells of a success. After a failure the dialog comes back, with the reason.
    onError: (_, { file }) => setChosen(file),
    onSettled: changed,
  });
  const canUpload = target !== undefined;
  return (
    <span className="with-glyph">
      <input
        ref={input}
        type="file"
        accept=".iso,.qcow2,.img,.raw,.vmdk,.vhdx,.vhd,.vdi,.gz,.xz,.bz2,.zst,.tar"
        hidden
        data-testid="image-file"
        onChange={(event) => {
          upload.reset();
          setChosen(event.target.files?.[0]);
          event.target.value = "";
        }}
      />
      <Button
        icon={<UploadOutlined />}
        loading={upload.isPending}
        disabled={!canUpload}
        title={canUpload ? undefined : words.t("volume.noDirectory")}
        onClick={() => input.current?.click()}
      >
        {words.t("volume.upload")}
      </Button>
      {upload.isPending ? (
        <Progress aria-label={words.t("volume.upload")} type="circle" size={28} percent={Math.round(share * 100)} />
      ) : null}
      {chosen ? (
        <NameDialog
          file={chosen}
          proposal={upload.variables ?? { displayName: chosen.name, datastore: target }}
          asksStore={!datastore}
          error={upload.error}
          onName={(typed) =>
            upload.mutate({ ...typed, displayName: imageName(typed.displayName, chosen.name), file: chosen })
          }
          onClose={() => setChosen(undefined)}
        />
      ) : null}
    </span>
  );
}

interface Typed {
  displayName: string;
  datastore?: string;
  checksum?: string;
}

interface NameProps {
  file: File;
  proposal: Typed;
  asksStore: boolean;
  error: Error | null;
  onName: (typed: Typed) => void;
  onClose: () => void;
}

function NameDialog({ file, proposal, asksStore, error, onName, onClose }: NameProps) {
  const words = useWords();
  const [form] = Form.useForm<Typed>();
  return (
    <Modal
      open
      title={words.t("volume.upload")}
      okText={words.t("volume.uploadBegin")}
      onOk={form.submit}
      onCancel={onClose}
    >
      <p style={{ marginBottom: 16, overflowWrap: "anywhere" }}>{file.name}</p>
      <Form form={form} name="upload" layout="vertical" initialValues={proposal} onFinish={onName}>
        <ImageName />
        {asksStore ? <ImageStore /> : null}
        <Form.Item name="checksum" label={words.t("volume.checksum")}>
          <Input />
        </Form.Item>
        <SubmitOnEnter />
      </Form>
      {error ? <Alert type="error" showIcon title={error.message} /> : null}
    </Modal>
  );
}
