"""The module that creates, configures, starts, stops and deletes a virtual machine."""

from __future__ import annotations

from ..module_utils.api import Failure, Json
from ..module_utils.task import Task, run

DOCUMENTATION = """
module: machine
short_description: Make sure that a virtual machine exists with these settings
description:
  - Creates the machine if the cluster has none with this name. Otherwise, changes the settings that differ.
  - Settings that the task leaves out stay as they are. Options for new machines are ignored if the machine exists.
  - The task never restarts a machine. Some settings of a running machine take effect at its next start, see
    RV(pending).
extends_documentation_fragment: clustermgr.console.connection
options:
  name:
    description: The name of the machine.
    type: str
    required: true
  state:
    description:
      - V(present) starts a new machine, and leaves an existing one running or off.
      - V(stopped) asks the guest to shut down. A saved machine stays saved.
      - V(absent) deletes the machine B(with its disks). It needs the scope C(destroy), and a machine that is off.
    type: str
    choices: [present, running, stopped, absent]
    default: present
  accept:
    description:
      - The limits of the console's verdict to accept, such as V(storage). The console refuses what is not safe with
        the code V(not-safe) or V(safety-unknown), and its message names the limits.
    type: list
    elements: str
    default: []
  force:
    description: With V(stopped) and V(absent), turn a running machine off without a shutdown. Needs C(destroy).
    type: bool
    default: false
  memory_mb: {description: The memory at the start., type: int}
  memory_min_mb: {description: The minimum of dynamic memory., type: int}
  memory_max_mb: {description: The maximum of dynamic memory. V(0) makes the memory static., type: int}
  cpus: {description: The number of virtual processors., type: int}
  priority:
    description: The startup priority. A machine with V(none) does not start automatically.
    type: str
    choices: [high, medium, low, none]
  offline_action:
    description: What happens to the machine when its role is taken offline.
    type: str
    choices: [save, shut-down, shut-down-forced, turn-off]
  tags: {description: All tags of the machine., type: list, elements: str}
  notes: {description: The notes of the machine., type: str}
  size_mb: {description: The size of the disk of a new machine., type: int}
  template: {description: The template image that is copied for a new machine., type: str}
  clone_of:
    description:
      - The machine of which a new machine is a clone. It must be off.
      - The clone is not connected to a network, and V(present) does not start it. Of the options for new machines, only
        O(volume) and O(node) apply.
    type: str
    version_added: 1.4.0
  file: {description: An existing disk for a new machine., type: str}
  medium: {description: The installation medium of a new machine., type: str}
  volume: {description: The shared volume for the files of a new machine., type: str}
  switch: {description: The virtual switch of a new machine., type: str}
  vlan: {description: The VLAN of a new machine., type: int}
  node: {description: The first owner node of a new machine., type: str}
  firmware: {description: "The firmware of a new machine: V(uefi) or V(bios).", type: str}
  system: {description: "The operating system of a new machine: V(other) or V(windows).", type: str}
  user: {description: The first user of a new machine from a cloud image., type: str}
  ssh_key: {description: The public SSH key of that user., type: str}
  password:
    description: The password of that user. With a template and O(system=windows), that of Administrator.
    type: str
  computer_name: {description: The name of a new Windows guest. The default is O(name)., type: str}
  time_zone: {description: "The time zone of a new Windows guest, such as V(W. Europe Standard Time).", type: str}
  locale:
    description: The language of a new Windows guest, such as V(en-US). Windows then skips region and license terms.
    type: str
  ip_address: {description: "The address of a new Windows guest, such as V(192.0.2.10/24).", type: str}
  gateway: {description: The default gateway of a new Windows guest., type: str}
  dns_servers: {description: The DNS servers of a new Windows guest., type: list, elements: str}
  reason: {description: Why it is done. The list of operations shows it., type: str}
"""

EXAMPLES = """
- name: Run a web server
  clustermgr.console.machine:
    cluster: amsterdam
    name: WEB-13
    state: running
    memory_mb: 8192
    cpus: 4
    size_mb: 81920
    tags: [web, production]
  delegate_to: localhost

- name: Delete a test machine with its disks
  clustermgr.console.machine: {cluster: amsterdam, name: APP-TEST-04, state: absent, force: true}
  delegate_to: localhost
"""

