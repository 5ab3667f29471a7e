"""Where the roles run after outages: rules, moves under way, preemption and doubts."""

from dataclasses import replace

import pytest

from clusters.domain.affinity import AffinityRule, RuleType, Strength
from clusters.domain.items import Interface, Network, Role
from clusters.domain.messages import say
from clusters.domain.placement.role_needs import NEEDS_CAPACITY
from clusters.domain.states import NetworkState, NodeState, RoleState
from clusters.domain.values.traits import Trait
from clusters.domain.verdicts.loses import OutageAnalysis, loses
from clusters.domain.verdicts.outage import drain, failure, stop
from clusters.domain.verdicts.verdict import Limit
from tests.clusters.domain.verdicts.small_cluster import GB, MACHINE, NODES, PACEMAKER, WEB, WINDOWS, cluster, node

TINY = node("N3", memory_mb=GB)
CONTINUOUS = replace(PACEMAKER, traits=(*PACEMAKER.traits, Trait.PLACES_CONTINUOUSLY))
CUT_OFF = (
    Network("lan", "lan", migration_rank=1),
    *(Interface(name, name, name, "lan", NetworkState.FAILED if name == "N1" else NetworkState.UP) for name in NODES),
)


def role(name, owner, gb, **fields):
    return replace(WEB, id=name, name=name, owner=owner, memory_mb=gb * GB, **fields)


def rule(kind, *members):
    return AffinityRule("rule", "rule", kind, Strength.ENFORCED, members)


def moved(items, *outages):
    analysis = OutageAnalysis(cluster(*items), counts_votes=False)
    for outage in outages:
        analysis.apply_outage(outage)
    return analysis.failover.moved


@pytest.mark.parametrize(
    ("items", "outages", "expected"),
    [
        ([], [drain("N1"), drain("N2")], {"web": "N3"}),
        ([], [failure("N1"), failure("N2")], {"web": "N3"}),
        ([], [failure("N1"), drain("N2")], {"web": "N3"}),
        ([role("web", "N1", 8, priority=0)], [failure("N1")], {"web": ""}),
        ([role("web", "N1", 40, target="N3")], [drain("N1")], {"web": "N3"}),
        ([role("web", "N1", 40, target="N3")], [drain("N1"), failure("N3")], {"web": "N2"}),
        ([role("web", "N1", 40, target="N3")], [drain("N1", "N3")], {"web": "N2"}),
        ([role("web", "N1", 40, target="N2"), TINY], [failure("N1")], {"web": "N2"}),
        ([role("web", "N1", 8, target="N3")], [failure("N1")], {"web": "N2"}),
        (
            [role("web", "N1", 40), role("db", "N2", 40), rule(RuleType.SAME_NODE, "web", "db")],
            [stop("N1")],
            {"web": ""},
        ),
        ([role("web", "N1", 40, target="N2"), role("db", "N1", 40), TINY], [drain("N1")], {"web": "N2"}),
        ([role("web", "N1", 40, target="N2"), role("xx", "N1", 40), TINY], [failure("N1")], {"web": "N2", "xx": ""}),
        ([role("db", "N2", 8), rule(RuleType.DIFFERENT_NODES, "web", "db")], [failure("N1")], {"web": "N3"}),
        ([role("db", "N1", 8), rule(RuleType.SAME_NODE, "web", "db")], [failure("N1")], {"web": "N2", "db": "N2"}),
        ([role("db", "N1", 8), rule(RuleType.SAME_NODE, "web", "db")], [drain("N1")], {"web": "N2", "db": "N2"}),
        (
            [replace(MACHINE, startup_mb=65 * GB), replace(WINDOWS, traits=(Trait.WINDOWS,))],
            [stop("N1")],
            {"web": "N2"},
        ),
        (CUT_OFF, [drain("N1")], {}),
        (
            [
                *CUT_OFF,
                role("web", "N1", 8, priority=1000),
                replace(WINDOWS, properties=(("MoveTypeThreshold", "2000"),)),
            ],
            [drain("N1")],
            {"web": "N2"},
        ),
    ],
)
def test_each_role_gets_the_node_that_the_cluster_would_give_it(items, outages, expected):
    assert moved(items, *outages) == expected


