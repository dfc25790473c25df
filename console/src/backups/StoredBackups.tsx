import { useQuery } from "@tanstack/react-query";
import { useNavigate } from "@tanstack/react-router";
import { Input, Select, Space, Tag } from "antd";
import { useState } from "react";
import { client, type Schemas, unwrap } from "../api/client";
import { useNetworks } from "../api/hosts";
import { useLive } from "../api/store";
import { nameProblem } from "../common/names";
import { useWords } from "../common/Words";
import { useFormats } from "../i18n/format";
import { useDirectories } from "../storage/volumes";
import { Action, type Field } from "./Action";
import { BackupFiles, singleDisks } from "./BackupFiles";
import { Listing, useText, useTime } from "./Listing";

type Backup = Schemas["VmBackup"];

const formerName = ({ vm }: Backup) => vm.displayName || vm.name;

/** The name of that time may belong to another VM by now. */
const nameOf = (backup: Backup) => backup.presentDisplayName || backup.presentName || formerName(backup);

interface Props {
  repositories: string[];
  /** Only the backups of the VM with this id. */
  vm?: string;
  /** The list is read anew when this changes. */
  version?: string;
  onJob?: () => void;
}

/** What a repository holds. A host reads it for each request, so the list does not refresh itself. */
export function StoredBackups({ repositories, vm, version, onJob }: Props) {
  const text = useText();
  const time = useTime();
  const formats = useFormats();
  const [repository, setRepository] = useState(repositories[0] ?? "");
  const [search, setSearch] = useState("");
  const backups = useQuery({
    queryKey: ["stored-backups", repository, vm, version],
    queryFn: async () =>
      unwrap(
        "backups",
        await client.GET("/backup-repositories/{repository}/backups", {
          params: { path: { repository }, query: { vm } },
        }),
      ).items,
    select: (items) =>
      items.filter((item) =>
        `${nameOf(item)} ${item.presentName || item.vm.name}`.toLowerCase().includes(search.toLowerCase()),
      ),
    placeholderData: (before, query) => (query?.queryKey[1] === repository ? before : undefined),
    staleTime: "static",
    gcTime: 0,
    retry: false,
  });
  return (
    <>
      <Space style={{ marginBottom: 16 }}>
        <Select
          aria-label={text("repository")}
          style={{ width: 200 }}
          value={repository}
          onChange={setRepository}
          options={repositories.map((value) => ({ value }))}
        />
        {vm ? null : (
          <Input aria-label={text("vm")} placeholder={text("vm")} onChange={(event) => setSearch(event.target.value)} />
        )}
      </Space>
      <Listing
        query={backups}
        rowKey={(item) => item.id}
        columns={{
          vm: (item) => (
            <>
              <strong>{nameOf(item)}</strong>
              {item.presentName && item.presentName !== item.vm.name ? (
                <div>{`${text("formerName")} ${formerName(item)}`}</div>
              ) : null}
            </>
          ),
          time: (item) => time(item.takenAt),
          kind: (item) => (
            <Space wrap size={[8, 2]}>
              {text(item.incremental ? "incremental" : "full")}
              {item.frozen ? <Tag>{text("frozen")}</Tag> : null}
              {item.verified ? null : <Tag color="warning">{text("unsigned")}</Tag>}
              {item.readBack ? <Tag color="success">{text("readBack")}</Tag> : null}
              {item.damaged ? <Tag color="error">{text("damaged")}</Tag> : null}
            </Space>
          ),
          read: (item) => formats.bytes(item.readBytes),
          policy: (item) => item.policy,
        }}
        actions={(backup) => <BackupActions repository={repository} backup={backup} onJob={onJob} />}
      />
    </>
  );
}

function BackupActions({ repository, backup, onJob }: { repository: string; backup: Backup; onJob?: () => void }) {
  const time = useTime();
  const navigate = useNavigate();
  const words = useWords();
  const clusters = useLive().clusters.map(({ name }) => name);
  const cluster: Field[] = clusters.length > 1 ? [{ name: "cluster", kind: clusters }] : [];
  const datastores = useDirectories().data?.map(({ name }) => name) ?? [];
  const networks = useNetworks();
  const params = { path: { repository, backup: backup.id } };
  const subject = `${nameOf(backup)} · ${time(backup.takenAt)}`;
  return (
    <Space>
      <Action<Schemas["RestoreRequest"]>
        word="restore"
        hint="restoreHint"
        needs="operator"
        subject={subject}
        initial={{
          name: backup.presentName ? words.t("backups.restoredName", { name: nameOf(backup) }) : nameOf(backup),
        }}
        fields={[
          { name: "name" },
          { name: "disk", kind: singleDisks(backup) },
          { name: "datastore", kind: [...new Set(datastores)] },
          { name: "network", kind: networks },
          { name: "disconnected", kind: "flag" },
          ...cluster,
          { name: "startAtOnce", kind: "flag" },
          ...(backup.verified ? [] : [{ name: "unverified", kind: "flag" } as const]),
        ]}
        send={({ name, ...rest }) => {
          const body = { ...rest, ...(name && nameProblem(name) ? { displayName: name } : { name }) };
          return client.POST("/backup-repositories/{repository}/backups/{backup}/actions/restore", { params, body });
        }}
        onDone={() => void navigate({ to: "/volumes" })}
      />
      <BackupFiles repository={repository} backup={backup} subject={subject} />
      <Action<{ cluster?: string }>
        word="test"
        hint="testHint"
        needs="operator"
        subject={subject}
        fields={cluster}
        send={(body) =>
          client.POST("/backup-repositories/{repository}/backups/{backup}/actions/test", { params, body })
        }
        onDone={onJob}
      />
      <Action
        word="delete"
        hint="deleteHint"
        needs="administrator"
        subject={subject}
        send={() => client.POST("/backup-repositories/{repository}/backups/{backup}/actions/delete", { params })}
        onDone={onJob}
      />
    </Space>
  );
}
