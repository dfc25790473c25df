import { Button, Flex, Form, Input, Select, Tag, Typography } from "antd";
import { useState } from "react";
import { useMay } from "../access/identity";
import { ClusterLink, DatastoreLink, FolderLink, HostLink, NetworkLink } from "../common/links";
import { Lines, Panel } from "../common/Panel";
import { StatusGlyph } from "../common/StatusGlyph";
import { useWords } from "../common/Words";
import { useFormats } from "../i18n/format";
import type { Vm } from "../model/types";
import { ScreenPicture } from "../screen/ScreenPicture";
import { VmRecovery } from "../sites/Glance";
import { firmwares } from "./firmwares";
import { systemOf, useGuest } from "./guest";
import { IfSeen } from "./IfSeen";
import { mayDescribe, mayUse } from "./rights";
import { Use } from "./Use";
import { changeVm, type VmDetail } from "./useVmDetail";
import { type DialogProps, VmDialog } from "./VmDialog";
import { VmState } from "./VmState";

interface Props {
  vm: Vm;
  detail: VmDetail;
}

export function Summary({ vm, detail }: Props) {
  const words = useWords();
  return (
    <div className="stack">
      <div className={mayUse(vm) ? "vm-top" : undefined}>
        {mayUse(vm) ? <ScreenPicture vm={vm} /> : null}
        <Panel title={words.t("vmPage.general")}>
          <General vm={vm} detail={detail} />
        </Panel>
      </div>
      <div className="panels">
        <Panel title={words.t("vmPage.resources")}>
          <Resources vm={vm} detail={detail} />
        </Panel>
        <Notes vm={vm} detail={detail} />
      </div>
    </div>
  );
}

function General({ vm, detail }: Props) {
  const words = useWords();
  const formats = useFormats();
  const guest = useGuest(detail);
  const addresses = (guest?.addresses ?? detail.addresses ?? []).map((address) => (
    <Typography.Text key={address} copyable>
      {address}
    </Typography.Text>
  ));
  const unknown = <span className="muted">{words.t(vm.state === "running" ? "vmPage.noAgent" : "table.none")}</span>;
  // Only the answer about one VM has the start of a guest that is older than the manager's process.
  const since = detail.since ? Date.parse(detail.since) : vm.since;
  const state = (
    <div className="link-list">
      <VmState vm={vm} />
      {since ? <span className="muted">{words.t("vmPage.since", { time: formats.dateTime(since) })}</span> : null}
    </div>
  );
  const protection = (
    <div className="vm-said">
      <StatusGlyph light={vm.isProtected ? "ok" : vm.isWanted ? "degraded" : "unknown"} />
      <span>{formats.text(vm.protection) || words.t(vm.isProtected ? "vm.protected" : "vm.unprotected")}</span>
    </div>
  );
  const seesCluster = useMay("viewer", { cluster: vm.clusterName });
  const host = detail.host && (seesCluster ? <HostLink host={detail.host} /> : detail.host.name);
  const cluster = seesCluster ? <ClusterLink cluster={detail.cluster} /> : detail.cluster.name;
  const folder = detail.folder && <FolderLink folder={detail.folder}>{detail.folder.path}</FolderLink>;
  return (
    <Lines
      lines={[
        [words.t("table.state"), state],
        [words.t("table.host"), host || words.t("table.none")],
        [words.t("cluster.choose"), cluster],
        [words.t("vmPage.folder"), folder],
        [
          words.t("vmPage.addresses"),
          addresses.length ? (
            <div key="addresses" className="link-list">
              {addresses}
            </div>
          ) : (
            unknown
          ),
        ],
        ...(guest?.hostName ? [[words.t("vmPage.hostName"), guest.hostName] as const] : []),
        [words.t("vmPage.system"), guest?.system || systemOf(detail) || unknown],
        ...(detail.template
          ? [[words.t("templates.kind"), `${detail.template.name} ${detail.template.version}`] as const]
          : []),
        ...(detail.createdAt
          ? [[words.t("templates.created"), formats.dateTime(Date.parse(detail.createdAt))] as const]
          : []),
        [words.t("table.protection"), protection],
        [words.t("page.recovery"), <VmRecovery key="recovery" vm={vm} />],
      ]}
    />
  );
}

