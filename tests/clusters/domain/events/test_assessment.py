"""The one list of problems: what is planned, for how long, and what a plan does not excuse."""

from dataclasses import dataclass, field, replace
from datetime import UTC, datetime, timedelta

import pytest

from clusters.domain.commands import CLUSTER
from clusters.domain.incidents.assessment import assess
from clusters.domain.incidents.circumstances import Circumstances, Departure, Failure, OpenProblem, Past, PowerCycle
from clusters.domain.incidents.conditions.degraded_roles import repeated_restarts
from clusters.domain.incidents.conditions.problems import is_healthy
from clusters.domain.incidents.incident import Standing, problem_of
from clusters.domain.incidents.maintenance import is_held
from clusters.domain.incidents.rules import IncidentLevel, RuleCode, family
from clusters.domain.incidents.trials import TEST_PRIORITY
from clusters.domain.items import (
    ClusterInfo,
    Disk,
    Interface,
    Network,
    Node,
    Resource,
    Role,
    VolumeAccess,
    Witness,
    key_of,
)
from clusters.domain.log import Cause, Transition
from clusters.domain.messages import NOTHING, say
from clusters.domain.state import State
from clusters.domain.states import (
    AccessState,
    DiskState,
    DiskUse,
    DrainState,
    NetworkState,
    NetworkUse,
    NodeState,
    ResourceState,
    RoleState,
    RoleType,
    WitnessKind,
    WitnessState,
)
from clusters.domain.values.replication import ReplicationHealth
from clusters.domain.values.traits import Trait
from clusters.domain.verdicts.margin import Margin
from clusters.domain.verdicts.verdict import Limit, Reason, Verdict
from tests.support.assessments import Assessments
from vms.domain.items import VirtualMachine

NOW = datetime(2026, 3, 1, 12, tzinfo=UTC)
MINUTE, HOUR, DAY = timedelta(minutes=1), timedelta(hours=1), timedelta(days=1)
INFO = ClusterInfo("self", "LAB", survives=1, dynamic_quorum=False)
N1, N2, N3 = (Node(name, name) for name in ("N1", "N2", "N3"))
WEB = Role("web", "web", state=RoleState.ONLINE, status="running", owner="N1")
OFF = replace(WEB, state=RoleState.OFFLINE, status="off")
DOWN = replace(N2, state=NodeState.DOWN)
STOPPED = replace(INFO, has_quorum=False)
AT_RISK = replace(INFO, survives=0)
VOLUME = Disk("vol", "vol", use=DiskUse.SHARED_VOLUME)
SILENT = problem_of(RuleCode.NO_RESPONSE, INFO, say("timeout"))


@dataclass
class Records:
    past: Past = field(default_factory=Past)
    patched: tuple = ()
    starting: tuple = ()
    changes: tuple = ()
    failed: dict = field(default_factory=dict)
    modes: dict = field(default_factory=dict)
    stopping: Departure | None = None
    power: PowerCycle | None = None
    away: dict = field(default_factory=dict)

    def not_back(self, roles):
        return {role: at for role, at in self.away.items() if role in roles}

    def latest(self, keys):
        return {change.key: change for change in self.changes if change.key in keys}

    def failures(self, keys):
        return {key: failure for key, failure in self.failed.items() if key in keys}

    def mode_requests(self, keys):
        return {key: request for key, request in self.modes.items() if key in keys}


def cluster(*items):
    return State.of([INFO, N1, N2, N3, WEB, *items])


def change(item, after="", ago=MINUTE, operation="", cause=Cause.USER):
    return Transition(NOW - ago, key_of(item), "state", "", after, cause, operation=operation)


def failure(ago=timedelta()):
    return Failure(NOW - ago, "start-node", say("timeout"))


def found(state, records=None, **known):
    """Return each problem as its rule, its object, its standing and the minutes that are left."""
    problems = assess(state, state.all(Role), Circumstances(records or Records(), **known), {}, NOW)
    return sorted(
        f"{one.rule} {one.name}" + ("" if one.standing is Standing.DUE else f" {one.standing} {_minutes_left(one)}")
        for one in problems
    )


def _minutes_left(problem):
    return (problem.due_at - NOW) // MINUTE


def opened(rule, item, code="", level=IncidentLevel.CRITICAL):
    return {(family(rule), key_of(item)): OpenProblem(level, say(code))}


def test_a_healthy_cluster_has_no_problem():
    assert found(cluster(VOLUME)) == []


# --- the cluster ---


def stop(ago=HOUR, operation="7", formed_ago=None, **more):
    formed_at = None if formed_ago is None else NOW - formed_ago
    loss = Departure(NOW - ago, operation)
    cycle = PowerCycle(loss, loss.at, formed_at=formed_at) if operation else None
    return Records(Past({CLUSTER: loss}, formed_at), power=cycle, **more)


