import { useQuery } from "@tanstack/react-query";
import { Alert, Button, Flex, Modal, Table } from "antd";
import { client, type Schemas, unwrap } from "../api/client";
import { Lit } from "../common/Panel";
import { useWords } from "../common/Words";
import { useFormats } from "../i18n/format";
import { CopyDuration } from "../imports/Forecast";
import { byGroup, pathOf, type Wave } from "./waves";

/** What speaks against the cut-over of a wave, VM by VM. */
export function CheckDialog({ things, onClose }: { things: readonly Wave[]; onClose: () => void }) {
  const { t } = useWords();
  const wave = things[0] as Wave;
  // Each check signs in at the vCenter, so only a person repeats it.
  const check = useQuery({
    queryKey: ["wave-check", wave.name],
    queryFn: async () => unwrap("check", await client.POST("/waves/{wave}/preview", { params: pathOf(wave) })),
    staleTime: "static",
    gcTime: 0,
    retry: false,
  });
  return (
    <Modal
      open
      width={820}
      title={t("waves.checkTitle", { name: wave.name })}
      loading={check.isFetching}
      footer={<Button onClick={() => check.refetch()}>{t("waves.checkAgain")}</Button>}
      onCancel={onClose}
    >
      {check.error ? <Alert type="error" showIcon title={check.error.message} /> : null}
      {check.isSuccess ? <Findings check={check.data} /> : null}
    </Modal>
  );
}

function Findings({ check }: { check: Schemas["WaveCheck"] }) {
  const { t } = useWords();
  const formats = useFormats();
  return (
    <Flex vertical gap="middle">
      <Alert
        showIcon
        type={check.ready ? "success" : "error"}
        title={t(check.ready ? "waves.ready" : "waves.notReady")}
        description={check.refusal && formats.text(check.refusal.text)}
      />
      <CopyDuration estimate={check.estimate} />
      <Table
        rowKey="vm"
        size="small"
        pagination={false}
        dataSource={byGroup(check.vms)}
        columns={[
          { title: t("waves.group"), dataIndex: "group", width: 70 },
          { title: t("waves.there"), dataIndex: "vm", className: "wrap" },
          { title: t("waves.nameHere"), dataIndex: "name", className: "wrap" },
          { title: t("imports.disks"), render: (_, { sizeBytes }) => (sizeBytes ? formats.bytes(sizeBytes) : null) },
          {
            title: t("waves.finding"),
            className: "wrap",
            width: "45%",
            render: (_, { refusal, startsAtOnce, notes }) =>
              refusal ? (
                <Lit light="fault" word={t("waves.refused")} notes={[formats.text(refusal.text)]} />
              ) : (
                <Lit
                  light="ok"
                  word={t(startsAtOnce ? "waves.startsAtOnce" : "waves.startsLater")}
                  notes={(notes ?? []).map((note) => formats.text(note.text))}
                />
              ),
          },
        ]}
      />
    </Flex>
  );
}
