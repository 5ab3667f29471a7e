"""Which machines a command would stop, and which of them its dialog has announced."""

from dataclasses import replace
from datetime import UTC, datetime

import pytest

from clusters.domain import commands
from clusters.domain.commands import EvictNode, PatchNode, ShutDownNode, StopNode
from clusters.domain.items import Disk, Resource
from clusters.domain.placement.role_needs import NO_PATH
from clusters.domain.requests import announced_stops as stops
from clusters.domain.requests import harm_gate
from clusters.domain.requests.announced_stops import WHOLE_CLUSTER, AnnouncedLoss, AnnouncedMachine
from clusters.domain.states import DiskState, DiskUse, NodeState, RoleState, RoleType
from tests.clusters.domain.pools.pool_cluster import changed, down, pool_cluster, repairing
from tests.clusters.domain.verdicts.small_cluster import NODES, WEB, WINDOWS, access, cluster, node

NOW = datetime(2026, 12, 1, 12, tzinfo=UTC)
OUTSIDE = AnnouncedMachine("uuid", "lab", "N1", "", frozenset(), is_stopped=False)
N1_DOWN = node("N1", state=NodeState.DOWN)
OFF = replace(WEB, state=RoleState.OFFLINE)
DRAINS = replace(WINDOWS, properties=(("DrainOnShutdown", "1"),))
LAST_NODE = cluster(node("N2", state=NodeState.DOWN), node("N3", state=NodeState.DOWN))
FILES = Disk("files", "files", use=DiskUse.ROLE, role="web", owner="N1")
DISKS = cluster(FILES, Resource("files", "files", "web"), Disk("a", "a", owner="N2"), Disk("b", "b", owner="N2"))


@pytest.mark.parametrize(
    ("loss", "fields", "expected"),
    [
        (AnnouncedLoss(), {}, False),
        (AnnouncedLoss(), {"volumes": frozenset({"vol"})}, True),
        (AnnouncedLoss(host="N1"), {}, True),
        (AnnouncedLoss(host="N1", accepts_others=True), {}, False),
        (AnnouncedLoss(host="N1", accepts_others=True), {"role": "web"}, True),
        (AnnouncedLoss(host="N2", accepts_others=True), {"volumes": frozenset({"vol"})}, True),
    ],
)
def test_a_machine_stops_with_its_role_its_volume_or_its_host(loss, fields, expected):
    assert loss.stops(replace(OUTSIDE, **fields)) is expected


@pytest.mark.parametrize(
    ("state", "command", "nodes", "host"),
    [
        (cluster(), StopNode("N1"), ["N1"], ""),
        (cluster(), PatchNode("N1"), ["N1"], "N1"),
        (cluster(), EvictNode("N2"), ["N2"], ""),
        (cluster(N1_DOWN), EvictNode("N1"), ["N1"], ""),
        (cluster(N1_DOWN, OFF), EvictNode("N1"), [], ""),
        (LAST_NODE, StopNode("N1"), ["N1"], ""),
    ],
)
def test_a_node_that_leaves_is_asked_unless_it_is_dead_and_has_no_role(state, command, nodes, host):
    assert stops.loss_by(state, command) == AnnouncedLoss(tuple(nodes), host=host)


@pytest.mark.parametrize(
    ("command", "nodes", "disks"),
    [
        (commands.SetDisk("vol", (("maintenance", "on"),)), NODES, {"vol"}),
        (commands.SetDisk("vol", (("name", "new"),)), (), set()),
        (commands.SetDisk("files", (("maintenance", "on"),)), (), set()),
        (commands.RemoveRole("web"), ("N1",), {"files"}),
        (commands.MoveDisk("a"), ("N2",), {"a", "b"}),
        (commands.MoveDisk("vol"), (), set()),
    ],
)
def test_a_disk_is_taken_away_from_the_nodes_that_use_it(command, nodes, disks):
    assert stops.loss_by(DISKS, command) == AnnouncedLoss(nodes, frozenset(disks))


def test_a_disk_that_is_offline_takes_nothing_away():
    assert not stops.loss_by(changed(DISKS, "files", state=DiskState.OFFLINE), commands.RemoveDisk("files")).nodes


