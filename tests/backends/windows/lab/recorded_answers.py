"""What the commands in the recordings do, as answer functions for the lab's server."""

import json
import uuid
from datetime import UTC
from pathlib import Path

from psrpcore.types import (
    ErrorCategory,
    HostMethodIdentifier,
    ProgressRecordType,
    PSCustomObject,
    PSDateTime,
    PSDecimal,
    PSDouble,
    PSDuration,
    PSEnumBase,
    PSList,
    PSType,
    PSUInt,
    PSUInt64,
    PSVersion,
)

from tests.winlab.server.output import PS, Error, Pause, cluster_error, message, net_exception, net_object, thrown

RECORDINGS = Path(__file__).parents[1] / "exchanges"
CLUSTER = "Microsoft.FailoverClusters.PowerShell."
WEB, DB, NONE = (str(uuid.UUID(digit * 32)) for digit in "123")
REMOTELY = (
    "If you are running Windows PowerShell remotely, note that some failover clustering cmdlets do not work remotely."
)


@PSType([f"{PS}ConfirmImpact"])
class ConfirmImpact(PSEnumBase):
    High = 3


@PSType(["System.DayOfWeek"])
class DayOfWeek(PSEnumBase):
    Friday = 5


@PSType([f"{CLUSTER}ClusterGroupState"])
class GroupState(PSEnumBase):
    Offline = 1


@PSType([f"{CLUSTER}ClusterGroupStatusInformation"])
class GroupStatus(PSEnumBase, base_type=PSUInt64):
    Normal = 0


@PSType(["System.Collections.Specialized.StringCollection", "System.Object"], skip_inheritance=True)
class StringCollection(PSList):
    pass


@PSType(["System.Object[]", "System.Array", "System.Object"], skip_inheritance=True)
class Array(PSList):
    pass


def group(name="web[1]", key=WEB, state="Online", node="n2", priority=2000, classes=("web",)):
    properties = {
        "Name": name,
        "Id": key,
        "State": state,
        "OwnerNode": node,
        "StatusInformation": "Normal",
        "Priority": PSUInt(priority),
        "AntiAffinityClassNames": StringCollection(classes),
    }
    return net_object(f"{CLUSTER}ClusterGroup", name, properties)


def move(steps):
    yield message("Warning", REMOTELY)
    if steps[0][1]["Id"] == NONE:
        raise thrown(f"no group with the id {NONE}")
    if steps[1][1]["Node"] == "n9":
        reason = "The group or resource is not in the correct state to perform the requested operation"
        text = f"An error occurred moving the clustered role 'web[1]'.\r\n{reason}"
        raise cluster_error("Move-ClusterGroup", 5023, text)
    if steps[1][1]["Node"] == "n8":
        inner = net_exception(
            "System.ComponentModel.Win32Exception", "inner", NativeErrorCode=5038, ErrorCode=-2147467259
        )
        middle = net_exception("System.InvalidOperationException", "middle", inner)
        cause = net_exception(f"{CLUSTER}ClusterCmdletException", "soft error for 'web[1]'", middle)
        error_id = f"Move-ClusterGroup,{CLUSTER}MoveClusterGroupCommand"
        yield Error(
            "soft error for 'web[1]'", error_id, command="Move-ClusterGroup", target=group(node="n1"), cause=cause
        )
    else:
        yield group()


def two_statements(steps):
    if steps[0][0] == "Find-WsfcGroup":
        raise thrown(f"no group with the id {NONE}")
    yield steps[0][1]["InputObject"]


def watch(steps):
    try:
        yield from ("row 1", "row 2", "row 3")
        yield Pause(600)  # until it is stopped
    finally:
        yield "last words"


def wait_or_write(steps):
    yield Pause(steps[0][1]["Seconds"]) if steps[0][0] == "Start-Sleep" else steps[0][1]["InputObject"]


def refuse(steps):
    """Return the recorded error of a value that the endpoint does not allow."""
    (name, values), *_ = steps
    (parameter, value), *_ = values.items()
    reason = {
        "Wait": 'does not belong to the set "0" specified by the ValidateSet attribute. Supply an argument that is in '
        "the set and then try the command again.",
        "Id": 'does not match the "^[0-9a-f-]{36}$" pattern. Supply an argument that matches "^[0-9a-f-]{36}$" and try '
        "the command again.",
    }[parameter]
    text = f'The argument "{value}" {reason}'
    inner = net_exception(f"{PS}ValidationMetadataException", text)
    text = f"Cannot validate argument on parameter '{parameter}'. {text}"
    cause = net_exception(f"{PS}ParameterBindingValidationException", text, inner)
    raise Error(text, f"ParameterArgumentValidationError,{name}", ErrorCategory.InvalidData, name, cause=cause)


def suspend(steps):
    text = (
        'Are you sure you want to perform this action?\nPerforming the operation "Suspend-ClusterNode" on target "n1".'
    )
    if "Confirm" not in steps[0][1]:
        text = (
            "A command that prompts the user failed because the host program or the command type does not support user "
            f"interaction. The host was attempting to request confirmation with the following message: {text}"
        )
        error_id = f"HostFunctionNotImplemented,{CLUSTER}SuspendClusterNodeCommand"
        kind = f"{PS}Host.HostException"
        raise Error(text, error_id, ErrorCategory.NotImplemented, "Suspend-ClusterNode", cause=kind)
    yield "suspended n1"


