"""The module that drains a node, and resumes it."""

from __future__ import annotations

from contextlib import suppress
from typing import Any

from ..module_utils.api import Failure, Json, sentence
from ..module_utils.consent import LIMITS, Consent
from ..module_utils.task import Task, run

DOCUMENTATION = """
module: node_drained
short_description: Drain the roles of a node, or resume it
description:
  - Pauses a node and waits until all its roles have left, or resumes it.
  - Before and after the drain, the console makes the checks of its own patching run. The task fails if the cluster
    would lose its quorum without the node, if its roles do not fit elsewhere, if Cluster-Aware Updating is in progress,
    if it is unknown whether the node can be spared, or if a role stays on it. So the next task can restart the node.
  - For a node that is drained already, the task only checks. Repeat it before a restart, and drain one node at a time.
  - With Storage Spaces Direct, the task waits until all volumes are healthy, for at most O(timeout).
  - If somebody else is draining the node, the task waits for that and is not C(changed).
  - Before a node is resumed, the task waits until it has joined the cluster, as after a restart.
extends_documentation_fragment: clustermgr.console.connection
options:
  name:
    description: The name or id of the node.
    type: str
    required: true
  state:
    description: Whether the node is paused and without roles, or accepts roles.
    type: str
    choices: [drained, resumed]
    default: drained
  target:
    description: The node to which the roles move. By default, the cluster chooses. Pacemaker always does.
    type: str
  fail_back:
    description: With O(state=resumed), move the drained roles back.
    type: bool
    default: true
  force:
    description: Skip the checks of a patching run, and accept all limits. A restart may then stop the cluster.
    type: bool
    default: false
  only_if_safe:
    description:
      - With V(true), the verdict must be yes when the drain starts, so the drain does not wait for a missing fact.
        V(false) is the same as O(force=true).
    type: bool
  accept:
    description:
      - The limits of the console's verdict to accept, such as V(storage). The console refuses what is not safe with
        the code V(not-safe) or V(safety-unknown), and its message names the limits.
    type: list
    elements: str
    default: []
  ignore_refusals:
    description:
      - The codes of single checks that must not fail the task, such as V(patching-updating-unknown) or
        V(safety-unknown). The task accepts the limits that they stand for.
    type: list
    elements: str
    default: []
  reason:
    description: Why it is done. The list of operations shows it.
    type: str
"""

EXAMPLES = """
- name: Drain the node
  clustermgr.console.node_drained: {cluster: amsterdam, name: AMS-HV02, reason: New kernel}
  delegate_to: localhost

- name: Resume the node, and move its roles back
  clustermgr.console.node_drained: {cluster: amsterdam, name: AMS-HV02, state: resumed}
  delegate_to: localhost
"""

RETURN = """
node:
  description: The node after the task, with C(state), C(paused) and C(drain).
  type: dict
  returned: success
was_paused:
  description: Whether the node was paused before the task.
  type: bool
  returned: success
verdict:
  description: Whether it is safe. C(answer) is V(yes), V(no) or V(unknown), with C(reasons), C(missing) and C(remarks).
  type: dict
  returned: if the node was checked
accepted:
  description: The limits that the task has accepted. Pass them as C(accept) to the action that restarts the node.
  type: list
  elements: str
  returned: success
needs_storage_maintenance:
  description: Whether storage maintenance mode must be started before a restart, and ended afterwards.
  type: bool
  returned: if the node was checked or is drained, and the console has answered
forecast:
  description: What the cluster expects as the result.
  type: list
  elements: dict
  returned: in check mode, if something would change
operations:
  description: The operations that the task has requested, with their latest C(id), C(status), C(code) and C(detail).
  type: list
  elements: dict
  returned: always
code:
  description: Why the task has failed, such as V(timeout) or a message code of the console.
  type: str
  returned: failure
"""

ARGUMENTS = {
    "name": {"required": True},
    "state": {"choices": ["drained", "resumed"], "default": "drained"},
    "target": {},
    "fail_back": {"type": "bool", "default": True},
    "force": {"type": "bool", "default": False},
    "only_if_safe": {"type": "bool"},
    "accept": {"type": "list", "elements": "str", "default": []},
    "ignore_refusals": {"type": "list", "elements": "str", "default": []},
    "reason": {},
}
RETRY_S = 60
MEMBER = ("up", "paused")
ABSENT = ("node-down", "node-joining", "node-unknown", "node-isolated")  # refusals while a node restarts


