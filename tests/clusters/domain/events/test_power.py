"""The phases of a cluster that shuts down and starts, and what each of them may excuse."""

from dataclasses import replace

import pytest

from clusters.domain.commands import CLUSTER
from clusters.domain.incidents.circumstances import Circumstances, Departure, Failure, MissingRole, Past, PowerCycle
from clusters.domain.incidents.conditions.power import (
    FAILED_TO_START,
    NOT_BACK,
    PowerStage,
    after_shutdown,
    of_phase,
    phase_of,
)
from clusters.domain.incidents.incident import Standing, problem_of
from clusters.domain.incidents.lost_quorum import SHUT_DOWN_OUTSIDE
from clusters.domain.incidents.orderly_stops import have_left_in_order
from clusters.domain.incidents.rules import IncidentLevel, RuleCode
from clusters.domain.items import key_of
from clusters.domain.log import Transition
from clusters.domain.messages import say
from clusters.domain.state import State
from clusters.domain.states import DiskState, NodeState, RoleState
from tests.clusters.domain.events.test_assessment import (
    AT_RISK,
    DOWN,
    HOUR,
    INFO,
    MINUTE,
    N2,
    NOW,
    OFF,
    SILENT,
    STOPPED,
    VOLUME,
    WEB,
    Records,
    cluster,
    found,
    opened,
)

REQUEST = Departure(NOW - MINUTE, "7")
STOPPING = "out-of-service LAB planned 1439"
FAILED = replace(WEB, state=RoleState.FAILED, status="failed", severity=4)
DB = replace(OFF, id="db", name="db")
UNSEEN = replace(INFO, has_quorum=None)
LEAVING = replace(INFO, remarks=(say("all-nodes-shutting-down"),))
UNCLEAN = replace(N2, state=NodeState.UNKNOWN, information=say("node-unclean"))


def cycle(operation="7", formed_ago=None, **more):
    formed_at = None if formed_ago is None else NOW - formed_ago
    return PowerCycle(Departure(NOW - 2 * HOUR, operation), NOW - HOUR, formed_at=formed_at, **more)


def started(ago, *missing, **more):
    away = {role: MissingRole(NOW - ago) for role in missing}
    return Records(power=cycle(formed_ago=ago), away=away, **more)


def stage(state, records, **known):
    phase = phase_of(state, Circumstances(records, **known), NOW)
    return phase and phase.stage


@pytest.mark.parametrize(
    "item", [OFF, STOPPED, AT_RISK, UNSEEN, replace(DOWN, information=say("cluster-service-stopped"))]
)
def test_a_shutdown_excuses_its_consequences(item):
    assert found(cluster(item), Records(stopping=REQUEST)) == [STOPPING]


@pytest.mark.parametrize(
    ("item", "problem"),
    [
        (FAILED, "role-failed web"),
        (DOWN, "node-down N2"),
        (UNCLEAN, "node-to-be-fenced N2"),
        (replace(VOLUME, state=DiskState.FAILED), "volume-failed vol"),
    ],
)
def test_a_shutdown_hides_no_failure(item, problem):
    assert found(cluster(item), Records(stopping=REQUEST)) == sorted([STOPPING, problem])


def test_a_shutdown_excuses_only_a_short_silence():
    records = Records(stopping=REQUEST)
    assert found(cluster(), records, reported=(replace(SILENT, standing=Standing.EARLY),)) == [STOPPING]
    assert found(cluster(), records, reported=(SILENT,)) == ["no-response LAB", STOPPING]


def test_a_shutdown_keeps_open_incidents_but_does_not_make_a_small_margin_critical():
    full = replace(VOLUME, used_mb=85, capacity_mb=100)
    records = Records(stopping=REQUEST)
    assert found(cluster(full), records) == [STOPPING]
    assert found(cluster(full), records, open=opened(RuleCode.VOLUME_FULL, full)) == [STOPPING, "volume-full vol"]
    at_risk = opened(RuleCode.QUORUM, INFO, "incident-no-margin", IncidentLevel.WARNING)
    assert found(cluster(STOPPED), records, open=at_risk) == [STOPPING]


def test_a_request_after_a_lost_quorum_is_no_shutdown():
    lost = opened(RuleCode.QUORUM, INFO, "incident-no-quorum")
    assert found(cluster(STOPPED), Records(stopping=REQUEST), open=lost) == ["quorum LAB"]


def test_a_later_request_excuses_no_earlier_state():
    assert stage(cluster(OFF), Records(stopping=Departure(NOW + MINUTE, "7"))) is None
    assert stage(cluster(OFF), Records(power=PowerCycle(Departure(NOW + MINUTE, "7"), NOW + HOUR))) is None
    assert stage(cluster(OFF), Records(power=PowerCycle(REQUEST, NOW + MINUTE))) is PowerStage.STOPPING
    assert stage(cluster(OFF), Records(power=PowerCycle(Departure(NOW), NOW))) is None


