"""Commands that wait until no live migration is in progress. They are not sent to the cluster yet.

Every change of the configuration makes Pacemaker plan again. If the new plan has another node for a virtual machine
that is migrating, Pacemaker stops the machine when it arrives. Version 2.1.5 can even run it on both nodes
(docs/connect/pacemaker.md). So commands that may move roles are sent only when nothing migrates. The queue is in
memory: after a restart, the controller submits the stored operations again.
"""

import time
from collections.abc import Awaitable, Callable, Container, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import datetime

from clustermgr.backends.pacemaker.acting import waiting
from clustermgr.backends.pacemaker.acting.move_results import find_unit, has_arrived
from clustermgr.backends.pacemaker.parsing.monitor import Instance, Unit
from clustermgr.backends.pacemaker.parsing.node_views import View
from clustermgr.backends.pacemaker.state.instances import ACTIVE_STATES, MIGRATING
from clustermgr.backends.pacemaker.state.moves import MoveConstraint, read_moves
from clustermgr.backends.pacemaker.state.staying_roles import roles_on
from clusters.contract.backend import Refused, Unreachable
from clusters.domain import commands
from clusters.domain.commands import Command
from clusters.domain.items import Role
from clusters.domain.keys import Key
from clusters.domain.messages import Message, say
from clusters.domain.operations import Phase, Task
from clusters.domain.state import State
from clusters.domain.states import RoleState
from clusters.domain.values.role_statuses import RoleStatus

ANY = ""  # instead of a role: wait for every migration
MOVES_OTHERS = (
    commands.PauseNode, commands.ResumeNode, commands.StopNode, commands.MaintainNode, commands.MaintainCluster,
    commands.SetRole, commands.SetResource, *commands.commands_in(vars(commands.placement)),
)  # fmt: skip
CHANGES_ITS_ROLE = (commands.StopRole, commands.TakeOffline, commands.ManageRole)

PlannedMove = tuple[MoveConstraint, Mapping[str, str]]
"""A move, and parameters for the stop of its virtual machines."""


@dataclass(frozen=True, slots=True)
class QueuedRequest:
    """A request that waits for the migration of `role`, or of ANY role except those in `ignored`.

    Moves have `move`, as planned at the time of the request, and `plan`, which plans them again. Other commands have
    `send`.
    """

    key: str
    role: str
    send: Callable[[], Awaitable[None]] | None = None
    move: MoveConstraint | None = None
    plan: Callable[[], PlannedMove | None] | None = None
    ignored: tuple[str, ...] = ()
    command: Command | None = None


class MigrationQueue:
    """The requests that wait, oldest first, and those that were sent so recently that the cluster may not show them."""

    def __init__(self, now: Callable[[], float] = time.monotonic) -> None:
        self.queued: dict[str, QueuedRequest] = {}
        self.submitting: dict[str, QueuedRequest] = {}  # being sent now
        self._sent: dict[str, tuple[tuple[str, ...], float]] = {}
        self._now = now

    def record_sent(self, key: str, *roles: str) -> None:
        """Record that a request was sent: those roles may start to move before an observation shows it."""
        self._sent[key] = roles, self._now()

    def forget_sent(self, key: str) -> None:
        """Record that a request was refused after all, so that others need not wait for its roles."""
        self._sent.pop(key, None)

    def record_planned(self, planned: Iterable[MoveConstraint], within_s: float) -> None:
        """Record moves that will be sent after a forecast, so that later requests wait for them."""
        self._sent |= {move.key: ((move.role,), self._now() + within_s) for move in planned}

    def migrating_roles(self, role: str, view: View, now: datetime, ended: Container[str]) -> tuple[str, ...]:
        """Return the roles whose migration is in progress or about to start. `ended` are keys of ended operations."""
        grace_s = waiting.START_GRACE.total_seconds()
        recent = {key: sent for key, sent in self._sent.items() if self._now() - sent[1] < grace_s}
        self._sent = {key: sent for key, sent in recent.items() if key not in ended}
        names = {name for roles, _ in self._sent.values() for name in roles} | set(_moving_roles(view, now, ended))
        return tuple(sorted(name for name in names if role in (ANY, name)))

    def roles_to_wait_for(
        self, request: QueuedRequest, view: View, at: datetime, ended: Container[str]
    ) -> tuple[str, ...]:
        """Return the roles that the request has to wait for."""
        migrating = self.migrating_roles(request.role, view, at, ended)
        return tuple(role for role in migrating if role not in request.ignored)

    def drop_pauses(self, command: Command) -> list[str]:
        """Remove waiting pauses of a node that is being resumed, and return their keys."""
        node = command.node if isinstance(command, commands.ResumeNode) else None
        pauses = ((key, request.command) for key, request in self.queued.items())
        dropped = [key for key, pause in pauses if isinstance(pause, commands.PauseNode) and pause.node == node]
        for key in dropped:
            del self.queued[key]
        return dropped

    def due(self, view: View, at: datetime, ended: Container[str]) -> list[QueuedRequest]:
        """Return the requests to send now: the oldest one, or all moves if the oldest is a move.

        Moves are sent in one change, so that Pacemaker observes its `migration-limit`.
        """
        ready = [request for request in self.queued.values() if not self.roles_to_wait_for(request, view, at, ended)]
        ready_moves = [request for request in ready if request.move]
        return ready_moves if ready_moves and ready[0].move else ready[:1]

    def add_if_blocked(self, request: QueuedRequest, view: View, at: datetime, ended: Container[str]) -> bool:
        """Add the request to the queue if it has to wait, and return whether it does."""
        if not self.roles_to_wait_for(request, view, at, ended):
            return False
        self.queued[request.key] = request
        return True

    async def submit_due(
        self,
        view: View,
        at: datetime,
        ended: Container[str],
        write: Callable[[Sequence[PlannedMove]], Awaitable[None]],
        end: Callable[[str, Task], None],
    ) -> None:
        """Send the requests that no longer have to wait. If the cluster does not respond, they stay in the queue."""
        due = self.due(view, at, ended)
        for request in due:
            self.submitting[request.key] = self.queued.pop(request.key)
        try:
            planned = (_plan_again(request.key, request.plan, end) for request in due if request.plan)
            await write([move for move in planned if move])
            for request in due:
                if request.send:
                    await request.send()
        except Refused as refusal:
            for request in due:
                end(request.key, Task(Phase.FAILED, message=refusal.message))
        except Unreachable:
            self.queued |= self.submitting
        finally:
            self.submitting = {}

    def tasks(self, view: View, at: datetime, ended: Container[str]) -> dict[str, Task]:
        """Return the tasks of the waiting requests, with what they wait for."""
        return dict.fromkeys(self.submitting, Task(Phase.WAITING)) | {
            request.key: Task(
                Phase.WAITING,
                message=_waiting_reason(request, self.roles_to_wait_for(request, view, at, ended), view, at),
            )
            for request in self.queued.values()
        }

    def queued_move(self, role: str) -> QueuedRequest | None:
        """Return the waiting move of a role."""
        return next((request for request in self.queued.values() if request.move and request.move.role == role), None)

    def with_queued_moves(self, state: State, view: View) -> State:
        """Return the state with the status "queued" for roles whose live migration waits."""
        ids = {name: identity for identity, name in view.cib.node_names.items()}
        queued = ((state.find(Role, move.role), move) for move in _queued_live_moves(self.queued))
        return state.with_changes(
            (Key("role", role.id), replace(role, status=RoleStatus.QUEUED, target=move.shown or ids.get(move.node, "")))
            for role, move in queued
            if role and role.state is RoleState.ONLINE
        )


