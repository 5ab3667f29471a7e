"""What a command of PowerShell can write: objects of .NET, errors and warnings."""

from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import dataclass
from typing import Any

from psrpcore import types

Step = tuple[str, dict[str, Any]]
"""A command and its parameters. A script has its text as name."""
Answer = Callable[[list[Step]], Iterable[Any] | None]
"""Runs one statement, and yields its output: plain values, `net_object`, `message`, `Error` or `Pause`."""

PS = "System.Management.Automation."
EXCEPTIONS = {  # the base of a class, and its HResult if it is not that of the base
    "System.Exception": ("System.Object", -2146233088),
    "System.SystemException": ("System.Exception", -2146233087),
    "System.InvalidOperationException": ("System.SystemException", -2146233079),
    "System.Runtime.InteropServices.ExternalException": ("System.SystemException", -2147467259),
    "System.ComponentModel.Win32Exception": ("System.Runtime.InteropServices.ExternalException", 0),
    f"{PS}RuntimeException": ("System.SystemException", 0),
}


def net_object(
    kind: str | Sequence[str], text: str = "", properties: Mapping[str, Any] = {}, notes: Mapping[str, Any] = {}
) -> types.PSObject:
    """Return a .NET object. Its enumerations and objects are texts. `notes`: properties that PowerShell adds to it."""
    value: Any = types.PSObject()
    value.PSObject.type_names = [kind, "System.Object"] if isinstance(kind, str) else list(kind)
    value.PSObject.to_string = types.serialize(text, types.PSCryptoProvider()).text
    value.PSObject.adapted_properties = [types.PSNoteProperty(*pair) for pair in properties.items()]
    value.PSObject.extended_properties = [types.PSNoteProperty(*pair) for pair in notes.items()]
    return value


def net_exception(kind: str, text: str, inner: types.PSObject | None = None, **more: Any) -> types.PSObject:
    """Return an exception. `more`: properties that only its class has."""
    kinds, result = [kind], 0
    while kinds[-1] != "System.Object":
        usual = f"{PS}RuntimeException" if kinds[-1].startswith(PS) else "System.Exception"
        base, own_result = EXCEPTIONS.get(kinds[-1], (usual, 0))
        kinds.append(base)
        result = result or own_result
    data = types.PSDict()
    data.PSObject.type_names = ["System.Collections.ListDictionaryInternal", "System.Object"]
    properties = {"Message": text, "Data": data, "InnerException": inner, "HResult": result}
    properties |= dict.fromkeys(("HelpLink", "Source", "StackTrace", "TargetSite"))
    if f"{PS}RuntimeException" in kinds:
        properties |= {"ErrorRecord": text, "WasThrownFromThrowStatement": False}
    return net_object(kinds, f"{kind}: {text}", properties | more)


@dataclass(eq=False)
class Error(Exception):
    """An error of a command. Yield it, and the command goes on; raise it, and the statement ends."""

    text: str
    error_id: str
    category: types.ErrorCategory = types.ErrorCategory.NotSpecified
    command: str = ""
    target: Any = None
    cause: types.PSObject | str = f"{PS}RuntimeException"

    def record(self) -> types.PSObject:
        cause = net_exception(self.cause, self.text) if isinstance(self.cause, str) else self.cause
        reason = cause.PSTypeNames[0].split(".")[-1]
        name = "" if self.target is None else str(self.target)
        kind = "" if self.target is None else getattr(self.target, "PSTypeNames", ["String"])[0].split(".")[-1]
        short = name if len(name) <= 40 else f"{name[:19]}…{name[-19:]}"
        notes = {
            "Exception": cause,
            "TargetObject": self.target,
            "FullyQualifiedErrorId": self.error_id,
            "ErrorCategory_Category": self.category.value,
            "ErrorCategory_Activity": self.command,
            "ErrorCategory_Reason": reason,
            "ErrorCategory_TargetName": name,
            "ErrorCategory_TargetType": kind,
            "ErrorCategory_Message": f"{self.category.name}: ({short}:{kind}) [{self.command}], {reason}",
            "SerializeExtendedInfo": False,
        }
        return net_object(f"{PS}ErrorRecord", self.text, notes=notes)


def thrown(text: str) -> Error:
    """Return the error of a script with `throw "text"`."""
    cause = net_exception(f"{PS}RuntimeException", text, WasThrownFromThrowStatement=True)
    return Error(text, text, types.ErrorCategory.OperationStopped, target=text, cause=cause)


def cluster_error(command: str, win32: int, text: str) -> Error:
    """Return the error of a cmdlet of the module FailoverClusters. The last line of its text is the reason."""
    kind, reason = "Microsoft.FailoverClusters.PowerShell.", text.splitlines()[-1]
    inner = net_exception("System.ComponentModel.Win32Exception", reason, NativeErrorCode=win32, ErrorCode=-2147467259)
    cause = net_exception(f"{kind}ClusterCmdletException", text, inner)
    return Error(text, f"{command},{kind}{command.replace('-', '')}Command", command=command, cause=cause)


def binding_error(command: str, error_id: str, text: str) -> Error:
    """Return the error of PowerShell for a command that cannot run."""
    if error_id == "CommandNotFoundException":
        return Error(text, error_id, types.ErrorCategory.ObjectNotFound, target=command, cause=f"{PS}{error_id}")
    if error_id == "ScriptsNotAllowed":
        return Error(text, error_id, types.ErrorCategory.ParserError, target=command, cause=f"{PS}ParseException")
    kind = f"{PS}ParameterBindingException"
    return Error(text, f"{error_id},{command}", types.ErrorCategory.InvalidArgument, command, cause=kind)


def message(stream: str, text: str) -> types.PSObject:
    """Return a text for the stream Warning, Verbose or Debug."""
    notes = {"InformationalRecord_Message": text, "InformationalRecord_SerializeInvocationInfo": False}
    return net_object([f"{PS}{stream}Record", f"{PS}InformationalRecord", "System.Object"], text, notes=notes)


@dataclass
class Pause:
    """The command waits. A stop ends this with an Error; what the command still yields is sent.

    `until` ends the wait early. It is asked after each `Server.wake`, and must not wait for a lock.
    """

    seconds: float
    until: Callable[[], bool] = bool
