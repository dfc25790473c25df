"""Take, delete and go back to a snapshot."""

from __future__ import annotations

from ..module_utils.manager import Json, Missing, Refusal, english, path
from ..module_utils.task import Task, given, run

DOCUMENTATION = r"""
module: vm_snapshot
short_description: Take, delete and go back to a snapshot
author: The Holdfast authors
extends_documentation_fragment: holdfast.cluster.manager
description: A snapshot holds all disks of a VM at one instant, without its memory.
options:
  vm:
    description: The name or id of the VM.
    type: str
    required: true
  name: {description: Its name., type: str, required: true}
  description: {description: Any text., type: str}
  state:
    description: C(reverted) takes the disks back at every run. What they hold then is lost.
    type: str
    choices: [present, absent, reverted]
    default: present
  allow_power_off:
    description: For C(reverted). A VM that runs is powered off, reverted and started.
    type: bool
    default: false
"""

EXAMPLES = r"""
- holdfast.cluster.vm_snapshot: {vm: db1, name: before-upgrade}
"""

RETURN = r"""
snapshot:
  description: The snapshot, as the REST API shows it.
  type: dict
  returned: while it exists
"""

OPTIONS: Json = {
    "vm": {"type": "str", "required": True},
    "name": {"type": "str", "required": True},
    "description": {"type": "str"},
    "state": {"type": "str", "choices": ["present", "absent", "reverted"], "default": "present"},
    "allow_power_off": {"type": "bool", "default": False},
}


def work(task: Task) -> Json:
    vm = task.manager.vm(task.options["vm"])
    name, state, description = (task.options[option] for option in ("name", "state", "description"))
    snapshots = path("vms", vm["id"], "snapshots")

    def find() -> Json | None:
        return next((each for each in task.manager.get(snapshots)["items"] if each["name"] == name), None)

    if state == "present" and not task.check_mode:
        task.manager.until(lambda: unfinished(find()))
    snapshot = find()
    if snapshot is None:
        if state == "reverted":
            raise Missing("snapshot", f"{name} of {vm['name']}")
        if task.differs("state", "absent", state):
            task.write("POST", snapshots, given(name=name, description=description))
    elif state == "absent":
        task.differs("state", "present", state)
        task.write("DELETE", snapshots + path(snapshot["id"]))
    elif state == "reverted":
        runs = vm["state"] != "stopped"
        if runs and not task.options["allow_power_off"]:
            raise Refusal(f"{vm['name']} is {vm['state']}. Stop it first, or set allow_power_off.")
        task.differs("state", "present", state)
        task.write("POST", snapshots + path(snapshot["id"], "actions", "revert") + ("?restart=true" if runs else ""))
    elif description is not None and task.differs("description", snapshot.get("description", ""), description):
        task.write("PATCH", snapshots + path(snapshot["id"]), {"description": description})
    return given(snapshot=find())


def unfinished(snapshot: Json | None) -> str | None:
    """One that broke off must not pass for a snapshot that can be gone back to."""
    if snapshot is None or snapshot["stage"] == "ready":
        return None
    what = f"The snapshot {snapshot['name']} is {snapshot['stage']}."
    if snapshot["problem"]:
        raise Refusal(f"{what} {english(snapshot['problem'])}")
    return what


def main() -> None:
    run(work, OPTIONS)


if __name__ == "__main__":
    main()
