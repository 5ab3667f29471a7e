"""Observes guests that Pacemaker is shutting down by their offline action, and reports if one was turned off.

If a guest does not respond, its agent turns it off shortly before the timeout of the stop. The cluster reports a normal
stop. Only the hypervisor reports that the guest was turned off.
"""

from collections.abc import Mapping
from dataclasses import replace
from functools import partial

from clustermgr.backends.pacemaker.acting import start_stop
from clustermgr.backends.pacemaker.acting.move_results import find_unit
from clustermgr.backends.pacemaker.acting.settings import role_of
from clustermgr.backends.pacemaker.libvirt import hosts
from clustermgr.backends.pacemaker.libvirt.offline import definition_of, has_choice, offline_action, stop_timeout_s
from clustermgr.backends.pacemaker.libvirt.pacemaker_port import PacemakerPort
from clustermgr.backends.pacemaker.observing.queries import program_error
from clustermgr.backends.pacemaker.parsing.cib import Definition
from clustermgr.backends.pacemaker.parsing.node_views import View, find_node
from clustermgr.backends.pacemaker.state.roles import is_wanted
from clusters.contract.backend import Refused
from clusters.domain.commands import Command, MoveDisk, MoveRole, StopRole, TakeOffline
from clusters.domain.items import Role, key_of
from clusters.domain.messages import NOTHING, Message, say
from clusters.domain.operations import Phase, Task
from clusters.domain.state import State
from clusters.domain.values.role_statuses import RoleStatus
from vms.domain.commands import QuickMigrate, SaveMachine, TurnOffMachine
from vms.domain.items import OfflineAction, Power
from vms.domain.offline import EFFECTS, move_step

MAX_REMEMBERED = 512
RESERVE_SECONDS = 5  # VirtualDomain turns the guest off this long before the timeout
GRACE_SECONDS = 10  # of a forced shutdown, unless the agent has another setting
DESTROYED = ": Stopped Destroyed"
SHUTDOWNS = frozenset({OfflineAction.SHUT_DOWN, OfflineAction.SHUT_DOWN_FORCED})


class Shutdowns:
    """The stops of virtual machines that this process has requested."""

    def __init__(self) -> None:
        self._stops: dict[str, tuple[str, OfflineAction]] = {}  # role and action, by key of the operation
        self._turned_off: set[str] = set()  # keys of operations
        self._moves: set[str] = set()  # likewise
        self._moving: set[str] = set()  # roles
        self._roles: Mapping[str, str] = {}  # by name of the machine
        self._in_progress: dict[str, OfflineAction] = {}  # by role

    def add(self, key: str, command: Command, view: View | None) -> None:
        """Remember a command that stops a machine."""
        if view and (stop := _stop_of(command, view)):
            self._stops[key] = stop
            if isinstance(command, MoveRole | QuickMigrate):
                self._moves.add(key)
            for old in list(self._stops)[:-MAX_REMEMBERED]:
                del self._stops[old]
                self._turned_off.discard(old)
                self._moves.discard(old)

    def read_event(self, line: str) -> None:
        """Read an event of a hypervisor: it may say that a guest was turned off during its shutdown."""
        name = line.partition(" for domain '")[2].removesuffix(DESTROYED).removesuffix("'")
        if line.rstrip().endswith(DESTROYED) and (role := self._roles.get(name)):
            stops = self._stops.items()
            self._turned_off |= {key for key, (stopped, action) in stops if stopped == role and action in SHUTDOWNS}

    def with_messages(self, tasks: Mapping[str, Task], roles: Mapping[str, str], view: View | None) -> dict[str, Task]:
        """Return the tasks with messages about their guests. `roles` are by name of the machine."""
        self._roles, self._in_progress, tasks_with_messages = roles, {}, dict(tasks)
        self._moving = set()
        for key, (role, action) in self._stops.items():
            task = tasks.get(key)
            if task and task.phase is Phase.RUNNING:
                self._in_progress[role] = action
                if key in self._moves:
                    self._moving.add(role)
            if task and task.phase is Phase.SUCCEEDED and key in self._turned_off:
                tasks_with_messages[key] = replace(task, message=say("guest-turned-off", role=role))
            elif task and task.phase is Phase.RUNNING and not task.message and view and is_stopping(role, view):
                tasks_with_messages[key] = replace(task, message=_deadline_message(role, action, view))
        return tasks_with_messages

    def roles_to_turn_off(self, tasks: Mapping[str, Task], view: View | None) -> list[str]:
        """Return the machines whose stop began as a shutdown, just before a user turned them off. Pacemaker does not
        change a stop in progress."""
        turned_off = [(key, role) for key, (role, action) in self._stops.items() if action is OfflineAction.TURN_OFF]
        running = {role for key, role in turned_off if key in tasks and tasks[key].phase is Phase.RUNNING}
        return sorted(role for role in running if view and is_going_off(role, view))

    def with_deadlines(self, state: State, view: View | None) -> State:
        """Return the state in which stopping roles say when their guest is turned off."""
        stopping = [role for role in state.all(Role) if view and is_stopping(role.id, view) and not role.information]
        messages = (
            (role, _deadline_message(role.id, self._in_progress.get(role.id), view)) for role in stopping if view
        )
        changes = ((key_of(role), replace(role, information=message)) for role, message in messages if message)
        return state.with_changes(changes)

    def with_move_steps(self, state: State) -> State:
        """Return the state in which moving machines say their step. Pacemaker only reports a stop and a start."""
        roles = (state.find(Role, role) for role in sorted(self._moving))
        return state.with_changes(
            (key_of(role), replace(role, information=_step(role, self._in_progress[role.id])))
            for role in roles
            if role and role.status in (RoleStatus.STOPPING, RoleStatus.STARTING) and not role.information
        )


