"""The lab refuses what the written roles refuse. tests/powershell tries the same files in a real PowerShell."""

import pytest

from clustermgr.backends.windows.endpoint.roles import PROGRAMS, PROGRAMS_MARK
from tests.backends.windows.lab.example_calls import PIPELINES
from tests.winlab.endpoint import ALWAYS, role_of

OPERATOR, STRICT, READER = role_of(False, True), role_of(False, False), role_of(True, False)
GROUP, MACHINE = (("Get-WsfcObject", {"Kind": kind, "Id": "1"}) for kind in ("Group", "Machine"))
INVALID = "ParameterArgumentValidationError"


def pipelines(*kinds):
    return [steps for kind in kinds for line in PIPELINES[kind] for steps in line["steps"]]


def refused(role, steps):
    error = role.refusal(steps)
    return error.error_id.partition(",")[0] if error else ""


def test_operators_may_send_every_pipeline_and_see_no_other_command():
    listed = pipelines("commands", "reads", "operator_reads", "screens")
    assert not [steps for steps in listed if refused(OPERATOR, steps)]
    assert OPERATOR.commands.keys() - {name for steps in listed for name, _ in steps} == {*ALWAYS, PROGRAMS_MARK}


def test_readers_may_only_read():
    assert not [steps for steps in pipelines("reads") if refused(READER, steps)]
    changing = [steps for steps in pipelines("commands") if any(not name.startswith("Get-") for name, _ in steps)]
    assert {refused(READER, steps) for steps in [*changing, *pipelines("screens"), [("Get-WsfcFile", {})]]} == {
        "CommandNotFoundException"
    }


def test_without_programs_only_programs_are_refused():
    for steps in pipelines("commands"):
        assert bool(refused(STRICT, steps)) == any(word in str(steps) for word in PROGRAMS)


@pytest.mark.parametrize(
    ("steps", "error_id"),
    [
        ([("Invoke-CimMethod", {})], "CommandNotFoundException"),
        ([GROUP, ("Move-ClusterGroup", {"IgnoreLocked": True})], "NamedParameterNotFound"),
        ([GROUP, ("Move-ClusterGroup", {"Wait": 60})], INVALID),
        ([GROUP, ("Stop-Computer", {"Force": True})], "InputObjectNotBound"),
        ([("Stop-Service", {"Name": "ClusSvc2"})], INVALID),
        ([("Stop-Service", {"Name": "clussvc"})], ""),
        ([("New-VHD", {"Path": r"C:\Windows\a.vhdx"})], INVALID),
        ([("New-VHD", {"Path": r"C:\ClusterStorage\..\a.vhdx"})], INVALID),
        ([("New-VHD", {"Path": "C:\\ClusterStorage\\Volume1\\a.vhdx\n"})], INVALID),
        ([GROUP, ("Set-ClusterParameter", {"Name": "Other"})], "This endpoint does not set the parameter 'Other'."),
        ([MACHINE, ("Move-VMStorage", {"Vhds": [{"SourceFilePath": "a"}]})], "'a' is not on a disk of the cluster."),
        ([MACHINE, ("Move-VMStorage", {"DestinationHost": "other"})], "NamedParameterNotFound"),
        ([MACHINE, ("Move-VMStorage", {"SnapshotFilePath": "b"})], "'b' is not on a disk of the cluster."),
    ],
)
def test_what_the_pipelines_do_not_use_is_refused(steps, error_id):
    assert refused(OPERATOR, steps) == error_id


def test_every_cmdlet_with_a_path_is_called_by_a_guard():
    steps = [step for steps in pipelines("commands", "reads", "operator_reads", "screens") for step in steps]
    with_paths = {name for name, parameters in steps if "-Wsfc" not in name and "\\" in str(parameters)}
    assert with_paths == OPERATOR.guards | {"New-SmbShare"}  # a function of Windows that resolves no path


def test_every_path_of_a_cmdlet_is_checked():
    changed = [
        [(name, parameters | {key: r"C:\Windows\a"})]
        for steps in pipelines("commands", "reads", "operator_reads")
        for name, parameters in steps
        for key, value in parameters.items()
        if "-Wsfc" not in name and isinstance(value, str) and "\\" in value
    ]
    assert {refused(OPERATOR, steps) for steps in changed} == {
        INVALID,
        r"'C:\Windows\a' is not on a disk of the cluster.",
    }
