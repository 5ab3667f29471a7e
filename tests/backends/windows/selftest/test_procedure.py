"""The self-test against the lab: what it reads, and what it says about each fault."""

import pytest

from clustermgr.backends.windows.reads import Part
from clustermgr.backends.windows.selftest.run import report
from clustermgr.connections.presenters.self_test import TITLES
from tests.backends.windows.connecting import StoredPassword
from tests.backends.windows.selftest.running import codes, measure
from vms.domain.items import VirtualMachine

READ = "self-test-read"


@pytest.mark.slow
async def test_healthy_cluster_passes_and_is_only_read(winlab):
    lab = winlab(nodes=2, machines=4, pool="two-way-mirror")
    for machine in lab.engine.facts.all(VirtualMachine):
        lab.engine.change(machine, has_tpm=True)
    lab.publish()
    measurements = await measure(lab)
    found = codes(measurements)
    assert not report(measurements).has_failed
    not_recorded = {Part.PARENTS, Part.MONITORED, Part.FILES, Part.REPLICATION, Part.SCALE_UNITS}
    assert {call.read.part for _node, call in measurements.calls()} == set(Part) - not_recorded
    only_with_replicas = {"read-replication", "replication-details"}
    assert found[""].keys() | found["N2"].keys() == TITLES.keys() - only_with_replicas
    assert {code for check, code in (found[""] | found["N2"]).items() if check.startswith(("read-", "log-"))} == {READ}
    assert found[""]["machine-list"] == "self-test-machines-complete"
    assert found[""]["delivery"] == "self-test-no-notification"
    assert [found["N2"][check] for check in ("versions", "rights", "counters")] == [
        "self-test-versions", "self-test-has-rights", "self-test-counters-found",
    ]  # fmt: skip
    commands = {name for node in lab.nodes.values() for steps in node.calls for name, _parameters in steps}
    assert commands <= {
        "Get-WsfcSnapshot",
        "Get-WsfcMachine",
        "Get-WsfcPool",
        "Get-WsfcLog",
        "Watch-WsfcCluster",
        "Measure-Object",
    }


@pytest.mark.slow
async def test_migration_during_the_test_is_recorded(winlab):
    lab = winlab(nodes=2, machines=2)

    def migrate():
        lab.run("live-migrate VM-0001 to=N2")
        lab.advance(3)

    measurements = await measure(lab, migrate)
    assert codes(measurements)[""]["migration-status"] == "self-test-migration-seen"


@pytest.mark.slow
async def test_notifications_of_a_change_are_counted(winlab):
    lab = winlab(nodes=2, machines=2)
    measurements = await measure(lab, lambda: lab.run("stop VM-0001 VM-0002\nsettle"), endpoint="")
    assert codes(measurements)[""]["logon"] == "self-test-logon"
    assert codes(measurements)[""]["delivery"] == "self-test-delivered"
    nodes = [event["EventNode"] for table in measurements.subscription.tables for event in table.rows()]
    assert (measurements.subscription.count, measurements.subscription.of_other_nodes) == (
        len(nodes),
        nodes.count("N2"),
    )


@pytest.mark.thorough
async def test_change_without_a_notification_is_a_failure(winlab):
    lab = winlab(nodes=1, machines=2)
    lab.set(loses_events=True)
    measurements = await measure(lab, lambda: lab.run("stop VM-0001\nsettle"))
    assert codes(measurements)[""]["delivery"] == "self-test-changes-missed"
    assert report(measurements).has_failed


@pytest.mark.slow
async def test_reads_are_tested_also_without_a_subscription(winlab):
    lab = winlab("2012R2", nodes=1, machines=1)
    lab.set(failing=["Watch-WsfcCluster", "volumes"], powershell="5.1.14409.1005")
    found = codes(await measure(lab))[""]
    assert (found["subscription"], found["delivery"]) == ("windows-call-refused", "self-test-no-subscription")
    assert (found["read-cluster"], found["read-storage"]) == (READ, "self-test-incomplete")
    assert found["machine-list"] == "self-test-machine-list-absent"


@pytest.mark.slow
async def test_each_node_has_its_own_results(winlab):
    lab = winlab(nodes=4, machines=4)
    lab.nodes["N1"].stop_service()
    lab.nodes["N3"].denied = ["hyperv"]
    nodes = {name: node for name, node in lab.options()["nodes"].items() if name != "N4"}
    found = codes(await measure(lab, nodes=nodes))
    assert found["N1"] == {"session": "windows-winrm-stopped"}
    assert (found[""]["read-cluster"], found[""]["members"]) == (READ, "self-test-members-missing")
    assert found["N2"]["rights"] == "self-test-has-rights"
    assert found["N3"]["counters"] == "self-test-nothing-read"
    assert (found["N3"]["rights"], found["N3"]["log-system"]) == ("self-test-endpoint-lacks-rights", READ)


@pytest.mark.slow
async def test_missing_right_to_the_cluster_is_named(winlab):
    lab = winlab(nodes=1, machines=1)
    lab.set(denied=["cluster"])
    found = codes(await measure(lab, endpoint=""))
    assert found[""] == {"read-cluster": "self-test-cluster-not-read"}
    assert (found["N1"]["read-cluster"], found["N1"]["rights"]) == ("windows-right-missing", "self-test-lacks-rights")


async def test_wrong_password_is_sent_once(winlab):
    lab, password = winlab(), StoredPassword("wrong")
    assert codes(await measure(lab, password=password)) == {"": {"logon": "windows-password-refused"}}
    assert codes(await measure(lab, password=password)) == {"": {"logon": "password-blocked"}}
    assert lab.total("refused_logons") == 1
