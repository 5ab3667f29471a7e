"""Finds the result of a live migration that is no longer in progress."""

from contextlib import suppress

from clustermgr.backends.windows.acting.checks import existing, read_on
from clustermgr.backends.windows.acting.endings import Cancelled, Ended, Failed, Unknown, Unread
from clustermgr.backends.windows.acting.run import Run
from clustermgr.backends.windows.hyperv.procedures.migrating.events import (
    MigrationLogs,
    cause_of,
    has_errors,
    is_completed,
    with_events,
)
from clustermgr.backends.windows.procedures.role_moves import MovePlan
from clustermgr.backends.windows.procedures.role_progress import lost_node
from clustermgr.backends.windows.reads import Part, Read
from clusters.domain.items import Node, Role
from clusters.domain.messages import Message, say, to_parameter
from clusters.domain.placement.capacity import node_refusal
from clusters.domain.states import RoleState
from vms.domain.items import MigrationState, Power, VirtualMachine


async def confirm_no_restart(run: Run, plan: MovePlan, logs: MigrationLogs) -> None:
    """Raise Failed if the machine has restarted: after a failure of its source, the cluster may start it on the same
    target. Where the uptime does not rule that out, the event of a completed migration does."""
    restarted = await has_restarted(run, plan)
    if restarted is False or is_completed(events := await logs.events()):
        return
    lost = lost_node(run.state, plan.before.owner)
    # Without any sign of a failure, a short uptime may only mean that Hyper-V counts it for each host.
    if restarted is None or not (lost or has_errors(events)):
        raise Unknown(with_events(say("hyperv-migration-unconfirmed", node=plan.target), events))
    why = lost or cause_of(events) or say("hyperv-migration-reason-in-logs")
    raise Failed(with_events(restart_message(plan, why), events))


def restart_message(plan: MovePlan, why: Message) -> Message:
    return say("hyperv-migration-restarted", node=plan.target, why=to_parameter([why]))


async def has_restarted(run: Run, plan: MovePlan) -> bool | None:
    """Return whether the uptime on the target shows a new start; None if it is unknown."""
    before = run.original(VirtualMachine, plan.before.id)
    try:
        view = await run.read(read_on(run.state, plan.target, Part.LOCAL_MACHINES))
    except Unread:
        return None
    rows = (row for row in view.records("machines") if row.guid("Name") == before.uuid)
    if before.started_at is None or not any(row.raw("UpTime") is not None for row in rows):
        return None
    return view.item(VirtualMachine, before.id).started_at != before.started_at


async def why_it_stayed(
    run: Run, plan: MovePlan, logs: MigrationLogs, *, is_cancelled: bool, was_only_queued: bool
) -> Ended:
    """Return the end of a migration after which the machine does not run on its target."""
    with suppress(Unread):
        await run.read(Read(Part.MOVES, groups=(await run.group_name(plan.before.id),)))
    state = run.state
    source = plan.before.owner
    role = existing(state, Role, plan.before.id)
    machine = existing(state, VirtualMachine, plan.before.id)
    is_unharmed = role.owner == source and role.state is not RoleState.FAILED and not lost_node(state, source)
    is_unharmed = is_unharmed and machine.power is Power.RUNNING
    if is_unharmed and is_cancelled:
        return Cancelled(say("cancelled-by-user"))
    events = await logs.events()
    obstacle = _obstacle(run, plan)
    is_silently_over = was_only_queued and not has_errors(events)
    if is_unharmed and not obstacle and _was_cancelled(run, machine, is_silently_over=is_silently_over):
        return Cancelled(say("hyperv-migration-cancelled-outside"))
    cause = obstacle or cause_of(events) or machine.migration_failure or say("hyperv-migration-reason-in-logs")
    if is_unharmed:
        message = say("hyperv-migration-stayed", node=source, why=to_parameter([cause]))
    else:
        message = say("hyperv-migration-broken-off", why=to_parameter([cause]))
    return Failed(with_events(message, events))


def _was_cancelled(run: Run, machine: VirtualMachine, *, is_silently_over: bool) -> bool:
    """Windows keeps the result of a migration until the next one begins, which a queued one has not."""
    is_news = machine.migration is not run.original(VirtualMachine, machine.id).migration
    if machine.migration is MigrationState.CANCELLED and is_news:
        return True
    return is_silently_over and not (machine.migration is MigrationState.FAILED and is_news)


def _obstacle(run: Run, plan: MovePlan) -> Message:
    """Return what has happened to one of the nodes, or NOTHING."""
    if lost := lost_node(run.state, plan.before.owner, plan.target):
        return lost
    refusal = node_refusal(existing(run.state, Node, plan.target))
    return say("target-not-up", node=plan.target) if refusal else refusal
