"""The problems that have to last: what explains them, and when they are certainly over."""

from dataclasses import replace

import pytest

from clusters.domain.incidents.conditions.problems import is_healthy
from clusters.domain.items import Resource, VolumeAccess, Witness
from clusters.domain.messages import say
from clusters.domain.state import State
from clusters.domain.states import AccessState, DrainState, QuorumModel, RoleType, WitnessKind, WitnessState
from clusters.domain.values.traits import Trait
from clusters.domain.verdicts.margin import Margin
from clusters.domain.verdicts.verdict import Limit, Reason, Verdict
from tests.clusters.domain.events.test_assessment import DOWN, INFO, N1, N2, N3, VOLUME, WEB, cluster, found, margin
from tests.clusters.domain.pools.pool_cluster import pool_cluster, repairing

WITHOUT_LIBVIRT = replace(N2, remarks=(say("hypervisor-down"),))
PAUSED = replace(N3, paused=True)
CUT = VolumeAccess("vol@N2", "vol", "vol", "N2", AccessState.UNAVAILABLE)


def of_rule(rule, state, **known):
    return [problem.removeprefix(f"{rule} ") for problem in found(state, **known) if problem.startswith(rule)]


def with_copy(node, state):
    return replace(node, remarks=(say(f"mirror-{state}", name="data", node=node.id),))


@pytest.mark.parametrize(
    ("is_paused", "owner", "expected"), [(False, "N1", ["N2 usual 1"]), (True, "N2", ["N2 usual 1"]), (True, "N1", [])]
)
def test_only_a_drained_node_may_be_without_its_hypervisor(is_paused, owner, expected):
    state = cluster(replace(WITHOUT_LIBVIRT, paused=is_paused), replace(WEB, owner=owner))
    assert of_rule("hypervisor-down", state) == expected


@pytest.mark.parametrize(
    ("nodes", "expected"),
    [
        ((with_copy(N1, "current"), with_copy(N2, "current")), []),
        ((with_copy(N1, "current"), with_copy(N2, "behind"), PAUSED), ["N2 usual 15"]),
        ((with_copy(N1, "current"), with_copy(N2, "disconnected")), ["N2 usual 15"]),
        ((with_copy(N1, "current"), with_copy(N2, "disconnected"), PAUSED), []),
        ((with_copy(N1, "current"),), ["N1 usual 15"]),
        ((with_copy(N1, "current"), PAUSED), []),
    ],
)
def test_a_paused_node_explains_a_missing_copy_but_no_outdated_one(nodes, expected):
    assert of_rule("mirror-degraded", cluster(*nodes)) == expected


@pytest.mark.parametrize(
    ("rule", "node", "is_over"),
    [
        ("hypervisor-down", N2, True),
        ("hypervisor-down", replace(N2, paused=True), True),
        ("hypervisor-down", DOWN, False),
        ("hypervisor-down", replace(N2, remarks=(say("hypervisor-unconfirmed"),)), False),
        ("volume-unreachable", with_copy(N2, "behind"), True),
        ("volume-unreachable", replace(N2, drain=DrainState.DRAINING), False),
        ("mirror-degraded", N2, True),
        ("mirror-degraded", with_copy(N2, "behind"), False),
        ("mirror-degraded", replace(N2, paused=True), False),
    ],
)
def test_a_problem_of_a_node_is_over_only_if_the_node_would_show_it(rule, node, is_over):
    assert is_healthy(rule, node, cluster(node)) == is_over


@pytest.mark.parametrize(
    ("model", "differences", "expected"),
    [
        (QuorumModel.MAJORITY, {}, ["share usual 1"]),
        (QuorumModel.MAJORITY, {"vote": 1}, []),
        (QuorumModel.MAJORITY, {"state": WitnessState.UNKNOWN}, []),
        (QuorumModel.MAJORITY, {"type": WitnessKind.DEVICE}, []),
        (QuorumModel.DISK_ONLY, {"type": WitnessKind.DISK}, []),
    ],
)
def test_a_witness_needs_its_vote_where_windows_would_give_it_one(model, differences, expected):
    witness = replace(Witness("witness", "share", WitnessKind.SHARE, vote=0), **differences)
    state = State.of([replace(INFO, dynamic_quorum=True, quorum_model=model), N1, N2, witness])
    assert of_rule("witness", state) == expected


def test_only_a_clone_of_pacemaker_keeps_a_node_from_a_volume():
    clone, mount = replace(WEB, type=RoleType.SHARED_VOLUME), Resource("vol@N1", "vol", "web")
    pacemaker = replace(INFO, traits=(Trait.PLACES_CONTINUOUSLY,))
    assert found(cluster(pacemaker, VOLUME, CUT, clone, mount)) == []
    assert found(cluster(VOLUME, CUT, clone, mount)) == ["volume-unreachable N2 usual 2"]
    assert found(cluster(pacemaker, VOLUME, CUT, mount)) == ["volume-unreachable N2 usual 2"]
    assert found(cluster(CUT)) == []


def test_fencing_that_is_off_counts_always_and_a_node_that_cannot_be_fenced_while_it_is_in_service():
    assert found(cluster(replace(INFO, hint=say("fencing-disabled")))) == ["no-failover LAB early 60"]
    assert found(cluster(replace(DOWN, remarks=(say("node-not-fenceable"),)))) == ["node-down N2"]


def test_a_margin_counts_only_with_a_node_and_a_reason_also_one_without_roles():
    without_roles = Verdict((Reason(Limit.STORAGE, say("no-room")),))
    assert found(cluster(), margin=replace(margin(), verdict=without_roles)) == ["no-failover LAB early 60"]
    assert found(cluster(), margin=replace(margin(), failing=())) == []
    assert found(cluster(), margin=Margin(0, failing=("N1",))) == []


def test_no_page_shows_the_small_margin_during_a_repair():
    assert of_rule("no-failover", pool_cluster(), margin=margin()) == ["C early 60"]
    assert of_rule("no-failover", repairing(pool_cluster()), margin=margin()) == ["C usual 60"]
