"""Incidents of problems that the simulator cannot cause, and of unknown states. See also tests/scenarios/INCIDENT-*."""

from collections.abc import Collection, Mapping
from dataclasses import replace
from datetime import UTC, datetime, timedelta

import pytest

from clusters.domain.incidents import failures
from clusters.domain.incidents.conditions.problems import find_problems
from clusters.domain.incidents.earlier_incident import incident_before
from clusters.domain.incidents.evaluation import continue_incidents
from clusters.domain.incidents.incident import Incident, IncidentOutcome
from clusters.domain.incidents.observed_step import ObservedStep
from clusters.domain.incidents.rules import RULES, RuleCode
from clusters.domain.incidents.step_incidents import RETURNS_WITHIN
from clusters.domain.items import ClusterInfo, Disk, Item, Node, Role, VolumeAccess, Witness
from clusters.domain.keys import Key
from clusters.domain.log import Cause, Transition
from clusters.domain.messages import NOTHING, say
from clusters.domain.state import State
from clusters.domain.states import AccessState, DiskState, DiskUse, NodeState, RoleState, WitnessKind, WitnessState

NIGHT = datetime(2026, 12, 18, 3, 12, tzinfo=UTC)
INFO = ClusterInfo("self", "AMS", has_quorum=True, survives=1)
N1, N2, N3 = (Node(f"n{number}", f"HV{number}") for number in (1, 2, 3))
WEB = Role("web", "WEB-01", state=RoleState.ONLINE, status="running", owner="n3")


class IncidentHistory:
    """The incidents of a cluster while its items change, step by step."""

    def __init__(self, *items: Item) -> None:
        self.state = State.of((INFO, N1, N2, N3, *items))
        self.known: dict[object, Incident] = {}
        self.at = NIGHT
        self.last: dict[Key, Transition] = {}
        self.change()

    def change(self, *items: Item, minutes: float = 1) -> tuple[str, ...]:
        """Change these items, and return the open incidents as text."""
        before, self.at = self.state, self.at + timedelta(minutes=minutes)
        self.state = before.with_changes((Key(item.kind, item.id), item) for item in items)
        changed = continue_incidents(self.known.values(), ObservedStep(before, self.state, self.at), {}, self._latest)
        self.known |= {incident.identity: incident for incident in changed}
        return self.open

    @property
    def open(self) -> tuple[str, ...]:
        return tuple(f"{incident.rule} {incident.name}" for incident in self.known.values() if incident.is_open)

    def _latest(self, keys: Collection[Key]) -> Mapping[Key, Transition]:
        return {key: self.last[key] for key in keys if key in self.last}


def test_a_node_that_will_be_fenced_and_is_then_down_is_one_incident() -> None:
    history = IncidentHistory(WEB)
    unclean = replace(N3, state=NodeState.UNKNOWN, information=say("node-unclean", node="HV3"))
    unknown = replace(WEB, state=RoleState.UNKNOWN, status="unknown")
    assert history.change(unclean, unknown) == ("node-to-be-fenced HV3",)
    assert history.change(replace(N3, state=NodeState.DOWN)) == ("node-down HV3",)
    history.change(replace(WEB, owner="n1"))
    (incident,) = history.known.values()
    assert [(role.name, role.state, role.node) for role in incident.roles] == [
        ("WEB-01", IncidentOutcome.RESTARTED, "n1")
    ]


@pytest.mark.parametrize("status", ["running-twice", "running-outside"])
def test_a_machine_that_runs_twice_is_critical(status: str) -> None:
    history = IncidentHistory(WEB)
    assert history.change(replace(WEB, status=status)) == ("running-twice WEB-01",)
    assert history.change(WEB) == ()


def test_a_volume_is_almost_full_at_80_percent_and_critical_at_90() -> None:
    def level(used: int, **thresholds: int) -> list[str]:
        disk = Disk("csv7", "CSV-07", use=DiskUse.SHARED_VOLUME, capacity_mb=1000, used_mb=used)
        return [problem.level.name for problem in find_problems(State.of((INFO, disk)), thresholds)]

    assert [level(used) for used in (799, 800, 899, 900)] == [[], ["WARNING"], ["WARNING"], ["CRITICAL"]]
    assert level(850, **{"volume-full": 86}) == []


