"""What the logs of nodes and the start times of machines show about a time in which the console was blind."""

from dataclasses import replace
from datetime import UTC, datetime, timedelta

import pytest

from clusters.domain.commands import CLUSTER
from clusters.domain.incidents.gap_failures import NodeInGap, were_all_off
from clusters.domain.incidents.gaps import GapFacts, reviewed
from clusters.domain.incidents.incident import AffectedRole, Gap, Incident, IncidentOutcome
from clusters.domain.incidents.node_logs import NO_JOURNAL, NodeEvent, NodeEventKind, NodeLog
from clusters.domain.incidents.rules import IncidentLevel
from clusters.domain.items import ClusterInfo, Role
from clusters.domain.messages import NOTHING
from clusters.domain.state import State
from clusters.domain.states import RoleState, RoleType
from vms.domain.items import VirtualMachine


def at(minutes):
    """The gap lasts from minute 0 to minute 10, and is reviewed at minute 20."""
    return datetime(2026, 3, 1, 12, tzinfo=UTC) + timedelta(minutes=minutes)


def node(name, *events, gap=NOTHING, **more):
    log = NodeLog(tuple(NodeEvent(at(minutes), NodeEventKind(kind)) for kind, minutes in events), gap=gap)
    return NodeInGap(name, name, at(0), at(10), (log,), **more)


WEB = Role("web", "web", state=RoleState.ONLINE, status="running", owner="N1")
MOVED = replace(WEB, owner="N2")
FAILED = replace(WEB, state=RoleState.FAILED, status="failed")
CALM = node("N1"), node("N2")
CRASHED = node("N1", ("boot", 5)), node("N2")
REBOOTED = node("N1", ("shutdown", 4), ("boot", 5)), node("N2")
ALL_OFF = node("N1", ("shutdown", 1), ("boot", 5)), node("N2", ("shutdown", 1), ("boot", 5))
UNREAD = node("N1", gap=NO_JOURNAL), node("N2")
SILENCE = Incident(
    "no-response", CLUSTER, "LAB", IncidentLevel.CRITICAL, IncidentLevel.CRITICAL, at(0), NOTHING,
    gap=Gap(at(0), seq=1, until=at(10)),
)  # fmt: skip
WITH_WEB_DOWN = replace(SILENCE, gap=replace(SILENCE.gap, found_down=("web",)))


def state_of(role, start):
    machines = () if start is None else (VirtualMachine("web", "web", "web", started_at=at(start)),)
    return State.of([ClusterInfo("self", "LAB"), *filter(None, [role]), *machines])


def review(incident=SILENCE, *, former=WEB, role=WEB, earlier=-60, start=None, is_first=False, is_final=False, **facts):
    """`earlier` and `start` are the minutes at which the machine had started, as read before and after the gap."""
    known = GapFacts(at(20), state_of(role, start), lambda: state_of(former, earlier), **({"nodes": CALM} | facts))
    return reviewed(incident, known, is_first=is_first, is_final=is_final)


def finding(incident):
    gap = incident.gap
    counts = {"down": gap.still_down, "unexplained": gap.unexplained, "undecided": gap.undecided}
    findings = [name for name, count in counts.items() if count]
    findings += ["resumed" if role.is_resumed else "restarted" for role in incident.roles]
    return " ".join(findings)


@pytest.mark.parametrize(
    ("events", "has_crashed", "has_failed"),
    [
        ((), False, False),
        ((("boot", -5),), False, False),
        ((("boot", 15),), False, False),
        ((("boot", 5),), True, True),
        ((("shutdown", 4), ("boot", 5)), False, False),
        ((("shutdown-request", 4), ("boot", 5), ("unexpected-boot", 5)), True, True),
        ((("service-failure", 5),), False, True),
    ],
)
def test_only_a_restart_in_order_is_no_failure_of_a_node(events, has_crashed, has_failed):
    found = node("N1", *events)
    assert (found.has_crashed, found.has_failed) == (has_crashed, has_failed)


def test_a_node_without_a_lasting_journal_is_read_only_if_it_knows_its_boot():
    assert node("N1").is_read
    assert node("N1", ("boot", -5), gap=NO_JOURNAL).is_read
    assert not node("N1", gap=NO_JOURNAL).is_read


def test_nodes_were_all_off_only_if_none_ran_after_the_first_boot():
    assert were_all_off(ALL_OFF)
    assert not were_all_off(())
    assert not were_all_off(CRASHED)
    assert not were_all_off((ALL_OFF[0], node("N2", ("shutdown", 7), ("boot", 8))))