@pytest.mark.parametrize(
    ("info", "records", "expected"),
    [
        (STOPPED, stop(), ["out-of-service LAB planned 1380"]),
        (replace(INFO, has_quorum=None), stop(), ["out-of-service LAB planned 1380"]),
        (STOPPED, stop(DAY), ["out-of-service LAB"]),
        (STOPPED, stop(operation=""), ["no-response LAB", "quorum LAB"]),
        (STOPPED, Records(changes=(change(INFO),)), ["no-response LAB", "quorum LAB"]),
        (STOPPED, Records(changes=(change(INFO, operation="7"),)), ["out-of-service LAB planned 1439"]),
        (STOPPED, stop(-HOUR), ["no-response LAB", "quorum LAB"]),  # a later stop
        (STOPPED, stop(formed_ago=-MINUTE), ["out-of-service LAB planned 1380"]),  # a later start
        (STOPPED, stop(failed={CLUSTER: failure()}), ["no-response LAB", "quorum LAB"]),
        (STOPPED, stop(failed={CLUSTER: failure(2 * HOUR)}), ["out-of-service LAB planned 1380"]),
        (replace(INFO, has_quorum=None), stop(failed={CLUSTER: failure()}), ["no-response LAB"]),
        (replace(INFO, has_quorum=None), stop(formed_ago=MINUTE), ["no-response LAB"]),
        (replace(INFO, has_quorum=None), Records(changes=(change(INFO, operation="7"),)), ["no-response LAB"]),
        (INFO, stop(), ["no-response LAB"]),
    ],
)
def test_only_a_shutdown_by_the_console_excuses_a_stopped_cluster_and_its_silence(info, records, expected):
    assert found(cluster(info), records, reported=(SILENT,)) == expected


def test_a_shutdown_excuses_no_lost_quorum_and_no_other_report():
    assert found(cluster(STOPPED), stop(), open=opened(RuleCode.QUORUM, INFO, "incident-no-quorum")) == ["quorum LAB"]
    at_risk = opened(RuleCode.QUORUM, INFO, level=IncidentLevel.WARNING)
    missed = problem_of(RuleCode.PATCHING_MISSED, INFO, say("missed"))
    assert found(cluster(STOPPED, OFF), stop(), open=at_risk, reported=(missed,)) == [
        "out-of-service LAB planned 1380", "patching-missed LAB"
    ]  # fmt: skip


def test_without_quorum_nothing_is_planned_and_no_role_is_judged():
    state = cluster(STOPPED, replace(DOWN, paused=True), replace(WEB, status="unmanaged"))
    assert found(state) == ["quorum LAB"]


def test_a_forced_quorum_is_critical():
    (problem,) = Assessments().due(cluster(replace(INFO, forced=True)), NOW)
    assert (problem.rule, problem.level) == ("quorum", IncidentLevel.CRITICAL)


# --- nodes ---


def left(ago=MINUTE, operation="", **more):
    past = Past({key_of(N2): Departure(NOW - ago, operation)})
    return Records(past, changes=(change(N2, ago=max(ago, MINUTE), operation=operation),), **more)


def restart(ago, **more):
    return Records(Past({key_of(N2): Departure(NOW - ago, "7", is_restart=True)}), changes=(change(N2),), **more)


def after_start(node_left_ago, formed_ago=2 * MINUTE):
    departures = {CLUSTER: Departure(NOW - HOUR, "7"), key_of(N2): Departure(NOW - node_left_ago, "7")}
    return Records(Past(departures, NOW - formed_ago), changes=(change(N2),))


