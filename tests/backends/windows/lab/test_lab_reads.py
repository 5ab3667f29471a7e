"""What the lab's nodes report when something happens in the simulator, and how their reads fail."""

from collections import deque
from datetime import datetime, timedelta
from unittest import mock

import pytest

from tests.backends.windows.lab_reads import parts_of, read, row
from tests.winlab.lab import Lab
from tests.winlab.logs.definitions import OPERATIONAL, VMMS
from tests.winlab.server.output import Error
from tests.winlab.tables import database


@pytest.fixture
def lab():
    return Lab.sized()


def log(lab, node, name="System", **limits):
    return read(lab, node, "Get-WsfcLog", Log=name, **limits)["log"]


def problems(tables):
    return {problem["Table"]: problem["ErrorId"].split(",")[0] for problem in tables["problems"]}


def error_id(lab, node="N1", command="Get-WsfcSnapshot", **parameters):
    with pytest.raises(Error) as raised:
        read(lab, node, command, **parameters)
    return raised.value.error_id.split(",")[0]


def machine_id(lab, name):
    return row(read(lab, Part=["Machines"])["machines"], ElementName=name)["Name"]


def test_ids_stay_the_same_and_are_spelled_in_several_ways(lab):
    tables = read(lab)
    assert read(Lab.sized())["groups"] == tables["groups"]
    in_parameters = {parameters["VmID"] for parameters in tables["parameters"]} - {None}
    assert {text[0] == "{" for text in in_parameters} == {True, False}
    assert {text.strip("{}") for text in in_parameters} == {machine["Name"] for machine in tables["machines"]}
    assert read(lab, "N1", "Get-WsfcMachine")["hardware"][0]["Id"] == machine_id(lab, "VM-0001").lower()


def test_a_table_has_at_most_200_rows_in_each_text():
    parts = parts_of(Lab.sized(machines=201), "N1", Part=["Machines"])
    assert [len(part["rows"]) for part in parts if part["table"] == "machines"] == [200, 1]


def test_groups_are_found_in_any_case_and_a_missing_one_has_no_row(lab):
    tables = read(lab, Group=["vm-0002", "gone", "Cluster Group"])
    assert [group["Name"] for group in tables["groups"]] == ["VM-0002", "Cluster Group"]
    assert [machine["ElementName"] for machine in tables["machines"]] == ["VM-0002"]


def test_only_the_rows_of_changed_roles_are_computed_again(lab):
    with mock.patch.object(database, "group_of", wraps=database.group_of) as group_of:
        lab.run("live-migrate VM-0001 to=N2\nsettle")
        read(lab)
    assert {call.args[1].name for call in group_of.call_args_list} == {"VM-0001"}


def test_a_live_migration_is_a_move_and_a_job_of_its_source(lab):
    lab.run("live-migrate VM-0001 to=N2\nlive-migrate VM-0004 to=N2\nrun 4s")
    (moving,) = read(lab, Part=["Moves"])["moves"]
    assert divmod(int(moving["ResourceSpecificData1"]), 2**32) == (32774, moving["MigrationProgress"])
    assert (moving["MigrationState"], moving["MigrationProgress"] > 0) == (2, True)
    assert [(job["JobType"], job["JobState"]) for job in read(lab, Part=["Jobs"])["jobs"]] == [(305, 4)]
    lab.run("settle")
    assert read(lab, Part=["Moves"])["moves"] == []
    assert [job["JobState"] for job in read(lab, Part=["Jobs"])["jobs"]] == [7, 7]
    lab.advance(301)
    assert read(lab, Part=["Jobs"])["jobs"] == []


def test_a_failed_migration_stays_in_the_moves_of_its_role(lab):
    lab.run("fail migration-fails VM-0001 percent=50\nlive-migrate VM-0001 to=N2\nsettle")
    (move,) = read(lab, Part=["Moves"], Group=["VM-0001"])["moves"]
    assert (move["OwnerNode"], move["MigrationState"], move["MigrationFailureReason"]) == ("N1", 5, 2147500037)
    assert [job["JobState"] for job in read(lab, Part=["Jobs"])["jobs"]] == [10]


def test_a_machine_is_known_only_to_its_node(lab):
    identity = machine_id(lab, "VM-0002")
    assert read(lab, "N2", "Get-WsfcMachine", Id=f"{{{identity}}}")["hardware"][0]["Name"] == "VM-0002"
    assert error_id(lab, "N1", "Get-WsfcMachine", Id=identity) == "WsfcNotOnThisNode"


def test_a_node_without_power_does_not_answer_and_its_machines_have_no_rows(lab):
    lab.run("fail power N2")
    with pytest.raises(TimeoutError):
        read(lab, "N2")
    tables = read(lab)
    assert row(tables["nodes"], Name="N2")["State"] == 0  # the cluster has not noticed it yet
    assert {machine["HostComputerSystemName"] for machine in tables["machines"]} == {"N1", "N3"}


@pytest.mark.parametrize("lines", ["stop-node N1\nsettle", "fail power N2\nfail power N3\nfail witness\nrun 5m"])
def test_without_the_cluster_service_only_hyperv_answers(lab, lines):
    lab.run(lines)
    assert error_id(lab, Part=["Cluster"]) == error_id(lab, Group=["VM-0001"]) == "ClusterEndpointNotRegistered"
    assert problems(read(lab, Part=["Moves"])) == {"moves": "ClusterEndpointNotRegistered"}
    assert read(lab, "N1", "Get-WsfcMachine")["host"]