@pytest.mark.parametrize(
    ("facts", "expected"),
    [
        ({"start": -60}, ""),
        ({"start": 6}, "unexplained"),
        ({"start": 6, "earlier": None}, "unexplained"),
        ({"start": -30}, ""),  # a shifted clock
        ({"start": 6, "nodes": REBOOTED}, "unexplained"),
        ({"start": 6, "nodes": CRASHED}, "restarted"),
        ({"start": 6, "nodes": ALL_OFF}, "restarted"),
        ({"start": 6, "nodes": (node("N1", was_absent=True),)}, "restarted"),
        ({"start": 6, "removed_nodes": frozenset({"N1"})}, "restarted"),
        ({"start": 6, "failed_roles": frozenset({"web"})}, "restarted"),
        ({"start": 6, "had_stopped": True}, "restarted"),
        ({"start": 6, "incident": WITH_WEB_DOWN}, "restarted"),
        ({"start": 0, "earlier": 0, "nodes": CRASHED}, "undecided"),
        ({"start": 15}, ""),
        ({"start": 15, "nodes": CRASHED}, "undecided"),
        ({"start": 15, "incident": WITH_WEB_DOWN}, "restarted"),
        ({"start": -60, "nodes": CRASHED}, "undecided"),
        ({"start": -60, "nodes": ALL_OFF}, "resumed"),
        ({"start": -60, "restored": {"web": at(6)}}, ""),
        ({"start": -60, "restored": {"web": at(6)}, "nodes": CRASHED}, "resumed"),
        ({"start": -60, "restored": {"web": at(15)}, "nodes": CRASHED}, "undecided"),
        ({}, ""),
        ({"nodes": CRASHED}, "restarted"),
        ({"nodes": CRASHED, "role": MOVED}, "undecided"),
        ({"nodes": ALL_OFF}, "restarted"),
        ({"nodes": UNREAD}, "undecided"),
        ({"incident": WITH_WEB_DOWN}, "restarted"),
        ({"role": replace(WEB, state=RoleState.UNKNOWN, status="unknown")}, "undecided"),
        ({"role": FAILED, "is_first": True}, "down"),
        ({"role": FAILED}, ""),  # it has failed after the gap
        ({"role": FAILED, "is_first": True, "incident": replace(SILENCE, rule="quorum")}, ""),
        ({"is_first": True}, ""),
        ({"nodes": ALL_OFF, "former": FAILED}, ""),
        ({"nodes": ALL_OFF, "former": None}, ""),
        ({"nodes": ALL_OFF, "role": replace(WEB, persistent_online=False)}, ""),
        ({"nodes": ALL_OFF, "role": replace(WEB, type=RoleType.SHARED_VOLUME)}, ""),
    ],
)
def test_a_role_counts_as_interrupted_only_with_evidence(facts, expected):
    assert finding(review(**facts)) == expected


@pytest.mark.parametrize(
    ("facts", "ran_at"),
    [
        ({}, 10),
        ({"start": 6}, 6),
        ({"start": -60}, 10),
        ({"start": -60, "restored": {"web": at(7)}}, 7),
        ({"incident": WITH_WEB_DOWN}, 20),
    ],
)
def test_the_downtime_is_the_longest_possible_one(facts, ran_at):
    (role,) = review(nodes=ALL_OFF, **facts).roles
    assert (role.stopped_at, role.since, role.is_estimated) == (at(0), at(ran_at), True)


def test_a_later_review_keeps_what_was_told():
    told = review(nodes=CRASHED, start=6)
    assert review(told, nodes=CRASHED, role=MOVED, start=9).roles == told.roles
    assert finding(review(told, nodes=CRASHED, start=15)) == "restarted"


def test_a_later_event_shows_that_a_machine_was_resumed():
    told = review(nodes=CRASHED)
    assert finding(review(told, nodes=CRASHED, restored={"web": at(10)})) == "resumed"
    assert review(told, nodes=CRASHED, start=6).roles[0].since == at(6)


SEEN = AffectedRole("web", "web", IncidentOutcome.RESTARTED, "N1", at(12))
INTERRUPTED_AGAIN = replace(SEEN, former=(SEEN,), is_estimated=True)


@pytest.mark.parametrize(
    ("role", "began", "restored", "changes"),
    [
        (SEEN, 0, None, {}),
        (SEEN, 0, 12, {"keeps_memory": True}),
        (SEEN, 0, 15, {}),
        (SEEN, 5, None, {"stopped_at": at(0), "is_estimated": True}),
        (replace(SEEN, state=IncidentOutcome.FAILED), 5, 12, {}),
        (INTERRUPTED_AGAIN, 5, 12, {}),
    ],
)
def test_a_role_that_was_seen_to_stop_is_only_completed(role, began, restored, changes):
    incident = replace(SILENCE, rule="quorum", began_at=at(began), roles=(role,))
    events = {"web": at(restored)} if restored else {}
    assert review(incident, nodes=ALL_OFF, start=6, restored=events).roles == (replace(role, **changes),)


def test_the_gap_names_boots_and_unread_nodes_and_waits_for_logs_until_it_is_final():
    nodes = node("N1", ("boot", 5)), node("N2", gap=NO_JOURNAL, awaits_log=True)
    gap = review(WITH_WEB_DOWN, nodes=nodes).gap
    assert ([(boot.name, boot.at) for boot in gap.boots], gap.unread_nodes) == ([("N1", at(5))], ("N2",))
    assert (gap.is_reading, gap.found_down) == (True, ("web",))
    final = review(WITH_WEB_DOWN, nodes=nodes, is_final=True).gap
    assert (final.is_reading, final.found_down) == (False, ())
    assert not review().gap.is_reading


def test_a_role_that_was_interrupted_again_is_not_reviewed_a_second_time():
    incident = replace(SILENCE, roles=(replace(INTERRUPTED_AGAIN, state=IncidentOutcome.FAILED),))
    assert review(incident, nodes=ALL_OFF, start=6).roles == incident.roles
