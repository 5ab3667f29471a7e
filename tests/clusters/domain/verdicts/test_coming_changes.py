"""Nodes that are about to leave, roles that start or stop, and paths that Windows does not show."""

from dataclasses import replace

import pytest

from clusters.domain.commands import MoveDisk, PauseNode, StartRole
from clusters.domain.items import Disk
from clusters.domain.messages import say
from clusters.domain.requests import out_of_service
from clusters.domain.states import AccessState, DiskUse, DrainState, NodeState, RoleState, WitnessKind
from clusters.domain.verdicts.delayed_drains import delayed_drain_refusal
from clusters.domain.verdicts.loses import loses
from clusters.domain.verdicts.margin import margin, single_failures
from clusters.domain.verdicts.of_commands import verdict_on
from clusters.domain.verdicts.outage import Outage, drain, failure, restart, stop
from tests.clusters.domain.verdicts.small_cluster import (
    GB,
    NODES,
    PACEMAKER,
    WEB,
    WINDOWS,
    WITNESS,
    access,
    cluster,
    node,
    offer,
)
from vms.domain.commands import LiveMigrate

STATIC = replace(WINDOWS, dynamic_quorum=False)
SHUTS_DOWN = node("N3", information=say("node-shutting-down", node="N3"))
DRAINED_BY_WINDOWS = node("N3", drain=DrainState.DRAINING)
DRAINING = replace(DRAINED_BY_WINDOWS, state=NodeState.PAUSED, paused=True)
STOPPING = replace(WEB, state=RoleState.PENDING, status="stopping")
DISK_WITNESS = replace(WITNESS, name="quorum", type=WitnessKind.DISK, vote=1)
TWO_NODES = [node("N3", state=NodeState.DOWN, current_vote=0), DISK_WITNESS]
OTHER_VOLUME = [
    Disk("other", "other", use=DiskUse.SHARED_VOLUME, owner="N1"),
    replace(access("N1"), id="other@N1", disk="other"),
    replace(access("N2", state=AccessState.BLOCK_REDIRECTED, reason="NoDiskConnectivity"), id="other@N2", disk="other"),
]


def redirected(reason):
    return [access(name, state=AccessState.FILE_SYSTEM_REDIRECTED, reason=reason) for name in NODES]


def role(name, on, gb, **fields):
    return replace(WEB, id=name, name=name, owner=on, memory_mb=gb * GB, **fields)


CASES = {
    "the vote of a node that shuts down": (cluster(STATIC, SHUTS_DOWN), failure("N1"), "no quorum-would-be-lost"),
    "the same on Pacemaker": (cluster(PACEMAKER, SHUTS_DOWN), stop("N1"), "no quorum-would-be-lost"),
    "a shutdown from outside": (cluster(STATIC, DRAINED_BY_WINDOWS), failure("N1"), "no quorum-would-be-lost"),
    "a node that is only drained keeps its vote": (cluster(STATIC, DRAINING), failure("N1"), "yes"),
    "the node that shuts down is not counted twice": (cluster(STATIC, SHUTS_DOWN), restart("N3"), "yes"),
    "its own loss is still told": (
        cluster(replace(SHUTS_DOWN, id="N1"), node("N2", memory_mb=GB), node("N3", memory_mb=GB)), stop("N1"),
        "no verdict-roles-stay-offline",
    ),
    "the witness alone": (cluster(STATIC), Outage(witness=True), "yes"),
    "the witness beside a shutdown": (cluster(STATIC, SHUTS_DOWN), Outage(witness=True), "no quorum-would-be-lost"),
    "its room": (cluster(SHUTS_DOWN, node("N2", memory_mb=GB)), drain("N1"), "no verdict-roles-cannot-leave"),
    "the room of its roles": (
        cluster(SHUTS_DOWN, node("N1", memory_mb=8 * GB), role("db", "N3", 60)), drain("N1"),
        "no verdict-roles-cannot-leave",
    ),
    "a role that stops holds a drain": (cluster(STOPPING), drain("N1"), "unknown verdict-role-pending"),
    "and a restart": (cluster(STOPPING), restart("N1"), "unknown verdict-role-pending"),
    "but no failure": (cluster(STOPPING), failure("N1"), "yes"),
    "and no other node": (cluster(STOPPING), drain("N2"), "yes"),
    "a role that migrates is leaving": (cluster(replace(STOPPING, status="live-migrating")), drain("N1"), "yes"),
    "also while it stops for a move": (cluster(replace(STOPPING, target="N2")), drain("N1"), "yes"),
    "a user's redirection": (cluster(*redirected("UserRequest")), stop("N1"), "unknown volume-path-hidden"),
    "a filter driver": (
        cluster(*redirected("IncompatibleFileSystemFilter")), failure("N1"), "unknown volume-path-hidden",
    ),
    "the coordinator has a path": (cluster(*redirected("UserRequest")), stop("N2"), "yes"),
    "ReFS is always redirected": (cluster(*redirected("FileSystemReFs")), stop("N1"), "yes"),
    "a disk witness and a lost path": (
        cluster(*TWO_NODES, *OTHER_VOLUME), failure("N1"), "unknown verdict-witness-path-unknown",
    ),
    "the other node reaches the witness": (cluster(*TWO_NODES, *OTHER_VOLUME), failure("N2"), "yes"),
    "an orderly stop needs no witness": (cluster(*TWO_NODES, *OTHER_VOLUME), stop("N1"), "yes"),
    "a share needs no path": (cluster(*TWO_NODES, replace(WITNESS, vote=1), *OTHER_VOLUME), failure("N1"), "yes"),
}  # fmt: skip