def test_an_unknown_state_ends_no_incident() -> None:
    witness = Witness("witness", "Witness", type=WitnessKind.SHARE)
    history = IncidentHistory(WEB, witness)
    down, offline = replace(N3, state=NodeState.DOWN), replace(witness, state=WitnessState.OFFLINE)
    assert history.change(down, offline) == ("node-down HV3", "witness Witness")
    history.change(replace(N3, state=NodeState.UNKNOWN), replace(witness, state=WitnessState.UNKNOWN))
    assert len(history.open) == 2
    history.change(replace(INFO, has_quorum=None), N3, witness)
    assert len(history.open) == 2
    assert history.change(INFO) == ()


def test_roles_that_move_and_restart_in_one_step_belong_to_their_node() -> None:
    history = IncidentHistory(WEB)
    history.change(replace(N3, state=NodeState.DOWN), replace(WEB, owner="n1"))
    (incident,) = history.known.values()
    assert [(role.id, role.state, role.node) for role in incident.roles] == [("web", IncidentOutcome.RESTARTED, "n1")]


def test_an_incident_lasts_until_its_roles_run() -> None:
    history = IncidentHistory(WEB)
    history.change(replace(N3, state=NodeState.DOWN), replace(WEB, state=RoleState.OFFLINE, status="waiting"))
    assert history.change(N3) == ("node-down HV3",)
    assert history.known["node", Key("node", "n3")].cause_ended_at == history.at
    assert history.change(WEB) == ()


def test_a_problem_that_returns_later_is_a_new_incident() -> None:
    history = IncidentHistory()
    down = replace(N3, state=NodeState.DOWN)
    history.change(down)
    history.change(N3)
    history.change(down, minutes=59)
    assert [incident.times for incident in history.known.values()] == [2]
    history.change(N3)
    history.change(down, minutes=RETURNS_WITHIN.total_seconds() / 60 + 1)
    assert [(incident.times, incident.began_at) for incident in history.known.values()] == [(1, history.at)]


VOLUME = Disk("csv7", "CSV-07", use=DiskUse.SHARED_VOLUME, capacity_mb=100, used_mb=10)


@pytest.mark.parametrize(
    ("healthy", "critical", "warning"),
    [
        (INFO, replace(INFO, has_quorum=False), replace(INFO, survives=0)),
        (VOLUME, replace(VOLUME, used_mb=99), replace(VOLUME, used_mb=81)),
    ],
)
def test_a_warning_does_not_replace_a_critical_incident_that_has_ended(healthy, critical, warning):
    history = IncidentHistory(healthy)
    times = []
    for problem in (critical, critical, warning, warning):
        history.change(problem)
        history.change(healthy)
        times += [incident.times for incident in history.known.values()]
    assert times == [1, 2, 1, 2]


def test_each_failure_is_counted_from_its_own_beginning() -> None:
    history = IncidentHistory(WEB)
    for pause in (1, 10, 20):
        history.change(replace(N3, state=NodeState.DOWN), replace(WEB, state=RoleState.PENDING), minutes=pause)
        began_at = history.at
        history.change(replace(WEB, owner="n1"), minutes=0.2)
        history.change(N3, minutes=0.7)
        history.change(WEB, minutes=1)  # the role returns to the node
    (incident,) = history.known.values()
    assert (incident.times, incident.began_at, incident.lasted) == (3, began_at, timedelta(minutes=0.9))
    assert [incident.restarted_after(role) for role in incident.roles] == [timedelta(minutes=0.2)]
    assert [(incident.lasted, incident.affected, incident.restarted) for incident in incident.earlier] == [
        (timedelta(minutes=0.9), 1, 1)
    ] * 2