@pytest.mark.parametrize(
    ("node", "records", "expected"),
    [
        (DOWN, Records(), ["node-down N2", "quorum LAB"]),
        (DOWN, left(), ["out-of-service N2 planned 29"]),
        (DOWN, left(-HOUR), ["out-of-service N2 planned 29"]),  # the records are later than the state
        (DOWN, left(operation="7"), ["out-of-service N2 planned 1439"]),
        (DOWN, left(HOUR), ["out-of-service N2"]),
        (DOWN, left(failed={key_of(N2): failure()}), ["node-down N2"]),
        (DOWN, left(failed={key_of(N2): failure(HOUR)}), ["out-of-service N2 planned 29"]),
        (DOWN, left(failed={key_of(N2): failure(-HOUR)}), ["out-of-service N2 planned 29"]),
        (DOWN, left(failed={key_of(N2): failure()}, patched=("N2",)), ["out-of-service N2 planned 1439"]),
        (DOWN, restart(MINUTE), ["node-down N2 planned 29"]),
        (DOWN, restart(30 * MINUTE), ["node-down N2"]),
        (DOWN, restart(30 * MINUTE, patched=("N2",)), ["out-of-service N2 planned 1410"]),
        (DOWN, Records(changes=(change(N2, operation="7", cause=Cause.UNKNOWN),)), ["out-of-service N2 planned 1439"]),
        (replace(DOWN, information=say("node-left")), Records(), ["out-of-service N2 planned 30"]),
        (replace(DOWN, information=say("cluster-service-stopped")), Records(), ["out-of-service N2 planned 30"]),
        (DOWN, after_start(HOUR), ["node-down N2 planned 8"]),
        (DOWN, after_start(HOUR, 10 * MINUTE), ["node-down N2"]),
        (DOWN, after_start(MINUTE), ["out-of-service N2 planned 1439"]),
        (replace(DOWN, paused=True), Records(), ["out-of-service N2 planned 30"]),
        (replace(N2, state=NodeState.ISOLATED), Records(patched=("N2",)), ["out-of-service N2 planned 1440"]),
        (replace(N2, state=NodeState.ISOLATED, paused=True), Records(), ["node-isolated N2", "quorum LAB"]),
        (replace(N2, state=NodeState.QUARANTINED), Records(patched=("N2",)), ["node-quarantined N2"]),
        (replace(N2, state=NodeState.JOINING), left(), ["out-of-service N2 planned 29"]),
    ],
)
def test_a_node_that_is_away_is_planned_with_its_smaller_margin(node, records, expected):
    assert found(cluster(AT_RISK, node), records) == expected


@pytest.mark.parametrize(
    "node",
    [replace(N2, paused=True), replace(N2, state=NodeState.PAUSED), replace(N2, drain=DrainState.DRAINING)],
)
def test_a_pause_is_planned_for_a_week_and_excuses_no_missing_vote(node):
    assert found(cluster(node)) == ["out-of-service N2 planned 10080"]
    assert found(cluster(node), Records(Past(pauses={"N2": Departure(NOW - 7 * DAY)}))) == ["out-of-service N2"]
    assert "quorum LAB" in found(cluster(AT_RISK, node, replace(N3, state=NodeState.DOWN)))


def test_a_node_that_loses_its_roles_or_has_failed_before_is_not_excused():
    paused = cluster(replace(DOWN, paused=True))
    assert found(paused, Records(patched=("N2",)), losing=("N2",)) == ["node-down N2"]
    assert found(cluster(DOWN, replace(WEB, owner="N2")), Records(patched=("N2",))) == ["node-down N2"]
    failed = opened(RuleCode.NODE_DOWN, N2)
    assert found(paused, left(), open=failed) == ["node-down N2"]
    assert found(cluster(AT_RISK, replace(N2, state=NodeState.JOINING)), open=failed) == ["quorum LAB"]
    assert found(cluster(replace(N2, paused=True)), open=failed) == ["out-of-service N2 planned 10080"]


def test_a_plan_excuses_neither_what_a_run_reports_nor_a_quorum_that_is_short_anyway():
    given_up = problem_of(RuleCode.NODE_DOWN, N2, say("patching-node-not-returned"))
    assert found(cluster(DOWN), Records(patched=("N2",)), reported=(given_up,)) == ["node-down N2"]
    assert "quorum LAB" in found(State.of([replace(AT_RISK, votes=2, votes_needed=2), N1, DOWN]), left())
    assert "quorum LAB" in found(cluster(replace(AT_RISK, forced=True), DOWN), left())


def test_only_a_run_explains_a_drain_that_has_left_a_role_that_is_off():
    stopped = replace(N1, paused=True, drain=DrainState.FAILED)
    off = replace(OFF, persistent_online=False)
    assert found(cluster(stopped, off), Records(patched=("N1",))) == ["out-of-service N1 planned 10080"]
    assert found(cluster(stopped, off)) == ["drain-stuck N1", "out-of-service N1 planned 10080"]
    assert "drain-stuck N1" in found(cluster(stopped), Records(patched=("N1",)))


def test_fencing_by_hand_is_a_failure_only_if_it_stops_roles():
    fenced = replace(change(N2, operation="7"), evidence=say("by-operation", action="fence-node"))
    assert found(cluster(DOWN), Records(changes=(fenced,)), losing=("N2",)) == ["node-down N2"]
    assert found(cluster(DOWN), Records(changes=(fenced,))) == ["out-of-service N2 planned 1439"]
    assert found(cluster(DOWN), left(), losing=("N2",)) == ["out-of-service N2 planned 29"]


