"""Cmdlets for the scheduled task "Install updates"."""

import json
from typing import Any

from psrpcore.types import ErrorCategory

from tests.winlab.commands.call import Call, translates
from tests.winlab.errors import CIM
from tests.winlab.server.output import Error, net_object
from tests.winlab.updates import RUNNING, UpdateTask

TASK = "Install updates"
COLUMNS = ("state", "result", "message", "started", "changed")
MISSING = 0x80070002, ("The system cannot find the file specified.", "Das System kann die Datei nicht finden.")
DISABLED = 0x80041326, ("The task is disabled.", "Die Aufgabe ist deaktiviert.")


@translates("", "Start-ScheduledTask")
def start(call: Call, task_name: str) -> None:
    if (task := _task(call, task_name)).is_disabled:
        raise _error(call, *DISABLED)
    task.start(call.engine, call.node.now())


@translates("", "Get-ScheduledTaskInfo")
def last_run(call: Call, task_name: str) -> list[Any]:
    task = _task(call, task_name)
    values = {"TaskName": task_name, "LastRunTime": task.last_run.replace(second=0, microsecond=0)}
    return [net_object(f"{CIM}CimInstance", properties=values | {"LastTaskResult": task.result})]


@translates("", "Get-ScheduledTask")
def state(call: Call, task_name: str) -> list[Any]:
    task = _task(call, task_name)
    number = 4 if task.result == RUNNING and not task.has_crashed else 1 if task.is_disabled else 3
    return [net_object(f"{CIM}CimInstance", properties={"TaskName": task_name, "State": number})]


@translates("", "Get-WsfcUpdate")
def updates(call: Call) -> list[str]:
    report = call.node.updates.report
    tables = {
        "task": (COLUMNS, [[report.get(column) for column in COLUMNS]] if report else []),
        "updates": (("title", "code", "error"), report.get("updates", [])),
    }
    return [json.dumps({"table": name, "columns": columns, "rows": rows}) for name, (columns, rows) in tables.items()]


@translates("", "Disable-WsfcUpdateRestart")
def disable_restart(call: Call) -> None:
    if call.node.updates.is_old:
        raise Error("This Install-Updates.ps1 restarts the node itself.", "WsfcUpdateTaskOld")
    call.node.updates.may_restart = False


def _task(call: Call, name: str) -> UpdateTask:
    if name != TASK or call.node.updates.is_missing:
        raise _error(call, *MISSING)
    return call.node.updates


def _error(call: Call, code: int, texts: tuple[str, str]) -> Error:
    error_id, text = f"HRESULT 0x{code:08x},{call.cmdlet}", texts[call.lab.is_german]
    return Error(text, error_id, ErrorCategory.ObjectNotFound, call.cmdlet, cause=f"{CIM}CimException")
