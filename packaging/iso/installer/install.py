#!/usr/bin/env python3
"""Installs Debian and Holdfast from the ISO. "install.py --check FILE" only checks an answer file, on any machine."""
from __future__ import annotations

import contextlib
import os
import subprocess
import sys
import time
from pathlib import Path

import answers
import machine
import network
import questions
import system


def say(text: str) -> None:
    """Also on the first serial port, which a BMC can record."""
    print(text, flush=True)
    if not Path("/sys/class/tty/console/active").read_text().split()[-1].startswith("ttyS"):
        with contextlib.suppress(OSError):
            port = os.open("/dev/ttyS0", os.O_WRONLY | os.O_NOCTTY | os.O_NONBLOCK)
            os.write(port, (text + "\n").encode())
            os.close(port)


def check(file: str) -> int:
    try:
        servers = answers.read(Path(file).read_bytes())
        for server in servers:
            network.check(server)
        print("The file is in order. It names " + ", ".join(f"{s.name} ({s.get('role', 'host')})" for s in servers))
        if sum(server.get("role") == "manager" for server in servers) > 1:
            print("Warning: each manager begins a cluster of its own. For one cluster, give only one server that role")
        return 0
    except answers.Refusal as wrong:
        print(f"{file}: {wrong}", file=sys.stderr)
    except OSError as unreadable:
        print(f"{file}: {unreadable.strerror}. Name your answer file", file=sys.stderr)
    return 2


def install() -> None:
    # A USB stick shows up some seconds after its controller.
    while time.monotonic() < 20:
        time.sleep(1)
    machine.ask("udevadm", "settle")
    content = machine.answer_file()
    disks, adapters = machine.disks(), machine.adapters()
    if content is None:
        say(f"No volume has the label {machine.ANSWERS}, so the installer asks on the console. Ctrl-C begins again.")
        server = questions.server(disks, adapters)
    else:
        server = answers.choose(answers.read(content), machine.serial())
    disk = machine.system_disk(server, disks)
    networks = network.files(server, adapters)
    if content is None and input(f"Install {server.name} on {disk}? Type yes: ").strip() != "yes":
        raise answers.Refusal("you have not typed yes")
    say("1/5 Checking the ISO")
    system.check_medium()
    # A person may have changed disks meanwhile.
    if machine.system_disk(server, machine.disks()) != disk:
        raise answers.Refusal(f"{disk.path} has changed since it was chosen")
    system.install(server, disk, networks, say)


def main() -> int:
    if len(sys.argv) == 3 and sys.argv[1] == "--check":
        return check(sys.argv[2])
    if len(sys.argv) > 1 or not system.IMAGE.exists():
        print(__doc__, file=sys.stderr)
        return 2
    say(f"Holdfast's installer. This server has the serial number '{machine.serial()}'.")
    try:
        install()
        say("Holdfast is installed. The server reboots; the ISO may stay in its drive.")
        return 0
    except answers.Refusal as wrong:
        say(f"Not installed: {wrong}\nNo disk was changed.")
    except subprocess.CalledProcessError as failed:
        say(f"The installation has failed in: {' '.join(failed.cmd)}\n{failed.stdout or ''}")
    except OSError as failed:
        say(f"The installation has failed: {failed}")
    except (KeyboardInterrupt, EOFError):
        say("The installation was interrupted.")
    subprocess.run(["umount", "--quiet", "--recursive", str(system.TARGET)], stderr=subprocess.DEVNULL)
    input("Press Enter to begin again. ")
    return 1


if __name__ == "__main__":
    sys.exit(main())