def test_a_plan_explains_the_quorum_of_two_nodes_that_need_one_vote():
    state = State.of([replace(AT_RISK, votes=2, votes_needed=1, votes_present=1), N1, DOWN, WEB])
    assert found(state, left()) == ["out-of-service N2 planned 29"]
    assert found(state) == ["node-down N2", "quorum LAB"]


def test_a_plan_does_not_end_the_incident_of_a_quorum_at_risk():
    at_risk = opened(RuleCode.QUORUM, INFO, level=IncidentLevel.WARNING)
    assert "quorum LAB" in found(cluster(AT_RISK, DOWN), left(), open=at_risk)


def test_an_incident_keeps_the_summary_that_says_how_its_plan_ended():
    def summary(node, code):
        (problem,) = Assessments(open=opened(RuleCode.NODE_DOWN, N2, code)).due(cluster(node), NOW)
        return problem.summary.code

    assert summary(DOWN, "incident-node-not-joined") == "incident-node-not-joined"
    assert summary(DOWN, "node-unclean") == "incident-node-down"
    assert summary(replace(N2, state=NodeState.ISOLATED), "incident-node-not-joined") == "incident-node-isolated"


def test_another_plan_for_an_object_that_is_overdue_has_its_own_time():
    def with_open(code):
        return found(cluster(replace(N2, paused=True)), open=opened(RuleCode.OUT_OF_SERVICE, N2, code))

    assert with_open("incident-node-left-off") == ["out-of-service N2 planned 10080"]
    assert with_open("incident-left-paused") == ["out-of-service N2"]


@pytest.mark.parametrize(
    ("use", "nodes", "is_excused"),
    [
        (NetworkUse.CLUSTER_ONLY, (N1, DOWN), True),
        (NetworkUse.NONE, (N1, DOWN), True),
        (NetworkUse.CLUSTER_AND_CLIENT, (N1, DOWN), False),
        (NetworkUse.NONE, (N1, N2), False),
        (NetworkUse.NONE, (N1, DOWN, N3), False),
    ],
)
def test_a_cable_between_two_nodes_loses_its_link_with_one_of_them(use, nodes, is_excused):
    state = State.of([INFO, *nodes, Network("lan", "lan"), Network("link", "link", NetworkState.DOWN, use)])
    assert any(" link" in problem for problem in found(state, left())) != is_excused


def test_only_a_run_excuses_the_cable_of_a_node_that_still_looks_paused():
    link = Network("link", "link", NetworkState.DOWN, NetworkUse.NONE)
    state = State.of([INFO, N1, replace(N2, paused=True), Network("lan", "lan"), link])
    assert "storage-network link" in found(state)
    assert "storage-network link" not in found(state, Records(patched=("N2",)))


def test_a_node_is_not_missing_before_the_cluster_is_known_to_have_formed():
    past = Past({CLUSTER: Departure(NOW - HOUR, "7"), key_of(N2): Departure(NOW - HOUR, "7")})
    assert found(cluster(DOWN), Records(past, changes=(change(N2),))) == ["out-of-service N2 planned 1380"]


def test_a_failed_operation_gives_its_reason_to_the_node_that_stays_down():
    for reason, told in ((say("timeout"), "timeout"), (NOTHING, "outcome-unknown")):
        records = left(failed={key_of(N2): replace(failure(), reason=reason)})
        (problem,) = Assessments(records).due(cluster(DOWN), NOW)
        assert told in dict(problem.summary.params)["why"]


def test_the_maintenance_mode_of_a_node_is_not_planned_for_the_week_of_a_pause():
    in_mode = replace(N2, state=NodeState.PAUSED, information=say("node-maintenance"))
    assert found(cluster(in_mode)) == ["out-of-service N2 planned 30"]


def test_a_partitioned_network_is_a_problem_only_while_no_node_explains_it():
    lan = Network("lan", "lan", NetworkState.PARTITIONED)
    iscsi = Network("iscsi", "iscsi", NetworkState.PARTITIONED, NetworkUse.NONE)
    assert found(cluster(lan, iscsi)) == ["network-failed lan early 1", "storage-network iscsi"]
    assert found(cluster(lan, iscsi, replace(N2, state=NodeState.ISOLATED))) == ["node-isolated N2"]
    adapters = Interface("a", "a", "N2", "lan"), Interface("b", "b", "N2", "iscsi", NetworkState.FAILED)
    state = cluster(Network("lan", "lan"), replace(iscsi, state=NetworkState.UP), *adapters)
    assert found(state) == ["storage-network iscsi"]
    assert not is_healthy("storage-network", iscsi, state)
    assert is_healthy("network-failed", iscsi, state)


