"""The margin is found with bounds and a limited search. Trying every order of failures must give the same."""

from dataclasses import replace
from itertools import combinations, permutations

import pytest

from clusters.domain.affinity import RuleType
from clusters.domain.items import Disk, Resource, Role, VolumeAccess
from clusters.domain.messages import say
from clusters.domain.placement.role_needs import NO_PATH
from clusters.domain.state import State
from clusters.domain.states import AccessState, DiskUse, NodeState, RoleState
from clusters.domain.verdicts import margin as search
from clusters.domain.verdicts.bounds import bounds
from clusters.domain.verdicts.loses import OutageAnalysis
from clusters.domain.verdicts.margin import Margin, margin, margin_of, single_failures
from clusters.domain.verdicts.outage import drain, failure, stop
from clusters.domain.verdicts.pools import UNREAD_POOL
from clusters.domain.verdicts.recorded import INCOMPLETE
from clusters.domain.verdicts.verdict import YES, Limit, Reason
from tests.clusters.domain.pools.pool_cluster import changed, pool_cluster
from tests.clusters.domain.verdicts.mixed_clusters import mixed_cluster
from tests.clusters.domain.verdicts.small_cluster import (
    GB,
    PACEMAKER,
    WEB,
    WINDOWS,
    WITNESS,
    access,
    cluster,
    node,
    offer,
    outside,
)  # fmt: skip
from tests.clusters.domain.verdicts.test_failover import CONTINUOUS, role, rule
from vms.domain.items import Power

ANY_VOTES = replace(PACEMAKER, votes=4, votes_present=4, votes_needed=1)
OLD = replace(WINDOWS, profile="2008R2")
CLONE = (
    Role("clone", "clone", state=RoleState.ONLINE),
    Resource("clone", "clone", "clone", possible_owners=("N2", "N3")),
)
NO_PATHS = [access(name, reason=NO_PATH) for name in ("N1", "N3")]


def four(*items):
    return cluster(node("N4"), offer("N4"), access("N4"), *items)


def owners(*nodes):
    return Resource("part", "part", "web", possible_owners=nodes)


def second_volume(on_n4):
    volume = Disk("two", "two", use=DiskUse.SHARED_VOLUME)
    return volume, *(
        VolumeAccess(f"two@N{n}", "two", "two", f"N{n}", on_n4 if n == 4 else AccessState.DIRECT) for n in (1, 2, 3, 4)
    )


def apart(**fields):
    return role("web", "N1", 8, **fields), role("db", "N2", 8, **fields)


