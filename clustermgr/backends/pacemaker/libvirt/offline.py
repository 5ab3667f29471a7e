"""The offline action of virtual machines on a Pacemaker cluster. Pure.

The agent VirtualDomain always stops a guest in the configured way. The console's own agent (vms/agent) accepts an
action for each stop.
"""

import re
from collections.abc import Callable, Mapping
from pathlib import PurePosixPath

from clustermgr.backends.pacemaker.acting.move_results import find_unit
from clustermgr.backends.pacemaker.parsing.cib import Definition
from clustermgr.backends.pacemaker.parsing.default_timeouts import possible_seconds
from clustermgr.backends.pacemaker.parsing.document import parse_bool
from clustermgr.backends.pacemaker.parsing.node_views import View
from clustermgr.backends.pacemaker.state.overrides import Argv
from clustermgr.backends.pacemaker.state.roles import is_virtual_machine
from clusters.domain.messages import NOTHING, Message, say
from vms.domain.items import OfflineAction

AGENT = "VirtualMachine"
PARAMETER = "offline_action"
STOP_ATTRIBUTE = "offline-action"  # meta attribute that holds the action of one stop
ACTIONS = {
    "save": OfflineAction.SAVE,
    "shutdown": OfflineAction.SHUT_DOWN,
    "forced-shutdown": OfflineAction.SHUT_DOWN_FORCED,
    "turnoff": OfflineAction.TURN_OFF,
}
FORBIDDEN_IN_PATH = re.compile(r"[\s*?\[]")  # characters that the agent does not accept in the path of saved memory
WORDS = {action: word for word, action in ACTIONS.items()}


def definition_of(role: str, view: View) -> Definition | None:
    """Return the resource of the machine: the role itself, or the first machine of the group."""
    return next(iter(definitions_of(role, view)), None)


def definitions_of(role: str, view: View) -> list[Definition]:
    """Return the resources of all machines of the role."""
    unit = find_unit(view, role)
    members = [member.id for member in unit.members if is_virtual_machine(member.agent)] if unit else []
    return [view.cib.definitions[member] for member in members if member in view.cib.definitions]


def has_choice(definition: Definition | None) -> bool:
    """Return whether the agent accepts an action for each stop."""
    return definition is not None and definition.agent.rpartition(":")[2] == AGENT


def offline_action(definition: Definition | None) -> OfflineAction:
    """Return what a stop does. VirtualDomain asks the guest to shut down, and turns it off after a timeout."""
    params = definition.params if definition else {}
    if has_choice(definition):
        return ACTIONS.get(params.get(PARAMETER, ""), OfflineAction.SAVE)
    if parse_bool(params.get("force_stop", "").lower()):
        return OfflineAction.TURN_OFF
    return OfflineAction.SAVE if params.get("snapshot") else OfflineAction.SHUT_DOWN_FORCED


def stop_timeout_s(definition: Definition, view: View) -> int:
    return definition.stop_timeout_s or min(possible_seconds(view.cib.default_timeouts, definition.agent, "stop"))


def refusal(definition: Definition | None, *actions: OfflineAction) -> Message:
    """Return why the agent can do none of these actions, or NOTHING."""
    able = has_choice(definition) or offline_action(definition) in actions
    if able:
        return NOTHING
    return say("agent-lacks-support", agent=definition.agent if definition else "")


def stop_attributes(definition: Definition | None, action: OfflineAction) -> dict[str, str]:
    """Return the attributes that select the action of one stop. VirtualDomain needs none."""
    return {STOP_ATTRIBUTE: WORDS[action]} if has_choice(definition) else {}


def set_action(definition: Definition, action: OfflineAction) -> Argv:
    """Return the command that changes the offline action."""
    parameter = (f"--set-parameter={PARAMETER}", f"--parameter-value={WORDS[action]}")
    return ("crm_resource", f"--resource={definition.id}", *parameter)


def state_file(definition: Definition | None, domain: str) -> str:
    """Return the file with the memory of a saved guest, or "" if its agent never saves."""
    params = definition.params if definition else {}
    folder = state_folder(params) if has_choice(definition) else params.get("snapshot", "")
    return f"{folder}/{domain}.state" if folder else ""


def save_refusal(definition: Definition | None, is_local: Callable[[str], bool]) -> Message:
    """Return why the agent shuts the guest down instead of saving its memory, or NOTHING.

    `is_local` says whether a folder is on a disk of the node itself. A configured `state_dir` is always accepted.
    """
    params = definition.params if definition and has_choice(definition) else {}
    folder = state_folder(params)
    if folder and (not folder.startswith("/") or FORBIDDEN_IN_PATH.search(folder)):
        return say("state-folder-wrong", folder=folder)
    loses_memory = bool(folder) and not params.get("state_dir") and is_local(folder)
    return say("state-folder-local", folder=folder) if loses_memory else NOTHING


def state_folder(params: Mapping[str, str]) -> str:
    """Return the folder in which the console's agent saves memory, or "" for a machine without a configuration."""
    config = params.get("config", "")
    return (params.get("state_dir") or str(PurePosixPath(config).parent)) if config else ""