LATE_LINK = Network("late", "late", NetworkState.PARTITIONED), Network("first", "first")


def came_from(before, seconds):
    return Records(changes=(replace(change(N2, "up", timedelta(seconds=seconds)), before=before),))


@pytest.mark.parametrize(
    ("records", "expected"),
    [
        (came_from("joining", 9), "network-failed late usual 0"),
        (came_from("down", 0), "network-failed late usual 0"),
        (came_from("joining", 10), "network-failed late"),
        (came_from("paused", 0), "network-failed late"),
        (came_from("", 0), "network-failed late"),
        (Records(), "network-failed late"),
    ],
)
def test_the_links_of_a_node_that_has_joined_get_ten_seconds(records, expected):
    assert found(cluster(*LATE_LINK), records) == [expected]


def test_a_partition_of_all_networks_keeps_its_minute_after_a_join():
    state, records = cluster(LATE_LINK[0]), came_from("joining", 0)
    assert found(state, records) == ["network-failed late usual 1"]
    assert found(state, came_from("joining", 10)) == ["network-failed late early 1"]


def test_a_node_that_goes_from_isolated_to_down_has_not_joined():
    assert "network-failed late" in found(cluster(*LATE_LINK, DOWN), came_from("isolated", 0))


def test_a_joining_node_excuses_a_partition_for_a_minute_at_most():
    state, assessments = cluster(*LATE_LINK, replace(N2, state=NodeState.JOINING)), Assessments()
    assert assessments.due(state, NOW) == []
    assert [problem.rule for problem in assessments.due(state, NOW + MINUTE)] == ["network-failed"]


def test_a_join_excuses_neither_a_failed_network_nor_an_open_incident():
    late, first = LATE_LINK
    records = came_from("joining", 0)
    assert found(cluster(replace(late, state=NetworkState.DOWN), first), records) == ["network-failed late"]
    assert found(cluster(late, first), records, open=opened("network-failed", late)) == ["network-failed late"]


# --- roles ---


@pytest.mark.parametrize(
    ("role", "records", "expected"),
    [
        (OFF, Records(), ["role-failed web"]),
        (replace(OFF, persistent_online=False), Records(), []),
        (OFF, Records(changes=(change(WEB),)), ["role-failed web planned 30"]),
        (OFF, Records(changes=(change(WEB, cause=Cause.FAILOVER),)), ["role-failed web"]),
        (OFF, Records(starting=("web",)), ["role-failed web planned 30"]),
        (OFF, Records(changes=(change(WEB),), failed={key_of(WEB): failure()}), ["role-failed web"]),
        (OFF, Records(changes=(change(WEB),), failed={key_of(WEB): failure(HOUR)}), ["role-failed web planned 30"]),
        (replace(OFF, status="waiting"), Records(changes=(change(WEB),)), ["role-failed web"]),
        (replace(OFF, state=RoleState.FAILED), Records(changes=(change(WEB),)), ["role-failed web"]),
        (replace(OFF, information=say("waits-for-providers")), Records(), ["role-failed web planned 30"]),
        (replace(OFF, drift=(say("x"),)), Records(starting=("web",)), ["drift web", "role-failed web planned 30"]),
        (replace(OFF, type=RoleType.CORE), Records(), []),
    ],
)
def test_a_role_that_should_run_is_off_for_half_an_hour_at_most(role, records, expected):
    assert found(cluster(role), records) == expected


def test_a_failed_role_is_not_excused_by_a_later_request():
    failed = opened(RuleCode.ROLE_FAILED, WEB)
    assert found(cluster(OFF), Records(changes=(change(WEB),)), open=failed) == ["role-failed web"]


def test_only_a_role_that_is_offline_can_be_held():
    held = replace(OFF, information=say("why-stopped-by-administrator"))
    assert is_held(held)
    assert not is_held(replace(held, state=RoleState.FAILED))


def test_a_role_that_is_off_for_other_work_keeps_its_reason():
    for information, code in ((say("no-room"), "no-room"), (NOTHING, "incident-role-not-running")):
        (problem,) = Assessments(Records(starting=("web",))).all(cluster(replace(OFF, information=information)), NOW)
        assert problem.summary.code == code


def test_the_machine_of_an_action_test_has_no_problem():
    assert found(cluster(replace(WEB, name=f"selftest-{12 * 'a'}", priority=TEST_PRIORITY, status="unmanaged"))) == []


PENDING = replace(WEB, state=RoleState.PENDING, status="stopping")
UNMANAGED = replace(WEB, severity=2, information=say("resource-unmanaged"))
PARTIAL = replace(WEB, state=RoleState.PARTIAL, status="partial")


