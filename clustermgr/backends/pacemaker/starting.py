"""Starts the operations of a Pacemaker cluster after the check for harm, and starts roles on a node with room."""

import asyncio
import contextlib
from collections.abc import AsyncIterator, Callable, Iterable
from datetime import datetime
from functools import partial

from clustermgr.backends.pacemaker.acting import (
    start_stop,
    steering,
)
from clustermgr.backends.pacemaker.acting.background import TaskSet
from clustermgr.backends.pacemaker.acting.emptying import has_begun
from clustermgr.backends.pacemaker.acting.operation_tracker import Goal
from clustermgr.backends.pacemaker.forecasting.node_choice import is_stopped
from clustermgr.backends.pacemaker.forecasting.own_commands import Prefer
from clustermgr.backends.pacemaker.forecasting.side_effects import can_have_side_effects
from clustermgr.backends.pacemaker.moving import MovingCluster
from clustermgr.backends.pacemaker.observing.queries import DEADLINE_SECONDS
from clustermgr.backends.pacemaker.parsing.node_views import View
from clustermgr.backends.pacemaker.state.overrides import Argv
from clusters.contract.backend import Refused
from clusters.contract.ssh.transport import Transport
from clusters.domain.commands import (
    Command,
    StartRole,
)
from clusters.domain.verdicts.steering import Arrival


class StartingCluster(MovingCluster):
    """The part of the Pacemaker backend that starts operations and roles."""

    def __init__(self, transports: Iterable[Transport], name: str, own: str, now: Callable[[], datetime]) -> None:
        super().__init__(transports, name, own, now)
        self._background = TaskSet()
        self._checking = asyncio.Lock()

    async def start_role(self, key: str, arrival: Arrival) -> None:
        """Start a role. Raises Refused or Unreachable."""
        if key in self._operations:
            return
        role = arrival.role
        view = self._trusted_view()
        if reason := start_stop.start_refusal(role, view):
            raise Refused(reason)
        await self._clear_ended((role,), view)
        at = self._cluster_time(view)
        node = ""
        if is_stopped(role, view) and not steering.is_steered(key, view):
            node = (await self._node_choice.book({key: arrival}, view, at)).get(role, "")
        programs = list(start_stop.start(role, view))
        preferences = []
        if node:
            programs = [*steering.steer_start(key, role, node, view, at), *programs]
            preferences = [Prefer(role, node)]
        with self._node_choice.released_on_error({key}):
            async with self._without_harm(key, StartRole(role), view, *preferences):
                await self.start_operation(key, programs, partial(start_stop.start_task, role))

    async def start_operation(
        self, key: str, programs: Iterable[Argv], goal: Goal, on_node: str = "", deadline_s: float = DEADLINE_SECONDS
    ) -> None:
        """Run programs that may be repeated. Observations then follow the operation until `goal` reports its end."""
        if key in self._operations:
            return
        work = partial(self._executor.change_all, programs, on_node, deadline_s)
        if deadline_s > DEADLINE_SECONDS:  # takes longer than a request may take
            self._background.begin(work, lambda refusal: self._operations.refuse({key: refusal}))
        else:
            with self._operations.starting(key):
                await work()
        self._operations.goals[key] = goal

    @contextlib.asynccontextmanager
    async def _without_harm(self, key: str, command: Command, view: View, *also: Command) -> AsyncIterator[None]:
        """Raise Refused if the command would stop a machine as a side effect. One command at a time is checked and
        sent, because two that are harmless alone can leave a machine without a node."""
        is_new = not has_begun(key, command, view)
        if is_new:
            self.harm_checks.confirmations.require(key)
        if not is_new or not can_have_side_effects(command, view):
            yield
            return
        async with self._checking:
            at = self._cluster_time(view)
            if reason := await self.harm_checks.command_refusal(command, view, at, key=key, also=also):
                raise Refused(reason)
            yield
