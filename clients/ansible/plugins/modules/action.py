"""The module that requests any action of the console's menus."""

from __future__ import annotations

from ..module_utils.api import Failure, Json
from ..module_utils.task import Task, run

DOCUMENTATION = """
module: action
short_description: Carry out an action on objects of a cluster
description:
  - Requests an action of the console's menus, and waits until it has ended. The notes below describe all actions.
  - The task is not C(changed) if the objects are in the requested state already, such as a machine that runs on the
    target node. Actions like C(reset-machine) change something each time.
  - If some objects are refused, the action is carried out for the others, and then the task fails.
  - In check mode, the console says what would happen, and why an object would be refused.
extends_documentation_fragment: [clustermgr.console.connection, clustermgr.console.actions]
options:
  name:
    description: The action, such as V(live-migrate).
    type: str
    required: true
  objects:
    description:
      - Names or ids. Leave it out for actions of the cluster itself. With an empty list, nothing happens.
    type: list
    elements: str
  kind:
    description: The kind of the objects, such as V(vm) or V(node), for actions that accept several kinds.
    type: str
  answers:
    description: The values that the action asks for, such as C(target).
    type: dict
    default: {}
  confirm:
    description: The name of the object. Actions that destroy data need it.
    type: str
  reason:
    description: Why it is done. The list of operations shows it.
    type: str
  accept:
    description:
      - The limits of the console's verdict to accept, such as V(storage). The console refuses what is not safe with
        the code V(not-safe) or V(safety-unknown), and its message names the limits.
    type: list
    elements: str
    default: []
  only_if_safe:
    description: Act only if the console's verdict is yes, now and when the operation starts.
    type: bool
    default: false
  wait:
    description: Wait until the operations have ended.
    type: bool
    default: true
"""

EXAMPLES = """
- name: Live migrate two machines
  clustermgr.console.action:
    cluster: amsterdam
    name: live-migrate
    objects: [APP-PROD-01, APP-PROD-02]
    answers: {target: AMS-HV03}
    reason: Make room for the database
  delegate_to: localhost

- name: Create a checkpoint
  clustermgr.console.action:
    cluster: amsterdam
    name: create-checkpoint
    objects: [APP-TEST-06]
    answers: {label: Before the update}
  delegate_to: localhost

- name: Change a property of the cluster, which needs no objects
  clustermgr.console.action:
    cluster: amsterdam
    name: set-cluster
    answers: {property: SameSubnetThreshold, value: "25"}
  delegate_to: localhost

- name: Turn off a machine, which needs its name as confirmation
  clustermgr.console.action: {cluster: amsterdam, name: turn-off, objects: [APP-TEST-05], confirm: APP-TEST-05}
  delegate_to: localhost
"""

RETURN = """
operations:
  description: The operations that the task has requested, with their latest C(id), C(status), C(code) and C(detail).
  type: list
  elements: dict
  returned: always
code:
  description: Why the task has failed, such as V(timeout) or a message code of the console.
  type: str
  returned: failure
unchanged:
  description: The objects that were in the requested state already.
  type: list
  elements: dict
  returned: success
refused:
  description: The objects that were refused, with C(object), C(code) and C(detail).
  type: list
  elements: dict
  returned: if an object was refused
verdict:
  description: Whether it is safe. C(answer) is V(yes), V(no) or V(unknown), with C(reasons), C(missing) and C(remarks).
  type: dict
  returned: in check mode
effects:
  description: What the action would do, as its dialog says it.
  type: list
  elements: dict
  returned: in check mode
forecast:
  description: What the cluster expects as the result.
  type: list
  elements: dict
  returned: in check mode
"""

ARGUMENTS = {
    "name": {"required": True},
    "objects": {"type": "list", "elements": "str"},
    "kind": {},
    "answers": {"type": "dict", "default": {}},
    "confirm": {},
    "reason": {},
    "accept": {"type": "list", "elements": "str", "default": []},
    "only_if_safe": {"type": "bool", "default": False},
    "wait": {"type": "bool", "default": True},
}


def carry_out(task: Task) -> Json:
    params = task.params
    if misplaced := sorted(params["answers"].keys() & {"objects", "kind", "confirm", "reason"}):
        raise Failure(f"{misplaced[0]} is an option of the module. Move it out of answers.")
    if params["objects"] == []:
        return {"unchanged": []}
    body = {**params["answers"], **task.values("objects", "kind", "confirm")}
    if params["accept"]:
        body["accept"] = params["accept"]
    if params["only_if_safe"]:
        body["only_if_safe"] = True
    answer = task.change("POST", ("actions", params["name"].strip().lower()), body, params["wait"])
    return {"unchanged": answer["unchanged"]}


if __name__ == "__main__":
    run(carry_out, ARGUMENTS)