@pytest.mark.parametrize(("count", "times"), [(1, [1, 2, 3]), (2, [1, 2, 1]), (4, [1, 1, 1])])
def test_an_incident_opens_again_only_if_it_can_keep_the_roles_of_all_failures(monkeypatch, count, times) -> None:
    monkeypatch.setattr(failures, "MAX_EARLIER_ROLES", 3)
    roles = [replace(WEB, id=f"web{number}") for number in range(count)]
    history, seen = IncidentHistory(*roles), []
    for _ in range(3):
        history.change(replace(N3, state=NodeState.DOWN), *(replace(role, state=RoleState.PENDING) for role in roles))
        history.change(*(replace(role, owner="n1") for role in roles))
        seen.append((history.at + timedelta(seconds=1), history.state, *history.known.values()))
        history.change(N3)
        history.change(*roles)
        (incident,) = history.known.values()
        for end, state, then in seen[-incident.times :]:
            again = incident_before(incident, end, state)
            assert again
            assert (again.roles, again.times, again.is_open) == (then.roles, then.times, True)
    assert [(then.times, len(then.roles)) for _end, _state, then in seen] == [(time, count) for time in times]


def test_a_role_that_kept_running_on_an_isolated_node_is_affected_at_an_earlier_moment() -> None:
    history = IncidentHistory(WEB)
    history.change(replace(N3, state=NodeState.ISOLATED), replace(WEB, status="unmonitored"))
    end, state = history.at + timedelta(seconds=1), history.state
    history.change(N3, WEB)
    (incident,) = history.known.values()
    assert incident.roles == ()
    then = incident_before(incident, end, state)
    assert then
    assert [(role.id, role.state) for role in then.roles] == [("web", IncidentOutcome.UNKNOWN)]


def test_a_restart_is_known_for_earlier_moments_after_the_role_has_stopped_again_in_the_same_incident() -> None:
    waiting = replace(WEB, id="db", state=RoleState.PENDING)
    history, seen = IncidentHistory(WEB, replace(WEB, id="db")), []
    for _ in range(3):
        history.change(replace(N3, state=NodeState.DOWN), replace(WEB, state=RoleState.PENDING), waiting)
        history.change(N3, WEB)
        seen.append((history.at + timedelta(seconds=1), history.state, history.at))
    (incident,) = history.known.values()
    assert incident.earlier == ()
    for end, state, restarted_at in seen:
        then = incident_before(incident, end, state)
        assert then
        assert [(role.state, role.since) for role in then.roles if role.id == "web"] == [
            (IncidentOutcome.RESTARTED, restarted_at)
        ]


def test_two_nodes_that_lose_a_volume_one_after_the_other_are_two_failures() -> None:
    volume = Disk("csv2", "CSV-02", use=DiskUse.SHARED_VOLUME)
    redirected = replace(volume, state=DiskState.REDIRECTED)
    history = IncidentHistory(volume)

    def path(node: str, state: AccessState = AccessState.BLOCK_REDIRECTED) -> VolumeAccess:
        return VolumeAccess(f"csv2@{node}", "CSV-02", "csv2", node, state, "NoDiskConnectivity")

    history.change(redirected, path("n3"))
    history.change(volume, path("n3", AccessState.DIRECT), minutes=0.5)
    history.change(redirected, path("n1"), minutes=26)
    history.change(volume, path("n1", AccessState.DIRECT), minutes=19)
    (incident,) = history.known.values()
    assert (incident.lasted, incident.summary) == (
        timedelta(minutes=19),
        say("incident-volume-redirected", nodes="n1"),
    )
    assert [(incident.lasted, incident.summary) for incident in incident.earlier] == [
        (timedelta(minutes=0.5), say("incident-volume-redirected", nodes="n3"))
    ]


def test_a_node_that_was_down_is_not_called_isolated_while_it_starts() -> None:
    history = IncidentHistory()
    isolated = replace(N3, state=NodeState.ISOLATED)
    assert history.change(isolated) == ("node-isolated HV3",)
    assert history.change(replace(N3, state=NodeState.DOWN)) == ("node-down HV3",)
    assert history.change(isolated) == ("node-down HV3",)
    assert history.change(N3) == ()
    assert history.change(isolated) == ("node-isolated HV3",)


