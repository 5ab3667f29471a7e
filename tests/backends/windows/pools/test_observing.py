"""When and where the pools are read."""

import pytest

from clustermgr.backends.windows.observing import lanes
from clusters.domain.commands import StopRole
from clusters.domain.items import Node, Role
from clusters.domain.operations import Phase
from clusters.domain.pools.items import StoragePool
from clusters.domain.pools.settling import settling
from tests.backends.windows.acting.controlled_lab import controlled
from tests.backends.windows.pools.test_maintenance_mode import pooled
from tests.backends.windows.selftest.running import codes, measure
from tests.winlab.disagreeing.switches import disagree
from tests.winlab.lab import Lab

pytestmark = pytest.mark.slow


def asked(lab):
    return {name for name, node in lab.nodes.items() for steps in list(node.calls) if steps[0][0] == "Get-WsfcPool"}


async def test_a_cluster_without_a_pool_is_not_asked():
    async with controlled(Lab.sized(machines=1)) as console:
        assert not asked(console.lab)
        assert "pools" not in {source.name for source in console.observations[-1].sources}


async def test_a_slow_read_of_the_disks_delays_nothing_else(monkeypatch):
    monkeypatch.setattr(lanes, "SLOW_SECONDS", 0)
    lab = pooled()
    lab.set(hanging=["physical"])
    async with controlled(lab) as console:
        assert settling(console.state).is_settled
        assert (await console.carry_out(StopRole(console.id(Role, "VM-0001")))).phase is Phase.SUCCEEDED
        assert console.state.all(StoragePool)[0].drives_unread
        lab.set(hanging=[])
        await console.until(lambda: not console.state.all(StoragePool)[0].drives_unread)


async def test_a_repair_is_followed_on_a_node_that_has_not_just_started():
    async with controlled(lab := pooled()) as console:
        lab.run("fail power N2\nrun 5m")
        await console.until(lambda: console.find(Node, "N2").state != "up")
        lab.run("heal power N2\nsettle")
        await console.until(lambda: settling(console.state).is_repairing)
        assert settling(console.state).bytes_left
        lab.nodes["N1"].failing = ["Get-WsfcPool"]
        await console.until(lambda: settling(console.state).is_settled, 60)
        assert asked(lab) == {"N1", "N3"}


async def test_a_missing_function_gives_unknown_with_the_remedy():
    lab = pooled()
    lab.set(missing_functions=["Get-WsfcPool"])
    async with controlled(lab) as console:
        assert "windows-command-missing" in str(settling(console.state).why)
        assert (await console.carry_out(StopRole(console.id(Role, "VM-0001")))).phase is Phase.SUCCEEDED


@pytest.mark.thorough_variants
@pytest.mark.parametrize(
    ("switch", "code"),
    [
        ("storage-maintenance", "self-test-pools-linked"),
        ("pool-rights", "windows-pool-not-listed"),
        ("pool-links", "self-test-pools-unlinked"),
        ("pool-statuses", "self-test-pool-status-unknown"),
    ],
)
async def test_the_self_test_notices_false_assumptions_about_reading(winlab, switch, code):
    lab = winlab(nodes=2, machines=1, pool="two-way-mirror")
    lab.run("fail drive N2-D1")
    disagree(lab, switch)
    assert codes(await measure(lab))[""]["pool-contents"] == code


@pytest.mark.parametrize(
    ("faults", "code"),
    [
        ({}, "self-test-scale-units"),
        ({"failing": {"units"}}, "self-test-scale-units-fail"),
        ({"empty": {"units"}}, "self-test-scale-units-missing"),
        ({"missing_functions": {"Get-WsfcPool"}}, "self-test-scale-units-not-asked"),
    ],
)
@pytest.mark.thorough_variants
async def test_the_self_test_looks_for_the_nodes_as_storage_maintenance_mode_does(winlab, faults, code):
    lab = winlab(nodes=2, machines=1, pool="two-way-mirror")
    lab.set(**faults)
    assert codes(await measure(lab))[""]["scale-units"] == code
