"""Add, change and remove a network adapter of a virtual machine."""

from __future__ import annotations

from ..module_utils.manager import Json, Refusal, path
from ..module_utils.task import Task, given, run

DOCUMENTATION = r"""
module: vm_nic
short_description: Add, change and remove a network adapter of a virtual machine
author: The Holdfast authors
extends_documentation_fragment: holdfast.cluster.manager
description: It works while the VM runs. A card is known by its MAC address, or else by its network.
options:
  vm:
    description: The name or id of the VM.
    type: str
    required: true
  network: {description: The name of its network. Needed for C(present)., type: str}
  mac: {description: "Needed for a second card in one network, and to change the network of a card.", type: str}
  connected: {description: Whether the guest sees a link. It stays if this is left out., type: bool}
  state: {description: Whether the VM has the card., type: str, choices: [present, absent], default: present}
"""

EXAMPLES = r"""
- holdfast.cluster.vm_nic: {vm: db1, network: backup}
"""

RETURN = r"""
nics:
  description: Each card of the VM, as the REST API shows it.
  type: list
  returned: always
"""

OPTIONS: Json = {
    "vm": {"type": "str", "required": True},
    "network": {"type": "str"},
    "mac": {"type": "str"},
    "connected": {"type": "bool"},
    "state": {"type": "str", "choices": ["present", "absent"], "default": "present"},
}


def work(task: Task) -> Json:
    vm = task.manager.vm(task.options["vm"])
    network, mac = task.options["network"], task.options["mac"]
    field, value = ("mac", mac.lower().replace("-", ":")) if mac else ("network", network)
    cards = [nic for nic in vm["nics"] if nic[field] == value]
    wanted = given(network=network, connected=task.options["connected"])
    changes = {name: new for name, new in wanted.items() if any(card.get(name) != new for card in cards)}
    present = task.options["state"] == "present"
    if len(cards) > 1 and (changes or not present):
        raise Refusal(f"{vm['name']} has several cards in {network}. Say which one, with the option mac.")
    if present and not cards:
        task.differs(value, "absent", "present")
        task.write("POST", path("vms", vm["id"], "nics"), {**wanted, **given(mac=mac)})
    elif present and changes:
        for name, new in changes.items():
            task.differs(name, cards[0].get(name), new)
        task.write("PATCH", path("vms", vm["id"], "nics", cards[0]["mac"]), changes)
    elif not present and cards:
        if "network" in changes:
            raise Refusal(f"The card {mac} is in the network {cards[0]['network']}. Write that, or leave it out.")
        task.differs(value, "present", "absent")
        task.write("DELETE", path("vms", vm["id"], "nics", cards[0]["mac"]))
    return {"nics": task.manager.get(path("vms", vm["id"]))["nics"]}


def main() -> None:
    run(work, OPTIONS, required_one_of=[("network", "mac")], required_if=[("state", "present", ["network"])])


if __name__ == "__main__":
    main()
