"""Reads the answer file: one section for each server, and [all] for what they share."""
from __future__ import annotations

import base64
import ipaddress
import json
import re
import unicodedata
from dataclasses import dataclass, field
from typing import Callable

SHARED = "all"
NETWORKS = ("management", "storage", "guest")
NAME = r"[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
MAC = r"([0-9a-fA-F]{2}[:-]){5}[0-9a-fA-F]{2}"
# Each method has its own length, so a hash that was cut off does not pass.
HASH = r"\$5\$S\$H{43}|\$6\$S\$H{86}|\$y\$H+\$H*\$H{43}|\$2b\$\d\d\$H{53}".replace(
    "S", r"(rounds=\d+\$)?[^$:\s]*").replace("H", "[./A-Za-z0-9]")

# Gives the value in the form in which it is used, or raises ValueError with the form that it must have.
Check = Callable[[str], str]


class Refusal(Exception):
    """Says what is wrong, and what to do. No disk has been changed."""


def matching(pattern: str, form: str) -> Check:
    def check(value: str) -> str:
        if not re.fullmatch(pattern, value):
            raise ValueError(form)
        return value
    return check


def host_address(value: str) -> str:
    form = "an IPv4 address with the length of its prefix, such as 10.77.1.11/24"
    try:
        address = ipaddress.IPv4Interface(value)
    except ValueError:
        raise ValueError(form) from None
    if address.ip in (address.network.network_address, address.network.broadcast_address):
        raise ValueError(form)
    return address.with_prefixlen


def addresses(value: str) -> str:
    try:
        return " ".join(str(ipaddress.IPv4Address(word)) for word in words(value))
    except ValueError:
        raise ValueError("IPv4 addresses without a prefix length, such as 10.77.1.1") from None


def public_keys(value: str) -> str:
    return "\n".join(map(public_key, re.split(r"[\s,]+(?=(?:ssh|ecdsa|sk)-\S+ +AAAA)", value)))


def public_key(value: str) -> str:
    """A key that was cut off would lock root out. Each field of a whole one has its length before it."""
    found = re.fullmatch(r"(?:ssh|ecdsa|sk)-\S+ +(AAAA[A-Za-z0-9+/]+=*)( .*)?", value)
    rest = base64.b64decode(found[1]) if found and len(found[1]) % 4 == 0 else b""
    fields = 0
    while rest and len(rest) >= (end := 4 + int.from_bytes(rest[:4], "big")):
        rest, fields = rest[end:], fields + 1
    if rest or fields < 2:
        raise ValueError("the whole line of a public ssh key")
    return value


def number(least: int, most: int) -> Check:
    def check(value: str) -> str:
        if not re.fullmatch(r"[0-9]{1,5}", value) or not least <= int(value) <= most:
            raise ValueError(f"a number from {least} to {most}")
        return str(int(value))
    return check


def words(value: str) -> list[str]:
    return [word for word in re.split(r"[\s,]+", value) if word]


ADAPTERS = matching(r"\w[\w.:\s,-]*", "names or MAC addresses of network adapters")
CHECKS: dict[str, Check] = {
    "serial": matching(r".+", "the server's serial number"),
    "role": matching(r"manager|host|witness", "manager, host or witness"),
    "disk": matching(r".+", "the serial number of the system disk"),
    "erase": matching(r"yes|no", "yes or no"),
    "password-hash": matching(HASH, "all that 'openssl passwd -6' prints"),
    "ssh-key": public_keys,
    "management": host_address,
    "storage": host_address,
    "gateway": addresses,
    "name-server": addresses,
    "time-server": matching(r"[\w.-]+([\s,]+[\w.-]+)*", "names or addresses of time servers"),
    "bond": matching(r"active-backup|lacp", "active-backup or lacp"),
    "management-vlan": number(1, 4094),
    "storage-vlan": number(1, 4094),
    "storage-mtu": number(1280, 9216),
    "management-adapters": ADAPTERS,
    "storage-adapters": ADAPTERS,
    "guest-adapters": ADAPTERS,
}


