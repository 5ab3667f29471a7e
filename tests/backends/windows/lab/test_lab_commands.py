"""The lab refuses, ignores and delays changing calls as Windows does."""

from uuid import UUID

import pytest
from pypsrp.complex_objects import PSInvocationState

from clusters.domain.items import Disk
from clusters.domain.renamed_codes import RENAMED
from clusters.presenters.words.sentences import CATALOGUE
from tests.backends.windows.lab.example_calls import VOLUME, example_lab, find, rows, send, send_example
from tests.backends.windows.lab.plain_client import run, session
from tests.winlab.commands.refusals import REFUSALS
from tests.winlab.lab import READER
from tests.winlab.server.output import Error, Pause
from vms.domain.items import Power, VirtualMachine

SURE, NOTHING_BACK = {"Confirm": False}, ("Out-Null", {})
FORCED = SURE | {"Force": True}
MOVE = ("Move-ClusterGroup", {"Node": "N2", "Wait": 0})
DISK = f"{VOLUME}\\web1\\System.vhdx"


@pytest.fixture
def lab():
    return example_lab()


def refusal(lab, *steps, node="N1"):
    """Return the error id and the Win32 code."""
    with pytest.raises(Error) as raised:
        send(lab, *steps, node=node)
    inner = getattr(raised.value.cause, "InnerException", None)
    return raised.value.error_id.split(",")[0], inner.NativeErrorCode if inner is not None else None


def test_the_table_of_refusals_has_present_codes_of_the_simulator():
    codes = {row.code for row in REFUSALS} - {"busy-*"}
    assert codes - CATALOGUE.keys() == set()
    assert codes.isdisjoint(RENAMED)


@pytest.mark.slow_variants
@pytest.mark.parametrize(
    ("before", "kind", "name", "step", "expected"),
    [
        ("pause N2", "Group", "web1", MOVE, ("Move-ClusterGroup", 5070)),
        ("live-migrate web1 to=N3", "Group", "web1", MOVE, ("Move-ClusterGroup", 5908)),
        ("", "Group", "web1", ("Move-ClusterGroup", {"Node": "N9", "Wait": 0}), ("ClusterObjectNotFound", 5042)),
        ("pause N1", "Group", "db1", ("Start-ClusterGroup", {"Wait": 0}), ("Start-ClusterGroup", 70)),
        ("", "Node", "N2", ("Resume-ClusterNode", {}), ("Resume-ClusterNode", 5058)),
        ("pause N2", "Node", "N2", ("Suspend-ClusterNode", SURE), ("Suspend-ClusterNode", 5070)),
        ("", "Resource", "Shares", ("Remove-ClusterResource", FORCED), ("Remove-ClusterResource", 5001)),
        ("save web1\nsettle", "Machine", "web1", ("Resume-VM", SURE), ("InvalidState", None)),
        ("pause-vm web1", "Machine", "web1", ("Restart-VM", FORCED), ("InvalidState", None)),
        ("", "Machine", "web1", ("Restart-VM", SURE), ("Unspecified", None)),
        ("set vm web1 guest_shutdown=no", "Machine", "web1", ("Stop-VM", SURE), ("Unspecified", None)),
        ("shut-down web1", "Machine", "web1", ("Stop-VM", SURE | {"TurnOff": True}), ("InvalidState", None)),
        ("", "Machine", "web1", ("Set-VMProcessor", SURE | {"Count": 4}), ("InvalidState", None)),
        ("", "Machine", "web1", ("Set-VMMemory", SURE | {"StartupBytes": 2**40}), ("OperationFailed", None)),
        ("", "Machine", "web1", ("Add-VMNetworkAdapter", SURE | {"SwitchName": "no"}), ("InvalidParameter", None)),
        ("", "Machine", "web2", ("Save-VM", SURE), ("WsfcNotOnThisNode", None)),
        ("", "Group", "web1", ("Set-WsfcProperty", {"Values": {"Name": "WEB2"}}), ("WsfcPropertyNotSet", None)),
        ("", "Group", "web1", ("Set-WsfcProperty", {"Values": {"Description": "x"}}), ("WsfcPropertyRefused", None)),
        ("", "Group", "web1", ("Start-ClusterGroup", {"IgnoreLocked": True}), ("NotInLab", None)),
        ("", "Machine", "db1", ("Remove-VM", FORCED), ("NotInLab", None)),
    ],
)  # fmt: skip
def test_a_refused_call_has_the_error_of_windows_and_changes_nothing(lab, before, kind, name, step, expected):
    lab.run(before or [])
    state = lab.engine.state()
    assert refusal(lab, find(lab, kind, name), step) == expected
    assert dict(lab.engine.state()) == dict(state)


