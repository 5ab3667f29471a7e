"""Cancelling a move, with one step per observation, so that it continues after a restart of the console. Pure.

If the move has not started, its constraint is made ineffective. A live migration in progress is marked, cancelled by
the hypervisor, and then cleaned up like any failed one (see `supervision.supervisor`). Its constraint stays until then,
because Pacemaker would otherwise restart the virtual machine.
"""

from collections.abc import Mapping
from dataclasses import replace
from datetime import datetime

from clustermgr.backends.pacemaker.acting import commands, move_results
from clustermgr.backends.pacemaker.acting.stalls import Stalled
from clustermgr.backends.pacemaker.parsing.node_views import View
from clustermgr.backends.pacemaker.state import overrides
from clustermgr.backends.pacemaker.state.moves import MoveConstraint, read_moves
from clustermgr.backends.pacemaker.state.overrides import Argv
from clusters.domain.items import Resource, Role, key_of
from clusters.domain.messages import NOTHING, Message, say
from clusters.domain.operations import RUNNING, SUCCEEDED, Phase, Task
from clusters.domain.state import State
from clusters.domain.states import ResourceState, RoleState
from clusters.domain.values.role_statuses import RoleStatus

CANCELLED = Task(Phase.CANCELLED)


def next_step(move: MoveConstraint, requested: bool, view: View, now: datetime) -> Argv | None:
    """Return the program of the next step at cluster time `now`. `requested`: a user has cancelled the move."""
    if not requested or move.withdrawn or move.cancelled:
        return None
    if move_results.is_delayed(move, view, now):
        return commands.withdraw_move(move)
    can_abort = move_results.has_started(move, view) and not move_results.abort_refusal(move, view)
    return overrides.cancel(move, view.cib) if can_abort else None


def hide_cancelled_migrations(state: State, before: State, ended: Mapping[str, Task], view: View) -> State:
    """Return the state with virtual machines shown as running after a cancelled live migration. Pacemaker reports them
    as failed and then as stopped until the clean-up has ended."""
    cancelled = [move for move in read_moves(view.cib) if move.cancelled]
    roles = {move.role for move in cancelled if ended.get(move.key, CANCELLED).phase is Phase.CANCELLED}
    items: list[Role | Resource] = [*before.all(Role), *before.all(Resource)]
    return state.with_changes(
        (key_of(old), _with_running_state(old))
        for old in items
        if (old.id if isinstance(old, Role) else old.role) in roles and _seems_failed(state.get(key_of(old)))
    )


def _seems_failed(item: object) -> bool:
    if isinstance(item, Role):
        return item.state in (RoleState.FAILED, RoleState.UNKNOWN, RoleState.OFFLINE)
    return isinstance(item, Resource) and item.state in (
        ResourceState.FAILED, ResourceState.UNKNOWN, ResourceState.OFFLINE,
    )  # fmt: skip


def _with_running_state(old: Role | Resource) -> Role | Resource:
    """Return the role as it was before the move."""
    if isinstance(old, Role):
        return replace(
            old, state=RoleState.ONLINE, status=RoleStatus.RUNNING, severity=0, target="", information=NOTHING
        )
    return replace(old, state=ResourceState.ONLINE, information=NOTHING)


def refusal(role: str, move: MoveConstraint | None, view: View) -> Message:
    """Return why the move of a role cannot be cancelled, or NOTHING. `move` is None for those of other programs."""
    if move is None:
        return say("move-not-from-console", role=role)
    return move_results.cancel_refusal(move, view)


def cancellable_task(move: MoveConstraint, requested: bool, view: View, now: datetime) -> Task:
    """Return the task of a move. If a user has cancelled it (`requested`) but it continues, the message says why."""
    task = move_results.move_task(move, view, now)
    if isinstance(task, Stalled):  # applies for a moment to every move that is not live
        return RUNNING
    continues = task.phase is Phase.RUNNING and not (move.cancelled or move.withdrawn)
    reason = move_results.cancel_refusal(move, view) if continues else NOTHING
    return replace(task, message=reason if requested and reason else task.message, against_cancelling=reason)


def cancellation_task(move: MoveConstraint, ended: Mapping[str, Task], view: View) -> Task:
    """Return the task of the cancellation. It fails if the move ended first."""
    task = ended.get(move.key)
    if task is None:
        # The migration of a drain can end before it has got a constraint of its own.
        is_open = move_results.has_started(move, view) or any(other.key == move.key for other in read_moves(view.cib))
        return RUNNING if is_open else Task(Phase.FAILED, message=say("move-already-finished"))
    if task.phase is Phase.CANCELLED:
        return SUCCEEDED
    return Task(Phase.FAILED, message=task.message or say("move-already-finished"))


def migrations_to_abort(view: View) -> dict[str, str]:
    """Return live migrations that the hypervisor has to cancel: operation key -> role.

    Pacemaker's state does not count, because it hides a migration that a new coordinator has started again.
    """
    return {move.key: move.role for move in read_moves(view.cib) if move.cancelled}
