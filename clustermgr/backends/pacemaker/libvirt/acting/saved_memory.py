"""Checks whether commands that should save the memory of a machine have really done so.

If saving fails, the agent shuts the guest down, because a failed stop would fence the node. Pacemaker reports a normal
stop and start. Only the hypervisor knows whether the guest was restored or booted.
"""

from collections.abc import Container, Mapping
from dataclasses import replace
from datetime import datetime

from clustermgr.backends.pacemaker.acting.move_results import find_unit
from clustermgr.backends.pacemaker.acting.operation_tracker import CANNOT_BE_CANCELLED
from clustermgr.backends.pacemaker.acting.settings import role_of
from clustermgr.backends.pacemaker.libvirt.machines import start_time
from clustermgr.backends.pacemaker.libvirt.offline import definition_of, offline_action
from clustermgr.backends.pacemaker.libvirt.storage import LONG_AGO
from clustermgr.backends.pacemaker.parsing.node_views import View
from clustermgr.backends.pacemaker.state.moves import MoveKind, parent_key, read_moves
from clusters.domain.commands import Command, MoveDisk, MoveRole, StopRole, TakeOffline
from clusters.domain.messages import NOTHING, Message, say
from clusters.domain.operations import Phase, Task
from vms.domain.commands import QuickMigrate, SaveMachine
from vms.domain.items import OfflineAction, Power, VirtualMachine

MAX_REMEMBERED = 512
MAX_OBSERVATIONS = 30
"""Maximum number of observations for which an operation stays open until it is known whether the memory was saved."""
KEEPS_MEMORY = (QuickMigrate, SaveMachine)


def role_with_kept_memory(command: Command, view: View | None, unsaved: Container[str] = ()) -> str:
    """Return the role whose memory the command should save, or "".

    Moving a role and taking it offline save the memory if the machine is running and its offline action is Save, except
    for `unsaved`, the roles whose agent cannot save them.
    """
    if isinstance(command, KEEPS_MEMORY):
        return command.role
    if view is None or not isinstance(command, MoveRole | StopRole | TakeOffline | MoveDisk):
        return ""
    role = role_of(command.subject.id, view)
    return role if role not in unsaved and _is_saved_when_stopped(role, view) else ""


def _is_saved_when_stopped(role: str, view: View) -> bool:
    definition = definition_of(role, view)
    unit = find_unit(view, role)
    runs = unit is not None and any(member.nodes for member in unit.members)
    return runs and definition is not None and offline_action(definition) is OfflineAction.SAVE


def _last_start(role: str, view: View | None) -> datetime | None:
    """Return when the machine was started on its present node, or LONG_AGO if that is unknown."""
    unit = find_unit(view, role) if view else None
    if view is None or unit is None:
        return LONG_AGO
    owner = next((node for member in unit.members for node in member.nodes), "")
    return start_time(definition_of(role, view), owner, view)


class SavedMemoryChecks:
    """The operations in progress that should save memory, and the results of ended ones."""

    def __init__(self) -> None:
        self._open: dict[str, str] = {}  # roles, by key of the operation
        self._started: dict[str, datetime | None] = {}  # by key of the operation: the last start before it
        self._results: dict[str, Message] = {}  # by key of the operation: why the memory was lost, or NOTHING
        self._unclear: dict[str, int] = {}  # by key of the operation: observations since its end

    def add(self, key: str, command: Command, view: View | None = None, unsaved: Container[str] = ()) -> None:
        """Remember the command if it should save memory."""
        if role := role_with_kept_memory(command, view, unsaved):
            self._open[key] = role
            self._started[key] = _last_start(role, view)

    def add_moves(self, view: View | None, unsaved: Container[str] = ()) -> None:
        """Remember also the moves in the cluster's configuration, because another process may have started them."""
        for move in read_moves(view.cib) if view else ():
            is_known = move.key in self._results or move.key in self._open
            if is_known or parent_key(move.key) or move.role in unsaved or view is None:
                continue
            if move.kind is MoveKind.QUICK or (move.kind is MoveKind.MOVE and _is_saved_when_stopped(move.role, view)):
                self._open[move.key] = move.role

    def with_results(
        self,
        tasks: Mapping[str, Task],
        machines: Mapping[str, VirtualMachine],
        booted: Mapping[str, datetime | None],
    ) -> dict[str, Task]:
        """Return the tasks. A task has failed if the memory was not saved.

        `booted` has the roles whose machine was booted instead of restored, with the time of that start. A machine that
        was never stopped has lost no memory.
        """
        unclear = set()
        for key, role in list(self._open.items()):
            if key in tasks and tasks[key].phase in (Phase.SUCCEEDED, Phase.FAILED, Phase.CANCELLED):
                if tasks[key].phase is Phase.SUCCEEDED and self._is_unclear(key, machines.get(role)):
                    unclear.add(key)
                    continue
                del self._open[key]
                restarted = role in booted and booted[role] != self._started.pop(key, LONG_AGO)
                is_lost = tasks[key].phase is Phase.SUCCEEDED and _is_memory_lost(machines.get(role), restarted)
                self._results[key] = say("memory-not-kept", role=role) if is_lost else NOTHING
        while len(self._results) > MAX_REMEMBERED:
            self._results.pop(next(iter(self._results)))
        waiting = {key: Task(Phase.RUNNING, against_cancelling=CANNOT_BE_CANCELLED) for key in unclear}
        failed = {key: replace(tasks[key], phase=Phase.FAILED, message=message)
                  for key, message in self._results.items() if message and key in tasks}  # fmt: skip
        return {**tasks, **waiting, **failed}

    def _is_unclear(self, key: str, machine: VirtualMachine | None) -> bool:
        """Return whether it is still unknown if the memory was saved. The file on the shared storage shows it."""
        observations = self._unclear.pop(key, 0) + 1
        if machine is None or machine.power is not Power.UNKNOWN or observations > MAX_OBSERVATIONS:
            return False
        self._unclear[key] = observations
        return True


def _is_memory_lost(machine: VirtualMachine | None, booted: bool) -> bool:
    return machine is not None and (machine.power is Power.OFF or (booted and machine.power is Power.RUNNING))