@pytest.mark.parametrize("before", ["set vm web1 guest_shutdown=no", "fail guest-deaf web1", "pause-vm web1"])
def test_stop_vm_with_force_turns_off_a_guest_that_does_not_shut_down(lab, before):
    lab.run(before)
    with pytest.raises(TimeoutError):  # the cmdlet waits for the lab's clock
        lab.answer("N1", [find(lab, "Machine", "web1"), ("Stop-VM", FORCED)])
    lab.advance(1)
    assert lab.engine.facts.find(VirtualMachine, "web1").power is Power.OFF


@pytest.mark.parametrize(
    ("identity", "expected"),
    [(" ", "WsfcIdInvalid"), (str(UUID(int=0)), "WsfcIdInvalid"), (str(UUID(int=7)), "WsfcObjectNotFound")],
)
def test_an_id_without_an_object_ends_the_pipeline(lab, identity, expected):
    assert refusal(lab, ("Get-WsfcObject", {"Kind": "Group", "Id": identity}), MOVE) == (expected, None)


def test_an_id_can_have_braces_and_capital_letters(lab):
    identity = find(lab, "Group", "web1")[1]["Id"]
    assert send(lab, ("Get-WsfcObject", {"Kind": "Group", "Id": f"{{{identity.upper()}}}"}))[0].Name == "web1"


def test_a_node_without_its_cluster_service_refuses_cmdlets_of_the_cluster(lab):
    send_example(lab, "stop-node")
    assert refusal(lab, find(lab, "Group", "web1"), MOVE, node="N2") == ("ClusterEndpointNotRegistered", 1753)


@pytest.mark.parametrize(
    ("version", "example", "expected"),
    [
        ("2019", "add-affinity-rule", "CommandNotFoundException"),
        ("2012R2", "add-start-set", "CommandNotFoundException"),
        ("2012R2", "set-site", "CommandNotFoundException"),
        ("2012R2", "set-witness: cloud", "NamedParameterNotFound"),
        ("2012R2", "set-vm: static memory", "InvalidState"),
    ],
)
def test_an_older_windows_refuses_what_it_lacks(version, example, expected):
    with pytest.raises(Error, match=expected):
        send_example(example_lab(version), example)


def test_a_call_can_complete_without_having_done_anything(lab):
    lab.run("fail migration-fails web1")
    lab.commands.ignored = {"Stop-ClusterGroup"}
    send(lab, find(lab, "Group", "web1"), ("Move-ClusterGroup", {"Node": "N1", "Wait": 0}))
    send_example(lab, "stop-role")
    send_example(lab, "live-migrate")
    lab.advance(120)
    assert rows(lab, "groups", Name="web1", OwnerNode="N1", State=0)


def test_a_setter_names_what_was_refused_or_ignored_and_sets_the_rest(lab):
    lab.commands.refused, lab.commands.ignored = {"Priority": 5}, {"FailoverPeriod"}
    values = {"Priority": 3000, "FailoverPeriod": 1, "AutoFailbackType": 1, "FailbackWindowEnd": 25}
    with pytest.raises(Error) as raised:
        send(lab, find(lab, "Group", "web1"), ("Set-WsfcProperty", {"Values": values}))
    assert raised.value.target == ["FailbackWindowEnd", "FailoverPeriod", "Priority"]
    assert "FailoverPeriod: ignored" in raised.value.text
    assert rows(lab, "groups", Name="web1", Priority=2000, FailoverPeriod=6, AutoFailbackType=1)