def ask(steps):
    choices = {
        "&Yes": "Continue with only the next step of the operation.",
        "Yes to &All": "Continue with all the steps of the operation.",
        "&No": "Skip this operation and proceed with the next operation.",
        "No to A&ll": "Skip this operation and all subsequent operations.",
    }
    choices = [net_object([], notes={"label": key, "helpMessage": text}) for key, text in choices.items()]
    text = (
        'Are you sure you want to perform this action?\nPerforming the operation "Suspend-ClusterNode" on target "n1".'
    )
    yield lambda pipeline: pipeline.host_call(HostMethodIdentifier.PromptForChoice, ["Confirm", text, choices, 0])
    yield Pause(1)  # until the client has chosen
    yield "suspended n1"


def all_streams(steps):
    yield message("Warning", "W")
    if steps[0][1].get("Verbose"):
        yield message("Verbose", "V")
    yield lambda pipeline: pipeline.write_information("I", "Write-Information", tags=["a", "b"])
    host_message = {"Message": "H", "NoNewLine": False, "ForegroundColor": None, "BackgroundColor": None}
    host_message = net_object(f"{PS}HostInformationMessage", "H", host_message)
    yield lambda pipeline: pipeline.write_information(host_message, "Write-Host", tags=["PSHOST"])
    yield lambda pipeline: pipeline.write_progress("Act", 7, "st", percent_complete=40)
    yield lambda pipeline: pipeline.write_progress("Act", 7, "Processing", record_type=ProgressRecordType.Completed)
    kind = "Microsoft.PowerShell.Commands.WriteErrorException"
    yield Error("E", f"{kind},Show-Streams", command="Write-Error", cause=kind)
    yield "out"


def module(steps):
    names = steps[0][1].get("Name", [])
    calls = iter(range(3 if names == ["c"] else 1, 9))
    return [f"{name} call {next(calls)}" for name in names]


def types(steps):
    sent = {
        "S": ["one"],
        "Empty": [],
        "H": {"a": 1, "b": ["x"]},
        "Id": uuid.UUID(WEB),
        "Sw": True,
        "SwNone": None,
        "I": 5,
    }
    sent |= {"L": 2**40, "U": 4294967295, "Raw": ["x", 1, None], "D": "2026-01-02T03:04:05Z"}
    assert steps == [("Show-Types", sent)], steps
    return recording("15_parameter_types")["seen_by_python"][0]["output"]


def objects(steps):
    yield message("Warning", REMOTELY)
    if len(steps) == 1:
        yield group("db", DB, "Offline", priority=3000, classes=())
        return
    node = net_object(f"{CLUSTER}ClusterNode", "n2", {"Name": "n2"})
    notes = {"Name": "db", "State": GroupState.Offline, "StatusInformation": GroupStatus.Normal, "OwnerNode": node}
    kinds = [f"Selected.{CLUSTER}ClusterGroup", f"{PS}PSCustomObject", "System.Object"]
    yield net_object(kinds, notes={**notes, "AntiAffinityClassNames": StringCollection()})


def values(steps):
    time_ = PSDateTime(2026, 1, 2, 3, 4, 5)
    yield from (5, PSUInt(2**32 - 1), PSUInt64(2**64 - 1), PSDouble(1.5), PSDecimal("1.5"), True)
    yield from (time_.replace(tzinfo=UTC), time_, PSDuration(days=1, hours=2, minutes=3, seconds=4), uuid.UUID(WEB))
    yield from (
        PSVersion("10.0.20348"),
        DayOfWeek.Friday,
        Array([1, "a"]),
        {"k": 1},
        PSCustomObject(A=1, B=DayOfWeek.Friday),
    )
    yield from (None, "", "\U0001f600", "tab\tline\r\n\x07", "_x0041_", "<&>")


UNKNOWN = (
    "The term '{}' is not recognized as a name of a cmdlet, function, script file, or executable program.\n"
    "Check the spelling of the name, or if a path was included, verify that the path is correct and try again."
)


def recording(name):
    return json.loads((RECORDINGS / f"{name}.json").read_text())


ANSWERS = {
    "01_open_and_close": lambda steps: [ConfirmImpact.High],
    "02_two_cmdlets": move,
    "03_terminating_error_5023": move,
    "04_error_and_completed": move,
    "05_finder_throws": move,
    "06_refusals": refuse,
    "07_two_statements": two_statements,
    "08_prompt_without_host": suspend,
    "09_prompt_with_host": ask,
    "10_streams": all_streams,
    "11_streams_with_invocation_info": all_streams,
    "12_endless_and_stop": watch,
    "13_two_pipelines_one_runspace": wait_or_write,
    "14_module_as_text": module,
    "15_parameter_types": types,
    "16_objects": objects,
    "17_values": values,
    "19_last_statement_fails": two_statements,
    "20_stopped_while_waiting": wait_or_write,
    "21_unreadable_message": wait_or_write,
}
REFUSED = {  # by command and parameters
    ("Get-ClusterGroup",): ("CommandNotFoundException", UNKNOWN.format("Get-ClusterGroup")),
    ("Get-Private",): ("CommandNotFoundException", UNKNOWN.format("Get-Private")),
    ("Move-ClusterGroup", "Name"): (
        "NamedParameterNotFound",
        "A parameter cannot be found that matches parameter name 'Name'.",
    ),
    ("Find-WsfcGroup",): (
        "MissingMandatoryParameter",
        "Cannot process command because of one or more missing mandatory parameters: Id.",
    ),
}
EXCEPTIONS = {  # known only to these recordings
    "Microsoft.PowerShell.Commands.WriteErrorException": ("System.SystemException", 0),
    f"{PS}ParameterBindingValidationException": (f"{PS}ParameterBindingException", 0),
    f"{PS}ValidationMetadataException": (f"{PS}MetadataException", 0),
}
