"""Resuming a node, with failback of the roles that its drain moved away (D11, D12). Pure.

Each failback is a move whose key contains that of the operation. Roles that are still migrating off the node get a
constraint for their target; otherwise Pacemaker would restart them (docs/connect/pacemaker.md). If they are to come
back too, the pause ends first, and all roles come back when no migration is in progress.
"""

from collections.abc import Container, Iterable, Iterator, Mapping, Sequence
from dataclasses import replace
from datetime import datetime

from clustermgr.backends.pacemaker.acting import commands, targets
from clustermgr.backends.pacemaker.acting.move_results import find_unit
from clustermgr.backends.pacemaker.acting.operation_tracker import Goal
from clustermgr.backends.pacemaker.acting.stalls import Stalled
from clustermgr.backends.pacemaker.parsing.monitor import Unit
from clustermgr.backends.pacemaker.parsing.node_views import View, find_node, node_name
from clustermgr.backends.pacemaker.state import drained_roles, overrides
from clustermgr.backends.pacemaker.state.departures import outgoing_migrations
from clustermgr.backends.pacemaker.state.exclusions import mirrors_of
from clustermgr.backends.pacemaker.state.moves import (
    EXPIRES_AFTER,
    MoveConstraint,
    MoveKind,
    continuation_key,
    failback_key,
    parent_key,
    read_moves,
)
from clustermgr.backends.pacemaker.state.overrides import Argv
from clustermgr.backends.pacemaker.state.roles import is_virtual_machine, is_wanted
from clusters.domain.commands import Command, Failback, ResumeNode
from clusters.domain.messages import Message, say, to_parameter
from clusters.domain.operations import RUNNING, Phase, Task
from clusters.domain.pools.mirrors import CopyState


def plan_failbacks(key: str, command: ResumeNode, view: View, now: datetime) -> list[MoveConstraint]:
    """Return the moves of the roles that can fail back in this step."""
    if command.failback is not Failback.IMMEDIATE or needs_second_step(command, view):
        return []
    numbers = _numbers(view)
    moves = []
    for unit in roles_to_return(command.node, view):
        kind = MoveKind.MOVE if commands.move_refusal(unit.id, view, live=True) else MoveKind.LIVE
        moves.append(targets.plan_move(failback_key(numbers[unit.id], key), unit, command.node, kind, view, now))
    return moves


def _numbers(view: View) -> dict[str, int]:
    """Return a number for each role, so that a repeated step has the same keys."""
    return {unit.id: place for place, unit in enumerate(view.monitor.units)}


def unwritten(moves: Iterable[MoveConstraint], view: View) -> list[MoveConstraint]:
    """Return the moves without those that were written before a restart of the console."""
    written = {move.key for move in read_moves(view.cib)}
    return [move for move in moves if move.key not in written]


def resume(
    key: str, command: ResumeNode, failbacks: Sequence[MoveConstraint], view: View, now: datetime, ended: Container[str]
) -> Iterator[Argv]:
    """Return the programs of the next step, also if some ran before a restart of the console. `ended` are keys of ended
    moves."""
    numbers = _numbers(view)
    if leaving := outgoing_migrations(command.node, view):
        onward_moves = (
            MoveConstraint(continuation_key(numbers[role], key), role, target, MoveKind.LIVE, until=now + EXPIRES_AFTER)
            for role, target in leaving.items()
        )
        yield commands.create_moves([(move, ()) for move in onward_moves], view.cib)
    if not needs_second_step(command, view):
        if new := unwritten(failbacks, view):  # in one change, because they were checked together
            units = view.monitor.by_id
            changes = [(move, overrides.of_move(move, units[move.role], view.cib, {})) for move in new]
            yield commands.create_moves(changes, view.cib)
        # Remove the old constraint after adding the new one. Without either, Pacemaker could choose a third node.
        returning = {move.role for move in failbacks}
        old_moves = [move for move in read_moves(view.cib) if move.role in returning and move.key in ended]
        yield from (overrides.delete(move.id) for move in old_moves)
        yield drained_roles.delete_roles(command.node, view)
    # End the pause last, because it starts the moves: a change of the configuration during a live migration can make
    # Pacemaker restart the virtual machine.
    yield from commands.HANDLERS[ResumeNode].programs(command, view)


