import type { Schemas } from "../api/client";
import { StatusGlyph } from "../common/StatusGlyph";
import { useWords } from "../common/Words";

const lights = { ok: "ok", degraded: "degraded", isolated: "fault", down: "fault" } as const;

/** Port groups on the left, the switch in the middle, and each host's cables on the right. */
export function SwitchDrawing({ shown }: { shown: Schemas["Switch"] }) {
  const words = useWords();
  return (
    <div className="net-drawing">
      <div className="net-groups">
        <h3>{words.t("networks.portGroups")}</h3>
        {shown.definition.portGroups?.map((group) => (
          <PortGroup key={group.name} group={group} vms={shown.vms[group.name] ?? []} />
        ))}
      </div>
      <div className="net-switch" />
      <div className="net-hosts">
        <h3>{words.t("networks.cabling")}</h3>
        {shown.hosts.map((host) => (
          <Host key={host.name} host={host} />
        ))}
      </div>
    </div>
  );
}

function PortGroup({ group, vms }: { group: Schemas["PortGroup"]; vms: string[] }) {
  const words = useWords();
  const access = group.vlan ? `VLAN ${group.vlan}` : words.t("networks.untagged");
  return (
    <div className="net-box">
      <strong>{group.name}</strong> · {group.trunk ? `${words.t("networks.trunk")} ${group.trunk}` : access}
      {group.antiSpoofing ? (
        <div className="muted">
          {words.t("networks.antiSpoofing")} · {words.t("networks.rules", { number: group.firewall?.length ?? 0 })}
        </div>
      ) : null}
      <details>
        <summary>{words.t("networks.vms", { number: vms.length })}</summary>
        {vms.join(", ")}
      </details>
    </div>
  );
}

function Host({ host }: { host: Schemas["SwitchHost"] }) {
  const words = useWords();
  return (
    <div className="net-box">
      <strong>{host.name}</strong> <span className="muted">{host.error || words.t(`networks.${host.state}`)}</span>
      {host.uplinks.map((card) => (
        <div key={card.name} className={`net-uplink tone-${lights[card.verdict]}`}>
          <StatusGlyph light={lights[card.verdict]} />
          <span>{card.name}</span>
          <span className="net-cable" data-active={card.active}>
            {words.t(`networks.${card.verdict !== "ok" ? card.verdict : card.active ? "active" : "standby"}`)}
            {card.speedMegabits ? ` · ${card.speedMegabits / 1000} Gbit/s` : ""}
          </span>
          <span className="net-port">{card.switchPort || words.t("networks.noLldp")}</span>
        </div>
      ))}
    </div>
  );
}
