"""Turns a server's answers into files of systemd-networkd."""
from __future__ import annotations

import hashlib
import re

from answers import MAC, NETWORKS, Server, words

BRIDGE = "vmbr0"
BONDS = {
    "active-backup": "Mode=active-backup\nMIIMonitorSec=20ms\n",
    "lacp": "Mode=802.3ad\nLACPTransmitRate=fast\nTransmitHashPolicy=layer3+4\nMIIMonitorSec=20ms\n",
}


def as_mac(word: str) -> str:
    return word.lower().replace("-", ":") if re.fullmatch(MAC, word) else ""


def members(server: Server, network: str, adapters: dict[str, str]) -> tuple[str, ...]:
    """The MAC addresses of a network's adapters. Without any of its own, it shares those of the management."""
    key = f"{network}-adapters"
    named = words(server.get(key) or server.get("management-adapters"))
    if network == "guest" and (named == ["none"] or server.get("role") == "witness"):
        return ()
    found = {as_mac(word) or adapters.get(word, word) for word in named}
    if missing := sorted(found - set(adapters.values())):
        known = ", ".join(f"{name} ({mac})" for name, mac in adapters.items())
        raise server.refuse(key, f"this server has no adapter {missing[0]}. It has: {known}")
    return tuple(sorted(found))


class Links:
    """The lines of each device's file, by its name. An adapter is named by its MAC address, unless that is random."""

    def __init__(self) -> None:
        self.devices: dict[str, str] = {}
        self.settings: dict[str, list[str]] = {}
        self.mtus: dict[str, int] = {}

    def device(self, name: str, kind: str, more: str) -> str:
        self.devices[name] = f"[NetDev]\nName={name}\nKind={kind}\n\n{more}"
        return name

    def add(self, link: str, *lines: str) -> None:
        self.settings.setdefault(link, []).extend(lines)

    def files(self) -> dict[str, str]:
        files = {f"50-holdfast-{name}.netdev": text for name, text in self.devices.items()}
        for link, lines in self.settings.items():
            match = f"PermanentMACAddress={link}" if ":" in link else f"Name={link}"
            addressed = any(line.startswith("Address=") for line in lines)
            # A reload would otherwise remove the virtual IP of a management pair.
            kept = ["KeepConfiguration=static"] if addressed else []
            # A distributed switch may have it as its uplink.
            kept += [] if any(line.startswith(("Bond=", "Bridge=")) for line in lines) else ["KeepMaster=yes"]
            # Ceph's daemons bind to the address, so it must not depend on the switch.
            kept += [] if any(line.startswith("Bond=") for line in lines) else ["ConfigureWithoutCarrier=yes"]
            files[f"50-holdfast-{link.replace(':', '')}.network"] = "\n".join([
                "[Match]", match, "",
                "[Link]", f"MTUBytes={self.mtus.get(link, 1500)}", f"RequiredForOnline={'yes' if addressed else 'no'}",
                "", "[Network]", "LinkLocalAddressing=no", "IPv6AcceptRA=no", *kept, *lines, ""])
        return files


def files(server: Server, adapters: dict[str, str]) -> dict[str, str]:
    """The content of each file by its name. adapters has the MAC address of each adapter by its name."""
    groups = {network: members(server, network, adapters) for network in NETWORKS
              if network == "guest" or server.get(network)}
    links = Links()
    uplinks: dict[tuple[str, ...], str] = {}
    for network, group in groups.items():
        if any(other != group and set(other) & set(group) for other in uplinks):
            raise server.refuse(f"{network}-adapters", "two networks must have the same adapters, or none in common")
        if group and group not in uplinks:
            uplinks[group] = uplink(links, group, f"bond{len(uplinks)}", server.get("bond", "active-backup"))
    if guests := groups.pop("guest"):
        links.add(links.device(BRIDGE, "bridge", "[Bridge]\nSTP=no\n"))
        links.add(uplinks[guests], f"Bridge={BRIDGE}")
    taken: set[str] = set()
    tops = {"guest": (guests, BRIDGE)} if guests else {}
    for network, group in groups.items():
        link = BRIDGE if group == guests else uplinks[group]
        if vlan := server.get(f"{network}-vlan"):
            link = links.device(network, "vlan", f"[VLAN]\nId={int(vlan)}\n")
            links.add(uplinks[group], f"VLAN={link}")
        if (place := f"{group} {int(vlan or 0)}") in taken:
            raise server.refuse(network, "storage needs storage-adapters or a storage-vlan of its own")
        taken.add(place)
        tops[network] = (group, link)
        links.add(link, f"Address={server.get(network)}")
        if network == "management" and server.get("gateway"):
            links.add(link, f"Gateway={server.get('gateway')}")
        for carrier in (link, uplinks[group], *group):
            links.mtus[carrier] = max(links.mtus.get(carrier, 0), int(server.get(f"{network}-mtu", "1500")))
    made = links.files()
    return made | {"50-holdfast.properties": source(server, made, {
        network: (group, links.mtus.get(link, 1500)) for network, (group, link) in tops.items()})}


def check(server: Server) -> None:
    """Whether its networks fit together, on a server that has each adapter that they name."""
    named = {word for network in NETWORKS for word in words(server.get(f"{network}-adapters"))}
    files(server, {word: as_mac(word) or word for word in named})


def source(server: Server, made: dict[str, str], networks: dict[str, tuple[tuple[str, ...], int]]) -> str:
    """What the files were made of. By this the agent knows that a cluster's profile may change them."""
    checksum = hashlib.sha256("".join(f"{name}\n{made[name]}" for name in sorted(made)).encode()).hexdigest()
    bonded = any(len(group) > 1 for group, _ in networks.values())
    lines = ["# Holdfast leaves the networks alone once its files here are edited.", f"checksum={checksum}",
             f"bond={server.get('bond', 'active-backup') if bonded else 'active-backup'}",
             f"gateway={server.get('gateway')}"]
    for network, (group, mtu) in networks.items():
        lines += [f"{network}.adapters={' '.join(group)}", f"{network}.vlan={int(server.get(f'{network}-vlan', '0'))}",
                  f"{network}.mtu={mtu}", f"{network}.link-mtu={mtu}", f"{network}.address={server.get(network)}"]
    return "\n".join(lines) + "\n"


def uplink(links: Links, group: tuple[str, ...], bond: str, mode: str) -> str:
    if len(group) == 1:
        return group[0]
    for adapter in group:
        links.add(adapter, f"Bond={bond}")
    return links.device(bond, "bond", "[Bond]\n" + BONDS[mode])