RETURN = """
machine:
  description: The machine after the task, with C(power), C(owner_name) and C(ip_addresses). Null if there is none.
  type: dict
  returned: success
pending:
  description: The settings that take effect at the next start of the machine.
  type: list
  elements: str
  returned: success
changes:
  description: What is changed, in the words of the console.
  type: list
  elements: dict
  returned: if the task has settings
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

PRIORITIES = {"high": 3000, "medium": 2000, "low": 1000, "none": 0}
SETTINGS = ("memory_mb", "memory_min_mb", "memory_max_mb", "cpus", "priority", "offline_action")
LABELS = ("tags", "notes")  # a new machine gets them in a second step
ONLY_NEW = ("template", "file", "medium", "volume", "switch", "node", "firmware", "system", "user")
OF_WINDOWS = ("computer_name", "time_zone", "locale", "ip_address", "gateway")
ARGUMENTS = {
    "name": {"required": True},
    "state": {"choices": ["present", "running", "stopped", "absent"], "default": "present"},
    "accept": {"type": "list", "elements": "str", "default": []},
    "force": {"type": "bool", "default": False},
    **{name: {"type": "int"} for name in ("memory_mb", "memory_min_mb", "memory_max_mb", "cpus", "size_mb", "vlan")},
    "priority": {"choices": list(PRIORITIES)},
    "offline_action": {"choices": ["save", "shut-down", "shut-down-forced", "turn-off"]},
    "tags": {"type": "list", "elements": "str"},
    **{name: {} for name in (*ONLY_NEW, *OF_WINDOWS, "notes", "reason", "clone_of")},
    "dns_servers": {"type": "list", "elements": "str"},
    "ssh_key": {"no_log": False},
    "password": {"no_log": True},
}
STOPPED = ("off", "saved")


def ensure(task: Task) -> Json:
    task.require_current_data()
    machine, state = find(task), task.params["state"]
    if state == "absent":
        if machine:
            delete(task, machine)
    elif machine:
        update(task, machine)
    elif task.params["clone_of"]:
        clone(task)
        state = "stopped" if state == "present" else state
    else:
        create(task)
    if task.result["changed"]:
        before, machine = state_of(machine), find(task)
        task.show_state(task.params["name"], before, expected(before, state) if task.is_check else state_of(machine))
    return {"machine": machine, "pending": machine["pending"] if machine else []}


def state_of(machine: Json | None) -> str:
    if machine is None:
        return "absent"
    return "stopped" if machine["power"] in STOPPED else machine["power"]


def expected(before: str, wanted: str) -> str:
    """Return the state that the machine would have after the task."""
    if wanted != "present":
        return wanted
    return "running" if before == "absent" else before


def find(task: Task) -> Json | None:
    if not (name := task.params["name"].strip()):
        raise Failure("The name of the machine is empty.")
    try:
        return task.get("machines", name)
    except Failure as failure:
        if failure.fields.get("code") != "object-not-found":
            raise
        return None


def create(task: Task) -> None:
    body = values(task, (*SETTINGS, *ONLY_NEW, *OF_WINDOWS, "dns_servers", "size_mb", "vlan", "ssh_key", "password"))
    if body.get("memory_max_mb") == 0:
        del body["memory_max_mb"]
    body.update(name=task.params["name"].strip(), start=task.params["state"] != "stopped")
    task.change("POST", ("machines",), body)
    if not task.is_check and (machine := find(task)):
        configure(task, machine, LABELS)


def clone(task: Task) -> None:
    places = {"volume": task.params["volume"], "owner": task.params["node"]}
    task.act("clone-machine", [task.params["clone_of"].strip()], clone_name=task.params["name"].strip(), **places)
    if not task.is_check and (machine := find(task)):
        update(task, machine)


def update(task: Task, machine: Json) -> None:
    """Change the settings while the machine is off, if the task stops or starts it."""
    warn_of_size(task, machine)
    if task.params["state"] == "stopped":
        stop(task, machine)
    configure(task, machine, (*SETTINGS, *LABELS))
    if task.params["state"] == "running" and machine["power"] != "running":
        task.act("resume-machine" if machine["power"] == "paused" else "start-role", [machine["id"]])


def warn_of_size(task: Task, machine: Json) -> None:
    size_mb = machine["disks"][0]["size_mb"] if machine["disks"] else None
    if task.params["size_mb"] not in (None, size_mb):
        found = f"Its first disk has {size_mb} MB." if size_mb else "The console knows no size of its first disk."
        task.warn(f"size_mb is ignored, because {machine['name']} exists. {found} Change disks in its settings.")


def configure(task: Task, machine: Json, settings: tuple[str, ...]) -> None:
    if body := values(task, settings):
        task.change("PATCH", ("machines", machine["id"], "settings"), body)


def stop(task: Task, machine: Json) -> None:
    if machine["power"] in STOPPED:
        return
    if task.params["force"]:
        task.act("turn-off", [machine["id"]], confirm=machine["name"])
    else:
        task.act("shut-down", [machine["id"]])


def delete(task: Task, machine: Json) -> None:
    if task.params["force"] and machine["power"] not in STOPPED:
        stop(task, machine)
        if task.is_check:  # the console would refuse to delete it, because it still runs
            return
    task.act("delete-machine", [machine["id"]], confirm=machine["name"])


def values(task: Task, names: tuple[str, ...]) -> Json:
    body = task.values(*names)
    return {**body, "priority": PRIORITIES[body["priority"]]} if "priority" in body else body


if __name__ == "__main__":
    run(ensure, ARGUMENTS, mutually_exclusive=[("template", "file", "clone_of")])