STATES = {
    "healthy": four(),
    "fixed votes": four(replace(WINDOWS, dynamic_quorum=False)),
    "witness on a node": four(replace(WITNESS, name="\\\\N3\\w", vote=1)),
    "votes of Corosync": four(replace(PACEMAKER, votes=4, votes_present=4, votes_needed=3)),
    "node down": four(node("N4", state=NodeState.DOWN, current_vote=0)),
    "two paths": four(*NO_PATHS),
    "unread paths": four(*NO_PATHS, access("N4", state=AccessState.PAUSED)),
    "two owners": four(owners("N1", "N2")),
    "a paused owner": four(owners("N1", "N2"), node("N2", paused=True)),
    "missing switches": four(offer("N2", switches=()), offer("N3", switches=())),
    "exactly full": four(role("db", "N2", 56), role("a", "N3", 57), role("b", "N4", 57)),
    "half full": four(*(role(f"r{place}", f"N{place}", 30) for place in (1, 2, 3, 4))),
    "one large role": four(role("large", "N1", 50), role("a", "N2", 20), role("b", "N3", 20), role("c", "N3", 1)),
    "many small roles": four(*(role(f"r{place}", f"N{place % 4 + 1}", 10) for place in range(14))),
    "unread node": four(node("N2", memory_mb=None), node("N3", memory_mb=GB)),
    "unread role": four(replace(WEB, memory_mb=None)),
    "unread other machine": four(outside("lab", "N2", power=Power.UNKNOWN)),
    "preferred anti-affinity": four(*apart(anti_affinity=("a",))),
    "enforced anti-affinity": four(
        *apart(anti_affinity=("a",)), replace(WINDOWS, properties=(("ClusterEnforcedAntiAffinity", "1"),))
    ),
    "always apart": four(ANY_VOTES, *apart(apart_always=("a",))),
    "different nodes": four(*apart(), rule(RuleType.DIFFERENT_NODES, "web", "db")),
    "different nodes during a move": four(
        role("web", "N1", 8, target="N4"), role("db", "N3", 8), rule(RuleType.DIFFERENT_NODES, "web", "db")
    ),
    "same node": four(
        role("db", "N1", 56), role("a", "N2", 1), role("b", "N3", 1), rule(RuleType.SAME_NODE, "web", "db")
    ),
    "clone": four(ANY_VOTES, *CLONE),
    "unmanaged": four(ANY_VOTES, role("db", "N1", 1), Resource("part", "part", "web", locked=True)),
    "no fencing": four(ANY_VOTES, node("N1", remarks=(say("node-not-fenceable"),))),
    "unknown fencing": four(ANY_VOTES, node("N1", remarks=(say("node-fencing-unknown"),))),
    "unclean node": four(ANY_VOTES, node("N4", information=say("node-unclean"))),
    "memory ignored": four(replace(ANY_VOTES, traits=CONTINUOUS.traits), node("N4", memory_mb=GB)),
    "unmonitored": four(replace(WEB, state=RoleState.UNKNOWN)),
    "incomplete": four(replace(WINDOWS, remarks=(INCOMPLETE,))),
    "no roles": four(ANY_VOTES, replace(WEB, state=RoleState.OFFLINE)),
    "two volumes": four(*NO_PATHS, *second_volume(AccessState.DIRECT)),
    "two unread volumes": four(*NO_PATHS, access("N4", state=AccessState.PAUSED), *second_volume(AccessState.PAUSED)),
    "two clones": four(
        ANY_VOTES,
        *CLONE,
        replace(CLONE[0], id="wide"),
        replace(CLONE[1], id="wide", role="wide", possible_owners=("N1", "N2", "N3")),
    ),
    "large and small": four(role("large", "N1", 40), role("a", "N2", 1), role("b", "N3", 30), role("c", "N4", 30)),
    "large before small": four(
        role("large", "N1", 40), role("small", "N1", 1), role("b", "N3", 30), role("c", "N4", 30)
    ),
    "no room to spare": four(role("a", "N2", 56), role("b", "N3", 56), role("c", "N4", 57), role("db", "N1", 8)),
    "a limited role after others": four(
        role("a", "N1", 1),
        role("web", "N2", 8),
        Resource("x", "x", "a", possible_owners=("N1", "N2")),
        offer("N1", switches=()),
        offer("N3", switches=()),
        offer("N4", switches=()),
    ),
    "a paused owner after others": four(
        role("a", "N1", 1),
        role("web", "N2", 8),
        Resource("x", "x", "a", possible_owners=("N1", "N2")),
        owners("N2", "N3"),
        node("N3", paused=True),
    ),
    "only an unmanaged role": four(ANY_VOTES, Resource("part", "part", "web", locked=True)),
    "a rule and an unread role": four(
        role("db", "N1", 1),
        rule(RuleType.SAME_NODE, "web", "db"),
        replace(role("a", "N2", 1), memory_mb=None),
        owners("N1", "N2"),
    ),
    "a rule and an unread node": four(
        *apart(), rule(RuleType.DIFFERENT_NODES, "web", "db"), node("N3", memory_mb=None)
    ),
    "anti-affinity leads to an unread node": four(
        *apart(anti_affinity=("a",)), role("c", "N3", 8, anti_affinity=("a",)), node("N4", memory_mb=None)
    ),
    "a site leads to an unread node": four(
        node("N1", site="a"), node("N2", site="b"), node("N3", site="b"), node("N4", site="a", memory_mb=None)
    ),
    "the unread path is on the stopped node": four(
        access("N2", state=AccessState.PAUSED), access("N3", reason=NO_PATH), access("N4", reason=NO_PATH)
    ),
    "two-way mirror": pool_cluster("two-way-mirror"),
    "three-way mirror": pool_cluster(),
    "unknown layout": changed(pool_cluster(), "data", redundancy=None),
}
WAYS = {
    "in turn": ([], False, True),
    "together": ([], True, True),
    "without votes": ([], False, False),
    "after a drain": ([drain("N2")], False, False),
    "after a stop": ([stop("N2")], False, True),
    "after a stop, without votes": ([stop("N2")], True, False),
}
"""The outages before, whether the nodes fail together, and whether votes count."""


def tried(analysis, at_once):
    """Return how many nodes can fail if all missing facts turn out well, and how many for certain."""
    nodes, certain = sorted(analysis.storage.serving - analysis.away), None
    for count in range(1, len(nodes)):
        for chosen in (combinations if at_once else permutations)(nodes, count):
            later = analysis.copy()
            verdicts = [
                later.apply_outage(failure(*some)) for some in ([chosen] if at_once else [[one] for one in chosen])
            ]
            if any(verdict.reasons for verdict in verdicts):
                return count - 1, count - 1 if certain is None else certain
            if certain is None and not all(verdict.is_yes for verdict in verdicts):
                certain = count - 1
    return len(nodes) - 1, len(nodes) - 1 if certain is None else certain


