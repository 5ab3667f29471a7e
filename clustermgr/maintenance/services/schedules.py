"""Stores and stops the patching schedule of a cluster."""

from collections.abc import Iterator
from dataclasses import replace
from datetime import datetime
from zoneinfo import ZoneInfo

from django.db import transaction

from clustermgr.maintenance.domain.patching.repetition import Repetition, Weekday, WeekOfMonth
from clustermgr.maintenance.domain.patching.run import NodeWork, Run
from clustermgr.maintenance.domain.patching.schedule import (
    KIND,
    PatchingRoutine,
    Schedule,
    later_nodes_refusal,
    nodes_of,
    routine_refusal,
    schedule_problems,
)
from clustermgr.maintenance.models import PatchingSchedule
from clustermgr.maintenance.services import audit, patching
from clusters.access import permissions
from clusters.access.permissions import User
from clusters.domain import codec
from clusters.domain.actions.definition import Risk
from clusters.domain.editing.patch_command import window_refusal
from clusters.domain.incidents.incident import ObjectProblem
from clusters.domain.keys import Key
from clusters.domain.messages import NOTHING, Message, say
from clusters.domain.requests.approvals import Topic
from clusters.ledger import clocks, ledger, snapshots
from clusters.models import Cluster
from clusters.operations import approvals, services
from clusters.operations.services import Refused
from clusters.operations.stored_runs import StoredRuns


def _unreadable(row: PatchingSchedule) -> Schedule:
    """Return a schedule without nodes, which ends at the next step."""
    repetition = Repetition(WeekOfMonth.EVERY, Weekday.SUNDAY, "00:00", "00:00")
    routine = PatchingRoutine(Run((), row.requested_at), repetition, 0)
    return Schedule(routine, row.requested_at.date().isoformat(), has_ended=True)


READ_ONLY = say("schedule-read-only")
"""The obstacle that no confirmation removes."""
SCHEDULES = StoredRuns(PatchingSchedule, KIND, say("schedule-changed"), _unreadable)
schedule_of = SCHEDULES.read


def current(cluster_id: int) -> PatchingSchedule | None:
    return PatchingSchedule.objects.filter(cluster_id=cluster_id, ended_at=None).select_related("cluster").first()


def refusal(cluster: Cluster, routine: PatchingRoutine) -> Message:
    """Return why `save` would refuse the schedule, or NOTHING."""
    state = snapshots.current(cluster.pk).state
    of_nodes = patching.nodes_refusal(state, routine.run) or later_nodes_refusal(routine, state)
    return routine_refusal(routine) or of_nodes or own_command_refusal(cluster, routine)


def own_command_refusal(cluster: Cluster, routine: PatchingRoutine) -> Message:
    """Return that the cluster's patch command could restart a node late, or NOTHING."""
    return window_refusal(cluster.options.get("patch_command", "")) if routine.run.runs_command else NOTHING


def save(
    cluster: Cluster, routine: PatchingRoutine, user: User, reason: str, now: datetime, *, is_approved: bool = False
) -> PatchingSchedule:
    """Store a schedule in place of the present one. `now` is wall time. Raises Denied, Refused or AwaitsApproval."""
    permissions.require_operator(user, cluster)
    if why := refusal(cluster, routine):
        raise Refused(why)
    if not is_approved:
        approvals.require(cluster, user, _proposal(cluster, routine), reason)
    at = clocks.present_time(cluster.pk, snapshots.current(cluster.pk), now)
    schedule = Schedule(routine, routine.repetition.next_day(at, ZoneInfo(cluster.time_zone)).isoformat(), is_approved)
    with transaction.atomic():
        ledger.next_seq(cluster.pk)  # its lock keeps the worker and a second click out
        if earlier := current(cluster.pk):
            before = SCHEDULES.change(earlier, _ended)
            order = before.order if before.routine.run.nodes == routine.run.nodes else ()
            schedule = replace(schedule, order=order)
        row = SCHEDULES.start(cluster, schedule, user, reason, now)
        row.token = permissions.token_of(user)
        row.save(update_fields=["token"])
        audit.record_schedule(row, routine, user, "save")
    return row


def confirm(row: PatchingSchedule, user: User, now: datetime) -> None:
    """Continue the schedule in the name of this user, from its next window. Raises the same as `save`."""
    routine = schedule_of(row).routine
    state = snapshots.current(row.cluster_id).state
    nodes = tuple(map(NodeWork, nodes_of(replace(schedule_of(row), order=()), state)))
    save(row.cluster, replace(routine, run=replace(routine.run, nodes=nodes)), user, row.reason, now)


def stop(row: PatchingSchedule, user: User) -> None:
    """Start no further run. One that is open continues. Raises Denied."""
    permissions.require_operator(user, row.cluster)

    def stopped(schedule: Schedule) -> Schedule:
        audit.record_schedule(row, schedule.routine, user, "stop")
        return _ended(schedule)

    SCHEDULES.change(row, stopped)


def problems(cluster_id: int) -> Iterator[ObjectProblem]:
    """Return that the schedule has missed a window, or will miss the next one."""
    if row := current(cluster_id):
        yield from schedule_problems(schedule_of(row), row.pk, row.cluster.name)


def _ended(schedule: Schedule) -> Schedule:
    return replace(schedule, has_ended=True)


def _proposal(cluster: Cluster, routine: PatchingRoutine) -> approvals.Proposal:
    state = snapshots.current(cluster.pk).state
    names = [services.name_of(state, Key("node", work.node)) for work in routine.run.nodes]
    stored = codec.encode(routine)
    identity = stored | {"run": stored["run"] | {"begins_at": None}}  # another time with each click
    return approvals.Proposal(Topic.PATCHING_SCHEDULE, Risk.INTERRUPTS, {"routine": stored}, names, identity=identity)
