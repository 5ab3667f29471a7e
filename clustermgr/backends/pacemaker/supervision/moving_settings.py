"""Follows the live migrations that a change of owners or rules causes, and undoes the change if one of them fails.

Otherwise the setting would keep pushing the machine away, until Pacemaker moves it by its offline action.
"""

import time
from collections.abc import Awaitable, Callable, Collection
from dataclasses import dataclass
from functools import partial

from clustermgr.backends.pacemaker.acting import commands
from clustermgr.backends.pacemaker.acting.executor import Executor
from clustermgr.backends.pacemaker.acting.operation_tracker import Goal, OperationTracker
from clustermgr.backends.pacemaker.acting.waiting import START_GRACE, is_anything_migrating, work_in_progress
from clustermgr.backends.pacemaker.parsing.node_views import View
from clustermgr.backends.pacemaker.state.failure_causes import common_cause, join_output
from clustermgr.backends.pacemaker.supervision import migrations
from clusters.contract.backend import Refused
from clusters.domain.commands import Command
from clusters.domain.messages import NOTHING, Message, say, to_parameter
from clusters.domain.operations import RUNNING, SUCCEEDED, Phase, Task


@dataclass(slots=True)
class MovingSetting:
    """`sources` has the id of the node that each role is expected to leave."""

    undo: Command
    sources: dict[str, str]
    busy_at: float | None = None  # None until an observation has shown the setting
    failure: Message = NOTHING


class MovingSettings:
    def __init__(
        self, executor: Executor, operations: OperationTracker, now: Callable[[], float] = time.monotonic
    ) -> None:
        self._executor = executor
        self._operations = operations
        self._now = now
        self._settings: dict[str, MovingSetting] = {}

    def moves(self, role: str) -> bool:
        """Return whether a setting that can still be undone moves the role."""
        return any(role in setting.sources for setting in self._open().values())

    def follow(self, key: str, undo: Command, roles: Collection[str], view: View) -> None:
        """Keep the operation, which has just written its setting, open until these roles have migrated."""
        units = (unit for unit in view.monitor.units if unit.id in roles and not self.moves(unit.id))
        setting = MovingSetting(undo, {unit.id: unit.nodes[0] for unit in units if unit.nodes})
        self._settings = {**self._open(), key: setting}
        self._operations.goals[key] = partial(self._task, setting, self._operations.goals[key])

    async def undo_failed(self, view: View, against: Callable[[Command], Awaitable[Message]]) -> None:
        """Undo one setting whose migration has failed, unless `against` finds harm in that. Raises TransportError."""
        failed = [(key, setting) for key, setting in self._open().items() if setting.failure]
        if not failed or is_anything_migrating(view):
            return
        key, setting = failed[-1]
        result = say("setting-undone", why=to_parameter([setting.failure]))
        try:
            if reason := commands.values_refusal(setting.undo, view) or await against(setting.undo):
                raise Refused(reason)
            for program in commands.HANDLERS[type(setting.undo)].programs(setting.undo, view):
                await self._executor.change(program)
        except Refused as refusal:
            result = say("setting-not-undone", why=to_parameter([setting.failure, refusal.message]))
        self._operations.refuse({key: result})

    def _open(self) -> dict[str, MovingSetting]:
        return {key: setting for key, setting in self._settings.items() if key in self._operations.goals}

    def _task(self, setting: MovingSetting, written: Goal, view: View) -> Task:
        if setting.failure:
            return RUNNING
        task = written(view)
        if task.phase is not Phase.SUCCEEDED:
            # A setting that somebody has changed again is no longer ours to undo.
            return task if setting.busy_at is None else SUCCEEDED
        setting.failure = _failure(setting.sources, view)
        if setting.failure:
            return RUNNING
        staying = [unit for unit in view.monitor.units if setting.sources.get(unit.id) in unit.nodes]
        if not staying:
            return SUCCEEDED
        work = work_in_progress([member for unit in staying for member in unit.members], view)
        if work or setting.busy_at is None:
            setting.busy_at = self._now()
            return work or RUNNING
        return RUNNING if self._now() - setting.busy_at < START_GRACE.total_seconds() else SUCCEEDED


def _failure(roles: Collection[str], view: View) -> Message:
    for migration in migrations.blocked(view):
        if migration.role in roles:
            recorded = [failure for failure in view.monitor.failures if failure.resource == migration.resource]
            cause, reason = common_cause(recorded), join_output(recorded)
            return say("live-migration-failed-blocked", role=migration.role, cause=cause, reason=reason)
    return NOTHING