@pytest.mark.parametrize(
    ("state", "command", "expected"),
    [
        (cluster(), ShutDownNode("N1"), {"web"}),
        (cluster(node("N2", paused=True)), ShutDownNode("N1"), {"web"}),
        (cluster(node("N1", paused=True)), ShutDownNode("N1"), set()),
        (cluster(DRAINS), ShutDownNode("N1"), set()),
        (cluster(OFF), StopNode("N1"), set()),
        (cluster(node("N1", state=NodeState.DOWN, paused=True)), ShutDownNode("N1"), {"web"}),
        (cluster(), StopNode("N2", stops_cluster=True), {"web", WHOLE_CLUSTER}),
        (cluster(), commands.SetDisk("vol", (("maintenance", "on"),)), {"web"}),
        (cluster(), commands.RemoveDisk("vol"), set()),
    ],
)
def test_a_dialog_announces_only_the_roles_that_it_names(state, command, expected):
    assert stops.announced_roles(state, command) == expected


def test_a_failover_that_was_announced_does_not_cover_a_stop_of_the_cluster():
    assert stops.still_announced(cluster(), StopNode("N1"), {"web"}) == {"web"}
    assert not stops.still_announced(LAST_NODE, StopNode("N1"), {"web"})
    assert stops.after_waiting({"web"}, [{"db", WHOLE_CLUSTER}]) == {"web", "db"}


def test_no_role_has_to_move_if_the_whole_cluster_stops():
    assert stops.movable_roles(cluster(DRAINS), ShutDownNode("N1")) == {"web"}
    assert not stops.movable_roles(cluster(DRAINS), ShutDownNode("N1", stops_cluster=True))


def test_a_node_that_is_down_need_not_wait_for_its_turn():
    assert stops.takes_turns(cluster(), StopNode("N1"))
    assert not stops.takes_turns(cluster(N1_DOWN), StopNode("N1"))


FRAGILE = down(pool_cluster("two-way-mirror"), "N4")
ONLY_CORE = changed(FRAGILE, "files", type=RoleType.CORE)
ONE_PATH = access("N1", reason=NO_PATH), access("N3", reason=NO_PATH)


@pytest.mark.parametrize(
    ("state", "command", "code"),
    [
        (FRAGILE, StopNode("N1"), "pool-needs-node"),
        (FRAGILE, StopNode("N1", stops_cluster=True), ""),
        (FRAGILE, commands.PauseNode("N1"), ""),
        (down(pool_cluster("two-way-mirror", (4, 4)), "N2"), StopNode("N1"), ""),
        (changed(ONLY_CORE, "data", disk=""), StopNode("N1"), ""),
        (changed(pool_cluster(), "pool", is_read_only=True), StopNode("N1"), ""),
        (changed(repairing(pool_cluster()), "data", disk=""), StopNode("N1"), ""),
    ],
)
def test_a_node_stays_if_running_roles_would_lose_their_pool(state, command, code):
    assert stops.departure_refusal(state, command, ()).code == code


def test_a_node_stays_if_it_is_needed_only_while_another_one_restarts_for_updates():
    assert (
        stops.departure_refusal(pool_cluster("two-way-mirror"), StopNode("N1"), ["N2"]).code
        == "other-node-installs-updates"
    )
    assert not stops.departure_refusal(pool_cluster(), StopNode("N1"), ())
    assert not stops.departure_refusal(cluster(*ONE_PATH), StopNode("N2"), ["N3"])  # its dialog has said that


def test_a_missing_answer_closes_the_gate_and_one_of_another_node_does_not_count():
    loss = AnnouncedLoss(("N1",), frozenset({"vol"}))
    assert stops.refusal(loss, [stops.proof_of("N1", None, NOW, loss, ())], NOW).code == "no-proof-of-empty-node"
    proofs = [harm_gate.Proof("N1", frozenset(), NOW), harm_gate.Proof("N2", frozenset({"web"}), NOW)]
    assert harm_gate.check(["N1"], proofs, NOW) is None


def test_a_disk_stays_online_while_a_machine_uses_it():
    loss = AnnouncedLoss(nodes=("N1",), disks=frozenset({"vol"}))
    assert stops.refusal(loss, [harm_gate.Proof("N1", frozenset({"lab"}), NOW)], NOW).code == "machines-still-use-disk"
