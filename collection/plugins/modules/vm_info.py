"""List virtual machines."""

from __future__ import annotations

from ..module_utils.manager import Json, path
from ..module_utils.task import Task, run

DOCUMENTATION = r"""
module: vm_info
short_description: List virtual machines
author: The Holdfast authors
extends_documentation_fragment: holdfast.cluster.manager
description: Without options it lists every VM that the token sees.
options:
  name: {description: Only the VM of this name or id., type: str}
  tag: {description: Only those with this tag., type: str}
  host: {description: Only those on this host., type: str}
  folder: {description: Only those in this folder and below it., type: str}
  snapshots: {description: Each VM gets the field C(snapshots)., type: bool, default: false}
"""

EXAMPLES = r"""
- holdfast.cluster.vm_info: {tag: web}
  register: web
"""

RETURN = r"""
vms:
  description: Each VM, as the REST API shows it.
  type: list
  returned: always
"""

OPTIONS: Json = {
    **{name: {"type": "str"} for name in ("name", "tag", "host", "folder")},
    "snapshots": {"type": "bool", "default": False},
}


def work(task: Task) -> Json:
    name, tag, host, folder = (task.options[option] for option in ("name", "tag", "host", "folder"))
    vms = task.manager.items("vms", tag=tag, host=host, folder=folder, subfolders=folder and "true")
    vms = sorted((vm for vm in vms if name in (None, vm["name"], vm["id"])), key=lambda vm: str(vm["name"]))
    if task.options["snapshots"]:
        for vm in vms:
            vm["snapshots"] = task.manager.get(path("vms", vm["id"], "snapshots"))["items"]
    return {"vms": vms}


def main() -> None:
    run(work, OPTIONS, writes=False)


if __name__ == "__main__":
    main()
