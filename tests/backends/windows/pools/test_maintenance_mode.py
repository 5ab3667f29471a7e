"""Storage maintenance mode, drains and restarts on a cluster with Storage Spaces Direct."""

import pytest

from clusters.domain.commands import PatchNode, PauseNode, SetStorageMaintenance
from clusters.domain.items import Node
from clusters.domain.operations import Phase
from clusters.domain.pools.maintenance_mode import drives_in_maintenance
from tests.backends.windows.acting.controlled_lab import controlled
from tests.winlab.disagreeing.switches import disagree
from tests.winlab.lab import Lab

pytestmark = pytest.mark.slow

DRAINED = "pause N2 drain\nsettle"
POOL_SWITCHES = {
    "pool-rights": "pool-unread",
    "pool-statuses": "windows-storage-mode-undone",
    "pool-links": "windows-storage-mode-undone",
    "storage-maintenance": "windows-storage-mode-undone",
}


def pooled(*lines, version="2019"):
    lab = Lab.sized(version, nodes=4, machines=2, pool="three-way-mirror")
    lab.run("\n".join(lines))
    return lab


def mode(console, on=True):
    return SetStorageMaintenance(console.id(Node, "N2"), on)


@pytest.mark.thorough_variants
@pytest.mark.parametrize("restarts", [False, True])
async def test_a_start_that_fails_halfway_is_undone_from_another_node(restarts):
    async with controlled(lab := pooled(DRAINED, "fail storage-maintenance-fails N2")) as console:
        key = await console.begin(mode(console))
        if restarts:
            await console.until(lambda: lab.commands.calls)
            await console.restart()
        assert (await console.end(key)).phase is Phase.FAILED
    assert not drives_in_maintenance(lab.engine.facts, "N2")
    assert lab.commands.calls[-1][1][0][1]["Enabled"] is False
    assert "N2" not in dict(lab.commands.calls)


@pytest.mark.thorough_variants
@pytest.mark.parametrize(("switch", "code"), POOL_SWITCHES.items())
async def test_with_a_false_assumption_the_mode_does_not_start_and_no_drive_stays_in_it(switch, code):
    disagree(lab := pooled(DRAINED), switch)
    async with controlled(lab) as console:
        assert (await console.carry_out(mode(console))).message.code == code
    assert not drives_in_maintenance(lab.engine.facts, "N2")


@pytest.mark.thorough_variants
@pytest.mark.parametrize("switches", [(), ("pool-statuses",), ("pool-links",)])
async def test_a_mode_that_does_not_end_is_no_success(switches):
    disagree(lab := pooled(DRAINED, "storage-maintenance N2 on", "settle"), "storage-maintenance", *switches)
    async with controlled(lab) as console:
        assert (await console.carry_out(mode(console, False))).message.code == "windows-storage-mode-not-ended"


async def test_the_mode_needs_a_paused_node_and_volumes_that_are_healthy_now():
    async with controlled(lab := pooled()) as console:
        assert (await console.carry_out(mode(console))).message.code == "windows-storage-mode-needs-pause"
        lab.run(DRAINED)
        await console.read_everything()
        lab.run("fail drive N3-D1")
        assert (await console.carry_out(mode(console))).message.code == "storage-degraded"
    assert not lab.commands.calls


@pytest.mark.parametrize("omits_codes", [False, True])
async def test_a_drain_is_refused_while_a_volume_is_degraded(omits_codes):
    lab = pooled("fail drive N3-D1")
    lab.commands.omits_codes = omits_codes
    async with controlled(lab) as console:
        assert (await console.carry_out(PauseNode(console.id(Node, "N2")))).message.code == "storage-degraded"


@pytest.mark.parametrize("is_unread", [False, True])
async def test_the_restart_after_updates_needs_fresh_proof(is_unread):
    async with controlled(lab := pooled(DRAINED)) as console:
        key = await console.begin(PatchNode(console.id(Node, "N2")))
        await console.until(lambda: lab.commands.count("Start-ScheduledTask"))
        if is_unread:
            lab.set(failing=["Get-WsfcPool"])
        else:
            lab.run("fail drive N3-D1\nfail drive N4-D1")
        task = await console.end(key, 10)
    assert task.phase is Phase.FAILED
    assert "pool" in str(task.message)
    assert not lab.nodes["N2"].service_starts


async def test_a_volume_that_degrades_during_the_drain_gives_the_same_reason():
    async with controlled(lab := pooled(version="2025")) as console:
        key = await console.begin(PauseNode(console.id(Node, "N2")))
        await console.until(lambda: console.find(Node, "N2").paused)
        lab.run("fail drive N3-D1")
        assert (await console.end(key)).message.code == "storage-degraded"
