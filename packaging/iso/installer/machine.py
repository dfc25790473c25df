"""Looks at the server, and changes nothing."""
from __future__ import annotations

import json
import subprocess
from dataclasses import dataclass
from pathlib import Path

from answers import Refusal, Server

HERE = Path(__file__).resolve().parent
INSTALLED = "holdfast-root"
ANSWERS = "HF-ANSWERS"
LEAST_GIB = 32


@dataclass(frozen=True)
class Disk:
    """state is as disk_state of ceph-host.sh says it. labels are those of its file systems."""

    path: str
    serial: str
    model: str
    size: int
    state: str
    labels: tuple[str, ...]
    wwn: str = ""

    def is_named(self, name: str) -> bool:
        """All logical drives of some RAID controllers have one serial number, and differ only in their WWN."""
        return name.lower() in (self.serial.lower(), self.wwn.lower())

    def __str__(self) -> str:
        holds = {"empty": "empty", "data": "has data"}.get(self.state, "can't be used")
        names = f"serial {self.serial or 'unknown'}" + (f"  WWN {self.wwn}" if self.wwn else "")
        return f"{self.path}  {self.size >> 30} GiB  {self.model}  {names}  {holds}"


def ask(*command: str) -> str:
    return subprocess.run(command, check=True, stdout=subprocess.PIPE, text=True).stdout.strip()


def disks() -> list[Disk]:
    columns = "PATH,TYPE,SERIAL,MODEL,SIZE,LABEL,WWN"
    listed = json.loads(ask("lsblk", "--json", "--tree", "--bytes", "--output", columns))
    return [Disk(disk["path"], (disk["serial"] or "").strip(), (disk["model"] or "").strip(), disk["size"],
                 ask("sh", "-c", '. "$0"; disk_state "$1"', str(HERE / "ceph-host.sh"), disk["path"]),
                 tuple(part["label"] for part in [disk, *disk.get("children", [])] if part["label"]),
                 disk["wwn"] or "")
            for disk in listed["blockdevices"] if disk["type"] == "disk" and disk["size"]]


def adapters() -> dict[str, str]:
    """The MAC address of each adapter by its name, or that name where the address is new at each boot."""
    return {link.name: link.name if (link / "addr_assign_type").read_text().strip() == "1"
            else (link / "address").read_text().strip()
            for link in sorted(Path("/sys/class/net").iterdir()) if (link / "device").exists()}


def serial() -> str:
    return Path("/sys/class/dmi/id/product_serial").read_text().strip()


def answer_file() -> bytes | None:
    """None: there is no volume with the label."""
    listed = json.loads(ask("lsblk", "--json", "--list", "--paths", "--output", "NAME,PKNAME,LABEL"))["blockdevices"]
    parents = {each["name"]: each["pkname"] for each in listed if (each["label"] or "").upper() == ANSWERS}
    # Some tools give a volume a partition that covers all of it.
    volumes = [name for name, parent in parents.items() if parent not in parents]
    if not volumes:
        return None
    if len(volumes) > 1:
        raise Refusal(f"{len(volumes)} volumes have the label {ANSWERS}. Remove all but one")
    folder = Path("/run/holdfast-answers")
    folder.mkdir(exist_ok=True)
    # On a read-only loop device, no file system can replay its journal.
    ask("mount", "-o", "ro,loop", volumes[0], str(folder))
    try:
        # Windows hides a second ending.
        for file in folder.iterdir():
            if file.name.lower() in ("answers.ini", "answers.ini.txt"):
                return file.read_bytes()
        raise Refusal(f"the volume {ANSWERS} has no file answers.ini. Put it into its top folder")
    finally:
        ask("umount", str(folder))


def system_disk(server: Server, found: list[Disk]) -> Disk:
    """Only the one disk that is named, and with data on it only if it may be erased."""
    name = server.get("disk")
    named = [disk for disk in found if disk.is_named(name) or (not server.line and name == disk.path)]
    if len(named) != 1:
        listed = "".join(f"\n  {disk}" for disk in found)
        raise server.refuse("disk", f"{len(named)} disks have the serial number '{name}'. "
                                    f"Name one of these by its serial number or WWN:{listed}")
    disk = named[0]
    if disk.state not in ("empty", "data") or disk.size < LEAST_GIB << 30 or ANSWERS in map(str.upper, disk.labels):
        raise server.refuse("disk", f"{disk.path} is in use, not local, or below {LEAST_GIB} GiB. Name another")
    if disk.state == "data" and server.get("erase") != "yes":
        raise server.refuse("disk", f"{disk.path} has data. Name another disk, or destroy that data with: erase = yes")
    for other in found:
        # An answer file may have been forgotten, so it never overwrites an installation.
        if INSTALLED in other.labels and (server.line or other != disk):
            raise Refusal(f"Holdfast is installed on {other.path} already. Remove the ISO, and reboot. To install"
                          " anew, remove the answer file, and choose that disk")
    return disk