def test_a_new_node_gets_the_number_of_an_evicted_one_but_another_instance(lab):
    old = row(read(lab)["nodes"], Name="N2")
    lab.run("evict N2\nsettle\nadd-node N4\nsettle")
    new = row(read(lab, "N4")["nodes"], Name="N4")
    assert (new["Id"], new["NodeInstanceID"] == old["NodeInstanceID"]) == (old["Id"], False)


def test_counters_grow_with_the_clock(lab):
    before = read(lab, Part=["Load"])["diskload"][0]
    lab.advance(60)
    after = read(lab, Part=["Load"])["diskload"][0]
    assert int(after["Timestamp_Sys100NS"]) - int(before["Timestamp_Sys100NS"]) == 600_000_000
    assert int(after["ReadBytesPersec"]) > int(before["ReadBytesPersec"])


def test_the_clock_can_follow_real_time(lab):
    with mock.patch("tests.winlab.lab.time") as clock:
        clock.monotonic.return_value = 100.0
        lab.follow_real_time(speed=10)
        clock.monotonic.return_value = 103.0
        begin = read(lab)["begin"][0]
        lab.follow_real_time(0)
    lab.stop()
    assert datetime.fromisoformat(begin["Time"]) == lab.engine.origin + timedelta(seconds=30)


def test_a_state_change_names_the_group_and_a_change_inside_a_machine_is_not_announced(lab):
    events = lab.nodes["N2"].subscriptions["test"] = deque()
    lab.run("fail guest-hang VM-0002")
    assert not events
    lab.run("stop VM-0001")
    assert (4, "Virtual Machine VM-0001", 130, "VM-0001") in [
        (event.EventObjectType, event.EventObjectName, event.EventNewState, event.EventGroup) for event in events
    ]


def test_every_survivor_logs_a_lost_node(lab):
    lab.run("fail power N1\nrun 10m")
    for name in ("N2", "N3"):
        event = row(log(lab, name), Id=1135)
        assert (event["Level"], event["Computer"]) == (1, f"{name}.contoso.test")
        assert (event["Names"], event["Values"]) == (["NodeName"], ["N1"])
    assert not lab.nodes["N1"].logs


def test_a_migration_is_in_the_logs_of_both_nodes(lab):
    lab.run("live-migrate VM-0001 to=N2\nsettle")
    assert row(log(lab, "N1", VMMS), Id=20413)["Values"] == ["VM-0001", machine_id(lab, "VM-0001"), "N2"]
    assert row(log(lab, "N2", VMMS), Id=20418)["Values"][2] == "N1"


@pytest.mark.parametrize(("witness", "code"), [("share", 1562), ("cloud", 1658), ("disk", 1558)])
def test_a_failed_witness_has_the_event_of_windows(witness, code):
    lab = Lab.scenario(f"cluster nodes=2 witness={witness}")
    lab.run("fail witness\nrun 10m")
    assert all(row(log(lab, "N1"), Id=code)["Values"])


def test_a_log_is_read_after_a_number_and_begins_again_when_it_is_cleared(lab):
    lab.run("stop VM-0001\nsettle\nstart VM-0001\nsettle")
    assert [(event["RecordId"], event["Id"]) for event in log(lab, "N1", OPERATIONAL, After=1)] == [(2, 1201)]
    lab.nodes["N1"].logs[OPERATIONAL].clear()
    lab.run("stop VM-0001\nsettle")
    assert [event["RecordId"] for event in log(lab, "N1", OPERATIONAL, After=2)] == [1]
    lab.advance(25 * 3600)
    assert log(lab, "N1", OPERATIONAL) == []


def test_a_german_windows_translates_texts_but_not_types():
    lab = Lab.sized(german=True)
    lab.run("fail resource-fails VM-0001.vm\nrun 1m")
    event = next(event for event in log(lab, "N1") if event["Id"] == 1069)
    assert event["Values"] == ["Virtueller Computer VM-0001", "VM-0001", "Virtual Machine"]
    assert event["Message"].startswith("Fehler in der Clusterressource")


def test_a_different_clock_is_in_replies_and_logs(lab):
    lab.nodes["N1"].clock_offset_s = -600
    lab.run("stop VM-0001\nsettle")
    times = read(lab)["begin"][0]["Time"], log(lab, "N1", OPERATIONAL)[-1]["Time"]
    assert {datetime.fromisoformat(text) for text in times} == {lab.engine.moment() - timedelta(minutes=10)}


def test_a_failing_table_is_a_problem_unless_it_is_required(lab):
    lab.set(failing={"volumes"})
    tables = read(lab)
    assert (problems(tables), "volumes" in tables, "end" in tables) == ({"volumes": "HRESULT 0x80041001"}, False, True)
    lab.set(failing={"groups"})
    assert error_id(lab) == "HRESULT 0x80041001"


@pytest.mark.parametrize(
    ("right", "command", "parameters", "expected"),
    [
        ("cluster", "Get-WsfcSnapshot", {}, "Get-Cluster"),
        ("cluster", "Watch-WsfcCluster", {}, "HRESULT 0x80041003"),
        ("hyperv", "Get-WsfcMachine", {}, "AccessDenied"),
        ("logs", "Get-WsfcLog", {"Log": "System"}, "LogInfoUnavailable"),
    ],
)
def test_a_missing_right_refuses_its_reads(lab, right, command, parameters, expected):
    lab.set(denied={right})
    assert error_id(lab, "N1", command, **parameters) == expected


def test_builds_and_the_version_of_the_module_can_differ(lab):
    lab.set_build(27000, "N2")
    lab.set(module_version=0)
    tables = read(lab)
    assert [node["BuildNumber"] for node in tables["nodes"]] == [26100, 27000, 26100]
    assert tables["begin"][0]["Module"] == 0
