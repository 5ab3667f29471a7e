"""Decides what a node does with a statement: load the module, read, change something, or refuse."""

from collections.abc import Iterator
from typing import TYPE_CHECKING, Any

from clustermgr.backends.windows.remoting.runspace import EXTRA_LOADER
from tests.winlab import endpoint, errors, module
from tests.winlab.environment import check_policies
from tests.winlab.reads import READS
from tests.winlab.report_files import REPORTS
from tests.winlab.server.output import Error, Step, net_object, thrown
from tests.winlab.server.session import Session
from tests.winlab.watch import watch

if TYPE_CHECKING:
    from tests.winlab.node import LabNode

WITHOUT_CLUSTER_CMDLETS = frozenset(
    {
        "Get-WsfcErrorText",
        "Get-WsfcLog",
        "Get-WsfcMachine",
        "Get-WsfcReplication",
        "Get-WsfcShutdown",
        "Watch-WsfcCluster",
    }
)


def respond(node: LabNode, session: Session, steps: list[Step]) -> Iterator[Any]:
    """Yield the output of a statement in a session. Raises Error."""
    check_policies(node, session, steps)
    name, parameters = steps[0]
    if any(character.isspace() for character in name):
        node.script_characters += len(name) + sum(len(str(value)) for value in parameters.values())
        session.has_module = True
        yield _load_extra_code(node) if name == EXTRA_LOADER else _load_module(name, parameters)
        return
    is_reader = session.user.lower() in {reader.lower() for reader in node.lab.readers}
    shows_shutdowns = node.shows_shutdowns or session.is_ordinary
    role = endpoint.role_of(is_reader, node.lab.has_programs, node.has_service_account, shows_shutdowns)
    if not session.is_ordinary and (error := role.refusal(steps) or _path_error(node, role, steps)):
        raise error
    for command, _ in steps:
        if command in node.missing_functions or (command in module.FUNCTIONS and not session.has_module):
            raise errors.unknown_command(command)
        if is_reader and command not in role.commands and command != "Out-Null":
            raise errors.cluster_denied(node.lab.is_german, command)
    if name == "Get-Command":
        if parameters["Name"] not in role.commands:
            raise errors.unknown_command(parameters["Name"])
        yield net_object("System.Management.Automation.FunctionInfo", properties={"Name": parameters["Name"]})
        return
    for item in output_of(node, steps):
        yield item[: len(item) // 2] if node.garbles_replies and isinstance(item, str) else item


def output_of(node: LabNode, steps: list[Step]) -> Iterator[Any]:
    """Yield the output of a statement that the caller may run. Raises Error."""
    name, parameters = steps[0]
    if name == "Measure-Object":
        yield net_object("Microsoft.PowerShell.Commands.GenericMeasureInfo", properties={"Count": 1})
        return
    if node.has_old_powershell and name in module.FUNCTIONS:
        raise errors.old_powershell(name)
    if node.warns and name not in WITHOUT_CLUSTER_CMDLETS:
        yield errors.remote_warning(node.lab.is_german)
    if name == "Watch-WsfcCluster":
        yield from watch(node, parameters)
    elif name in READS:
        yield from READS[name](node, parameters)
    elif name in REPORTS:
        yield from REPORTS[name](node, parameters)
    else:
        yield from _carry_out(node, steps)


def _path_error(node: LabNode, role: endpoint.Role, steps: list[Step]) -> Error | None:
    return endpoint.unresolved_path(steps, role.guards) if node.hides_file_system else None


def _load_extra_code(node: LabNode) -> str:
    if node.refuses_extra_code:
        raise Error("This script has been blocked by your antivirus software.", "ScriptContainedMaliciousContent")
    return ""


def _carry_out(node: LabNode, steps: list[Step]) -> Iterator[Any]:
    try:
        yield from node.lab.carry_out(node.name, steps)
    except Error as error:
        if node.lab.commands.omits_codes and not isinstance(error.cause, str):
            error.cause = error.cause.PSTypeNames[0]
        raise


def _load_module(script: str, parameters: dict[str, Any]) -> int:
    if "New-Module" not in script or not (functions := module.functions_of(str(parameters.get("Text")))):
        raise thrown("The lab runs no script but the one that loads the module WsfcConsole.")
    return len(functions)
