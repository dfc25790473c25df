import { Card, Flex, Progress, Typography } from "antd";
import type { Schemas } from "../api/client";
import { StatusGlyph } from "../common/StatusGlyph";
import { useWords } from "../common/Words";
import { useFormats } from "../i18n/format";

type Status = Schemas["CephStatus"];

/** The Ceph cluster under a datastore: its hosts with their disks, and how many replicas are in place. */
export function CephReplicas({ store }: { store: Schemas["Datastore"] }) {
  const words = useWords();
  const status = store.cephStatus;
  const light = status?.health ?? "unknown";
  return (
    <Card
      size="small"
      style={{ marginTop: 16 }}
      title={words.t("datastores.cephOf", { name: store.name })}
      extra={
        <span className="with-glyph">
          <StatusGlyph light={light} />
          {words.t(`light.${light}`)}
        </span>
      }
    >
      {status ? <Replicas status={status} store={store.name} /> : words.t("datastores.cephUnknown")}
    </Card>
  );
}

function Replicas({ status, store }: { status: Status; store: string }) {
  const words = useWords();
  const formats = useFormats();
  const hosts = [...new Set(status.osds.map((osd) => osd.host))].sort();
  const inPlace = words.t("datastores.inPlace");
  return (
    <Flex vertical gap="small">
      <span>{words.t("datastores.replicas", { replicas: status.replicas, least: status.minReplicas })}</span>
      {status.stretch ? <span>{words.t(`datastores.stretch.${status.stretch}`)}</span> : null}
      {status.witness ? <span>{words.t(`datastores.witness.${status.witness}`)}</span> : null}
      <Flex wrap gap="small">
        {hosts.map((host) => (
          <Card key={host} size="small" type="inner" title={host} style={{ minWidth: 160, maxWidth: 360 }}>
            <Flex vertical gap="small">
              {status.osds
                .filter((osd) => osd.host === host)
                .map((osd) => (
                  <Disk key={osd.id} osd={osd} store={store} />
                ))}
            </Flex>
          </Card>
        ))}
      </Flex>
      {status.degradedShare > 0 ? (
        <div style={{ maxWidth: 496 }}>
          {inPlace}
          <Progress aria-label={inPlace} percent={Math.floor(100 * (1 - status.degradedShare))} />
          {status.recoveryBytesPerSecond > 0
            ? words.t("datastores.recovery", { rate: formats.bytes(status.recoveryBytesPerSecond) })
            : null}
        </div>
      ) : null}
      {status.reasons.map((reason) => (
        <Typography.Text key={reason} lang="en">
          {reason}
        </Typography.Text>
      ))}
    </Flex>
  );
}

function Disk({ osd, store }: { osd: Status["osds"][number]; store: string }) {
  const words = useWords();
  const formats = useFormats();
  const lightWhenUp = osd.health === "failing" ? "degraded" : "ok";
  return (
    <Flex vertical>
      <span className="with-glyph">
        <StatusGlyph light={osd.up ? lightWhenUp : "fault"} />
        {words.t(osd.up ? "datastores.osdUp" : "datastores.osdDown", { id: osd.id })}
      </span>
      <Typography.Text type="secondary">{[osd.device, osd.serial].filter(Boolean).join(" · ")}</Typography.Text>
      {osd.usedBytes !== undefined && osd.sizeBytes ? (
        <span>
          {words.t("datastores.osdUse", { used: formats.bytes(osd.usedBytes), size: formats.bytes(osd.sizeBytes) })}
        </span>
      ) : null}
      {osd.health ? <span>{words.t(`datastores.osdHealth.${osd.health}`)}</span> : null}
      {osd.health === "failed" ? (
        <Typography.Text code>{`holdfast datastore replace ${store} --osd ${osd.id} --disk DEVICE`}</Typography.Text>
      ) : null}
    </Flex>
  );
}
