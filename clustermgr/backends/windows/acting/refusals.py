"""Why Windows refused a call, and what to do. Error ids and Win32 codes decide, because texts are translated."""

import re
from collections.abc import Iterator, Mapping

from clustermgr.backends.windows.acting.win32_reasons import ACCESS_DENIED, BY_CODE, BY_COMMAND
from clustermgr.backends.windows.remoting.errors import CallRefused
from clustermgr.backends.windows.remoting.win32_codes import NOT_SET, code_of_text
from clusters.domain.commands import Command
from clusters.domain.messages import NOTHING, Message, say, to_parameter
from clusters.domain.state import State
from clusters.domain.text.original_texts import with_original
from clusters.domain.versions.windows_versions import windows_version

NO_PROGRAMS = say("windows-no-programs")
PATH_REFUSED = say("windows-refused-path")
_REASONS: Mapping[str, Message] = {
    "WsfcObjectNotFound ClusterObjectNotFound PSArgument CmdletizationQuery_NotFound": BY_CODE[5013],
    "WsfcNotOnThisNode": say("windows-refused-not-on-node"),
    "ObjectNotFound": say("hyperv-object-not-found"),
    "WsfcPathRefused": PATH_REFUSED,
    "WsfcFileExists": say("windows-refused-file-exists"),
    "WsfcFileInUse": say("windows-refused-file-in-use"),
    "WsfcIdInvalid": say("windows-refused-id-invalid"),
    "WsfcObjectAmbiguous WsfcIdUnreadable": say("windows-refused-not-identified"),
    "WsfcScreenRefused": say("windows-refused-screen"),
    "WsfcScreenUnavailable": say("windows-refused-no-picture"),
    "WsfcPointerMissing": say("windows-refused-no-pointer"),
    "WsfcScaleUnitMissing": say("windows-no-scale-unit"),
    "WsfcFailoverPossible": say("windows-failover-not-excluded"),
    "WsfcTestChanged": say("windows-test-changed"),
    "WsfcTestConnected": say("windows-test-machine-connected"),
    "WsfcJobRefused": say("windows-refused-job"),
    "WsfcGuestSilent": say("no-shutdown-component"),
    "WsfcGuestLocked": say("hyperv-guest-locked"),
    "WsfcShutdownRefused": say("hyperv-shutdown-refused"),
    "WsfcServiceRestarted": say("windows-refused-service-restarted"),
    "ClusterEndpointNotRegistered": BY_CODE[1753],
    "ClusterRpcConnection ClusterNodeNotReachable InvalidHandle": BY_CODE[1722],
    "AccessDenied": say("windows-refused-hyper-v-access"),
    "InvalidState": say("windows-refused-machine-state"),
}
BY_ID: Mapping[str, Message] = {error_id: reason for ids, reason in _REASONS.items() for error_id in ids.split()}
OF_HYPER_V: Mapping[str, Message] = {
    "InvalidParameter": say("windows-refused-machine-setting"),
    "OperationFailed": say("windows-refused-hyper-v"),
}
"""Errors that say little, unless their text contains a code."""
STATES_BY_COMMAND: Mapping[str, Message] = {
    "turn-off-vm": say("hyperv-turn-off-while-changing"),
    "reset-vm": say("hyperv-reset-needs-running"),
    "start-test-failover": say("hyperv-test-needs-replication"),
}
"""Why the cmdlet of a command reports InvalidState, where waiting alone may not help."""
NOT_BOUND = (
    "NamedParameterNotFound", "MissingMandatoryParameter", "AmbiguousParameterSet", "ParameterArgument",
    "CannotConvertArgument", "InputObjectNotBound", "This endpoint does not set the parameter",
)  # fmt: skip
"""Beginnings of the ids for calls that do not fit the cmdlet or the endpoint."""
# Names of types and parameters are never translated, nor are the texts of the endpoint's guards.
ABOUT_PROGRAMS = re.compile("Generic (Application|Script)|CommandLine|ScriptFilePath")
ABOUT_PATHS = re.compile(r"C:\\\\ClusterStorage\||is not on a disk of the cluster\.$")
NO_FILE_SYSTEM = frozenset({"ProviderNotFound", "DriveNotFound"})
ABOUT_FILE_SYSTEM = re.compile(r"""['"„“«]\s?FileSystem\s?['"“”»]\W*$|Cannot find drive\.""")  # in an error of Hyper-V
RESULT = re.compile(r"\b0x8007([0-9a-f]{4})\b", re.IGNORECASE)


def explain(error: CallRefused, command: Command, state: State) -> Message:
    """Return reason and remedy, with the original text of Windows."""
    origin = ", ".join(filter(None, (error.node, error.error_id, f"Win32 {error.win32}" if error.win32 else "")))
    return with_original(_reason(error, command, state), error.text, f"({origin})")


def cause_in(text: str) -> Message:
    """Return reason and remedy for the first known HRESULT in an error or event of Hyper-V, or NOTHING."""
    code = next((code for digits in RESULT.findall(text) if (code := int(digits, 16)) in BY_CODE), 0)
    return say("windows-refused-file-access") if code == ACCESS_DENIED else BY_CODE.get(code, NOTHING)


def _reason(error: CallRefused, command: Command, state: State) -> Message:
    error_id = error.error_id
    if error_id == NOT_SET:
        return say("windows-properties-not-set", why=to_parameter(_property_reasons(error)))
    if error_id == "WsfcPropertyRefused":
        return say("windows-property-not-allowed", name=", ".join(error.targets))
    if error_id == "CommandNotFoundException":
        return say("windows-refused-command", node=error.node, cmdlet=", ".join(error.targets))
    if error_id in NO_FILE_SYSTEM or ABOUT_FILE_SYSTEM.search(error.text):
        return say("windows-refused-no-file-system", node=error.node)
    if error_id == "InvalidState" and command.name in STATES_BY_COMMAND:
        return STATES_BY_COMMAND[command.name]
    if known := BY_ID.get(error_id) or BY_ID.get(error_id.rpartition("_")[0]):
        return known
    if ABOUT_PATHS.search(error.text):
        return PATH_REFUSED
    if error_id.startswith(NOT_BOUND):
        return NO_PROGRAMS if ABOUT_PROGRAMS.search(error.text) else _not_bound(error, state)
    by_code = BY_COMMAND.get((command.name, error.win32)) or BY_CODE.get(error.win32)
    return by_code or cause_in(error.text) or OF_HYPER_V.get(error_id) or _unknown(error)


def _not_bound(error: CallRefused, state: State) -> Message:
    version = windows_version(state.cluster)
    return say("windows-refused-call", node=error.node, version=version.label if version else "Windows Server")


def _unknown(error: CallRefused) -> Message:
    text = " ".join(error.text.split())[:400]
    if error.win32:
        return say("windows-refused-unknown-code", number=error.win32, text=text)
    return say("windows-refused-unknown", text=text)


def _property_reasons(error: CallRefused) -> Iterator[Message]:
    """`Set-WsfcProperty` writes "Name: reason; Priority: ignored", and has the names as its target."""
    names = "|".join(map(re.escape, error.targets)) or r"\w+"
    _, *parts = re.split(f"(?:^|; )({names}): ", error.text)
    for name, text in zip(parts[::2], parts[1::2], strict=True):
        if text.strip() == "ignored":
            yield say("windows-property-ignored", name=name)
        elif reason := BY_CODE.get(code_of_text(text, error.code_texts)):
            yield say("windows-property-refused", name=name, why=to_parameter([reason]))
        else:
            yield say("windows-property-refused-unknown", name=name, text=" ".join(text.split())[:200])