@pytest.mark.parametrize(
    ("role", "expected"),
    [
        (PENDING, ["role-degraded web usual 15"]),
        (replace(PENDING, status="queued", progress=0), []),
        (replace(PENDING, status="live-migrating"), []),
        (replace(WEB, status="live-migrating", progress=50), ["role-degraded web usual 15"]),
        (replace(WEB, severity=2, information=say("role-cannot-fail-over")), ["role-degraded web early 15"]),
        (replace(WEB, information=say("a-remark")), []),
        (replace(WEB, replication_health=ReplicationHealth.WARNING), ["role-degraded web early 15"]),
        (UNMANAGED, ["out-of-service web planned 30"]),
        (replace(WEB, status="unmanaged"), ["out-of-service web planned 30"]),
        (replace(UNMANAGED, state=RoleState.OFFLINE), ["out-of-service web planned 30"]),
        (replace(UNMANAGED, persistent_online=False), ["out-of-service web planned 30"]),
        (replace(UNMANAGED, state=RoleState.OFFLINE, persistent_online=False), []),
        (PARTIAL, ["out-of-service web planned 30"]),
        (replace(PARTIAL, information=say("resource-failed-because")), ["role-degraded web early 15"]),
        (replace(WEB, status="locked", severity=2), ["out-of-service web planned 1440"]),
        (replace(WEB, state=RoleState.UNKNOWN, status="unknown", severity=3), ["state-unknown LAB early 1"]),
        (replace(WEB, status="unmonitored", severity=2), ["state-unknown LAB early 1"]),
    ],
)
def test_each_warning_of_a_role_has_a_rule(role, expected):
    assert found(cluster(role)) == expected


def test_only_the_change_to_its_present_state_begins_the_time_of_a_role():
    assert found(cluster(PARTIAL), Records(changes=(change(WEB, "partial", HOUR),))) == ["out-of-service web"]
    assert found(cluster(PARTIAL), Records(changes=(change(WEB, "running", HOUR),))) == [
        "out-of-service web planned 30"
    ]


def test_progress_restarts_the_time_of_a_pending_role_and_a_new_text_that_of_no_other_problem():
    watch, banned = Assessments(), Assessments()
    for minutes in (0, 10, 20):
        assert not watch.due(cluster(replace(PENDING, progress=minutes)), NOW + minutes * MINUTE)
        due = banned.due(cluster(replace(WEB, severity=2, information=say(str(minutes)))), NOW + minutes * MINUTE)
    assert due
    assert watch.due(cluster(replace(PENDING, progress=20)), NOW + 35 * MINUTE)


def test_a_condition_does_not_inherit_the_time_of_another_one_of_its_rule():
    watch, locked = Assessments(), replace(WEB, status="locked", severity=2)
    assert not watch.due(cluster(locked), NOW)
    assert not watch.due(cluster(PARTIAL), NOW + HOUR)
    assert watch.due(cluster(PARTIAL), NOW + 2 * HOUR)


def test_a_report_without_a_waiting_time_is_left_to_its_reporter():
    for since in (None, NOW - DAY):
        early = replace(SILENT, standing=Standing.EARLY, since=since)
        assert Assessments(reported=(early,)).all(cluster(), NOW) == (early,)


def test_the_maintenance_mode_of_a_node_or_the_cluster_covers_only_its_own_roles():
    in_mode = replace(N2, state=NodeState.PAUSED, information=say("node-maintenance"))
    for owner, count in (("N2", 1), ("", 1), ("N1", 2)):
        assert len(found(cluster(in_mode, replace(UNMANAGED, owner=owner)))) == count
    assert len(found(cluster(replace(UNMANAGED, owner="")))) == 1
    whole = replace(INFO, hint=say("cluster-maintenance-mode"))
    assert found(cluster(whole, UNMANAGED)) == ["out-of-service LAB planned 30"]


def test_the_addresses_of_other_subnets_are_no_problem():
    addresses = [
        Resource(name, name, role, "ip-address", state)
        for role in ("web", "core")
        for name, state in ((f"{role}1", ResourceState.ONLINE), (f"{role}2", ResourceState.OFFLINE))
    ]
    items = (PARTIAL, replace(PARTIAL, id="core", type=RoleType.CORE), *addresses)
    assert found(cluster(replace(INFO, traits=(Trait.WINDOWS,)), *items)) == []
    assert found(cluster(*items)) == ["out-of-service core2 planned 30", "out-of-service web planned 30"]