@dataclass
class Server:
    """The answers for one server. A line of 0 means that a person has typed them."""

    name: str
    line: int = 0
    values: dict[str, str] = field(default_factory=dict)
    lines: dict[str, int] = field(default_factory=dict)

    def get(self, key: str, default: str = "") -> str:
        return self.values.get(key, default)

    def refuse(self, key: str, reason: str) -> Refusal:
        line = self.lines.get(key, self.line)
        return Refusal(f"line {line}: {reason}" if line else reason)

    def put(self, key: str, value: str, line: int = 0) -> None:
        if key not in CHECKS:
            raise Refusal(f"line {line}: there is no key '{key}'. Choose from: {', '.join(CHECKS)}")
        if "\ufffd" in value:
            raise Refusal(f"line {line}: {key} has a character that is no UTF-8. Save the file as UTF-8")
        if line and key == "ssh-key":
            value = f"{self.get(key)} {value}".replace("\n", " ").strip()
        elif line and key in self.values:
            raise Refusal(f"line {line}: '{key}' stands in line {self.lines[key]} already. "
                          "Remove one of them, or begin the next server with its [NAME]")
        if key in ("role", "erase", "bond") or (key == "guest-adapters" and value.lower() == "none"):
            value = value.lower()
        self.lines[key] = line
        try:
            self.values[key] = CHECKS[key](value)
        except ValueError as form:
            shown = "wrong" if key == "password-hash" else f"'{value}'"
            raise self.refuse(key, f"{key} is {shown}, but must be {form}") from None

    def check(self) -> None:
        for key in ("disk", "management", "management-adapters"):
            if key not in self.values:
                raise self.refuse("", f"{self.name} has no '{key}'. Add it")
        if not self.get("password-hash") and not self.get("ssh-key"):
            raise self.refuse("", f"nobody could log in to {self.name}. Add password-hash or ssh-key")
        management = ipaddress.IPv4Interface(self.values["management"])
        subnet = management.network
        gateways = [ipaddress.IPv4Address(word) for word in words(self.get("gateway"))]
        if self.get("gateway") and (len(gateways) != 1 or gateways[0] == management.ip
                                    or not subnet.network_address < gateways[0] < subnet.broadcast_address):
            raise self.refuse("gateway", f"the gateway must be one address in {subnet}, and not that of {self.name}")
        if self.get("storage") and ipaddress.IPv4Interface(self.values["storage"]).network.overlaps(subnet):
            raise self.refuse("storage", f"storage overlaps the management network {subnet}. Correct one of them")


def decode(content: bytes) -> str:
    """Windows' editors add a byte order mark, or write UTF-16. Only comments can have other letters than ASCII."""
    return content.decode(json.detect_encoding(content), "replace")


def without_comment(line: str) -> str:
    """Web pages leave invisible characters in what is copied from them. Windows separates addresses by semicolons."""
    text = "".join(each for each in line.replace("\xa0", " ") if unicodedata.category(each) != "Cf")
    if re.match(r"\s*(name|time)-server\s*=", text, re.IGNORECASE):
        text = re.sub(r";(?=\s*\d+(\.\d+){3}\s*($|[;,#]))", " ", text)
    return re.sub(r"(^|\s)[#;].*", "", text).strip()


def read(content: bytes) -> list[Server]:
    """Checks the whole file, so that a mistake shows on the first server."""
    sections: dict[str, Server] = {}
    section = None
    for line, raw in enumerate(re.split(r"\r\n|\r|\n", decode(content)), 1):
        text = without_comment(raw)
        if heading := re.fullmatch(r"\[\s*(.*?)\s*]", text):
            name = heading[1].lower()
            if not re.fullmatch(NAME, name):
                raise Refusal(f"line {line}: '{heading[1]}' is no host name. "
                              "Use letters, digits and hyphens, and leave the domain out")
            if name in sections:
                raise Refusal(f"line {line}: [{name}] stands in line {sections[name].line} already. Rename one")
            section = sections[name] = Server(name, line)
        elif text and (section is None or "=" not in text):
            raise Refusal(f"line {line}: write [SERVER] or [{SHARED}], and below it lines of the form KEY = VALUE")
        elif text and section is not None:
            key, value = text.split("=", 1)
            section.put(key.strip().lower(), re.sub("[\"'\u2018\u2019\u201c\u201d]", "", value).strip(), line)
    shared = sections.pop(SHARED, Server(SHARED))
    servers = [Server(own.name, own.line, shared.values | own.values, shared.lines | own.lines)
               for own in sections.values()]
    if not servers:
        raise Refusal("line 1: the file names no server. Add a section such as [server1]")
    for server in servers:
        if not server.get("serial"):
            raise server.refuse("", f"{server.name} has no 'serial'. Add it")
        if server.get("disk").startswith("/dev/"):
            raise server.refuse("disk", "the name of a disk can change at each boot. Give its serial number")
        server.check()
    require_different(servers)
    return servers


def require_different(servers: list[Server]) -> None:
    seen: dict[tuple[str, str], str] = {}
    for server in servers:
        for key in ("serial", "management", "storage"):
            value = server.get(key).lower() if key == "serial" else server.get(key).split("/")[0]
            first = seen.setdefault((key, value), server.name)
            if value and first != server.name:
                raise server.refuse(key, f"{server.name} has the same {key} as {first}. Give each its own")


def choose(servers: list[Server], serial: str) -> Server:
    for server in servers:
        if server.get("serial").lower() == serial.lower():
            return server
    raise Refusal(f"no section has this server's serial number. Add one with: serial = {serial}")