def test_a_migration_can_need_a_session_on_the_owner(lab):
    lab.commands.migrates_only_on_owner = True
    steps = find(lab, "Group", "web2"), ("Move-ClusterVirtualMachineRole", {"Node": "N3", "MigrationType": "Live"})
    assert refusal(lab, *steps) == ("Move-ClusterVirtualMachineRole", 5)
    send(lab, *steps, node="N2")  # without -Wait 0, it returns at the end
    assert rows(lab, "groups", Name="web2", OwnerNode="N3")


def test_changing_calls_are_counted_also_if_they_are_refused(lab):
    send(lab, find(lab, "Group", "web1"), ("Get-ClusterOwnerNode", {}))
    send_example(lab, "move-role")
    refusal(lab, find(lab, "Group", "web1"), MOVE, node="N3")
    assert [node for node, _ in lab.commands.calls] == ["N1", "N3"]
    assert lab.commands.count("Move-ClusterGroup") == 2


def test_a_cmdlet_of_hyper_v_waits_for_its_end_and_reports_a_late_failure(lab):
    move = ("Move-VMStorage", SURE | {"DestinationStoragePath": f"{VOLUME[:-1]}2\\web1"})
    output = lab.carry_out("N1", [find(lab, "Machine", "web1"), move])
    assert [type(next(output)) for _ in range(3)] == [Pause] * 3
    lab.run("fail volume CSV2")
    lab.advance(600)
    with pytest.raises(Error, match="OperationFailed"):
        next(output)


def test_a_change_of_a_machine_keeps_the_name_of_its_role(lab):
    send(lab, find(lab, "Group", "web1"), ("Set-WsfcProperty", {"Values": {"Name": "shop"}}))
    send_example(lab, "set-vm: notes")
    assert rows(lab, "resources", Name="Virtual Machine web1", OwnerGroup="shop")


@pytest.mark.parametrize(
    ("step", "node", "expected"),
    [
        (("New-WsfcFile", {"Path": "C:\\Windows\\new"}), "N1", "WsfcPathRefused"),
        (("New-WsfcFile", {"Path": f"{VOLUME}\\..\\new"}), "N1", "WsfcPathRefused"),
        (("New-WsfcFile", {"Path": "S:\\new"}), "N2", "WsfcPathRefused"),
        (("New-WsfcFile", {"Path": f"{VOLUME}\\new.exe", "Content": b"1"}), "N1", "WsfcPathRefused"),
        (("New-WsfcFile", {"Path": f"{VOLUME}\\no\\new.iso", "Content": b"1"}), "N1", "DirectoryNotFoundException"),
        (("New-WsfcFile", {"Path": DISK, "Content": b"1"}), "N1", "WsfcFileExists"),
        (("Remove-WsfcFile", {"Path": [DISK.upper()]}), "N3", "WsfcFileInUse"),
        (("Resize-VHD", SURE | {"Path": DISK, "SizeBytes": 2**37}), "N2", "OperationFailed"),
    ],
)
def test_files_are_protected(lab, step, node, expected):
    assert refusal(lab, step, node=node)[0] == expected


def test_a_file_is_copied_once_and_its_space_comes_back(lab):
    path, used_mb = f"{VOLUME}\\copy.vhdx", lab.engine.facts.find(Disk, "CSV1").used_mb
    for _ in range(2):
        send(lab, ("New-WsfcFile", {"Path": path, "Source": f"{VOLUME}\\templates\\debian.vhdx"}))
    assert lab.engine.facts.find(Disk, "CSV1").used_mb == used_mb + 2048
    assert "copy.vhdx" in send(lab, ("Get-WsfcFile", {"Folder": [VOLUME]}))[1]
    for _ in range(2):
        send(lab, ("Remove-WsfcFile", {"Path": [path]}))
    assert lab.engine.facts.find(Disk, "CSV1").used_mb == used_mb


