"""Why a patching run does not take a node out of service."""

from dataclasses import replace

import pytest

from clusters.domain.affinity import RuleType
from clusters.domain.items import Limits, Resource, Role
from clusters.domain.messages import say
from clusters.domain.requests import out_of_service
from clusters.domain.requests.out_of_service import immediate_restart_refusal, patching_verdict, refusal, stranded_roles
from clusters.domain.states import NodeState, RoleState, RoleType
from clusters.domain.verdicts.loses import OutageAnalysis
from clusters.domain.verdicts.outage import failure
from clusters.domain.verdicts.verdict import YES, Limit, no, unknown
from tests.clusters.domain.pools.pool_cluster import pool_cluster
from tests.clusters.domain.verdicts.small_cluster import GB, PACEMAKER, WEB, WINDOWS, cluster, node, outside
from tests.clusters.domain.verdicts.test_failover import CUT_OFF, role, rule

OLD = replace(WINDOWS, profile="2008R2")
PAUSED = node("N2", state=NodeState.PAUSED, paused=True)
SMALL = node("N2", memory_mb=GB), node("N3", memory_mb=GB)
CORE = Role("core", "core", RoleType.CORE, RoleState.ONLINE, owner="N2")


def codes(verdict):
    return [reason.message.code for reason in verdict.reasons]


@pytest.mark.parametrize(
    ("verdict", "code"),
    [
        (YES, ""),
        (unknown(Limit.QUORUM, say("verdict-witness-unknown")), "verdict-witness-unknown"),
        (unknown(Limit.STORAGE, say("volume-access-unknown")), "volume-access-unknown"),
        (unknown(Limit.MEMORY, say("memory-may-not-suffice")), ""),
        (no(Limit.OTHER_MACHINES, say("verdict-other-machines-stop", machines="lab")), "machines-still-run"),
        (no(Limit.RECOVERY, say("verdict-role-unmanaged")), "verdict-role-unmanaged"),
    ],
)
def test_a_restart_waits_for_what_no_later_step_finds_out(verdict, code):
    assert immediate_restart_refusal(cluster(), PAUSED, verdict).code == code


def test_a_restart_needs_quorum_and_a_node_that_is_still_paused():
    assert immediate_restart_refusal(cluster(replace(WINDOWS, has_quorum=None)), PAUSED, YES).code == "no-quorum"
    assert immediate_restart_refusal(cluster(), node("N2"), YES).code == "patching-resumed"


@pytest.mark.parametrize(
    ("parts", "name", "code"),
    [
        ([OLD, PAUSED, CORE], "N2", ""),
        ([OLD], "N2", out_of_service.NO_DRAIN),
        ([OLD, PAUSED, replace(WEB, owner="N2")], "N2", out_of_service.NO_DRAIN),
        ([replace(PAUSED, state=NodeState.DOWN)], "N2", "node-down"),
    ],
)
def test_without_a_drain_a_node_must_have_been_paused_and_emptied(parts, name, code):
    assert refusal(cluster(*parts), name).code == code


@pytest.mark.parametrize(
    ("parts", "code"),
    [
        ([replace(PACEMAKER, votes_needed=3)], "patching-costs-quorum"),
        ([PACEMAKER, Resource("part", "part", "web", locked=True)], "patching-roles-held"),
        (SMALL, "patching-roles-without-target"),
    ],
)
def test_a_run_says_why_the_node_must_stay(parts, code):
    assert refusal(cluster(*parts), "N1").code == code


def test_a_run_cannot_begin_in_a_version_without_drains_unless_its_nodes_are_empty():
    assert out_of_service.run_refusal(cluster(OLD), ["N1"]).code == "patching-without-drain"
    assert not out_of_service.run_refusal(cluster(OLD, PAUSED), ["N2"])


def test_nodes_that_may_restart_count_as_down():
    assert not refusal(cluster(), "N1")
    assert refusal(cluster(), "N1", leaving=["N1"]).code == "node-down"


def test_a_role_that_cannot_leave_is_named_once_beside_the_other_reasons():
    found = patching_verdict(cluster(*SMALL, outside("lab", "N1")), "N1")
    assert codes(found) == ["verdict-other-machines-stop", "verdict-roles-cannot-leave"]


def test_the_outages_of_a_given_judge_count():
    analysis = OutageAnalysis(pool_cluster())
    analysis.apply_outage(failure("N2"))
    assert not patching_verdict(pool_cluster(), "N1", analysis=analysis).is_yes


@pytest.mark.parametrize(("nodes", "is_refused"), [([], False), (["N1"], True), (["N1", "N2"], False)])
def test_a_run_needs_the_patch_command_on_one_of_its_nodes(nodes, is_refused):
    state = cluster(Limits("node/N1", refuses=(("patch-node", say("node-down")),)))
    assert bool(out_of_service.command_refusal(state, nodes)) is is_refused


def test_a_role_is_stranded_if_it_fits_only_by_taking_another_one_offline():
    low = replace(WEB, id="low", name="low", owner="N2", memory_mb=60 * GB, priority=1000)
    assert stranded_roles(cluster(), "N1") == ()
    state = cluster(
        replace(WEB, priority=3000, memory_mb=62 * GB), replace(low, memory_mb=8 * GB), node("N3", memory_mb=9 * GB)
    )
    assert [found.id for found in stranded_roles(state, "N1")] == ["web"]


def test_a_role_that_only_cannot_migrate_is_not_stranded():
    assert stranded_roles(cluster(*CUT_OFF), "N1") == ()


def test_a_role_is_stranded_if_it_cannot_start_beside_its_partner():
    """A drain lets it follow later, but a role that restarts must keep the rule at once."""
    pair = role("web", "N1", 40), role("db", "N2", 40), rule(RuleType.SAME_NODE, "web", "db")
    assert [found.id for found in stranded_roles(cluster(*pair), "N1")] == ["web"]


def test_a_role_that_is_offline_is_not_stranded():
    pinned = (
        replace(WEB, id="off", name="off", state=RoleState.OFFLINE),
        Resource("part", "part", "off", possible_owners=("N1",)),
    )
    assert stranded_roles(cluster(*SMALL, *pinned), "N1") == (WEB,)