def check_margins(state):
    for before, (outages, at_once, counts_votes) in WAYS.items():
        analysis = OutageAnalysis(state, counts_votes)
        if any(analysis.apply_outage(outage).reasons for outage in outages):
            continue
        hoped, certain = tried(analysis, at_once)
        known, found = bounds(analysis, at_once), margin_of(analysis, at_once)
        if found.is_exact:
            assert found.nodes == hoped, before
        else:  # the order of the starts decides about one more node
            assert certain <= found.nodes < hoped, before
        assert known.hoped <= hoped, before
        assert max(known.certain, found.certain) <= certain, before
        assert bool(found.missing) == (found.certain < found.nodes), before


def check_single_failures(state):
    analysis = OutageAnalysis(state, counts_votes=False)
    expected = {one for one in analysis.storage.serving if not analysis.copy().apply_outage(failure(one)).is_yes}
    assert {found.node.id for found in single_failures(state)} == expected


@pytest.mark.parametrize("name", STATES)
def test_the_margin_is_that_of_trying_everything(name):
    check_margins(STATES[name])


@pytest.mark.parametrize("name", STATES)
def test_the_single_failures_are_those_without_a_yes(name):
    check_single_failures(STATES[name])


@pytest.mark.thorough_variants
@pytest.mark.parametrize("seed", range(100))
def test_the_margin_and_the_single_failures_are_right_where_several_limits_meet(seed):
    check_margins(mixed_cluster(seed))
    check_single_failures(mixed_cluster(seed))


@pytest.mark.parametrize(
    ("name", "hoped", "certain"),
    [
        ("healthy", 3, 3), ("two paths", 1, 1), ("unread paths", 1, 0), ("two owners", 1, 1), ("clone", 1, 1),
        ("preferred anti-affinity", 3, 3), ("always apart", 2, 2), ("different nodes", 2, 2), ("unread role", 3, 0),
        ("three-way mirror", 2, 2), ("unread other machine", 3, 2),
    ],
)  # fmt: skip
def test_the_bounds_alone_decide_simple_cases_so_that_large_clusters_need_no_search(name, hoped, certain):
    found = bounds(OutageAnalysis(STATES[name], counts_votes=False), at_once=False)
    assert (found.hoped, found.certain) == (hoped, certain)


@pytest.mark.parametrize(("machines", "hoped"), [((384, 384, 0), 0), ((192, 192, 0), 1), ((334, 334, 334), 0)])
def test_the_bounds_know_the_most_machines_of_a_node_and_a_cluster(machines, hoped):
    roles = (role(f"{place}-{one}", f"N{place}", 0) for place, count in enumerate(machines, 1) for one in range(count))
    state = cluster(OLD, *roles, without=[WEB])
    assert bounds(OutageAnalysis(state, counts_votes=False), at_once=False).hoped <= hoped


def test_a_search_that_would_take_too_long_says_at_least(monkeypatch):
    monkeypatch.setattr(search, "MAX_STEPS", 0)
    monkeypatch.setattr(search, "FEW_STEPS", 0)
    found = margin(STATES["many small roles"])
    assert (found.nodes, found.is_exact) == (1, False)


def test_without_quorum_the_margin_is_zero_unless_votes_do_not_count():
    state = cluster(replace(WINDOWS, has_quorum=None))
    assert (margin(state).nodes, bool(margin(state).missing), margin(state, counts_votes=False).nodes) == (0, True, 2)


def missing(*codes):
    return tuple(Reason(Limit.DATA, say(code)) for code in codes)


def test_a_failed_read_makes_the_margin_unknown_and_a_fact_that_is_never_reported_does_not():
    failed = (
        "volume-access-unknown",
        "memory-may-not-suffice",
        "verdict-witness-unknown",
        INCOMPLETE.code,
        *UNREAD_POOL,
    )
    assert {Margin(1, missing=missing("verdict-memory-ignored", code)).severity for code in failed} == {3}
    assert (Margin(1, missing=missing("verdict-memory-ignored")).severity, Margin(0).severity) == (0, 2)
    assert Margin(2, missing=missing("verdict-memory-ignored"), certain=1).for_one_node == YES


def test_a_cluster_with_more_machines_than_its_version_allows_restarts_none():
    nodes = [node(f"N{place}") for place in range(1, 9)]
    roles = (role(f"r{one}", f"N{one % 8 + 1}", 0) for one in range(1_001))
    assert bounds(OutageAnalysis(State.of([OLD, *nodes, *roles]), counts_votes=False), at_once=False).hoped == 0


def test_only_doubts_that_a_trial_has_met_are_missing():
    state = four(
        role("db", "N1", 1),
        rule(RuleType.SAME_NODE, "web", "db"),
        owners("N1", "N2"),
        replace(owners("N1", "N2"), id="db.vm", role="db"),
        node("N4", memory_mb=None),
    )
    assert (margin(state).nodes, margin(state).missing) == (1, ())