def test_single_objects_can_be_read_after_a_change(lab):
    for example in ("set-role: preferred owners", "add-share", "set-vm: monitored service"):
        send_example(lab, example)
    machine, server = find(lab, "Machine", "web1")[1]["Id"], find(lab, "Resource", "File Server (FS)")
    assert send(lab, find(lab, "Group", "web1"), ("Get-ClusterOwnerNode", {}))[0].OwnerNodes == ["N1", "N2"]
    assert (
        send(lab, server, ("Get-ClusterResourceDependency", {}))[0].DependencyExpression == "([FS name]) and ([Shares])"
    )
    assert [share.Name for share in send(lab, ("Get-SmbShare", {"ScopeName": "files"}))] == ["plans"]
    assert [item.Name for item in send(lab, ("Get-ClusterVMMonitoredItem", {"VMId": machine}))] == ["Spooler"]


def test_the_task_for_updates_reports_its_result(lab):
    def result():
        return send(lab, ("Get-ScheduledTaskInfo", {"TaskName": "Install updates"}), node="N2")[0].LastTaskResult

    lab.run("pause N2 drain\nsettle\nfail patch-fails N2")
    results = [result()]
    send_example(lab, "patch-node")
    results.append(result())
    lab.advance(600)
    assert [*results, result()] == [267011, 267009, 1]


@pytest.mark.slow
def test_pypsrp_changes_the_cluster_and_gets_new_objects(winlab):
    lab = winlab(example_lab())
    machine, content = find(lab, "Machine", "web1"), {"Path": f"{VOLUME}\\seed.iso", "Content": b"CD001"}
    with session(lab.nodes["N1"], "WsfcConsole") as pool:
        (checkpoint,) = run(pool, machine, ("Checkpoint-VM", SURE | {"Passthru": True})).output
        values = {"Values": {"Priority": 1000, "AntiAffinityClassNames": ["a", "b"]}}
        calls = [
            run(pool, find(lab, "Group", "web1"), ("Set-WsfcProperty", values)),
            run(pool, ("New-WsfcFile", content)),
            run(pool, ("Get-ScheduledTaskInfo", {"TaskName": "Install updates"})),
            run(pool, find(lab, "Resource", "Shares"), ("Get-ClusterOwnerNode", {})),
        ]
        lab.follow_real_time(100)
        calls.append(run(pool, machine, ("Save-VM", SURE), NOTHING_BACK))
    assert [(call.state, call.streams.error) for call in calls] == [(PSInvocationState.COMPLETED, [])] * 5
    assert rows(lab, "checkpoints", Id=str(checkpoint.adapted_properties["Id"]))
    assert rows(lab, "groups", Name="web1", State=1, Priority=1000, AntiAffinityClassNames=["a", "b"])


def test_pypsrp_gets_the_same_codes_from_a_german_windows(winlab):
    lab = winlab(example_lab(german=True))
    lab.run("pause N2")
    lab.commands.ignored = {"Priority"}
    group = find(lab, "Group", "web1")
    with session(lab.nodes["N1"], "WsfcConsole") as pool:
        (error,) = run(pool, group, MOVE, NOTHING_BACK).streams.error
        (not_set,) = run(pool, group, ("Set-WsfcProperty", {"Values": {"Priority": 0}})).streams.error
    assert error.fq_error.startswith("Move-ClusterGroup,")
    assert error.exception.adapted_properties["InnerException"].adapted_properties["NativeErrorCode"] == 5070
    assert str(error).endswith("Der Clusterknoten ist angehalten")
    assert (not_set.fq_error, not_set.target_object) == ("WsfcPropertyNotSet", ["Priority"])


def test_a_reader_changes_nothing(winlab):
    lab = winlab(example_lab())
    with session(lab.nodes["N1"], "WsfcConsole", username=READER) as pool:
        (hidden,) = run(pool, find(lab, "Group", "web1"), MOVE).streams.error
    with session(lab.nodes["N1"], username=READER) as pool:
        (denied,) = run(pool, ("Add-ClusterGroup", {"Name": "new"})).streams.error
    assert hidden.fq_error == "CommandNotFoundException"
    assert denied.exception.adapted_properties["InnerException"].adapted_properties["NativeErrorCode"] == 5
    assert not lab.engine.tasks
    assert not rows(lab, "groups", Name="new")