function Resources({ detail }: Props) {
  const words = useWords();
  const formats = useFormats();
  const disks = detail.disks.map((disk) => (
    <div key={disk.id} className="link-list">
      <span>{formats.bytes(disk.sizeBytes)}</span>
      <div>
        <IfSeen cluster={detail.cluster.name} name={disk.datastore.name}>
          <DatastoreLink datastore={disk.datastore} />
        </IfSeen>
      </div>
    </div>
  ));
  const cards = detail.nics.map((nic) => (
    <div key={nic.mac} className="link-list">
      <div>
        <IfSeen cluster={detail.cluster.name} name={nic.network}>
          <NetworkLink name={nic.network} cluster={detail.cluster.name} />
        </IfSeen>
      </div>
      <span className="muted">{nic.mac}</span>
      {nic.connected === false ? <span>{words.t("devices.disconnected")}</span> : null}
    </div>
  ));
  return (
    <Lines
      lines={[
        [words.t("table.cpu"), <Use key="cpu" vm={detail} of="cpuCores" />],
        [words.t("table.memory"), <Use key="memory" vm={detail} of="memoryBytes" />],
        [words.t("table.disks"), disks.length ? disks : words.t("table.none")],
        [words.t("page.encryption"), words.t(`encryption.${detail.encryption ?? "none"}`)],
        [words.t("vmHardware.cards"), cards.length ? cards : words.t("table.none")],
        [words.t("hostPage.architecture"), detail.hardware?.machine === "virt" ? "aarch64" : "x86_64"],
        [words.t("newVm.firmware"), firmwares.find(({ value }) => value === detail.hardware?.firmware)?.label],
      ]}
    />
  );
}

function Notes({ vm, detail }: Props) {
  const words = useWords();
  const [isOpen, setOpen] = useState(false);
  const edit = (
    <Button size="small" onClick={() => setOpen(true)}>
      {words.t("vmPage.edit")}
    </Button>
  );
  return (
    <Panel title={words.t("vmPage.notesAndTags")} extra={mayDescribe(vm) ? edit : null}>
      <Lines
        lines={[
          [
            words.t("vmCard.tags"),
            detail.tags?.length ? (
              <Flex key="tags" gap="small" wrap>
                {detail.tags.map((tag) => (
                  <Tag key={tag}>{tag}</Tag>
                ))}
              </Flex>
            ) : null,
          ],
          [words.t("vmCard.contact"), detail.contact],
          [
            words.t("vmCard.notes"),
            detail.notes && (
              <span key="notes" className="vm-text">
                {detail.notes}
              </span>
            ),
          ],
        ]}
      />
      {isOpen ? <NotesDialog things={[detail]} onClose={() => setOpen(false)} /> : null}
    </Panel>
  );
}

export function NotesDialog(props: DialogProps<VmDetail>) {
  const words = useWords();
  const [{ tags = [], contact, notes }] = useState<Partial<VmDetail>>(props.things[0] ?? {});
  // Single tags are sent, so one that somebody else has added meanwhile stays.
  const tagChange = (typed: string[]) => ({
    addTags: typed.filter((tag) => !tags.includes(tag)),
    removeTags: tags.filter((tag) => !typed.includes(tag)),
  });
  return (
    <VmDialog<VmDetail, Pick<VmDetail, "tags" | "contact" | "notes">>
      {...props}
      label={words.t("vmPage.notesAndTags")}
      okText={words.t("vmCard.save")}
      initial={{ tags, contact, notes }}
      send={(vm, _, { tags: typed, ...texts }) => changeVm(vm.id, { ...texts, ...(typed && tagChange(typed)) })}
    >
      <Form.Item name="tags" label={words.t("vmCard.tags")}>
        <Select mode="tags" open={false} tokenSeparators={[",", "，", " "]} />
      </Form.Item>
      <Form.Item name="contact" label={words.t("vmCard.contact")}>
        <Input maxLength={200} />
      </Form.Item>
      <Form.Item name="notes" label={words.t("vmCard.notes")}>
        <Input.TextArea rows={5} maxLength={4000} />
      </Form.Item>
    </VmDialog>
  );
}
