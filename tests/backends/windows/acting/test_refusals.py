"""Each refusal of Windows has a reason and a remedy, in whichever form and language it comes."""

import pytest
from pypsrp.complex_objects import ErrorRecord, ObjectMeta

from clustermgr.backends.windows.acting.refusals import cause_in, explain
from clustermgr.backends.windows.remoting.causes import refusal, with_code_texts
from clustermgr.backends.windows.remoting.errors import CallRefused
from clusters.domain.commands import MoveRole, PauseNode, SetRole, StopRole
from clusters.domain.items import ClusterInfo, Node, Role, key_of
from clusters.domain.messages import NOTHING, say, to_parameter
from clusters.domain.operations import Phase
from clusters.domain.state import State
from clusters.domain.text.original_texts import MAX_LINES, with_original
from clusters.domain.values.traits import Trait
from clusters.presenters.words.sentences import original_message, sentence
from tests.backends.windows.acting.controlled_lab import controlled
from tests.backends.windows.acting.direct import _received
from tests.winlab import errors
from tests.winlab.commands.refusals import REFUSALS, SimulatorRefused, win32_error
from tests.winlab.endpoint import role_of
from tests.winlab.lab import Lab
from tests.winlab.server.output import Error, binding_error, net_exception
from tests.winlab.win32 import TEXTS, text_of

INFO = ClusterInfo("self", "LAB", "2019", traits=(Trait.WINDOWS,))
STATE = State().with_changes([(key_of(INFO), INFO)])
STOP = StopRole("a")
CODES = (
    5, 70, 1460, 1722, 5007, 5013, 5042, 5010, 5023, 5036, 5037, 5038, 5050, 5058, 5070, 5071, 5082, 5908, 5925, 5944,
    5953, 5957, 5959, 5960, 5962, 5970, 5984, 5985,
)  # fmt: skip
IDS = (
    "WsfcObjectNotFound ClusterObjectNotFound PSArgument WsfcNotOnThisNode ObjectNotFound InvalidParameter"
    " WsfcPropertyRefused WsfcPathRefused WsfcFileExists WsfcFileInUse WsfcIdInvalid WsfcObjectAmbiguous"
    " WsfcIdUnreadable WsfcScreenRefused WsfcScreenUnavailable WsfcPointerMissing WsfcJobRefused WsfcServiceRestarted"
    " ClusterRpcConnection ClusterNodeNotReachable InvalidHandle CommandNotFoundException NamedParameterNotFound"
    " MissingMandatoryParameter AmbiguousParameterSet ParameterArgumentValidationError CannotConvertArgumentNoMessage"
    " AccessDenied OperationFailed InvalidState WsfcGuestSilent WsfcGuestLocked WsfcShutdownRefused"
).split()
CIM = "Microsoft.Management.Infrastructure.CimException"


def received(error):
    """Return an error of the lab as the client gets it."""
    return refusal(_received(error.record(), ObjectMeta("Obj", object=ErrorRecord)), "N1", "console")


def reason(error, command=STOP):
    refused = received(error)
    return explain(refused, command, STATE) if isinstance(refused, CallRefused) else refused.message


def has_remedy(message):
    return "unknown" not in message.code.split("-")[2:3] and ". " in sentence(message) and "…" not in sentence(message)


def test_every_code_and_error_id_has_a_reason_and_a_remedy():
    assert not [code for code in CODES if not has_remedy(reason(win32_error("Move-ClusterGroup", code, True)))]
    assert not [name for name in IDS if not has_remedy(reason(Error("Fehler", f"{name},Cmdlet", target="x")))]


@pytest.mark.slow
def test_the_refusals_of_the_lab_have_the_same_reason_in_english_and_german():
    for row in {(row.error_id, row.win32): row for row in REFUSALS if row.error_id is not None}.values():
        if row.error_id != "WsfcPropertyNotSet":
            cmdlet = "Stop-VM" if "hyper-v" in row.commands else "Move-ClusterGroup"
            refused = SimulatorRefused(say(row.code), next(iter(row.commands.split()), ""))
            english, german = (reason(refused.error(cmdlet, is_german)) for is_german in (False, True))
            assert (english.code, has_remedy(german)) == (german.code, True), row


@pytest.mark.parametrize(
    "error",
    [
        Error("x", "HRESULT 0x80071392,C", cause=net_exception(CIM, "x", NativeErrorCode=1, ErrorData="")),
        Error("x", "Windows System Error 2118,New-SmbShare", cause=CIM),
        Error("x", "MI RESULT 11,New-ClusterAffinityRule", cause=CIM),
        Error("x", "HRESULT 0x80041019,New-ClusterFaultDomain", cause=CIM),
        Error("x", "Add-ClusterGroup,C", cause=net_exception("A", "x", net_exception("B", "y", HResult=-2147019886))),
        Error("x", "Add-ClusterGroup,C", cause=net_exception("A", "x", NativeErrorCode=-2147019886)),
        Error("Fehler: Datei vorhanden. (0x800700B7)", "OperationFailed,NewVhd"),
    ],
    ids=["CIM", "SMB", "MI", "WMI", "inner HResult", "native HRESULT", "Hyper-V"],
)  # fmt: skip
def test_a_code_is_recognized_in_every_form(error):
    assert reason(error).code == "windows-refused-name-exists"


def test_an_unknown_code_shows_its_number_and_text():
    message = reason(win32_error("Move-ClusterGroup", 4242, True))
    assert "error code 4242: Fehler beim Ausführen des Vorgangs. Unbekannter Fehler (0x1092)" in sentence(message)
    assert sentence(reason(Error("Odd", "Other,C"))) == "Windows refused the request: Odd"