LOW = role("low", "N2", 60, priority=1000)


@pytest.mark.parametrize(
    ("items", "outages", "expected"),
    [
        ([LOW, TINY], [failure("N1")], {"web": "N2", "low": ""}),
        ([LOW, TINY, replace(WINDOWS, profile="2008R2")], [failure("N1")], {"web": ""}),
        ([replace(LOW, priority=2000), TINY, role("other", "N3", 0, priority=1000)], [failure("N1")], {"web": ""}),
        ([replace(LOW, target="N3"), TINY], [failure("N1")], {"web": ""}),
        ([LOW, role("xx", "N1", 50), TINY], [failure("N1")], {"web": "N2", "xx": "N2", "low": ""}),
        ([LOW, role("xx", "N1", 60), TINY], [failure("N1")], {"web": "N2", "xx": "", "low": ""}),
        (
            [role("web", "N1", 8), replace(LOW, owner="N3"), node("N1", memory_mb=8 * GB)],
            [failure("N3"), failure("N1")],
            {"web": "N2", "low": ""},
        ),
    ],
)
def test_only_roles_of_a_lower_priority_make_room(items, outages, expected):
    assert moved(items, *outages) == expected


def test_a_preempted_role_that_stays_offline_is_a_loss_and_no_remark():
    found = loses(cluster(LOW, TINY), failure("N1"))
    assert (found.lost_roles, found.remarks) == (("low",), ())


UNREAD = node("N2", memory_mb=None)


@pytest.mark.parametrize(
    ("items", "is_certain"),
    [
        ([UNREAD], True),
        ([UNREAD, TINY], False),
        ([UNREAD, role("web", "N1", 8, preferred_owners=("N2",))], True),
        ([UNREAD, TINY, role("web", "N1", 8, preferred_owners=("N2",))], False),
        ([CONTINUOUS], True),
        ([CONTINUOUS, TINY], False),
        ([CONTINUOUS, node("N3", memory_mb=8 * GB)], True),
        ([CONTINUOUS, TINY, role("web", "N1", 8, placement_reasons=(say(NEEDS_CAPACITY),))], True),
    ],
)
def test_a_role_is_in_doubt_if_it_may_get_a_node_without_room(items, is_certain):
    found = loses(cluster(*items), failure("N1"))
    assert [reason.limit for reason in found.missing] == ([] if is_certain else [Limit.MEMORY])


def test_the_state_afterwards_has_the_nodes_and_roles_as_the_outages_leave_them():
    analysis = OutageAnalysis(cluster(role("large", "N2", 60), TINY), counts_votes=False)
    analysis.apply_outage(drain("N3"))
    analysis.apply_outage(failure("N1"))
    after = analysis.state_afterwards()
    assert [one.state for one in after.nodes()] == [NodeState.DOWN, NodeState.UP, NodeState.PAUSED]
    assert (after.find(Role, "web").state, after.find(Role, "web").owner) == (RoleState.OFFLINE, "N1")


SITES = [node("N1", site="a"), node("N2", site="b"), node("N3", site="b")]


@pytest.mark.parametrize("outage", [failure("N1"), drain("N1")])
def test_roles_that_must_share_a_site_leave_it_together(outage):
    items = [*SITES, role("db", "N1", 8), rule(RuleType.SAME_SITE, "web", "db")]
    assert all(moved(items, outage).get(name) for name in ("web", "db"))


def test_a_role_that_has_failed_over_can_be_preempted_on_its_new_node():
    items = [role("low", "N1", 40, priority=1000, target="N2"), role("web", "N3", 40), node("N1", memory_mb=40 * GB)]
    assert moved(items, drain("N1"), failure("N3")) == {"web": "N2", "low": ""}


def test_a_move_that_was_under_way_frees_its_target_only_once():
    items = [role("web", "N1", 40, target="N2"), role("db", "N3", 40)]
    assert moved(items, drain("N1"), failure("N3")) == {"web": "N2", "db": ""}
