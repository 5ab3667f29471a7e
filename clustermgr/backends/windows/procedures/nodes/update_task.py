"""Reads and starts the scheduled task "Install updates" of a node. powershell/Install-Updates.ps1 lists its results."""

import re
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from dataclasses import dataclass, replace

from clustermgr.backends.windows.acting.calls import NO_OUTPUT, Call, Gate, step
from clustermgr.backends.windows.acting.endings import Declined, Failed, Unknown, Unread
from clustermgr.backends.windows.acting.run import Run
from clustermgr.backends.windows.state.records import NO_RECORD, Record, records_of
from clustermgr.backends.windows.tables import Malformed, parse_tables
from clustermgr.maintenance.domain.patching.updates import UpdateOutcome, UpdateStep, WindowsUpdate
from clusters.domain.messages import say
from clusters.domain.text.original_texts import original_texts, with_original

TASK = "Install updates"
UP_TO_DATE = 0
ERROR = 1
INSTALLED = 10
RESTARTS = 11
NEEDS_RESTART = 12
SOME_FAILED = 20
RUNNING = 267009
STOPPED = 267014
QUEUED = 267045
START_IGNORED = frozenset({0x800710E0, 0x8004131F})
"""If somebody starts the task while it is running, one of these replaces RUNNING."""
SWITCHED_OFF = frozenset({"1", "Disabled"})
IDLE = frozenset({"3", "Ready"})
"""States of a task, which arrive as a number or a name."""
MISSING = re.compile("0x8007000[23]|CmdletizationQuery_NotFound", re.IGNORECASE)
DISABLED = re.compile("0x80041326", re.IGNORECASE)
STEPS = {"downloading": UpdateStep.DOWNLOADING, "installing": UpdateStep.INSTALLING, "ended": UpdateStep.INSTALLING}
OUTCOMES = {2: UpdateOutcome.INSTALLED, 3: UpdateOutcome.WITH_ERRORS, 4: UpdateOutcome.FAILED, 5: UpdateOutcome.ABORTED}
MAX_UPDATES = 300
MAX_MESSAGE = 500


@dataclass(frozen=True, slots=True)
class Report:
    """What the script wrote in its latest run. `started` is "" if it never ran."""

    started: str = ""
    step: UpdateStep = UpdateStep.SEARCHING
    result: int | None = None  # when it has ended
    message: str = ""
    updates: tuple[WindowsUpdate, ...] = ()

    @property
    def is_unfinished(self) -> bool:
        return bool(self.started) and self.result is None


@dataclass(frozen=True, slots=True)
class TaskState:
    """`last_run` and `result` are those of Task Scheduler."""

    last_run: str
    result: int
    report: Report

    @property
    def is_running(self) -> bool:
        return self.result in (RUNNING, QUEUED) or (self.result in START_IGNORED and self.report.is_unfinished)


async def read_task(run: Run, node: str) -> TaskState:
    """Raises Failed. The report is read first, so that the result is never that of an earlier run."""
    report = await read_report(run, node)
    with _naming_the_task(node):
        found = await run.query(Call((step("Get-ScheduledTaskInfo", TaskName=TASK),), node=node))
    if not found or not isinstance(result := found[0].get("LastTaskResult"), int):
        raise Unread(say("windows-updates-unreadable", node=node))
    task = TaskState(str(found[0].get("LastRunTime")), result % 2**32, report)
    # After a crash, the last result can still say that the task is running.
    return replace(task, result=STOPPED) if task.is_running and await _read_state(run, node) in IDLE else task


async def require_task(run: Run, node: str) -> None:
    """Raise Failed if the task is missing, disabled, or cannot be read."""
    await read_task(run, node)
    if await _read_state(run, node) in SWITCHED_OFF:
        raise Failed(say("windows-update-task-disabled", node=node))


async def _read_state(run: Run, node: str) -> str:
    """Return "" if it is unknown. Raises Failed."""
    with _naming_the_task(node):
        found = await run.query(Call((step("Get-ScheduledTask", TaskName=TASK),), node=node))
    return str(found[0].get("State")) if len(found) == 1 else ""


async def read_report(run: Run, node: str) -> Report:
    """Raises Failed."""
    outputs = await run.query(Call((step("Get-WsfcUpdate"),), node=node))
    try:
        tables = parse_tables((str(output.get("Value")) for output in outputs), "updates")
        task = next(iter(records_of(tables["task"])), NO_RECORD)
    except KeyError, Malformed:
        raise Unread(say("windows-updates-unreadable", node=node)) from None
    result = task.number("result") if task.text("state") == "ended" else None
    rows = records_of(tables["updates"])[:MAX_UPDATES]
    # Until Windows has installed all updates, the script lists each as not downloaded.
    updates = (WindowsUpdate(row.text("title")) if result in (None, ERROR) else _update(row) for row in rows)
    present = STEPS.get(task.text("state"), UpdateStep.SEARCHING)
    return Report(task.text("started"), present, result, task.text("message", MAX_MESSAGE), tuple(updates))


async def leave_restart_to_console(run: Run, name: str, node: str) -> None:
    """Make the next result NEEDS_RESTART instead of RESTARTS. Raises Failed, also if the task is too old for it."""
    try:
        await run.send(name, Call((step("Disable-WsfcUpdateRestart"),), node=node))
    except Declined as declined:
        if declined.error_id == "WsfcUpdateTaskOld":
            raise Failed(say("windows-update-task-old", node=node)) from declined
        raise


async def start_task(run: Run, name: str, node: str, gate: Gate) -> None:
    """Raises Failed. If the answer is lost, the next reads show whether the task has started."""
    steps = step("Start-ScheduledTask", TaskName=TASK), NO_OUTPUT
    with suppress(Unknown), _naming_the_task(node):
        await run.send(name, Call(steps, node=node, once=True, gate=gate))


def _update(row: Record) -> WindowsUpdate:
    if row.text("error") == "not downloaded":
        return WindowsUpdate(row.text("title"), UpdateOutcome.NOT_DOWNLOADED)
    return WindowsUpdate(row.text("title"), OUTCOMES.get(row.code("code"), UpdateOutcome.OPEN), row.text("error", 20))


@contextmanager
def _naming_the_task(node: str) -> Iterator[None]:
    """Windows says only that a file was not found."""
    try:
        yield
    except Declined as declined:
        texts = original_texts(declined.message)
        if MISSING.search(declined.error_id):
            raise Failed(with_original(say("windows-update-task-missing", node=node), *texts)) from declined
        if DISABLED.search(declined.error_id):
            raise Failed(with_original(say("windows-update-task-disabled", node=node), *texts)) from declined
        raise