def test_a_code_can_mean_something_else_for_one_command():
    down = win32_error("Suspend-ClusterNode", 5050, False)
    assert "no other node can take its roles" in sentence(reason(down, PauseNode("1")))
    assert sentence(reason(down)).startswith("The node is down.")


def test_the_cause_of_an_event_of_hyper_v_is_its_first_known_code():
    assert cause_in("Fehler (0x80004005). Nicht genügend Speicher (0x8007000E)").code == "windows-refused-memory"
    assert cause_in("(0x80070005)").code == "windows-refused-file-access"
    assert cause_in("VM 0x800700051 (0x8007FFFF)") == NOTHING


@pytest.mark.parametrize(
    ("steps", "code"),
    [
        ([("Add-ClusterResource", {"ResourceType": "Generic Script"})], "windows-no-programs"),
        ([("Set-ClusterParameter", {"Multiple": {"CommandLine": "a"}})], "windows-no-programs"),
        ([("New-VHD", {"Path": r"\\server\CommandLine.vhdx"})], "windows-refused-path"),
        ([("Move-VMStorage", {"DestinationStoragePath": r"C:\a,b"})], "windows-refused-path"),
        ([("Set-ClusterParameter", {"Name": "Other"})], "windows-refused-call"),
        ([("Stop-VM", {"Save": True})], "windows-refused-call"),
    ],
)
def test_refusals_of_the_endpoint_name_its_limit(steps, code):
    assert reason(role_of(False, False).refusal(steps)).code == code


def test_a_hidden_file_system_is_recognized_in_an_error_of_hyper_v():
    hidden = Error("Cannot find a provider with the name 'FileSystem'.", "ObjectNotFound")
    assert reason(hidden).code == "windows-refused-no-file-system"
    assert reason(Error("'FileSystem' failed to start.", "OperationFailed")).code == "windows-refused-hyper-v"


def test_a_missing_command_and_the_version_are_named():
    assert "N1 does not offer the command Save-VM" in sentence(reason(errors.unknown_command("Save-VM")))
    assert "Windows Server 2019" in sentence(reason(binding_error("Set-VM", "NamedParameterNotFound", "x")))


def test_properties_are_named_with_their_reasons():
    text = (
        "FailoverPeriod: ignored; Name: Ausnahme: \"Nicht gespeichert für 'a; Other: b'.\r\n Das Objekt ist bereits"
        ' vorhanden"; Priority: Seltsam'
    )
    error = received(Error(text, "WsfcPropertyNotSet", target=["FailoverPeriod", "Name", "Priority"]))
    with_code_texts(error, {code: text_of(code, True) for code in TEXTS}, "console")
    assert sentence(explain(error, STOP, STATE)) == (
        "Windows did not save all properties. FailoverPeriod: Windows reported no error, but kept another value. Try it"
        " in Failover Cluster Manager. Name was refused. An object with this name already exists. Choose another name."
        " Priority was refused: “Seltsam” Check the value, or try it in Failover Cluster Manager."
    )


def test_the_original_text_is_kept_inside_other_messages_and_is_limited():
    inner = reason(Error("first\r\n\r\n  second \u202e", "InvalidState,C"))
    outer = with_original(say("windows-result-unread", why=to_parameter([inner])), "N2 21502: failed")
    assert original_message(outer) == "first\nsecond [U+202E]\n(N1, InvalidState)\nN2 21502: failed"
    assert "second" not in sentence(outer)
    assert len(original_message(with_original(inner, "line\n" * 500)).splitlines()) == MAX_LINES
    assert original_message(say("windows-result-unread", why="not a list")) == ""


@pytest.mark.thorough_variants
@pytest.mark.slow
@pytest.mark.parametrize("omits_codes", [False, True])
async def test_a_german_cluster_refuses_with_or_without_the_code(omits_codes):
    async with controlled(Lab.sized(machines=1, german=True), over_network=True) as console:
        commands, role = console.lab.commands, console.find(Role, "VM-0001")
        commands.omits_codes, commands.refused = omits_codes, {"Move-ClusterGroup": 5960, "Priority": 87}
        commands.ignored = {"FailoverPeriod"}
        other = next(node.id for node in console.state.all(Node) if node.id != role.owner)
        task = await console.carry_out(MoveRole(role.id, other))
        assert (task.phase, task.message.code) == (Phase.FAILED, "windows-refused-locked")
        assert "Die Ressource ist gesperrt" in original_message(task.message)
        task = await console.carry_out(SetRole(role.id, (("priority", "low"), ("failover_period_h", "9"))))
        assert "Priority was refused. Windows does not accept a value." in sentence(task.message)
        assert "FailoverPeriod: Windows reported no error" in sentence(task.message)


@pytest.mark.slow
async def test_a_refusal_stays_one_if_the_node_does_not_list_its_texts():
    async with controlled(Lab.sized(machines=1, german=True)) as console:
        console.lab.commands.omits_codes, console.lab.commands.refused = True, {"Stop-ClusterGroup": 5960}
        console.lab.set(failing={"Get-WsfcErrorText"})
        task = await console.carry_out(StopRole(console.id(Role, "VM-0001")))
        assert (task.phase, task.message.code) == (Phase.FAILED, "windows-refused-unknown")
        assert "Die Ressource ist gesperrt" in sentence(task.message)