def needs_second_step(command: ResumeNode, view: View) -> bool:
    """Return whether a second step has to follow, because some roles are still leaving the node."""
    return command.failback is Failback.IMMEDIATE and bool(outgoing_migrations(command.node, view))


def discard_record(command: Command | None, view: View) -> Iterator[Argv]:
    """Return the programs that delete the record of drained roles, if a resume is cancelled after its first step."""
    node = find_node(command.node, view) if isinstance(command, ResumeNode) else None
    if node and node.standby is False and not node.is_paused:
        yield drained_roles.delete_roles(node.id, view)


def roles_to_return(node: str, view: View) -> list[Unit]:
    """Return the roles that can fail back now. Virtual machines that cannot live migrate stay, to avoid another
    interruption."""
    drained = [unit for role in drained_roles.roles_to_fail_back(node, view) if (unit := find_unit(view, role))]
    return [unit for unit in drained if not _return_refusal(unit, node, view)]


def _return_refusal(unit: Unit, node: str, view: View) -> Message:
    """DRBD starts only when the node is resumed, and then has to catch up."""
    for mirror in mirrors_of(unit, view):
        if not any(copy.node == node and copy.state is not CopyState.BEHIND for copy in mirror.copies):
            return say("failback-without-copy", node=node_name(node, view))
    return commands.move_refusal(unit.id, view, live=any(is_virtual_machine(member.agent) for member in unit.members))


def not_migratable(command: ResumeNode, view: View) -> dict[str, Message]:
    """Return the running roles that are left out of the failback, each with the reason."""
    drained = drained_roles.roles_to_fail_back(command.node, view) if command.failback is Failback.IMMEDIATE else []
    returning = {unit.id for unit in roles_to_return(command.node, view)}
    staying = (role for role in drained if role not in returning and not commands.move_refusal(role, view, False))
    return {role: _return_refusal(view.monitor.by_id[role], command.node, view) for role in staying}


def with_staying_roles(
    goal: Goal, node: str, refused: Mapping[str, Message], skipped: Mapping[str, Message], view: View
) -> Task:
    """Return the result of a resume, with the roles that did not return and why. It fails if some were `refused`,
    except those that were taken offline meanwhile."""
    task = goal(view)
    name = node_name(node, view)
    wanted = (unit for unit in view.monitor.units if any(is_wanted(unit, view.cib, one) for one in unit.members))
    away = {unit.id for unit in wanted if node not in unit.nodes}
    staying = {role: reason for role, reason in {**refused, **skipped}.items() if role in away}
    if not staying:
        return task
    reasons = (say("failback-refused", role=role, why=to_parameter([reason])) for role, reason in staying.items())
    message = say("resumed-without-roles", node=name, why=to_parameter(reasons))
    return _ending_as(task, Task(Phase.FAILED if staying.keys() & refused else Phase.SUCCEEDED, message=message))


def resume_task(key: str, command: ResumeNode, ended: Mapping[str, Task], view: View) -> Task:
    """Return the result: success when the pause and all moves have ended, or the first failure."""
    if any(parent_key(move.key) == key for move in read_moves(view.cib)):
        return RUNNING
    failed = [task for child, task in ended.items() if parent_key(child) == key and task.phase is Phase.FAILED]
    return failed[0] if failed else commands.HANDLERS[ResumeNode].task(command, view)


def cancelled_drain_task(key: str, command: ResumeNode, ended: Mapping[str, Task], view: View) -> Task:
    """Return the result of a cancelled drain, whose node is resumed."""
    task = resume_task(key, command, ended, view)
    node = find_node(command.node, view)
    message = say("drain-cancelled", node=node.name if node else command.node)
    return _ending_as(task, Task(Phase.CANCELLED, message=message))


def _ending_as(task: Task, result: Task) -> Task:
    """Return the result instead of the task's success, also instead of one that follows if Pacemaker stays idle."""
    if isinstance(task, Stalled) and task.ending is Phase.SUCCEEDED:
        return replace(task, ending=result.phase, message=result.message)
    return result if task.phase is Phase.SUCCEEDED else task
