"""Say where virtual machines run, and in which order they start."""

from __future__ import annotations

from ..module_utils.manager import Json, Missing, Refusal, path
from ..module_utils.task import Task, run

DOCUMENTATION = r"""
module: rule
short_description: Say where virtual machines run, and in which order they start
author: The Holdfast authors
extends_documentation_fragment: holdfast.cluster.manager
description: The options describe the whole rule. The manager refuses strict rules that can't all hold.
options:
  name: {description: Its name in the cluster., type: str, required: true}
  state: {description: Whether it exists., type: str, choices: [present, absent], default: present}
  kind: {description: What it demands., type: str, choices: [together, apart, vm-host, depends-on]}
  strict: {description: A VM waits rather than break it., type: bool, default: true}
  vms: {description: 'Names or ids. For C(depends-on), those that start first.', type: list, elements: str}
  vm: {description: 'For C(depends-on), the VM that waits.', type: str}
  hosts:
    description: For C(vm-host).
    type: list
    elements: dict
    suboptions:
      name: {description: Its name or id., type: str, required: true}
      priority: {description: Higher is preferred., type: int, default: 0}
"""

EXAMPLES = r"""
- holdfast.cluster.rule: {name: db-apart, kind: apart, vms: [db1, db2]}
- holdfast.cluster.rule: {name: web-after-db, kind: depends-on, vm: web1, vms: [db1]}
"""

RETURN = r"""
rule:
  description: The rule, as the REST API shows it.
  type: dict
  returned: while it exists
"""

OPTIONS: Json = {
    "name": {"type": "str", "required": True},
    "state": {"type": "str", "choices": ["present", "absent"], "default": "present"},
    "kind": {"type": "str", "choices": ["together", "apart", "vm-host", "depends-on"]},
    "strict": {"type": "bool", "default": True},
    "vms": {"type": "list", "elements": "str"},
    "vm": {"type": "str"},
    "hosts": {
        "type": "list",
        "elements": "dict",
        "options": {"name": {"type": "str", "required": True}, "priority": {"type": "int", "default": 0}},
    },
}


def work(task: Task) -> Json:
    cluster: str = task.options["cluster"] or task.manager.get("/default-cluster")["name"]
    task.manager.cluster = cluster
    rules = path("clusters", cluster, "rules")
    where = rules + path(task.options["name"])
    # From the list: a mistyped cluster must not pass for a rule that has gone.
    rule = next((each for each in task.manager.get(rules)["items"] if each["name"] == task.options["name"]), None)
    request = wanted(task) if task.options["state"] == "present" else None
    if task.differs("rule", rule and as_request(rule), request):
        task.write("PUT" if request else "DELETE", where, request)
        rule = task.manager.find(where)
    return {"rule": rule} if rule else {}


def wanted(task: Task) -> Json:
    options, kind = task.options, task.options["kind"]
    if bool(options["vm"]) != (kind == "depends-on"):
        raise Refusal("A rule has the option vm if its kind is depends-on, and only then.")
    if bool(options["hosts"]) != (kind == "vm-host"):
        raise Refusal("A rule has the option hosts if its kind is vm-host, and only then.")
    vms = sorted({task.manager.vm(vm)["name"] for vm in options["vms"]})
    if kind == "depends-on":
        if not options["strict"]:
            raise Refusal("A rule of the kind depends-on always holds. Take strict out.")
        return {"kind": kind, "vm": task.manager.vm(options["vm"])["name"], "dependsOn": vms}
    hosts = [(host_name(task, host["name"]), host["priority"]) for host in options["hosts"] or []]
    return placement(kind, options["strict"], vms, hosts)


def host_name(task: Task, name: str) -> str:
    host = task.manager.named("hosts", name)
    if host is None:
        raise Missing("host", name)
    return str(host["name"])


def as_request(rule: Json) -> Json:
    if rule["kind"] == "depends-on":
        first = sorted(vm["name"] for vm in rule["dependsOn"])
        return {"kind": rule["kind"], "vm": rule["vm"]["name"], "dependsOn": first}
    hosts = [(host["host"]["name"], host["priority"]) for host in rule.get("hosts", [])]
    return placement(rule["kind"], rule["strict"], sorted(vm["name"] for vm in rule["vms"]), hosts)


def placement(kind: str, strict: bool, vms: list[str], hosts: list[tuple[str, int]]) -> Json:
    request: Json = {"kind": kind, "strict": strict, "vms": vms}
    if hosts:
        request["hosts"] = [{"host": name, "priority": priority} for name, priority in sorted(hosts)]
    return request


def main() -> None:
    run(work, OPTIONS, required_if=[("state", "present", ["kind", "vms"])])


if __name__ == "__main__":
    main()
