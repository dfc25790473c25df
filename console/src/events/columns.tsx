import { Link } from "@tanstack/react-router";
import { useHostName } from "../api/hosts";
import { store } from "../api/store";
import { useVm } from "../api/vms";
import { HostLink, VmLink } from "../common/links";
import { Sentence } from "../common/Sentence";
import { StatusGlyph } from "../common/StatusGlyph";
import { useWords } from "../common/Words";
import { useFormats } from "../i18n/format";
import { csvTime } from "../lists/csv";
import type { Column } from "../lists/useList";
import type { Light, Severity, TimelineEvent } from "../model/types";

const severityLight: Record<Severity, Light> = { info: "ok", warning: "degraded", error: "fault" };

function Names({ hostId, vmId }: { hostId: string | null; vmId: string | null }) {
  const host = useHostName(hostId);
  const vm = useVm(vmId, false);
  return (
    <>
      {host ? <HostLink host={{ name: host }} /> : null}
      {vm ? <VmLink vm={vm} /> : null}
    </>
  );
}

/** The id stands for one that the stream does not carry. */
function namesOf({ hostId, vmId }: TimelineEvent): string {
  const { hosts, vms } = store.read();
  const host = hosts.find(({ id }) => id === hostId)?.name ?? hostId;
  const vm = vms.find(({ id }) => id === vmId)?.displayName ?? vmId;
  return [host, vm].filter(Boolean).join(", ");
}

function Said({ event }: { event: TimelineEvent }) {
  const vm = useVm(event.vmId, false);
  return <Sentence text={event.text} vms={vm ? [vm] : []} />;
}

export function useColumns(isBoth: boolean): Column<TimelineEvent>[] {
  const words = useWords();
  const formats = useFormats();
  return [
    {
      title: words.t("events.time"),
      key: "at",
      csv: (event) => csvTime(event.at),
      width: 190,
      className: "num",
      render: (_, event) => <time dateTime={new Date(event.at).toISOString()}>{formats.dateTimeMillis(event.at)}</time>,
    },
    {
      title: words.t("events.severity"),
      key: "severity",
      csv: (event) => words.t(`events.${event.severity}`),
      width: 100,
      render: (_, event) => (
        <span className="with-glyph">
          {event.severity === "info" ? (
            <span className="dot-info" aria-hidden="true" />
          ) : (
            <StatusGlyph light={severityLight[event.severity]} />
          )}
          {words.t(`events.${event.severity}`)}
        </span>
      ),
    },
    {
      title: words.t("events.text"),
      key: "text",
      isFixed: true,
      csv: (event) => formats.text(event.text),
      className: "wrap",
      render: (_, event) => (
        <span>
          <Said event={event} />
          {isBoth ? <span className="cell-note">{formats.locale === "en" ? event.text.zh : event.text.en}</span> : null}
        </span>
      ),
    },
    {
      title: words.t("events.object"),
      key: "object",
      csv: namesOf,
      width: 200,
      render: (_, event) => (
        <span className="objects">
          <Names hostId={event.hostId} vmId={event.vmId} />
          {event.failoverId ? (
            <Link to="/failovers/$failoverId" params={{ failoverId: event.failoverId }}>
              {words.t("failover.details")}
            </Link>
          ) : null}
        </span>
      ),
    },
    {
      title: words.t("events.code"),
      key: "code",
      csv: (event) => event.code,
      width: 180,
      render: (_, event) => <code>{event.code}</code>,
    },
  ];
}