def waits_for(command: Command) -> str | None:
    """Return the role whose migration the command waits for, or None.

    Fencing, cleaning up and cancelling never wait, because they are needed when a migration is stuck.
    """
    if isinstance(command, MOVES_OTHERS):
        return ANY
    return command.subject.id if isinstance(command, CHANGES_ITS_ROLE) else None


def queued_request(key: str, command: Command, view: View, send: Callable[[], Awaitable[None]]) -> QueuedRequest | None:
    """Return the command as a request for the queue; None if it never waits.

    Resuming a node does not wait for roles that are leaving it: a constraint keeps their target.
    """
    role = waits_for(command)
    if role is None:
        return None
    ignored = roles_moved_by(command, view) if isinstance(command, commands.ResumeNode) else ()
    return QueuedRequest(key, role, send, ignored=ignored, command=command)


def roles_moved_by(command: Command, view: View) -> tuple[str, ...]:
    """Return the roles that may start to move because of the command."""
    subject = command.subject
    if subject.kind == "role":
        return (subject.id,)
    return tuple(unit.id for unit in roles_on(subject.id, view))


def _plan_again(
    key: str, plan: Callable[[], PlannedMove | None], end: Callable[[str, Task], None]
) -> PlannedMove | None:
    """Plan a move again, because the cluster may have changed while it waited."""
    try:
        return plan()
    except Refused as refusal:
        end(key, Task(Phase.FAILED, message=refusal.message))
        return None


def _queued_live_moves(requests: Mapping[str, QueuedRequest]) -> Iterator[MoveConstraint]:
    moves = (request.move for request in requests.values())
    return (move for move in moves if move and move.live and (move.shown or not move.away))


def _moving_roles(view: View, at: datetime, ended: Container[str]) -> Iterator[str]:
    yield from (unit.id for unit in view.monitor.units if any(map(_is_migrating, unit.members)))
    for move in read_moves(view.cib):
        unit = find_unit(view, move.role)
        if unit is None or move.withdrawn or move.key in ended or has_arrived(unit, move.node, move.away, view):
            continue
        is_moving = any(member.role not in ACTIVE_STATES and not member.blocked for member in unit.members)
        if is_moving or at - waiting.requested_at(move, at) < waiting.START_GRACE:
            yield move.role


def _is_migrating(member: Instance) -> bool:
    """Return whether a resource is migrating. At the end of a migration it is on two nodes, but after a failure too."""
    is_on_two_nodes = len(member.nodes) > 1 and member.managed is True and not (member.failed or member.blocked)
    return member.role == MIGRATING or is_on_two_nodes


def _waiting_reason(request: QueuedRequest, roles: tuple[str, ...], view: View, at: datetime) -> Message:
    unit: Unit | None = find_unit(view, request.move.role) if request.move else None
    reason = waiting.migration_limit_reason(request.move, unit, view) if request.move and unit else None
    return reason or say("waits-for-moves", behind=",".join(roles))
