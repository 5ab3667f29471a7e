"""The plan of a cluster's scheduler is joined with the verdict, and the worse answer wins."""

from dataclasses import replace

import pytest

from clusters.domain.commands import PauseNode, StartRole
from clusters.domain.forecast import Forecast, RemainingCluster, RoleEffect
from clusters.domain.messages import say
from clusters.domain.observing.move_methods import Method
from clusters.domain.placement.capacity import Capacity
from clusters.domain.placement.role_needs import LACKS_CAPACITY
from clusters.domain.states import NodeState, RoleState
from clusters.domain.verdicts.forecasts import QUORUM_LOST, joined, with_margins, with_plan
from clusters.domain.verdicts.loses import OutageAnalysis, loses
from clusters.domain.verdicts.outage import drain, failure
from clusters.domain.verdicts.overfilling import without_room
from clusters.domain.verdicts.verdict import YES, Limit, join, no, unknown
from tests.clusters.domain.verdicts.planned import outcome
from tests.clusters.domain.verdicts.small_cluster import GB, WEB, WINDOWS, cluster, node, offer, outside
from tests.clusters.domain.verdicts.test_failover import CONTINUOUS, CUT_OFF, role
from vms.domain.items import Power

STOPS, MOVES, STARTS, STAYS = RoleEffect.STOPS, RoleEffect.MOVES, RoleEffect.STARTS, RoleEffect.STAYS
DRAIN = [PauseNode("N1"), StartRole("db")]
LOSES, WRONG = "verdict-plan-loses-roles", "verdict-wrong-target"
WEB_LOST, NO_QUORUM = no(Limit.MEMORY, say("timed-out"), ["web"]), no(Limit.QUORUM, say("no-quorum"))
NO_SWITCH = offer("N2", switches=())
IN_DOUBT = unknown(Limit.DATA, say("timed-out"))


def codes(outcomes, items=(), verdict=YES, requested=DRAIN, findings=()):
    found = with_plan(verdict, Forecast(findings, tuple(outcomes)), cluster(*items), requested)
    return [reason.message.code for reason in (*found.reasons, *found.missing)]


@pytest.mark.parametrize(
    ("planned", "expected"),
    [
        *((outcome(effect), [LOSES]) for effect in (STOPS, STAYS, RoleEffect.UNWATCHED)),
        (outcome(STOPS, priority=0), []),
        (outcome(STAYS, priority=0), [LOSES]),
    ],
)
def test_a_role_that_the_plan_loses_is_a_reason_unless_it_is_not_to_start(planned, expected):
    assert codes([planned]) == expected


def test_the_plan_adds_only_what_the_verdict_does_not_know():
    assert codes([outcome(STOPS)], verdict=WEB_LOST) == ["timed-out"]
    assert codes([outcome(STOPS)], verdict=NO_QUORUM) == ["no-quorum"]
    assert codes([outcome(STOPS)], requested=[StartRole("db")]) == []
    assert codes([], findings=(QUORUM_LOST,)) == [QUORUM_LOST.code]
    assert codes([], verdict=unknown(Limit.OWNERS, say(LACKS_CAPACITY))) == []


@pytest.mark.parametrize(("names", "shown"), [("abcd", "a, b, c, d"), ("abcde", "a, b, c, d, …")])
def test_a_reason_names_four_roles(names, shown):
    found = with_plan(YES, Forecast((), tuple(outcome(STOPS, role=name) for name in names)), cluster(), DRAIN)
    assert dict(found.reasons[0].message.params)["roles"] == shown


@pytest.mark.parametrize(
    ("items", "planned", "expected"),
    [
        ([NO_SWITCH], outcome(MOVES, "N2"), [WRONG]),
        ([NO_SWITCH], outcome(MOVES, "N2", method=Method.OWNER), []),
        ([NO_SWITCH], outcome(STARTS, "N2"), []),
        (CUT_OFF, outcome(MOVES, "N2"), [WRONG]),
        (CUT_OFF, outcome(MOVES, "N2", method=Method.QUICK), []),
        ([replace(WEB, failed_nodes=(say("failed-there", node="N2"),))], outcome(MOVES, "N2"), []),
        ([CONTINUOUS, node("N2", memory_mb=GB)], outcome(STARTS, "N2"), [WRONG]),
        ([node("N2", memory_mb=GB)], outcome(STARTS, "N2"), []),
    ],
)
def test_a_target_that_lacks_something_is_a_reason(items, planned, expected):
    assert codes([outcome(RoleEffect.WAITS, role="db"), planned], items) == expected