@pytest.mark.parametrize(
    ("kind", "state", "expected"),
    [
        ("network-name", ResourceState.FAILED, ["core-resource part"]),
        ("fencing", ResourceState.FAILED, ["core-resource part"]),
        ("fencing", ResourceState.OFFLINE, []),
        ("network-name", ResourceState.ONLINE_PENDING, []),
        ("File Share Witness", ResourceState.FAILED, []),
        ("disk", ResourceState.FAILED, []),
    ],
)
def test_core_resources_without_the_witness(kind, state, expected):
    core = Role("core", "core", RoleType.CORE, RoleState.FAILED)
    assert found(cluster(core, Resource("part", "part", "core", kind, state))) == expected


def test_three_failures_in_a_day_count_while_the_role_should_run():
    times = {"web": [NOW - HOUR, NOW - 2 * HOUR, NOW - 23 * HOUR], "gone": [NOW] * 3}
    assert [problem.name for problem in repeated_restarts(cluster(), times, NOW)] == ["web"]
    assert not [*repeated_restarts(cluster(), times, NOW + HOUR)]
    assert not [*repeated_restarts(cluster(replace(OFF, persistent_online=False)), times, NOW)]


def test_a_node_that_has_left_explains_its_own_unknown_roles_only():
    isolated = replace(N2, state=NodeState.ISOLATED)
    unknown = replace(WEB, state=RoleState.UNKNOWN, status="unknown", severity=3)
    for owner, count in (("N2", 1), ("", 1), ("N1", 2)):
        assert len(found(cluster(isolated, replace(unknown, owner=owner)))) == count
    assert found(cluster(replace(unknown, owner=""))) == ["state-unknown LAB early 1"]
    assert found(cluster(replace(N2, state=NodeState.UNKNOWN))) == ["state-unknown LAB early 1"]
    assert found(cluster(replace(VOLUME, state=DiskState.UNKNOWN))) == ["state-unknown LAB usual 3"]


def test_each_unknown_part_counts_once():
    unknown = (
        Network("lan", "lan", NetworkState.UNKNOWN),
        Witness("witness", "share", WitnessKind.SHARE, WitnessState.UNKNOWN),
    )
    for part in unknown:
        assert found(cluster(part)) == ["state-unknown LAB usual 3"]
    assert found(cluster(Witness("witness", "none", WitnessKind.NONE, WitnessState.UNKNOWN))) == []
    assert found(cluster(Witness("witness", "share", WitnessKind.SHARE))) == []
    assert found(cluster(replace(INFO, has_quorum=None))) == ["state-unknown LAB early 1"]
    assert found(cluster(replace(N2, state=NodeState.UNKNOWN, information=say("node-unclean")))) == [
        "node-to-be-fenced N2"
    ]


# --- volumes and the margin ---


def test_only_a_redirection_of_this_volume_by_a_user_is_planned():
    redirected = replace(VOLUME, state=DiskState.REDIRECTED)
    by_user = VolumeAccess("vol@N2", "vol", "vol", "N2", AccessState.FILE_SYSTEM_REDIRECTED, "UserRequest")
    assert found(cluster(redirected, by_user)) == ["out-of-service vol planned 30"]
    assert found(cluster(redirected, replace(by_user, disk="other"))) == []
    assert found(cluster(redirected, replace(by_user, reason="NoDiskConnectivity"))) == ["volume-redirected vol"]


def test_a_node_at_work_needs_the_volumes_that_others_reach():
    cut = VolumeAccess("vol@N2", "vol", "vol", "N2", AccessState.UNAVAILABLE)
    assert found(cluster(VOLUME, cut)) == ["volume-unreachable N2 usual 2"]
    assert found(cluster(VOLUME, cut, replace(N2, paused=True))) == ["out-of-service N2 planned 10080"]
    assert found(cluster(replace(VOLUME, state=DiskState.OFFLINE), cut)) == []
    pacemaker = replace(INFO, traits=(Trait.PLACES_CONTINUOUSLY,))
    clone = replace(WEB, id="vol-clone", type=RoleType.SHARED_VOLUME), Resource("vol@N1", "vol:0", "vol-clone")
    assert found(cluster(pacemaker, VOLUME, cut)) == ["volume-unreachable N2 usual 2"]
    assert found(cluster(pacemaker, VOLUME, cut, *clone)) == []