def ensure(task: Task) -> Json:
    task.require_current_data()
    node = task.get("nodes", task.params["name"].strip())
    task.result["accepted"] = list(LIMITS) if is_forced(task) else task.params["accept"]
    reach = drain if task.params["state"] == "drained" else resume
    reached = reach(task, node)
    if task.result["changed"]:
        task.show_state(node["name"], state_of(node), task.params["state"])
    return {"was_paused": is_paused(node), "node": reached}


def drain(task: Task, node: Json) -> Json:
    if task.is_check and node["drain"] == "draining":
        return node
    node = after_drain(task, node)
    if not is_drained(node):
        while not try_to_drain(task, node):
            task.pause(f"Windows refuses to drain {node['name']} while a volume is degraded.", RETRY_S)
        if task.is_check:
            return node
        node = after_drain(task, task.get("nodes", node["id"]))
    if not is_drained(node):
        raise Failure(f"{node['name']} is not drained. Its page says which roles stay, and why.", code="not-drained")
    require_ready(task, node)
    require_empty(task, node)
    if "needs_storage_maintenance" not in task.result:
        with suppress(Failure):  # a task without checks must not fail because of them
            answer = task.get("patching-check", node["id"])
            task.result["needs_storage_maintenance"] = answer["needs_storage_maintenance"]
    return node


def try_to_drain(task: Task, node: Json) -> bool:
    """Return False after error 5987, which means that a repair has to end first."""
    require_ready(task, node)
    is_strict = task.params["only_if_safe"] and not (task.result["accepted"] or task.params["ignore_refusals"])
    try:
        act(task, "pause-drain", node, only_if_safe=is_strict or None, **task.values("target"))
    except Failure as failure:
        if task.is_check or failure.fields.get("code") != "storage-degraded":
            raise
        return False
    return True


def act(task: Task, action: str, node: Json, **answers: Any) -> None:
    task.act(action, [node["id"]], accept=task.result["accepted"] or None, **answers)


def is_forced(task: Task) -> bool:
    return task.params["force"] or task.params["only_if_safe"] is False


def require_ready(task: Task, node: Json) -> None:
    """Fail if the console's own patching run would not take the node out of service now."""
    while not is_forced(task):
        answer = task.get("patching-check", node["id"])
        consent = Consent(task, answer)
        task.result["verdict"] = answer["verdict"]
        task.result["accepted"] = consent.limits()
        task.result["needs_storage_maintenance"] = answer["needs_storage_maintenance"]
        refusals = consent.remaining_refusals()
        if not refusals:
            return
        why = f"{node['name']} must stay in service. {' '.join(map(sentence, refusals))}"
        if not answer["ask_again"] and (task.is_check or not answer["waits_for_storage"]):
            raise Failure(why, code=refusals[0]["code"])
        task.pause(why)


def after_drain(task: Task, node: Json) -> Json:
    while node["drain"] == "draining":
        task.pause(f"{node['name']} is still being drained.")
        node = task.get("nodes", node["id"])
    return node


def require_empty(task: Task, node: Json) -> None:
    """A role can arrive after the drain has ended, or stay because the cluster does not manage it."""
    roles = task.get("roles", node=node["id"], limit=1000)["items"]
    if names := [role["name"] for role in roles if role["state"] not in ("offline", "failed")]:
        raise Failure(f"These roles still run on {node['name']}: {', '.join(names)}.", code="not-drained")


def resume(task: Task, node: Json) -> Json:
    while not try_to_resume(task, node):
        why = f"{node['name']} has not joined the cluster. Its state is {node['state']}."
        if task.is_check:
            raise Failure(why, code=f"node-{node['state']}")
        task.pause(why)
        node = task.get("nodes", node["id"])
    return task.get("nodes", node["id"])


def try_to_resume(task: Task, node: Json) -> bool:
    """Return False if the node is no member yet."""
    if node["state"] not in MEMBER:
        return False
    try:
        if is_paused(node):
            act(task, "resume-fail-back" if task.params["fail_back"] else "resume", node)
    except Failure as failure:
        if failure.fields.get("code") not in ABSENT:
            raise
        return False
    return True


def state_of(node: Json) -> str:
    if is_drained(node):
        return "drained"
    return "paused" if is_paused(node) else "resumed"


def is_paused(node: Json) -> bool:
    return node["paused"] or node["state"] == "paused"


def is_drained(node: Json) -> bool:
    return is_paused(node) and node["drain"] == "drained"


if __name__ == "__main__":
    run(ensure, ARGUMENTS)
