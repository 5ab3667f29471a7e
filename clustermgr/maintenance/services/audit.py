"""Records patching runs and validations in the audit log: their plan at the start, and their result at the end."""

from datetime import date
from typing import Any

from clustermgr.maintenance.domain.patching.run import NodeWork, Run
from clustermgr.maintenance.domain.patching.schedule import PatchingRoutine, Schedule
from clustermgr.maintenance.domain.validation.definition import ValidationVerdict
from clustermgr.maintenance.domain.validation.run import Validation
from clustermgr.maintenance.models import PatchingRun, PatchingSchedule
from clusters.access.permissions import User
from clusters.audit.operations import record_as_requester
from clusters.audit.recording import record
from clusters.domain import codec
from clusters.domain.audit.entry import time_text
from clusters.domain.audit.events import AuditEvent
from clusters.models import Node
from clusters.models.run import StoredRun


def record_run(instance: StoredRun, created: bool, raw: bool, **also: Any) -> None:
    """Record a run that was just saved, if it is new or has ended."""
    if raw or not (created or instance.ended_at):
        return
    subject = f"{'patching' if isinstance(instance, PatchingRun) else 'validation'} {instance.pk}"
    event, reason = (AuditEvent.RUN_STARTED, instance.reason) if created else (AuditEvent.RUN_ENDED, "")
    record_as_requester(event, instance, subject, {"reason": reason, **_details(instance, is_new=created)})


def record_schedule(row: PatchingSchedule, routine: PatchingRoutine, user: User, decision: str) -> None:
    """Record that the user has saved or stopped a schedule."""
    names = dict(Node.objects.filter(cluster=row.cluster_id).values_list("key", "name"))
    when = routine.repetition
    times = [
        f"window: {when.week} {when.weekday} {when.opens}-{when.closes} {row.cluster.time_zone}",
        f"node_minutes: {routine.node_minutes}",
        *([f"days_later: {when.days_later}"] if when.days_later else []),
        *(["include_later_nodes: on"] if routine.includes_later_nodes else []),
    ]
    details = {"decision": decision, "reason": row.reason, **_plan(routine.run, names, times)}
    record(AuditEvent.SCHEDULE_CHANGED, user, f"patching schedule {row.pk}", row.cluster, **details)


def record_missed(row: PatchingSchedule, schedule: Schedule, until: date) -> None:
    """Record that no run has started in the windows before that day."""
    cause = (schedule.obstacle or schedule.delay).code
    days = []
    while schedule.day < until:
        days.append(f"day: {schedule.next_day}")
        schedule = schedule.for_next_window()
    record_as_requester(AuditEvent.WINDOW_MISSED, row, f"patching schedule {row.pk}", {"values": days, "cause": cause})


def _details(row: StoredRun, *, is_new: bool) -> dict[str, object]:
    """Return the details for a run that was just stored or has ended."""
    try:
        run = codec.decode(row.run)
    except codec.Unreadable:  # of another version
        return {"result": "unknown"}
    if isinstance(run, Run):
        names = dict(Node.objects.filter(cluster=row.cluster_id).values_list("key", "name"))
        return _plan(run, names, _times(run)) if is_new else _patched(run, names)
    if isinstance(run, Validation):
        if is_new:
            return {"count": run.total, "disk": run.failover.name if run.failover else ""}
        return _validated(run)
    return {}


def _times(run: Run) -> list[str]:
    closing = [f"window_closes_at: {time_text(run.window.closes_at)}"] if run.window else []
    return [f"begins_at: {time_text(run.begins_at)}", *closing]


def _plan(run: Run, names: dict[str, str], times: list[str]) -> dict[str, Any]:
    return {
        "nodes": [names.get(work.node, work.node) for work in run.nodes],
        "method": run.method,
        "values": [
            *times,
            f"at_once: {run.at_once}",
            f"unattended: {'yes' if run.unattended else 'no'}",
            f"fails_back: {'yes' if run.fails_back else 'no'}",
            *(["live_migrate_all: yes"] if run.live_migrates_all else []),
            *(f"shut_down: {machine.name}" for machine in run.may_shut_down),
        ],
    }


def _patched(run: Run, names: dict[str, str]) -> dict[str, object]:
    results = [_result(work) for work in run.nodes]
    if "failed" in results:
        result = "failed"
    elif set(results) == {"patched"}:
        result = "succeeded"
    else:
        result = "incomplete"
    return {
        "result": result,
        "nodes": [f"{names.get(work.node, work.node)}: {_result(work)}" for work in run.nodes],
    }


def _result(work: NodeWork) -> str:
    if work.has_failed:
        return "failed"
    if work.was_patched:
        return "patched"
    return "not patched"


def _validated(run: Validation) -> dict[str, object]:
    counts = {result.name.lower().replace("_", " "): run.count(result) for result in ValidationVerdict}
    worst = next((name for name in ("failed", "warning", "not run", "passed") if counts.get(name)), "unknown")
    return {
        "result": "cancelled" if run.cancelled else worst,
        "values": [f"{name}: {count}" for name, count in counts.items() if count],
    }