def test_a_clone_that_lacks_a_mount_is_a_problem_of_the_nodes_that_may_have_it():
    pacemaker = replace(INFO, traits=(Trait.PLACES_CONTINUOUSLY,))
    cuts = [VolumeAccess(f"vol@{node}", "vol", "vol", node, AccessState.UNAVAILABLE) for node in ("N2", "N3")]
    clone = replace(PARTIAL, id="clone", name="clone", type=RoleType.SHARED_VOLUME, owner="")
    mount = Resource("vol@N1", "vol:0", "clone")
    both = ["volume-unreachable N2 usual 2", "volume-unreachable N3 usual 2"]
    for role in (clone, replace(clone, information=say("resource-failed-because"))):
        assert found(cluster(pacemaker, VOLUME, *cuts, role, mount)) == both
    assert found(cluster(pacemaker, VOLUME, *cuts, clone, replace(mount, possible_owners=("N1", "N2")))) == both[:1]
    assert found(cluster(pacemaker, VOLUME, *cuts, clone, replace(mount, name="other"))) == [
        "out-of-service clone planned 30", *both
    ]  # fmt: skip


def test_the_disk_of_a_role_is_out_of_service_only_in_maintenance_mode():
    disk = replace(VOLUME, use=DiskUse.ROLE, role="web")
    assert found(cluster(replace(disk, state=DiskState.MAINTENANCE))) == ["out-of-service vol planned 30"]
    assert found(cluster(replace(disk, state=DiskState.OFFLINE))) == []


def test_a_request_explains_the_change_of_a_disk_that_follows_it():
    state = cluster(replace(VOLUME, use=DiskUse.ROLE, state=DiskState.MAINTENANCE))
    changes = (change(VOLUME, "maintenance"),)
    for ago, known, left in ((2 * MINUTE, changes, 1438), (HOUR, changes, 29), (HOUR, (), 1380)):
        records = Records(changes=known, modes={key_of(VOLUME): Departure(NOW - ago, "7")})
        assert found(state, records) == [f"out-of-service vol planned {left}"]


@pytest.mark.parametrize(
    ("differences", "operation", "ago", "left"),
    [
        ({}, "7", MINUTE, 1439),
        ({}, "", MINUTE, 29),
        ({}, "7", 5 * MINUTE, 29),
        ({"persistent_online": True, "information": say("why-all-stopped")}, "7", MINUTE, 29),
        ({"type": RoleType.OTHER}, "7", MINUTE, 29),
    ],
)
def test_the_stop_of_a_clone_explains_the_volume_that_goes_offline_with_it(differences, operation, ago, left):
    clone = replace(OFF, id="clone", type=RoleType.SHARED_VOLUME, persistent_online=False)
    pacemaker = replace(INFO, traits=(Trait.PLACES_CONTINUOUSLY,))
    machine = VirtualMachine("web", "web", "web", disk="vol")
    state = cluster(pacemaker, replace(VOLUME, state=DiskState.OFFLINE), replace(clone, **differences), machine)
    records = Records(changes=(change(VOLUME, "offline"), change(clone, "offline", ago, operation)))
    assert found(state, records) == [f"out-of-service vol planned {left}"]


def margin(limit=Limit.MEMORY, nodes=0):
    return Margin(nodes, failing=("N1",), verdict=Verdict((Reason(limit, say("no-room"), ("web",)),)))


def test_a_cluster_that_cannot_lose_a_node_has_a_problem_unless_another_one_says_so():
    assert found(cluster(), margin=margin()) == ["no-failover LAB early 60"]
    assert found(cluster(), margin=margin(), open=opened(RuleCode.NO_FAILOVER, INFO)) == ["no-failover LAB"]
    assert found(cluster(), margin=margin(nodes=1)) == found(cluster(), margin=margin(Limit.QUORUM)) == []
    assert found(State.of([INFO, N1]), margin=margin()) == []
    assert found(cluster(DOWN), margin=margin()) == ["node-down N2"]
    in_mode = cluster(replace(INFO, hint=say("cluster-maintenance-mode")))
    assert found(in_mode, margin=margin()) == ["out-of-service LAB planned 30"]
    unmanaged = UNMANAGED, replace(INFO, traits=(Trait.MAINTENANCE,)), Resource("vm", "vm", "web", locked=True)
    assert found(cluster(*unmanaged), margin=margin(Limit.RECOVERY)) == ["out-of-service web planned 30"]
    assert [is_healthy("no-failover", INFO, state) for state in (cluster(), cluster(DOWN), in_mode)] == [
        True, False, False
    ]  # fmt: skip


def test_fencing_that_cannot_work_is_not_excused_by_planned_work():
    unfenceable = replace(N1, remarks=(say("node-not-fenceable"),))
    assert "no-failover LAB early 60" in found(cluster(unfenceable, replace(N2, paused=True)))


def test_a_failed_read_makes_the_margin_unknown_after_a_while():
    unread = Margin(1, missing=(Reason(Limit.STORAGE, say("volume-access-unknown")),))
    assert found(cluster(), margin=unread) == ["state-unknown LAB usual 3"]
    assert found(cluster(DOWN), margin=unread) == ["node-down N2"]
