"""The virtual machines of a manager as Ansible's hosts."""

from __future__ import annotations

import ipaddress
import re
from typing import Any

from ansible.errors import AnsibleParserError
from ansible.plugins.inventory import BaseInventoryPlugin, Constructable
from ansible.utils.unsafe_proxy import wrap_var

from ..module_utils.manager import Json, Manager, Refusal

DOCUMENTATION = r"""
name: vms
short_description: The virtual machines of Holdfast
author: The Holdfast authors
description:
  - The name of its file ends in C(holdfast.yml) or C(holdfast.yaml).
  - Each VM is in the group C(holdfast), and in C(cluster_NAME), C(state_STATE), C(host_NAME), C(tag_TAG) and
    C(folder_PATH). The variable C(holdfast_vm) has the VM as the REST API shows it.
  - C(ansible_host) is the first address that the guest agent names, IPv4 before IPv6.
extends_documentation_fragment: [holdfast.cluster.manager, constructed]
options:
  plugin: {description: Marks the file., type: str, required: true, choices: [holdfast.cluster.vms]}
  tag: {description: Only VMs with this tag., type: str}
  state: {description: Only VMs in this state such as C(running)., type: str}
"""

EXAMPLES = r"""
plugin: holdfast.cluster.vms
state: running
keyed_groups:
  - {key: holdfast_vm.priority, prefix: priority}
"""

CONNECTION = ("server", "token", "ca_file", "cluster", "timeout_seconds", "retry_seconds")


class InventoryModule(BaseInventoryPlugin, Constructable):
    NAME = "holdfast.cluster.vms"

    def verify_file(self, path: str) -> bool:
        return bool(super().verify_file(path)) and path.endswith(("holdfast.yml", "holdfast.yaml"))

    def parse(self, inventory: Any, loader: Any, path: str, cache: bool = True) -> None:
        super().parse(inventory, loader, path, cache)
        self._read_config_data(path)
        try:
            manager = Manager({name: self.get_option(name) for name in CONNECTION})
            vms = manager.items("vms", tag=self.get_option("tag"), state=self.get_option("state"))
        except Refusal as refusal:
            raise AnsibleParserError(str(refusal)) from None
        if len({vm["name"] for vm in vms}) < len(vms):
            raise AnsibleParserError("Two clusters have VMs of the same name. Choose one, with the option cluster.")
        for vm in sorted(vms, key=lambda each: str(each["name"])):
            self._add(vm)

    def _add(self, vm: Json) -> None:
        name = vm["name"]
        for group in groups(vm):
            self.inventory.add_host(name, self.inventory.add_group(group))
        # Guests and other people write some of these texts. None may be run as a template.
        self.inventory.set_variable(name, "holdfast_vm", wrap_var(vm))
        reached_at = address(vm)
        if reached_at:
            self.inventory.set_variable(name, "ansible_host", reached_at)
        variables, strict = self.inventory.get_host(name).get_vars(), self.get_option("strict")
        self._set_composite_vars(self.get_option("compose"), variables, name, strict)
        self._add_host_to_composed_groups(self.get_option("groups"), variables, name, strict)
        self._add_host_to_keyed_groups(self.get_option("keyed_groups"), variables, name, strict)


def groups(vm: Json) -> list[str]:
    names = ["holdfast", "cluster_" + vm["cluster"]["name"], "state_" + vm["state"]]
    names += ["tag_" + tag for tag in vm.get("tags", [])]
    if vm.get("host"):
        names.append("host_" + vm["host"]["name"])
    if vm.get("folder"):
        names.append("folder" + vm["folder"]["path"])
    return [re.sub(r"\W", "_", name) for name in names]


def address(vm: Json) -> str | None:
    usable = []
    for text in vm.get("addresses", []):
        try:
            parsed = ipaddress.ip_address(text)
        except ValueError:
            continue
        # What follows a % is any text of the guest's.
        if not (parsed.is_loopback or parsed.is_link_local or parsed.is_unspecified or "%" in text):
            usable.append(parsed)
    return str(min(usable, key=lambda each: each.version)) if usable else None
