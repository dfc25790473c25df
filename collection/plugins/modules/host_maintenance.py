"""Put a host into maintenance, or let it back in."""

from __future__ import annotations

from ..module_utils.manager import Json, Missing, Refusal, english, path
from ..module_utils.task import Task, run

DOCUMENTATION = r"""
module: host_maintenance
short_description: Put a host into maintenance, or let it back in
author: The Holdfast authors
extends_documentation_fragment: holdfast.cluster.manager
description: The task ends when no VM is left on the host, so the next one may reboot it.
options:
  name: {description: The name or id of the host., type: str, required: true}
  state:
    description: With C(absent) the task waits until the host is healthy, and then lets it back in.
    type: str
    choices: [present, absent]
    default: present
  drain: {description: Its VMs are moved away. Else only no others come., type: bool, default: true}
"""

EXAMPLES = r"""
- holdfast.cluster.host_maintenance: {name: host1}
- holdfast.cluster.host_maintenance: {name: host1, state: absent}
"""

RETURN = r"""
host:
  description: The host, as the REST API shows it.
  type: dict
  returned: always
"""

OPTIONS: Json = {
    "name": {"type": "str", "required": True},
    "state": {"type": "str", "choices": ["present", "absent"], "default": "present"},
    "drain": {"type": "bool", "default": True},
}


def work(task: Task) -> Json:
    host = task.manager.named("hosts", task.options["name"])
    if host is None:
        raise Missing("host", task.options["name"])
    where = path("hosts", host["id"])
    enter = task.options["state"] == "present"
    drain = enter and task.options["drain"]
    draining = host.get("work") and not host["work"]["returning"]
    undrained = drain and not draining and task.differs("vms", host["vmCount"], 0)
    if task.differs("maintenance", host["maintenance"], enter) or undrained:
        # A playbook that goes from host to host must not take the next one before this one is back.
        if not enter and not task.check_mode:
            task.manager.until(lambda: unwell(task.manager.get(where)))
        body = {"enabled": enter, "drain": task.options["drain"]}
        task.write("POST", where + "/actions/maintenance", body, wait=False)
    if drain and not task.check_mode:
        task.manager.until(lambda: occupied(task.manager.get(where)))
    return {"host": task.manager.get(where)}


def unwell(host: Json) -> str | None:
    return None if host["state"] == "ok" else f"{host['name']} is {host['state']}, and stays in maintenance."


def occupied(host: Json) -> str | None:
    work = host.get("work") or {"vmsLeft": host["vmCount"], "moves": []}
    if not host["maintenance"]:
        raise Refusal(f"Somebody has ended the maintenance of {host['name']}. Do not switch it off.")
    if work["vmsLeft"] == 0:
        return None
    reasons = [english(move["waiting"]) for move in work["moves"] if move.get("waiting")]
    return " ".join([f"VMs left on {host['name']}: {work['vmsLeft']}.", *reasons])


def main() -> None:
    run(work, OPTIONS)


if __name__ == "__main__":
    main()
