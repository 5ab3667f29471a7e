"""Runs a pipeline, cmdlet by cmdlet."""

import inspect
import re
from collections.abc import Iterator
from typing import TYPE_CHECKING, Any

from clusters.domain.commands import Command
from clusters.domain.operations import Phase
from tests.winlab import errors
from tests.winlab.binding import CMDLETS, ORIGINS
from tests.winlab.commands import (  # noqa: F401 (they register their translations)
    cau,
    devices,
    disk_copies,
    files,
    machines,
    nodes,
    objects,
    power,
    properties,
    queries,
    replicas,
    roles,
    rules,
    settings,
    storage,
    update_task,
)
from tests.winlab.commands.call import TRANSLATIONS, Call, Found
from tests.winlab.commands.refusals import SimulatorRefused, hyperv_error, not_in_lab, win32_error
from tests.winlab.reads import obstacles
from tests.winlab.server.output import Pause, Step, binding_error
from tests.winlab.versions import W2016, W2022

if TYPE_CHECKING:
    from tests.winlab.lab import Lab
    from tests.winlab.node import LabNode

POLL_SECONDS = 0.02
SINCE = {
    "AffinityRule": W2022,
    "GroupSet|Group(To|From)Set|FaultDomain|VMKeyProtector|VMTPM": W2016,
    "CheckpointType|SecureBootTemplate|CloudWitness|ClearQuarantine": W2016,
}
"""Parts of the names of cmdlets and parameters, with the first build that has them."""


def carry_out(lab: Lab, node_name: str, steps: list[Step]) -> Iterator[Any]:
    """Yield the output of a pipeline that PowerShell has accepted. Raises Error."""
    node, result = lab.nodes[node_name], Found()
    cmdlets = [step for step in steps if step[0] != "Out-Null"]
    if any(not name.startswith("Get-") for name, _ in cmdlets):
        lab.commands.calls.append((node_name, steps))
    for name, parameters in cmdlets:
        _check_version(lab.view.build, name, parameters)
        yield from obstacles(node, name)
    with lab.present():
        try:
            for name, parameters in cmdlets:
                call = Call(node, name, result if isinstance(result, Found) else Found())
                result = _run(call, parameters)
        finally:
            lab.advance(0)
            lab.publish()
    if cmdlets and call.task and _waits(*cmdlets[-1]):
        yield from _end_of(call)
    if len(cmdlets) == len(steps):
        yield from [objects.output_of(result, lab)] if isinstance(result, Found) else result or ()


def _run(call: Call, parameters: dict[str, Any]) -> Any:
    name, german = call.cmdlet, call.lab.is_german
    _check_rights(call.node, name, parameters)
    if name in call.state.refused:
        raise win32_error(name, call.state.refused[name], german)
    if name in call.state.ignored:
        return None
    function, arguments = TRANSLATIONS.get((call.found.kind, name)), _arguments(parameters)
    if pattern := arguments.get("switch_name"):
        arguments["switch_name"] = devices.switch_like(call, pattern)
    if function is None:
        raise not_in_lab(f"{name} for a {call.found.kind}" if call.found.kind else name)
    try:
        inspect.signature(function).bind(call, **arguments)
    except TypeError as error:
        raise not_in_lab(f"{name} with these parameters: {error}") from None
    try:
        result = function(call, **arguments)
        result = call.submit(result) if isinstance(result, Command) else result
    except SimulatorRefused as refused:
        call.task = ""
        if error := refused.error(name, german):
            raise error from None
        return None
    if call.state.fails_to_refresh and devices.refreshes_cluster(call, parameters):
        raise hyperv_error(name, "InvalidParameter", german)
    return result


def _arguments(parameters: dict[str, Any]) -> dict[str, Any]:
    """Return the parameters with names as in Python: `VMId` is `vm_id`."""
    return {
        re.sub(r"(?<=[a-z])(?=[A-Z])|(?<=[A-Z])(?=[A-Z][a-z])", "_", name).lower(): value
        for name, value in parameters.items()
        if name not in ("Confirm", "Wait")
    }


def _check_version(build: int, name: str, parameters: dict[str, Any]) -> None:
    for pattern in (pattern for pattern, since in SINCE.items() if build < since):
        if re.search(pattern, name):
            raise errors.unknown_command(name)
        if unknown := next((key for key in parameters if re.fullmatch(pattern, key)), ""):
            text = f"A parameter cannot be found that matches parameter name '{unknown}'."
            raise binding_error(name, "NamedParameterNotFound", text)


def _check_rights(node: LabNode, name: str, parameters: dict[str, Any]) -> None:
    origin = ORIGINS[name]
    if name == "Get-WsfcObject":
        origin = "hyperv" if parameters["Kind"] in objects.OF_HYPERV else "failoverclusters"
    if origin == "hyperv" and "hyperv" in node.denied:
        raise errors.hyperv_denied(node.lab.is_german)
    if origin == "failoverclusters" and not node.is_member and name != "Start-ClusterNode":
        raise errors.service_stopped(node.lab.is_german, name)
    if origin == "failoverclusters" and "cluster" in node.denied:
        raise errors.cluster_denied(node.lab.is_german, name)


def _waits(name: str, parameters: dict[str, Any]) -> bool:
    """Return whether the cmdlet returns only when its work has ended."""
    if name == "Suspend-ClusterNode":
        return bool(parameters.get("Wait"))
    if ORIGINS[name] == "failoverclusters":
        return "Wait" in CMDLETS[name]["params"] and parameters.get("Wait") != 0
    return ORIGINS[name] == "hyperv" or name in (
        "Stop-Service",
        "Set-WsfcStorageMaintenance",
        "Start-WsfcTestMachine",
        "Stop-WsfcTestFailover",
    )


def _end_of(call: Call) -> Iterator[Pause]:
    """Wait until the lab's clock has reached the end of the work. Raises Error if that failed."""
    while True:
        with call.lab.present():
            is_open, task = call.engine.is_open(call.task), call.engine.tasks.get(call.task)
        if not is_open:
            break
        yield Pause(POLL_SECONDS)
    if task and task.phase is not Phase.SUCCEEDED:
        name, german = call.cmdlet, call.lab.is_german
        if ORIGINS[name] == "hyperv":
            raise hyperv_error(name, "OperationFailed", german)
        raise SimulatorRefused(task.message, call.command).error(name, german) or win32_error(name, 5023, german)