@pytest.mark.parametrize("case", CASES)
def test_a_fact_gives_its_answer(case):
    state, outage, expected = CASES[case]
    verdict = loses(state, outage)
    assert " ".join([verdict.answer, *(one.message.code for one in verdict.reasons or verdict.missing)]) == expected


def test_the_margin_counts_a_node_that_shuts_down_as_away():
    assert (margin(cluster(STATIC)).nodes, margin(cluster(STATIC, SHUTS_DOWN)).nodes) == (1, 0)
    only_path = cluster(SHUTS_DOWN, access("N2", state=AccessState.BLOCK_REDIRECTED, reason="NoDiskConnectivity"))
    assert [found.node.id for found in single_failures(only_path)] == ["N1"]


def test_the_margin_doubts_a_disk_witness_that_a_node_may_not_reach():
    assert margin(cluster(*TWO_NODES)).for_one_node.is_yes
    other_paths = [replace(OTHER_VOLUME[2], id=f"other@{name}", node=name) for name in ("N2", "N3")]
    found = margin(cluster(replace(DISK_WITNESS, vote=0), *OTHER_VOLUME, *other_paths))
    assert (found.nodes, found.certain, found.missing[0].message.code) == (2, 1, "verdict-witness-path-unknown")


OF_N4 = [offer("N4"), access("N4")]
ISOLATED = [node("N3", state=NodeState.ISOLATED), role("sql", "N3", 44)]
ROOM_ON_N2 = [
    *ISOLATED,
    role("filler", "N1", 12),
    role("cold", "", 24, state=RoleState.OFFLINE, persistent_online=False),
]


@pytest.mark.parametrize(
    ("command", "others", "answer"),
    [
        (StartRole("cold"), [], "yes"),  # sql fits on N1, although N2 has more room
        (StartRole("cold"), [role("filler", "N1", 30)], "unknown"),
        (LiveMigrate("web", "N2"), [], "yes"),
        (StartRole("cold"), [role("filler", "N1", 30), role("sql", "N3", 65)], "yes"),  # sql has no room anyway
    ],
)
def test_a_start_or_a_move_can_take_the_room_of_an_isolated_node(command, others, answer):
    assert verdict_on(cluster(*ROOM_ON_N2, *others), [command]).answer == answer


def test_a_move_to_the_best_node_can_take_that_room_too():
    state = cluster(*ISOLATED, role("web", "N1", 24), role("filler", "N1", 30), node("N4", memory_mb=30 * GB), *OF_N4)
    assert verdict_on(state, [LiveMigrate("web")]).missing[0].message.code == "verdict-room-of-isolated-node"
    assert verdict_on(state, [LiveMigrate("web", "N4")]).is_yes


def test_the_roles_of_an_isolated_node_may_also_fail_over_first():
    state = cluster(
        *ISOLATED, role("web", "N1", 24), role("filler", "N1", 1, priority=0), node("N1", memory_mb=30 * GB)
    )
    assert loses(state, drain("N1")).lost_roles == ("web",)


def test_a_drain_that_has_waited_is_not_refused_for_a_role_that_starts_or_stops():
    assert not delayed_drain_refusal(cluster(STOPPING), PauseNode("N1"), accepted=())


def test_a_paused_node_is_not_restarted_while_only_it_is_known_to_reach_a_volume():
    state = cluster(*redirected("UserRequest"), node("N1", state=NodeState.PAUSED, paused=True), role("web", "N2", 8))
    assert out_of_service.restart_refusal(state, "N1").code == "volume-path-hidden"


def without_path(*names):
    return [access(name, state=AccessState.BLOCK_REDIRECTED, reason="NoDiskConnectivity") for name in names]


@pytest.mark.parametrize(
    ("accesses", "command", "answer"),
    [
        ([], MoveDisk("vol", "N2"), "yes"),
        (without_path("N2"), MoveDisk("vol", "N2"), "no"),
        (without_path("N2"), MoveDisk("vol"), "yes"),
        (without_path("N2", "N3"), MoveDisk("vol"), "no"),
        (redirected("UserRequest"), MoveDisk("vol", "N2"), "unknown"),
        ([Disk("own", "own", use=DiskUse.AVAILABLE)], MoveDisk("own", "N2"), "yes"),
        ([], MoveDisk("gone", "N2"), "yes"),
    ],
)
def test_a_new_coordinator_needs_a_path(accesses, command, answer):
    assert verdict_on(cluster(*accesses), [command]).answer == answer


def test_patching_waits_for_a_role_that_is_stopping():
    assert out_of_service.refusal(cluster(STOPPING), "N1").code == "verdict-role-pending"
