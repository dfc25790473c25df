import { UploadOutlined } from "@ant-design/icons";
import { useMutation } from "@tanstack/react-query";
import { Button, Progress } from "antd";
import { useRef, useState } from "react";
import { useWords } from "../common/Words";
import { uploadImage, useDirectories, useVolumesChanged } from "./volumes";

/** Sends an ISO file, or the image of a disk, to a shared directory. */
export function UploadImage() {
  const words = useWords();
  const directories = useDirectories();
  const changed = useVolumesChanged();
  const input = useRef<HTMLInputElement>(null);
  const [share, setShare] = useState(0);
  const upload = useMutation({
    mutationFn: (file: File) => uploadImage(file, directories.data?.[0]?.id ?? "", setShare),
    onSettled: changed,
  });
  const canUpload = (directories.data?.length ?? 0) > 0;
  return (
    <span className="with-glyph">
      <input
        ref={input}
        type="file"
        accept=".iso,.qcow2,.img,.raw"
        hidden
        data-testid="image-file"
        onChange={(chosen) => {
          const file = chosen.target.files?.[0];
          if (file) upload.mutate(file);
          chosen.target.value = "";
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
      {upload.error ? (
        <span className="text-fault" role="alert">
          {upload.error.message}
        </span>
      ) : null}
    </span>
  );
}
