"""List hosts."""

from __future__ import annotations

from ..module_utils.manager import Json
from ..module_utils.task import Task, run

DOCUMENTATION = r"""
module: host_info
short_description: List hosts
author: The Holdfast authors
extends_documentation_fragment: holdfast.cluster.manager
description: Without options it lists every host that the token sees.
options:
  name: {description: Only the host of this name or id., type: str}
"""

EXAMPLES = r"""
- holdfast.cluster.host_info:
  register: all
"""

RETURN = r"""
hosts:
  description: Each host, as the REST API shows it.
  type: list
  returned: always
"""

OPTIONS: Json = {"name": {"type": "str"}}


def work(task: Task) -> Json:
    hosts = [host for host in task.manager.items("hosts") if task.options["name"] in (None, host["name"], host["id"])]
    return {"hosts": sorted(hosts, key=lambda host: str(host["name"]))}


def main() -> None:
    run(work, OPTIONS, writes=False)


if __name__ == "__main__":
    main()
