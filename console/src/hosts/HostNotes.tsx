import { Link } from "@tanstack/react-router";
import { Alert } from "antd";
import { nameOf } from "../actions";
import { useLive } from "../api/store";
import { Sentence } from "../common/Sentence";
import { ShellLine } from "../common/ShellLine";
import { useWords } from "../common/Words";
import { useFormats } from "../i18n/format";
import type { Host } from "../model/types";
import { openFailoverOf } from "./hostActions";
import { workWord } from "./work";

const mostMoves = 8;
const commands: Record<string, string> = { reboot: "systemctl reboot", shutdown: "systemctl poweroff" };

/** What a person must know about a host before anything else: a failover, work on it, and its alarms. */
export function HostNotes({ host }: { host: Host }) {
  const words = useWords();
  const formats = useFormats();
  const alarms = useLive().alarms.filter(({ hostId }) => hostId === host.id);
  const failover = openFailoverOf(host);
  return (
    <>
      {failover ? (
        <Alert
          type="error"
          showIcon
          title={`${words.t("hostPage.failover")} ${formats.text(failover.summary)}`}
          action={
            <Link to="/failovers/$failoverId" params={{ failoverId: failover.id }}>
              {words.t("failover.details")}
            </Link>
          }
        />
      ) : null}
      {host.state === "new" ? (
        <Alert
          type="info"
          showIcon
          title={
            <>
              {words.t("hostPage.new")}
              <ShellLine line={`holdfast host enrol ${host.name} --out ${host.name}`} />
            </>
          }
        />
      ) : null}
      {host.work || host.isInMaintenance ? <Work host={host} /> : null}
      {alarms.map(({ id, severity, text }) => (
        <Alert key={id} type={severity} showIcon title={<Sentence text={text} />} />
      ))}
    </>
  );
}

function Work({ host }: { host: Host }) {
  const words = useWords();
  const formats = useFormats();
  const { work } = host;
  if (work?.returning) return <Alert role="status" type="info" showIcon title={words.t("hostWork.returning")} />;
  const command = work?.empty ? commands[work.kind] : undefined;
  const how = !work ? "closed" : work.empty ? `empty.${work.kind}` : "left";
  return (
    <Alert
      role="status"
      data-work={how}
      type={work?.empty ? "success" : "info"}
      showIcon
      title={
        <>
          <strong>{workWord(host, words)}</strong> · {words.t(`hostWork.${how}`, { number: work?.vmsLeft })}
          {command ? <ShellLine line={command} /> : null}
          {work?.moves.slice(0, mostMoves).map(({ vm, target, waiting }) => (
            <div key={vm?.id}>
              {waiting ? `${vm && nameOf(vm)}: ${formats.text(waiting.text)}` : null}
              {!waiting && target ? words.t("hostWork.moving", { vm: vm && nameOf(vm), host: target.name }) : null}
            </div>
          ))}
        </>
      }
    />
  );
}
