"""What machines lose for good by a request, also if it is about their disks, their nodes or other roles."""

from dataclasses import replace

import pytest

from clusters.domain import commands
from clusters.domain.faults import Fault, FaultType
from clusters.domain.messages import say
from clusters.domain.requests import discarding
from clusters.domain.requests.discarding import discarded_by
from clusters.domain.states import RoleState, RoleType
from clusters.domain.verdicts.of_commands import verdict_on
from tests.clusters.domain.verdicts.small_cluster import GB, MACHINE, PACEMAKER, WEB, cluster
from tests.impacts.drawing import cluster_of
from tests.vms.domain.test_current_data import KEYS, OVERLAY, with_need
from vms.domain.commands import ApplyCheckpoint, CloneMachine, LiveMigrate, SaveMachine, TurnOffMachine
from vms.domain.items import OfflineAction, Power

SETUP = (
    "cluster profile=2022 nodes=3 memory=64g",
    "csv vol1 on=N1",
    "csv unused on=N1",
    "vm web on=N1 csv=vol1 memory=4g",
    "vm lab on=N2 csv=vol1 memory=4g offline=turn-off",
)
UNSHARE = (("shared", "off"),)


def codes(state, *requested):
    return [loss.code for loss in discarded_by(requested, state)]


@pytest.fixture(scope="module")
def state():
    return cluster_of(*SETUP).state()


@pytest.mark.parametrize(
    ("command", "losses"),
    [
        (commands.SetDisk("vol1", UNSHARE), (say("machines-lose-power", names="lab, web"),)),
        (commands.SetDisk("unused", UNSHARE), ()),
        (commands.TakeDiskOffline("vol1"), (say("machines-lose-power", names="lab"),)),
        (commands.StopNode("N1"), ()),
        (commands.PauseNode("N2", drain=True), ()),
        (commands.StopNode("N1", stops_cluster=True), (say("verdict-cluster-stops"),)),
        (commands.ShutDownNode("N1", stops_cluster=True), (say("verdict-cluster-stops"),)),
        (commands.InjectFault(Fault(FaultType.POWER, "N1")), ()),
        (TurnOffMachine("web"), (say("machines-lose-power", names="web"),)),
        (commands.StartUpdating(), ()),
        (ApplyCheckpoint("web", "old", "Before"), ()),
    ],
)
def test_a_power_cut_counts_and_an_orderly_stop_does_not(state, command, losses):
    assert discarded_by([command], state) == losses


def test_a_cluster_without_running_machines_loses_nothing():
    off = cluster(replace(WEB, state=RoleState.OFFLINE), replace(MACHINE, power=Power.OFF))
    assert codes(off, commands.StopNode("N1", stops_cluster=True)) == []
    files = cluster(replace(WEB, type=RoleType.FILE_SERVER))
    assert codes(files, commands.StopNode("N1", stops_cluster=True)) == codes(files, commands.FenceNode("N1")) == []


def test_a_dependent_machine_that_is_turned_off_counts():
    app = replace(WEB, id="app", name="app", placement_reasons=(say("why-after-must", roles="web"),))
    machine = replace(MACHINE, id="app", name="app", role="app", offline_action=OfflineAction.TURN_OFF)
    assert codes(cluster(PACEMAKER, app, machine), SaveMachine("web")) == ["machines-lose-power"]


def test_a_simulated_failure_counts_as_no_loss():
    assert codes(with_need(KEYS), commands.InjectFault(Fault(FaultType.POWER, "N1"))) == []


def test_other_reasons_against_a_start_are_no_loss():
    large = replace(WEB, state=RoleState.OFFLINE, memory_mb=9000 * GB)
    state = cluster(PACEMAKER, large, replace(MACHINE, power=Power.OFF, memory_mb=9000 * GB, unmet_needs=(OVERLAY,)))
    start = commands.StartRole("web")
    assert len(verdict_on(state, [start]).reasons) > 1
    assert codes(state, start) == ["definition-lacks-disk"]


def test_only_a_start_that_may_lose_data_waits_for_a_verdict(state, monkeypatch):
    monkeypatch.delattr(discarding, "verdict_on")
    assert codes(state, commands.StartRole("web")) == []
    assert codes(with_need(OVERLAY), commands.StopRole("db")) == []


def test_data_that_a_stop_or_a_boot_loses_counts():
    assert codes(with_need(KEYS), commands.StopRole("web")) == ["stop-deletes-tpm-keys"]
    assert codes(with_need(KEYS), LiveMigrate("web"), commands.StopRole("db")) == []
    off = with_need(OVERLAY, power=Power.OFF)
    for start in (commands.StartRole("web"), commands.BringOnline("web-guest")):
        assert codes(off, start) == ["definition-lacks-disk"]
    assert codes(off, CloneMachine("web", "copy")) == codes(off, commands.StartRole("db")) == []