@pytest.mark.parametrize(
    ("info", "power", "expected"),
    [
        (STOPPED, cycle(), PowerStage.OFF),
        (UNSEEN, cycle(), PowerStage.OFF),
        (STOPPED, cycle(""), PowerStage.OFF_FROM_OUTSIDE),
        (LEAVING, None, PowerStage.OFF_FROM_OUTSIDE),
        (STOPPED, cycle(is_starting=True), PowerStage.STARTING),
        (STOPPED, None, None),
        (STOPPED, cycle(formed_ago=MINUTE), None),
        (UNSEEN, cycle(formed_ago=MINUTE), None),
        (INFO, cycle(formed_ago=MINUTE), None),
    ],
)
def test_the_stage_follows_from_the_last_stop(info, power, expected):
    assert stage(cluster(info), Records(power=power)) is expected


def test_a_failed_start_is_a_lost_quorum():
    failed = {CLUSTER: Failure(NOW, "start-cluster", say("no-quorum"))}
    assert found(cluster(STOPPED), Records(power=cycle(), failed=failed)) == ["quorum LAB"]


def test_a_start_that_was_refused_for_lack_of_consent_leaves_the_cluster_shut_down():
    refused = {CLUSTER: Failure(NOW, "start-cluster", say("more-than-confirmed"))}
    assert stage(cluster(UNSEEN), Records(power=cycle(), failed=refused)) is PowerStage.OFF


@pytest.mark.parametrize(
    ("power", "expected"),
    [
        (PowerCycle(REQUEST, NOW + MINUTE), PowerStage.STOPPING),
        (PowerCycle(Departure(NOW + MINUTE), NOW + MINUTE), PowerStage.OFF_FROM_OUTSIDE),
        (cycle(formed_ago=MINUTE), PowerStage.OFF_FROM_OUTSIDE),
    ],
)
def test_members_that_stop_belong_to_a_request_that_has_ended_since(power, expected):
    assert stage(cluster(LEAVING), Records(power=power)) is expected


def test_a_shutdown_from_outside_is_one_problem_also_while_its_roles_stop():
    assert found(cluster(LEAVING, OFF)) == ["quorum LAB"]
    assert found(cluster(UNSEEN), Records(power=cycle("")), reported=(SILENT,)) == ["quorum LAB"]


def test_a_shutdown_from_outside_stays_one_if_its_last_evidence_is_never_read():
    records = Records(changes=(Transition(NOW - MINUTE, CLUSTER, "has_quorum", "true", ""),))
    assert stage(cluster(UNSEEN), records) is None
    outside = opened(RuleCode.QUORUM, INFO, SHUT_DOWN_OUTSIDE)
    assert stage(cluster(UNSEEN), records, open=outside) is PowerStage.OFF_FROM_OUTSIDE


@pytest.mark.parametrize(
    ("items", "records", "expected"),
    [
        ([OFF], started(5 * MINUTE, "web"), ["out-of-service LAB planned 10"]),
        ([OFF], started(15 * MINUTE, "web"), ["roles-not-back LAB"]),
        ([FAILED], started(MINUTE, "web"), ["roles-not-back LAB"]),
        ([FAILED, DB], started(MINUTE, "web", "db"), ["out-of-service LAB planned 14", "roles-not-back LAB"]),
        ([OFF, DB], started(MINUTE, "db"), ["out-of-service LAB planned 14", "role-failed web"]),  # it has run since
        ([replace(OFF, persistent_online=False)], started(MINUTE, "web"), []),
        ([replace(OFF, information=say("resource-unmanaged"))], started(HOUR, "web"), None),
        ([replace(OFF, is_storage=True)], started(HOUR, "web"), ["role-failed web"]),
    ],
)
def test_the_start_waits_only_for_the_roles_that_ran_before(items, records, expected):
    if expected is None:
        assert stage(cluster(*items), records) is None
    else:
        assert found(cluster(*items), records) == expected


def test_a_role_that_has_failed_once_is_not_back_while_the_cluster_tries_again():
    records = Records(power=cycle(formed_ago=MINUTE), away={"web": MissingRole(NOW, has_failed=True)})
    assert found(cluster(replace(WEB, state=RoleState.PENDING, status="starting")), records)[-1] == "roles-not-back LAB"


def test_a_role_that_is_started_much_later_was_off_on_purpose():
    records = Records(power=cycle(formed_ago=30 * MINUTE), away={"web": MissingRole(NOW)})
    assert stage(cluster(OFF), records) is None
    assert stage(cluster(OFF), records, open=opened(RuleCode.NOT_BACK, INFO, NOT_BACK)) is PowerStage.STARTED


def test_pages_without_a_clock_end_the_start_with_its_incident():
    records = started(MINUTE, "web")
    assert stage(cluster(OFF), records, open=opened(RuleCode.NOT_BACK, INFO, FAILED_TO_START)) is PowerStage.STARTING
    assert stage(cluster(OFF), records, open=opened(RuleCode.NOT_BACK, INFO, NOT_BACK)) is PowerStage.STARTED