def _step(role: Role, action: OfflineAction) -> Message:
    if role.status == RoleStatus.STOPPING:
        return move_step(EFFECTS[action].through, action, has_arrived=False)
    return move_step(Power.RESTORING if action is OfflineAction.SAVE else Power.STARTING, action, has_arrived=True)


def is_stopping(role: str, view: View) -> bool:
    """Return whether Pacemaker is stopping the role now."""
    unit = find_unit(view, role)
    return unit is not None and any(member.role == "Stopping" and member.nodes for member in unit.members)


def is_going_off(role: str, view: View) -> bool:
    """Return whether the role is stopping and will stay off. During a move it would start again on the target."""
    unit = find_unit(view, role)
    wanted = unit is not None and any(is_wanted(unit, view.cib, member) for member in unit.members)
    return is_stopping(role, view) and not wanted


async def turn_off(key: str, role: str, name: str, cluster: PacemakerPort) -> None:
    """Turn off a machine that is stopping, as an operation. Raises Refused or Unreachable."""
    await destroy(role, name, cluster)
    await cluster.start_operation(key, (), partial(start_stop.stop_task, role))


async def destroy(role: str, name: str, cluster: PacemakerPort) -> None:
    """Turn off a machine on its host, so that its agent finds it stopped. Raises Refused or Unreachable."""
    view = cluster.view
    unit = find_unit(view, role) if view else None
    owners = [find_node(node, view) for member in unit.members for node in member.nodes] if unit and view else []
    for node in [node for node in owners if node]:
        host = hosts.transport_of(node.name, cluster.transports)
        argv = (*hosts.VIRSH, "destroy", "--domain", name)
        finished = await hosts.run(host, argv)
        # The machine may have stopped by itself in the meantime.
        if finished.code != 0 and await hosts.nodes_running({node.name: host}, name):
            raise Refused(program_error(node.name, argv, finished).message)


def _stop_of(command: Command, view: View) -> tuple[str, OfflineAction] | None:
    if isinstance(command, SaveMachine | QuickMigrate):
        return command.role, OfflineAction.SAVE
    if isinstance(command, TurnOffMachine):
        return command.role, OfflineAction.TURN_OFF
    if not isinstance(command, MoveRole | StopRole | TakeOffline | MoveDisk):
        return None
    role = role_of(command.subject.id, view)
    definition = definition_of(role, view)
    return (role, offline_action(definition)) if definition else None


def _deadline_message(role: str, action: OfflineAction | None, view: View) -> Message:
    """Return a message that says when the guest is turned off, or NOTHING if it is not shutting down."""
    definition = definition_of(role, view)
    action = offline_action(definition) if action is None else action
    if definition is None or action not in SHUTDOWNS:
        return NOTHING
    return say("guest-shutdown-requested", seconds=_seconds_until_turned_off(definition, action, view))


def _seconds_until_turned_off(definition: Definition, action: OfflineAction, view: View) -> int:
    until_timeout = max(0, stop_timeout_s(definition, view) - RESERVE_SECONDS)
    grace = definition.params.get("forced_grace", "")
    forced = has_choice(definition) and action is OfflineAction.SHUT_DOWN_FORCED
    if forced:
        return min(until_timeout, int(grace) if grace.isdecimal() else GRACE_SECONDS)
    return until_timeout
