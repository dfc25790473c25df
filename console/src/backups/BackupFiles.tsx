import { useQuery } from "@tanstack/react-query";
import { Alert, Breadcrumb, Button, Modal, Progress } from "antd";
import { useState } from "react";
import { apiBase, client, type Schemas, unwrap } from "../api/client";
import { useFormats } from "../i18n/format";
import { Action } from "./Action";
import { Listing, useText } from "./Listing";

type Disk = { repository: string; backup: string; disk: string };
type Props = { repository: string; backup: Schemas["VmBackup"]; subject: string };

/** The disks that may leave a backup without their VM. That of cloud-init holds its secrets. */
export const singleDisks = (backup: Schemas["VmBackup"]) =>
  backup.disks.map(({ id }) => id).filter((id) => id !== "seed");

/** A button that opens a disk of a backup, and then shows its files. */
export function BackupFiles({ repository, backup, subject }: Props) {
  const [opened, setOpened] = useState<{ disk: Disk; job: string }>();
  const disks = singleDisks(backup);
  return (
    <>
      <Action<{ disk: string }>
        word="files"
        hint="openHint"
        needs="operator"
        subject={subject}
        initial={{ disk: disks[0] ?? "" }}
        fields={[{ name: "disk", kind: disks, required: true }]}
        send={async (chosen) => {
          const disk = { repository, backup: backup.id, disk: chosen.disk };
          const answer = await client.POST(
            "/backup-repositories/{repository}/backups/{backup}/disks/{disk}/actions/open",
            { params: { path: disk } },
          );
          if (answer.data) setOpened({ disk, job: answer.data.id });
          return answer;
        }}
      />
      {opened ? (
        <Modal open width={800} title={subject} footer={null} onCancel={() => setOpened(undefined)}>
          <Opening {...opened} />
        </Modal>
      ) : null}
    </>
  );
}

function Opening({ disk, job }: { disk: Disk; job: string }) {
  const { data, error } = useQuery({
    queryKey: ["backup-job", job],
    queryFn: async () => unwrap("job", await client.GET("/backup-jobs/{job}", { params: { path: { job } } })),
    refetchInterval: ({ state }) => (state.data?.stage === "done" || state.data?.failure ? false : 1000),
  });
  if (data?.stage === "done") return <Directory disk={disk} />;
  const failure = error?.message ?? data?.failure;
  return failure ? (
    <Alert type="error" showIcon title={failure} />
  ) : (
    <Progress aria-label={disk.disk} percent={data?.percent ?? 0} status="active" />
  );
}

function Directory({ disk }: { disk: Disk }) {
  const text = useText();
  const formats = useFormats();
  const [names, setNames] = useState<string[]>([]);
  const path = `/${names.join("/")}`;
  const files = useQuery({
    queryKey: ["backup-files", disk, path],
    queryFn: async () =>
      unwrap(
        "files",
        await client.GET("/backup-repositories/{repository}/backups/{backup}/disks/{disk}/files", {
          params: { path: disk, query: { path } },
        }),
      ).items,
    retry: false,
  });
  const content = `${apiBase}/backup-repositories/${disk.repository}/backups/${disk.backup}/disks/${disk.disk}/content`;
  const link = (name: string, to: string[]) => (
    <Button type="link" size="small" style={{ padding: 0 }} onClick={() => setNames(to)}>
      {name}
    </Button>
  );
  return (
    <>
      <Breadcrumb items={[disk.disk, ...names].map((name, depth) => ({ title: link(name, names.slice(0, depth)) }))} />
      <Listing
        key={path}
        query={files}
        rowKey={(file) => file.name}
        columns={{
          name: (file) => (file.directory ? link(`${file.name}/`, [...names, file.name]) : file.name),
          size: (file) => (file.directory ? "" : formats.bytes(file.sizeBytes)),
        }}
        actions={(file) =>
          file.directory ? null : (
            <a download href={`${content}?path=${encodeURIComponent(`${path}/${file.name}`)}`}>
              {text("download")}
            </a>
          )
        }
      />
    </>
  );
}