LARGE, TO_N2 = role("web", "N1", 40), outcome(MOVES, "N2")


@pytest.mark.parametrize(
    ("items", "outcomes", "free_gb"),
    [
        ([role("db", "N2", 24)], [TO_N2], None),
        ([role("db", "N2", 25)], [TO_N2], 39),
        ([role("db", "N3", 25, target="N2")], [TO_N2], 39),
        ([role("db", "N2", 99)], [TO_N2], 0),
        ([role("db", "N2", 25, state=RoleState.OFFLINE)], [TO_N2], None),
        ([role("db", "N2", 25)], [TO_N2, outcome(MOVES, "N3", "db")], None),
        ([role("db", "N2", 25)], [TO_N2, outcome(STOPS, "", "db")], None),
        ([role("db", "N2", 25)], [TO_N2, outcome(STAYS, "", "db")], 39),
        ([role("db", "N3", 25)], [outcome(MOVES, "N2", "db"), TO_N2], 39),
        ([role("db", "N2", 25)], [outcome(MOVES, "N2", method=Method.OWNER), outcome(STAYS, "N2")], None),
        ([node("N2", memory_mb=None)], [TO_N2, outcome(MOVES, "gone"), outcome(MOVES, "N3", "gone")], None),
        ([replace(LARGE, memory_mb=None)], [TO_N2], None),
    ],
)
def test_the_memory_of_all_roles_that_stay_or_arrive_is_added_up(items, outcomes, free_gb):
    found = without_room(Forecast((), tuple(outcomes)), Capacity(cluster(CONTINUOUS, LARGE, *items)))
    expected = [] if free_gb is None else [("web", say("not-enough-memory", needed_mb=40 * GB, free_mb=free_gb * GB))]
    assert [(planned.role, why) for planned, why in found] == expected


NOTHING_HAPPENS = Forecast((say("forecast-nothing"),))


@pytest.mark.parametrize(
    ("forecast", "verdict", "expected"),
    [
        (NOTHING_HAPPENS, YES, ["forecast-nothing"]),
        (NOTHING_HAPPENS, join((WEB_LOST, NO_QUORUM)), [QUORUM_LOST.code]),
        (Forecast((QUORUM_LOST,)), NO_QUORUM, [QUORUM_LOST.code]),
        (NOTHING_HAPPENS, loses(cluster(outside("lab", "N3")), failure("N3")), ["verdict-other-machines-stop"]),
        (NOTHING_HAPPENS, IN_DOUBT, ["forecast-safety-unknown"]),
        (Forecast((), (outcome(MOVES),)), join((WEB_LOST, IN_DOUBT)), ["forecast-not-safe"]),
        (Forecast((), (outcome(STOPS),)), WEB_LOST, []),
        (Forecast((), (outcome(STOPS),)), no(Limit.STORAGE, say("timed-out")), ["forecast-not-safe"]),
    ],
)
def test_the_forecast_gets_a_finding_for_what_it_does_not_show(forecast, verdict, expected):
    assert [finding.code for finding in joined(forecast, verdict).findings] == expected


@pytest.mark.parametrize(
    ("items", "given", "expected"),
    [
        ([], {}, (1, False, "")),
        ([], {"gone": True}, (2, False, "")),
        (
            [replace(WINDOWS, dynamic_quorum=False), node("N2", state=NodeState.DOWN), outside("lab", "N3")],
            {},
            (None, False, ""),
        ),
        ([outside("lab", "N3")], {}, (0, False, "verdict-other-machines-stop")),
        ([outside("lab", "N3", power=Power.UNKNOWN)], {}, (1, True, "")),
    ],
)
def test_the_forecast_says_what_can_be_lost_during_the_restart(items, given, expected):
    analysis = OutageAnalysis(cluster(replace(WEB, state=RoleState.OFFLINE), *items))
    analysis.apply_outage(drain("N3"))
    after = with_margins(Forecast((), afterwards=RemainingCluster(3, 2, 9, 9, **given)), analysis, "N3").afterwards
    assert (after.away, after.is_upper_limit, after.restart_loses.code) == expected
    assert with_margins(NOTHING_HAPPENS, analysis, "N3") == NOTHING_HAPPENS


def test_a_doubt_about_the_next_failure_makes_the_number_an_upper_limit():
    analysis = OutageAnalysis(cluster(replace(WEB, memory_mb=None)))
    assert with_margins(Forecast((), afterwards=RemainingCluster(3, 2, 9, 9)), analysis, "N3").afterwards.is_upper_limit
