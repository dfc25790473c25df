"""What all modules share: options, check mode, the diff, and how they end."""

from __future__ import annotations

from typing import Any, Callable

from ansible.module_utils.basic import AnsibleModule, env_fallback

from .manager import Json, Manager, Refusal, english

MIB = 1 << 20
GIB = 1 << 30

CONNECTION: Json = {
    "server": {"type": "str"},
    # By the fallback, Ansible hides a token of the environment too.
    "token": {"type": "str", "no_log": True, "fallback": (env_fallback, ["HOLDFAST_TOKEN"])},
    "ca_file": {"type": "path"},
    "cluster": {"type": "str"},
    "timeout_seconds": {"type": "int", "default": 1800},
    "retry_seconds": {"type": "int", "default": 60},
}


class Task:
    """One run of a module. Every write goes through it, so none happens in check mode."""

    def __init__(self, module: AnsibleModule) -> None:
        self.module = module
        self.options: Json = module.params
        self.check_mode: bool = module.check_mode
        self.manager = Manager(self.options)
        self.changed = False
        self.before: Json = {}
        self.after: Json = {}

    def differs(self, name: str, before: Any, after: Any) -> bool:
        """A difference becomes part of the diff."""
        if before == after:
            return False
        self.before[name], self.after[name] = before, after
        return True

    def write(self, method: str, where: str, body: Json | None = None, wait: bool = True) -> Json:
        """Waits for the work that it begins. The answer is empty in check mode."""
        answer = {} if self.check_mode else self.manager.send(method, where, body)
        self.changed = True
        for warning in (answer.get("reserveWarning"), answer.get("tuningWarning"), *answer.get("warnings", ())):
            if warning:
                self.warn(english(warning))
        if wait:
            self.manager.finish(answer)
        return answer

    def warn(self, text: str) -> None:
        self.module.warn(text)


def given(**fields: Any) -> Json:
    return {name: value for name, value in fields.items() if value is not None}


def times(count: int | None, unit: int) -> int | None:
    return None if count is None else count * unit


def run(work: Callable[[Task], Json], options: Json, writes: bool = True, **checks: Any) -> None:
    module = AnsibleModule(argument_spec={**CONNECTION, **options}, supports_check_mode=True, **checks)
    task = None
    try:
        task = Task(module)
        result = work(task)
    except Refusal as refusal:
        if refusal.missing and module.check_mode and writes:
            module.warn(f"{refusal} Check mode assumes that an earlier task makes it.")
            module.exit_json(changed=True)
        module.fail_json(msg=str(refusal), code=refusal.code, changed=task is not None and task.changed)
    else:
        if task.changed:
            result["diff"] = {"before": task.before, "after": task.after}
        module.exit_json(changed=task.changed, **result)
