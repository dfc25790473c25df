"""Writes the system to its disk, and gives it an identity of its own."""
from __future__ import annotations

import json
import subprocess
import uuid
from pathlib import Path
from typing import Callable

from answers import Refusal, Server, words
from machine import HERE, INSTALLED, Disk, ask

IMAGE = Path("/run/medium/system.squashfs")
TARGET = Path("/target")
NEXT = {
    "manager": 'Log in as root, and type "holdfast account link admin" for the web console, or "holdfast setup" to add'
               " servers.",
    "host": 'Log in as root, and type the "holdfast join" command that "holdfast setup" prints on the first server.',
    "witness": 'This is the witness of two servers. Go on there with "holdfast help small-clusters".',
}


def run(*command: str, text: str = "") -> None:
    subprocess.run(command, check=True, input=text, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True)


def inside(*command: str, text: str = "") -> None:
    run("chroot", str(TARGET), *command, text=text)


def write(path: str, text: str, mode: int = 0o644) -> None:
    file = TARGET / path
    file.parent.mkdir(parents=True, exist_ok=True)
    file.unlink(missing_ok=True)
    file.write_text(text)
    file.chmod(mode)


def check_medium() -> None:
    with IMAGE.open("rb") as image:
        read = subprocess.run(["cksum"], stdin=image, stdout=subprocess.PIPE, text=True).stdout
    if read != IMAGE.with_suffix(".cksum").read_text():
        raise Refusal("the ISO is damaged, or can't be read. Copy it again")


def partition(disk: Disk) -> tuple[str, str]:
    run("sfdisk", "--wipe", "always", "--wipe-partitions", "always", disk.path, text="label: gpt\n,512M,U\n,,L\n")
    run("udevadm", "settle")
    table = json.loads(ask("sfdisk", "--json", disk.path))["partitiontable"]
    boot, root = (part["node"] for part in table["partitions"])
    run("mkfs.vfat", "-F", "32", boot)
    run("mkfs.ext4", "-q", "-F", root)
    return boot, root


def unpack(boot: str, root: str) -> None:
    TARGET.mkdir(exist_ok=True)
    run("mount", "-t", "ext4", root, str(TARGET))
    subprocess.run(["unsquashfs", "-quiet", "-force", "-dest", str(TARGET), str(IMAGE)], check=True)
    run("mount", "--mkdir", "-t", "vfat", boot, str(TARGET / "boot/efi"))
    for folder in ("dev", "proc", "sys"):
        run("mount", "--rbind", "--make-rslave", f"/{folder}", str(TARGET / folder))
    write("etc/fstab", "".join(
        f"UUID={ask('blkid', '--probe', '--match-tag', 'UUID', '--output', 'value', device)} {rest}\n"
        for device, rest in ((root, "/ ext4 errors=remount-ro 0 1"), (boot, "/boot/efi vfat umask=0077 0 2"))))


def configure(server: Server, networks: dict[str, str]) -> None:
    role = server.get("role", "host")
    address = server.get("management").split("/")[0]
    write("etc/machine-id", uuid.uuid4().hex + "\n", 0o444)
    write("etc/hostname", server.name + "\n")
    write("etc/hosts", f"127.0.0.1 localhost\n::1 localhost\n{address} {server.name}\n")
    write("etc/resolv.conf", "".join(f"nameserver {each}\n" for each in words(server.get("name-server"))))
    write("etc/systemd/timesyncd.conf.d/holdfast.conf", f"[Time]\nNTP={' '.join(words(server.get('time-server')))}\n")
    write("etc/issue.d/holdfast.issue", f"Holdfast on {server.name}, at {address}\n{NEXT[role]}\n\n")
    for name, text in networks.items():
        write(f"etc/systemd/network/{name}", text)
    inside("sed", "-i", f"s/^manager.id=.*/manager.id={server.name}/", "/etc/holdfast/manager.properties")
    inside("ssh-keygen", "-A")
    inside("install", "-d", "-m", "700", "/root/.ssh")
    inside("ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-C", f"root@{server.name}", "-f", "/root/.ssh/id_ed25519")
    if server.get("ssh-key"):
        write("root/.ssh/authorized_keys", server.get("ssh-key") + "\n", 0o600)
    if server.get("password-hash"):
        inside("chpasswd", "--encrypted", text=f"root:{server.get('password-hash')}\n")
    if role == "manager":
        inside("dpkg", "--install", str(HERE / "holdfast-manager.deb"))
        write("etc/holdfast-first-boot", f"holdfast setup --yes --address {address}\n")
    elif role == "witness":
        write("etc/holdfast-first-boot", "holdfast-packages add ceph\n")


def make_bootable(root: str) -> None:
    # Some firmware forgets its boot entries, and then looks only for the loader of removable media.
    inside("debconf-set-selections", text="grub-efi-amd64 grub2/force_efi_extra_removable boolean true\n")
    inside("grub-install", "--target=x86_64-efi", "--uefi-secure-boot", "--force-extra-removable")
    inside("update-grub")
    run("umount", "--recursive", str(TARGET))
    # The label comes last, so an interrupted installation does not count as one.
    run("e2label", root, INSTALLED)
    run("sync")


def install(server: Server, disk: Disk, networks: dict[str, str], say: Callable[[str], None]) -> None:
    say(f"2/5 Formatting {disk}")
    boot, root = partition(disk)
    say("3/5 Copying the system")
    unpack(boot, root)
    say(f"4/5 Setting up {server.name}")
    configure(server, networks)
    say("5/5 Installing the boot loader")
    make_bootable(root)