def test_the_start_hides_no_failure_that_is_due():
    missed = problem_of(RuleCode.PATCHING_MISSED, INFO, say("missed"))
    state = cluster(OFF, replace(VOLUME, state=DiskState.FAILED))
    assert found(state, started(MINUTE, "web"), reported=(missed,))[1:] == ["patching-missed LAB", "volume-failed vol"]


def test_a_quorum_that_is_lost_during_the_start_is_a_failure():
    assert found(cluster(STOPPED, OFF), started(MINUTE, "web")) == ["quorum LAB"]
    assert stage(cluster(UNSEEN, OFF), started(MINUTE, "web")) is PowerStage.STARTING


def test_servers_may_be_silent_until_the_cluster_has_formed():
    starting = "out-of-service LAB planned 14"
    requested = Records(power=cycle(start=REQUEST, is_starting=True))
    assert found(cluster(UNSEEN), requested, reported=(SILENT,)) == [starting]
    assert found(cluster(UNSEEN, OFF), started(MINUTE, "web"), reported=(SILENT,)) == ["no-response LAB", starting]


def test_the_time_for_a_start_counts_from_the_first_quorum():
    power = cycle(formed_ago=MINUTE, start=Departure(NOW - 10 * MINUTE, "8"))
    records = Records(power=power, away={"web": MissingRole(NOW)})
    assert found(cluster(OFF), records) == ["out-of-service LAB planned 14"]


def test_the_start_keeps_an_open_incident_of_a_role_that_it_waits_for():
    failed_before = opened(RuleCode.ROLE_FAILED, WEB)
    assert "role-failed web" in found(cluster(OFF), started(MINUTE, "web"), open=failed_before)


@pytest.mark.parametrize(
    ("ago", "item", "line"),
    [
        (MINUTE, replace(N2, paused=True), "out-of-service N2 planned"),
        (MINUTE, replace(DB, state=RoleState.ONLINE, status="locked"), "out-of-service db usual"),
        (HOUR, replace(DB, state=RoleState.ONLINE, status="locked"), "out-of-service db planned"),
    ],
)
def test_only_nodes_show_their_plans_while_the_roles_start(ago, item, line):
    assert any(one.startswith(line) for one in found(cluster(OFF, item), started(ago, "web")))


@pytest.mark.parametrize(("items", "code"), [([FAILED, DB], FAILED_TO_START), ([FAILED], NOT_BACK)])
def test_the_incident_says_whether_the_start_has_ended(items, code):
    state = cluster(*items)
    phase = phase_of(state, Circumstances(started(MINUTE, "web", "db")), NOW)
    assert [*of_phase(phase, state)][-1].summary.code == code


@pytest.mark.parametrize(("info", "is_over"), [(INFO, True), (STOPPED, False), (LEAVING, False)])
def test_a_shutdown_from_outside_ends_with_the_quorum_and_keeps_other_incidents(info, is_over):
    other = opened(RuleCode.VOLUME_FULL, VOLUME)
    known = Circumstances(Records(), open=other | opened(RuleCode.QUORUM, INFO, SHUT_DOWN_OUTSIDE))
    assert after_shutdown(cluster(info), known).open == (other if is_over else known.open)


def test_pacemaker_may_fence_a_node_that_is_missing_since_the_shutdown_but_must_succeed():
    left = {key_of(N2): Departure(NOW - HOUR), CLUSTER: Departure(NOW - HOUR, "7")}
    past = Past(left, formed_at=NOW - MINUTE)
    assert found(cluster(UNCLEAN), started(MINUTE, past=past)) == ["node-down N2 planned 9"]
    assert found(cluster(UNCLEAN), Records(past)) == ["node-to-be-fenced N2"]  # the stop was a failure
    unfenced = replace(UNCLEAN, remarks=(say("node-fencing-failed"),))
    assert found(cluster(unfenced), started(MINUTE, past=past)) == ["node-to-be-fenced N2"]


@pytest.mark.parametrize(
    ("nodes", "events", "expected"),
    [
        ("ab", [(1063, "a"), (1063, "b")], True),
        ("ab", [(1135, "a"), (1063, "a"), (1063, "b")], True),
        ("ab", [(1063, "a")], False),
        ("ab", [(1063, "a"), (1063, "b"), (1135, "b")], False),
        ("a", [(1063, "a"), (1177, "b")], False),
        ("", [(1063, "a")], False),
    ],
)
def test_every_node_must_have_left_in_order(nodes, events, expected):
    assert have_left_in_order(set(nodes), events) is expected


def test_a_cluster_that_was_never_observed_has_no_phase_and_needs_no_records():
    """Such a cluster is not cached, so each page would query its history a hundred times."""
    assert phase_of(State(), Circumstances(records=None), NOW) is None
