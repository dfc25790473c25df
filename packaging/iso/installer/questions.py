"""Asks a person for what an answer file would say."""
from __future__ import annotations

import getpass
import re
import subprocess

from answers import NAME, Refusal, Server, words
from machine import Disk


def ask(server: Server, key: str, question: str, default: str = "", needed: bool = True) -> str:
    while True:
        value = input(f"{question}{f' [{default}]' if default else ''}: ").strip() or default
        if not value and not needed:
            return ""
        try:
            server.put(key, value)
            return value
        except Refusal as wrong:
            print(f"  {wrong}")


def password_hash() -> str:
    while True:
        password = getpass.getpass("Password of root: ")
        if len(password) >= 8 and password == getpass.getpass("The same again: "):
            return subprocess.run(["openssl", "passwd", "-6", "-stdin"], input=password + "\n", check=True,
                                  stdout=subprocess.PIPE, text=True).stdout.strip()
        print("  Type the same password twice, with at least 8 characters.")


def server(disks: list[Disk], adapters: dict[str, str]) -> Server:
    while not re.fullmatch(NAME, name := input("Name of this server [server1]: ").strip().lower() or "server1"):
        print("  Use letters, digits and hyphens.")
    answers = Server(name)
    print("The first server is the manager, and each further one a host. Two servers also need a witness.")
    role = ask(answers, "role", "Role (manager, host, witness)", "manager" if name == "server1" else "host")
    print("Disks:" + "".join(f"\n  {disk}" for disk in disks))
    chosen = ask(answers, "disk", "System disk, such as /dev/sda")
    if any((chosen == disk.path or disk.is_named(chosen)) and disk.state == "data" for disk in disks):
        ask(answers, "erase", f"{chosen} has data. Destroy it (yes, no)", "no")
    print("Network adapters:" + "".join(f"\n  {link}  {mac}" for link, mac in adapters.items()))
    shared = ask(answers, "management-adapters", "Management adapters; two make a bond", next(iter(adapters), ""))
    ask(answers, "management", "Management address, such as 10.77.1.11/24")
    ask(answers, "management-vlan", "Its VLAN, if it is tagged", needed=False)
    ask(answers, "gateway", "Gateway, if there is one", needed=False)
    ask(answers, "name-server", "Name servers, if there are any", needed=False)
    ask(answers, "time-server", "Time servers, if there are any", needed=False)
    if ask(answers, "storage", "Storage address, if storage has a network of its own", needed=False):
        ask(answers, "storage-adapters", "Storage adapters", shared)
        ask(answers, "storage-vlan", "Its VLAN, if it is tagged", needed=False)
    if role != "witness":
        ask(answers, "guest-adapters", "Adapters for virtual machines, or none", shared)
    if any(key.endswith("-adapters") and len(words(value)) > 1 for key, value in answers.values.items()):
        ask(answers, "bond", "Kind of bond (active-backup, lacp)", "active-backup")
    answers.put("password-hash", password_hash())
    answers.check()
    return answers