def test_a_node_failed_when_it_sent_its_last_heartbeat() -> None:
    history = IncidentHistory(WEB)
    key, noticed_at = Key("node", "n3"), history.at + timedelta(minutes=1)
    evidence = say("heartbeats-lost", silent_s=20.0)
    history.last[key] = Transition(noticed_at, key, "state", "up", "down", Cause.CLUSTER, evidence)
    history.change(replace(N3, state=NodeState.DOWN), replace(WEB, state=RoleState.PENDING))
    history.change(replace(WEB, owner="n1"), minutes=0.2)
    (incident,) = history.known.values()
    assert incident.began_at == noticed_at - timedelta(seconds=20)
    assert [incident.restarted_after(role) for role in incident.roles] == [timedelta(seconds=32)]


def test_a_role_that_a_second_failure_interrupts_is_counted_from_there() -> None:
    history = IncidentHistory(WEB, replace(WEB, id="db", name="DB", owner="n3"))
    waiting = replace(WEB, id="db", name="DB", state=RoleState.OFFLINE, status="waiting")
    history.change(replace(N3, state=NodeState.DOWN), waiting, replace(WEB, owner="n1"))
    history.change(N3, WEB, minutes=10)
    history.change(replace(N3, state=NodeState.DOWN), replace(WEB, state=RoleState.PENDING), minutes=10)
    history.change(replace(WEB, owner="n1"), minutes=0.5)
    (incident,) = history.known.values()
    after = {
        role.name: incident.restarted_after(role) for role in incident.roles if role.state is IncidentOutcome.RESTARTED
    }
    assert (incident.times, after) == (2, {"WEB-01": timedelta(minutes=0.5)})


def test_an_incident_begins_with_the_change_of_state() -> None:
    history = IncidentHistory()
    key = Key("node", "n3")
    history.last[key] = Transition(history.at, key, "state", "up", "down", Cause.UNKNOWN)
    history.change(replace(N3, state=NodeState.DOWN), minutes=10)
    assert history.known["node", key].began_at == history.last[key].at


def test_a_lost_quorum_begins_when_it_is_lost_and_not_when_it_was_at_risk() -> None:
    history = IncidentHistory()
    assert history.change(replace(INFO, survives=0)) == ("quorum AMS",)
    history.change(replace(INFO, has_quorum=False, survives=0), minutes=60)
    lost_at = history.at
    history.change(replace(INFO, survives=0))
    history.change(INFO)
    (incident,) = history.known.values()
    assert (incident.began_at, incident.ended_at) == (lost_at, history.at)


def test_a_quorum_that_is_lost_after_it_was_at_risk_is_a_new_incident() -> None:
    history = IncidentHistory()
    history.change(replace(INFO, survives=0))
    history.change(INFO)
    history.change(replace(INFO, has_quorum=False))
    assert [(incident.began_at, incident.times) for incident in history.known.values()] == [(history.at, 1)]


def test_every_code_has_a_rule() -> None:
    assert list(RULES) == [rule.value for rule in RuleCode]


def test_a_machine_that_migrates_was_not_interrupted() -> None:
    history = IncidentHistory(WEB)
    # Pacemaker reports it as pending, although it runs.
    migrating = replace(WEB, state=RoleState.PENDING, status="live-migrating", target="n1")
    history.change(replace(N3, state=NodeState.QUARANTINED), migrating)
    history.change(replace(WEB, owner="n1"))
    assert [incident.roles for incident in history.known.values()] == [()]


def test_a_role_that_needs_a_failed_role_belongs_to_its_incident() -> None:
    database, shop = replace(WEB, id="db", name="DB"), replace(WEB, id="shop", name="SHOP")
    history = IncidentHistory(shop, database)
    reason = say("why-partner-stopped", role="db")
    stopped = replace(shop, state=RoleState.OFFLINE, status="offline", placement_reasons=(reason,))
    assert history.change(stopped, replace(database, state=RoleState.FAILED, status="failed")) == ("role-failed DB",)
    (incident,) = history.known.values()
    assert [(role.name, role.state, role.reason) for role in incident.roles] == [
        ("DB", IncidentOutcome.FAILED, NOTHING),
        ("SHOP", IncidentOutcome.WAITING, reason),
    ]
    assert history.change(database) == ("role-failed DB",)
    assert history.change(shop) == ()


