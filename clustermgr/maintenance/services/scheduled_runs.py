"""Starts the run of each maintenance window, once, and notes the windows that were missed."""

from dataclasses import replace
from datetime import datetime
from functools import partial
from zoneinfo import ZoneInfo

from django.utils import timezone

from clustermgr.maintenance.domain.patching.schedule import Schedule, after_run, at_time, next_run
from clustermgr.maintenance.models import PatchingRun, PatchingSchedule
from clustermgr.maintenance.services import audit, patching
from clustermgr.maintenance.services.schedules import READ_ONLY, SCHEDULES, own_command_refusal, schedule_of
from clusters.access import permissions
from clusters.access.permissions import Denied, User
from clusters.contract.member_checks import endpoint_refusal
from clusters.domain.actions.definition import Risk
from clusters.domain.limits import read_only_code
from clusters.domain.messages import NOTHING, Message, say
from clusters.ledger import clocks, snapshots
from clusters.operations import approvals, services
from clusters.operations.services import Refused


def step(row: PatchingSchedule) -> None:
    """Do what is due. The run and the day of the next window are stored in one transaction, under the ledger's lock."""
    now = timezone.now()
    snapshot = snapshots.current(row.cluster_id)
    if snapshot.at is None:
        return
    at = clocks.present_time(row.cluster_id, snapshot, now)
    known = schedule_of(row)
    if known.has_ended or _is_due(row, known, at) or _reviewed(row, known, at, now) != known:
        SCHEDULES.change(row, partial(_continued, row, at=at, now=now))


def _is_due(row: PatchingSchedule, schedule: Schedule, at: datetime) -> bool:
    return not schedule.obstacle and schedule.window(ZoneInfo(row.cluster.time_zone))[0] <= at


def _continued(row: PatchingSchedule, stored: Schedule, at: datetime, now: datetime) -> Schedule:
    schedule = _reviewed(row, stored, at, now)
    if schedule.day > stored.day:
        audit.record_missed(row, stored, until=schedule.day)
    owner = _owner(row)
    if owner is None or not _is_due(row, schedule, at):
        return schedule
    if error := services.connection_error(row.cluster):
        return replace(schedule, delay=error)
    run = next_run(schedule, snapshots.current(row.cluster_id).state, at, ZoneInfo(row.cluster.time_zone))
    try:
        started = patching.start(row.cluster, run, owner, row.reason, now, is_approved=True)  # see `_obstacle`
    except (Refused, Denied) as refused:
        return replace(schedule, delay=refused.message)
    return replace(schedule.for_next_window(), open_run=started.pk, shortfall=NOTHING)


def _reviewed(row: PatchingSchedule, schedule: Schedule, at: datetime, now: datetime) -> Schedule:
    """Return the schedule after all that has happened, without storing anything."""
    if schedule.open_run and (ended := PatchingRun.objects.filter(pk=schedule.open_run).exclude(ended_at=None).first()):
        schedule = after_run(schedule, patching.run_of(ended))
    schedule = at_time(schedule, at, ZoneInfo(row.cluster.time_zone))
    return replace(schedule, obstacle=_obstacle(row, schedule, now))


def _owner(row: PatchingSchedule) -> User | None:
    return permissions.limited_to(row.token) if row.token else row.requested_by


def _obstacle(row: PatchingSchedule, schedule: Schedule, now: datetime) -> Message:
    """Return why no run may start. This is also checked between the windows, so that people hear of it in time."""
    if schedule.is_restored:
        return say("schedule-restored")
    state = snapshots.current(row.cluster_id).state
    if read_only_code(state):
        return READ_ONLY
    if reason := endpoint_refusal(state):
        return reason
    if row.token_name and (row.token is None or row.token.ended_at or row.token.expires_at <= now):
        return say("schedule-token-invalid", name=row.token_name)
    owner = _owner(row)
    if owner is None or permissions.refusal(owner, row.cluster):
        return say("schedule-needs-operator", user=row.requested_by_name)
    if not schedule.is_approved and approvals.is_needed(row.cluster, Risk.INTERRUPTS):
        return say("schedule-needs-approval")
    return own_command_refusal(row.cluster, schedule.routine)
