"""Patching, validation and the download of logs as calls of the API."""

from collections.abc import Collection
from zoneinfo import ZoneInfo

from clustermgr.maintenance.domain.patching.run import Run
from clustermgr.maintenance.domain.patching.schedule import PatchingRoutine
from clustermgr.maintenance.domain.validation.failover import NAME as FAILOVER
from clustermgr.maintenance.domain.validation.registry import applicable
from clusters.domain.actions.json_answers import Value
from clusters.domain.state import State
from clusters.presenters.as_command.calls import readable_names
from clusters.presenters.as_command.texts import Call, filled


def patching_call(state: State, run: Run, reason: str, zone: ZoneInfo, *, begins_later: bool) -> Call:
    at = run.begins_at.astimezone(zone).isoformat(timespec="minutes") if begins_later else ""
    return Call("patching", "patch", "", _settings(state, run) | filled(at=at, reason=reason), waits=False)


def schedule_call(state: State, routine: PatchingRoutine, reason: str) -> Call:
    repetition = routine.repetition
    fields = _settings(state, routine.run) | filled(
        week=repetition.week.value,
        weekday=repetition.weekday.value,
        days_later=repetition.days_later or "",
        include_later_nodes=routine.includes_later_nodes or "",
        opens=repetition.opens,
        closes=repetition.closes,
        node_minutes=routine.node_minutes,
        reason=reason,
    )
    return Call("patching-schedule", "patching-schedule create", "", fields, waits=False)


def validation_call(state: State, chosen: Collection[str], disk: str) -> Call:
    offered = [test.name for test in applicable(state)]
    tests = [name for name in offered if name in chosen]
    fields: dict[str, Value] = {} if tests == offered else {"tests": tests}
    if FAILOVER in chosen:
        fields["disk"] = readable_names(state, "disk", [disk])[0]
    return Call("validations", "validations create", "", fields)


def logs_call(minutes: int) -> Call:
    return Call("logs", "logs", "", {"minutes": minutes}, method="GET", waits=False, file="cluster-logs.zip")


def _settings(state: State, run: Run) -> dict[str, Value]:
    return {
        "nodes": list(readable_names(state, "node", [work.node for work in run.nodes])),
        "method": run.method,
        "unattended": run.unattended,
        "fail_back": run.fails_back,
        "at_once": run.at_once,
        "return_minutes": run.return_minutes,
    } | filled(
        shut_down=list(readable_names(state, "role", [one.role for one in run.may_shut_down])) or "",
        send_report=run.sends_report or "",
        live_migrate_all=run.live_migrates_all or "",
    )