def test_a_role_that_nobody_starts_for_a_day_is_not_needed() -> None:
    manual = replace(WEB, priority=0)
    history = IncidentHistory(manual)
    history.change(replace(N3, state=NodeState.DOWN), replace(manual, state=RoleState.OFFLINE, persistent_online=False))
    assert history.change(N3) == ("node-down HV3",)
    assert history.change(minutes=23 * 60) == ("node-down HV3",)
    assert history.change(minutes=60) == ()
    assert [role.state for incident in history.known.values() for role in incident.roles] == [IncidentOutcome.STOPPED]


def test_a_restart_that_is_observed_with_its_failure_counts_from_the_failure() -> None:
    history = IncidentHistory(WEB)
    for key, seconds in ((Key("node", "n3"), 5), (Key("role", "web"), 36)):
        at = history.at + timedelta(seconds=seconds)
        history.last[key] = Transition(at, key, "state", "", "", Cause.FAILOVER, NOTHING)
    history.change(replace(N3, state=NodeState.DOWN), replace(WEB, owner="n1"), minutes=2)
    (incident,) = history.known.values()
    assert incident.restarted_after(incident.roles[0]) == timedelta(seconds=31)


def test_an_earlier_moment_has_the_level_of_that_moment() -> None:
    history = IncidentHistory(WEB)
    waiting = replace(WEB, state=RoleState.OFFLINE, status="waiting")
    starting = replace(WEB, state=RoleState.PENDING, status="starting")
    moments = []
    for items in ((replace(N3, state=NodeState.DOWN), waiting), (N3,), (starting,)):
        history.change(*items)
        moments.append((history.at + timedelta(seconds=1), history.state))
    history.change(WEB)
    (incident,) = history.known.values()
    assert [incident_before(incident, *then).level.name for then in moments] == ["CRITICAL", "CRITICAL", "WARNING"]


def test_an_earlier_moment_names_the_node_on_which_the_role_had_failed_then():
    history, moments = IncidentHistory(WEB), []
    for node in ("n3", "n1"):
        history.change(replace(WEB, state=RoleState.FAILED, status="failed", owner=node))
        moments.append((history.at + timedelta(seconds=1), history.state))
    (incident,) = history.known.values()
    assert [incident_before(incident, *moment).roles[0].node for moment in moments] == ["n3", "n1"]


@pytest.mark.parametrize("quorums", [(False, True), (False, True, False)])
def test_an_earlier_moment_says_whether_the_quorum_was_lost_or_at_risk(quorums):
    history, moments = IncidentHistory(), []
    for has_quorum in quorums:
        history.change(replace(INFO, has_quorum=has_quorum, survives=0))
        moments.append((history.at + timedelta(seconds=1), history.state))
    (incident,) = history.known.values()
    codes = [incident_before(incident, *moment).summary.code for moment in moments]
    assert codes[:2] == ["incident-no-quorum", "incident-no-margin"]


@pytest.mark.parametrize(
    ("action", "roles", "is_open"), [("fence-node", 1, True), ("fence-node", 0, False), ("stop-node", 1, False)]
)
def test_a_requested_fencing_is_an_incident_if_it_interrupts_roles(action, roles, is_open):
    history = IncidentHistory(*[WEB][:roles])
    key, evidence = Key("node", "n3"), say("requested-in-console", action=action)
    history.last[key] = Transition(history.at, key, "state", "up", "down", Cause.USER, evidence, "op")
    restarted = [replace(WEB, owner="n1")][:roles]
    assert ("node-down HV3" in history.change(replace(N3, state=NodeState.DOWN), *restarted)) is is_open
