"""Chooses the node for a start or a move that names none, where Pacemaker could choose one without room.

The scheduler's own choice comes first, because it knows every constraint. It is replaced only if it does not fit.
"""

import asyncio
from collections.abc import Container, Iterator, Mapping, Sequence
from contextlib import contextmanager, suppress
from dataclasses import replace
from datetime import datetime

from clustermgr.backends.pacemaker.forecasting import down_hypervisors, drafts
from clustermgr.backends.pacemaker.forecasting.forecasting import MOVE_CHECK_SECONDS, NO_PLAN, run_scheduler
from clustermgr.backends.pacemaker.forecasting.harm_checks import HarmChecks
from clustermgr.backends.pacemaker.forecasting.own_commands import MoveLive, Prefer
from clustermgr.backends.pacemaker.observing.queries import CIB
from clustermgr.backends.pacemaker.parsing.node_views import View
from clusters.contract.ssh.transport import Transport
from clusters.domain.commands import Command, MoveRole, StartRole
from clusters.domain.placement.needs import ArrivalMethod
from clusters.domain.verdicts.steering import Arrival, arrival_targets, needs_steering

PLAN_SECONDS = MOVE_CHECK_SECONDS / 2  # the check for harm follows
MAX_PLANS = 2  # at the same time. Hundreds of machines can be started together


class NodeChoice:
    """Remembers each chosen node until its operation has ended, because the state shows a machine there only later."""

    def __init__(self, transports: Mapping[str, Transport], checks: HarmChecks) -> None:
        self._transports = transports
        self._checks = checks
        self._booked: dict[str, tuple[str, str]] = {}  # role and node, by operation key
        self._planning = asyncio.Semaphore(MAX_PLANS)

    async def book(self, arrivals: Mapping[str, Arrival], view: View, at: datetime) -> dict[str, str]:
        """Return the node (by id) of each role, unless Pacemaker may choose. `arrivals` are by operation key."""
        self.release(arrivals)
        targets = await self._choose(list(arrivals.values()), view, at)
        self._booked |= {key: (one.role, targets[one.role]) for key, one in arrivals.items() if one.role in targets}
        return targets

    def release(self, keys: Container[str]) -> None:
        self._booked = {key: booking for key, booking in self._booked.items() if key not in keys}

    @contextmanager
    def released_on_error(self, keys: Container[str]) -> Iterator[None]:
        """Release these bookings if their commands are not sent. No observation reports the end of those."""
        try:
            yield
        except BaseException:
            self.release(keys)
            raise

    async def for_forecast(
        self, commands: Sequence[Command], view: View, at: datetime
    ) -> tuple[list[Command], list[Command]]:
        """Return the commands with the nodes that their moves would get, and the preferences of their starts."""
        arrivals = [arrival for command in commands if (arrival := _arrival_of(command, view))]
        targets = await self._choose(arrivals, view, at)
        steered: list[Command] = []
        preferences: list[Command] = []
        for command in commands:
            node = targets.get(command.subject.id, "")
            steered.append(replace(command, target=node) if isinstance(command, MoveRole | MoveLive) else command)
            if node and isinstance(command, StartRole):
                preferences.append(Prefer(command.role, node))
        return steered, preferences

    async def _choose(self, arrivals: Sequence[Arrival], view: View, at: datetime) -> dict[str, str]:
        named = [one for one in arrivals if one.node]
        if len(named) < len(arrivals) and self._may_choose_wrongly(arrivals):
            planned = await self._planned_nodes(arrivals, view, at)
            named += [replace(one, node=planned.get(one.role, "")) for one in arrivals if not one.node]
        # Nothing is awaited from here to the booking, or two machines could get the same room.
        return arrival_targets(self._checks.confirmations.state, named, dict(self._booked.values()))

    def _may_choose_wrongly(self, arrivals: Sequence[Arrival]) -> bool:
        if self._checks.hypervisor.down_nodes():
            return True
        return needs_steering(self._checks.confirmations.state, arrivals, dict(self._booked.values()))

    async def _planned_nodes(self, arrivals: Sequence[Arrival], view: View, at: datetime) -> dict[str, str]:
        """Return the nodes that Pacemaker would choose, or none if it does not answer in time."""
        transport = self._transports[view.node]
        commands = [_command_of(arrival, view) for arrival in arrivals]
        down = self._checks.hypervisor.down_nodes()
        with suppress(*NO_PLAN):
            async with asyncio.timeout(PLAN_SECONDS), self._planning:
                cib = (await transport.run(CIB, PLAN_SECONDS)).out
                cib = await asyncio.to_thread(down_hypervisors.with_bans, cib, down, view)
                draft = await asyncio.to_thread(drafts.draft_commands, cib, commands, view, at)
                plan = await run_scheduler(draft, transport, view, PLAN_SECONDS)
                return {unit.id: unit.nodes[0] for unit in plan.units if len(unit.nodes) == 1}
        return {}


def is_stopped(role: str, view: View) -> bool:
    """Return whether no part of the role runs. A preference would move the parts that do."""
    unit = view.monitor.by_id.get(role)
    return unit is not None and not unit.nodes and unit.kind not in ("clone", "bundle")


def _arrival_of(command: Command, view: View) -> Arrival | None:
    if isinstance(command, StartRole) and is_stopped(command.role, view):
        return Arrival(command.role)
    if not isinstance(command, MoveRole | MoveLive):
        return None
    way = ArrivalMethod.LIVE if isinstance(command, MoveLive) else ArrivalMethod.STARTS
    return Arrival(command.role, way, command.fixed_node or command.shown_node, is_fixed=bool(command.fixed_node))


def _command_of(arrival: Arrival, view: View) -> Command:
    return StartRole(arrival.role) if is_stopped(arrival.role, view) else MoveLive(arrival.role, arrival.node)
