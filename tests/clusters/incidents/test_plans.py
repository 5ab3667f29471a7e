"""Planned work excuses a node or a cluster only for a time, and not beyond the failure of its operation.

Each observation has a new evaluator, as after a restart of the console.
"""

from dataclasses import replace
from datetime import timedelta

import pytest
from django.contrib.auth.models import User
from django.utils import timezone
from django.utils.html import strip_tags

from clustermgr.alerts.models import AlertMessage
from clustermgr.alerts.services import composing
from clustermgr.walls.models import Wall
from clusters.api.reading.clusters import describe_cluster
from clusters.domain.commands import (
    PauseNode,
    ResumeNode,
    SetDisk,
    ShutDownNode,
    StartCluster,
    StartNode,
    StopCluster,
    StopNode,
)
from clusters.domain.incidents.conditions.unknowns import NOT_PROBED
from clusters.domain.items import Node, Role
from clusters.domain.messages import say
from clusters.domain.states import NodeState, RoleState
from clusters.ledger import lease
from clusters.models import Cluster, Incident
from clusters.operations import services
from clusters.presenters.lists.page import list_page
from clusters.presenters.lists.specification import parse_spec
from clusters.presenters.lists.summary import summarize
from clusters.presenters.pages.attention import attention_lines
from tests.alerts.delivery.conftest import add_address
from tests.clusters.incidents.test_worker import INFO, N1, N2, N3, Console
from tests.simulation.simulated_site import EVENING, SimulatedCluster
from tests.support.responses import text
from tests.winlab.script import Script, lines_of

SETUP = "cluster name=LAB nodes=3 witness=share\ncsv vol1\nvm web on=N2 memory=4g\n----\nok\n"
MINUTE, HOUR, DAY = timedelta(minutes=1), timedelta(hours=1), timedelta(days=1)
OUT_OF_SERVICE = ["out-of-service N2 warning"]
DOWN = ["node-down N2 critical"]


class Night:
    def __init__(self, monkeypatch):
        self.now = EVENING
        monkeypatch.setattr(timezone, "now", lambda: self.now)
        self.user = User.objects.create_superuser("root")
        self.script = Script.of_scenario(SETUP)
        self.cluster = services.add_cluster("lab", "LAB", "simulator")
        engine = self.script.cluster
        self._simulated = SimulatedCluster(self.cluster, engine, engine.moment() - self.now)
        self.after(timedelta())

    def request(self, command, seconds=120):
        services.request(self.cluster, command, self.user)
        self.after(timedelta())
        return self.after(timedelta(seconds=seconds), steps=4)

    def outside(self, line, seconds=60):
        self.script.run(lines_of(line))
        return self.after(timedelta(seconds=seconds), steps=2)

    def after(self, time, steps=1):
        """Return the open incidents."""
        for _ in range(steps):
            self.now += time / steps
            self._simulated.observe(self.now)
        return open_incidents()


def open_incidents():
    rows = Incident.objects.filter(ended_at=None).order_by("pk")
    return [f"{row.rule} {row.name} {'critical' if row.level == 3 else 'warning'}" for row in rows]


@pytest.fixture
def night(db, monkeypatch):
    return Night(monkeypatch)


def test_a_node_that_does_not_return_from_its_restart_sends_an_alert(night, client):
    add_address("Desk", "webhook", "http://127.0.0.1:9/")  # nothing is delivered
    night.request(PauseNode("N2"))
    assert night.request(ShutDownNode("N2", restart=True), seconds=20) == []
    assert night.outside("fail power N2") == DOWN
    assert night.after(DAY) == DOWN
    term = lease.acquire(night.cluster.pk, "a-test", night.now + DAY)
    composing.compose("a-test", night.now)
    lease.release(night.cluster.pk, term)
    assert ["N2 is down" in message.subject for message in AlertMessage.objects.all()] == [True]
    client.force_login(night.user)
    page = text(client.get(f"/clusters/lab/incidents/{Incident.objects.get().pk}/"))
    assert "The node is down, and an operation has failed: Restart" in page
    night.outside("heal power N2", seconds=180)
    assert open_incidents() == []


@pytest.mark.slow
def test_a_restart_that_succeeds_is_no_incident(night):
    night.request(PauseNode("N2"))
    night.request(ShutDownNode("N2", restart=True), seconds=240)
    night.request(ResumeNode("N2"))
    night.after(8 * DAY)
    assert not Incident.objects.exists()


@pytest.mark.thorough
def test_a_node_that_stays_stopped_is_a_warning_after_a_day_and_a_failure_if_it_cannot_start(night):
    night.request(PauseNode("N2"))
    night.request(StopNode("N2"))
    assert night.after(DAY - HOUR) == []
    assert night.after(HOUR) == OUT_OF_SERVICE
    services.request(night.cluster, StartNode("N2"), night.user)
    night.outside("fail power N2")
    assert night.after(MINUTE, steps=2) == [*OUT_OF_SERVICE, *DOWN]
    assert night.outside("heal power N2", seconds=180) == []


@pytest.mark.slow
def test_a_drained_node_that_loses_power_is_a_warning_after_half_an_hour(night):
    night.request(PauseNode("N2"))
    night.outside("fail power N2")
    assert night.after(25 * MINUTE) == []
    assert night.after(5 * MINUTE) == OUT_OF_SERVICE


@pytest.mark.slow
def test_a_node_that_stays_paused_is_a_warning_after_a_week(night):
    night.request(PauseNode("N2"))
    assert night.after(7 * DAY - HOUR) == []
    assert night.after(HOUR) == OUT_OF_SERVICE
    assert night.after(HOUR) == OUT_OF_SERVICE
    assert night.request(ResumeNode("N2")) == []


@pytest.mark.slow
def test_a_cluster_that_stays_shut_down_is_a_warning_after_a_day(night):
    night.request(StopCluster())
    assert night.after(DAY - HOUR) == []
    assert night.after(HOUR) == ["out-of-service LAB warning"]
    assert night.request(StartCluster()) == []


@pytest.mark.slow
def test_a_node_that_is_missing_after_the_start_of_the_cluster_is_down(night):
    night.request(StopCluster())
    night.outside("fail power N2")
    assert night.request(StartCluster()) == []
    assert night.after(10 * MINUTE) == DOWN


@pytest.mark.slow
def test_a_cluster_that_cannot_be_started_has_lost_its_quorum(night):
    night.request(StopCluster())
    night.outside("fail power N1\nfail power N2\nfail witness")
    assert night.request(StartCluster()) == ["quorum LAB critical"]


@pytest.mark.slow
def test_a_node_that_has_failed_keeps_its_one_incident(night):
    night.request(PauseNode("N2"), seconds=1)
    assert night.outside("fail power N2") == DOWN
    summary = Incident.objects.get().summary
    assert night.after(2 * DAY) == DOWN
    assert Incident.objects.get().summary == summary


@pytest.mark.slow
def test_a_cluster_that_was_shut_down_is_planned_work_also_while_its_servers_are_off(night):
    services.request(night.cluster, StopCluster(), night.user, "power work")
    night.after(timedelta())
    night.after(2 * MINUTE, steps=4)
    for is_off in (False, True):
        night._simulated.is_unreachable = is_off
        assert night.after(HOUR, steps=2) == []
        summary = summarize(night.cluster)
        assert (summary.mark.tone, summary.headline, summary.down_roles, summary.unknown_roles) == (
            "work", "Shut down", 0, 0
        )  # fmt: skip
        assert [(line.mark.word, line.text) for line in attention_lines(night.cluster)] == [
            ("LAB is shut down", "By root: power work")
        ]
        assert {summary.node_mark(node).tone for node in summary.nodes} == {"work"}


@pytest.mark.slow
def test_a_volume_that_is_put_into_maintenance_mode_in_the_console_is_a_warning_after_a_day(night):
    night.request(SetDisk("vol1", (("maintenance", "on"),)))
    assert night.after(DAY - HOUR) == []
    assert night.after(HOUR) == ["out-of-service vol1 warning"]


@pytest.mark.slow
def test_a_node_that_the_console_restarts_is_blue_and_no_alarm_in_the_api(night):
    night.request(PauseNode("N2"))
    night.request(ShutDownNode("N2", restart=True), seconds=20)
    summary, described = summarize(night.cluster), describe_cluster(night.cluster)
    assert [work.title for work in summary.work] == ["N2 is restarting"]
    assert summary.work[0].until - summary.work[0].since == 30 * MINUTE
    assert summary.excused_nodes["N2"].word == "Restarting"
    assert (described["level"], described["state"]) == ("planned", "ok")


@pytest.mark.slow
def test_the_list_of_nodes_shows_a_plan_until_it_fails(night):
    def status():
        rows = list_page(night.cluster, parse_spec("node", {})).rows
        return [(cell.mark.word, cell.mark.tone) for row in rows for cell in row.cells if cell.mark][1]

    night.request(PauseNode("N2"))
    night.request(ShutDownNode("N2", restart=True), seconds=20)
    assert status() == ("Restarting", "work")
    night.outside("fail power N2")
    assert status() == ("Down", "crit")


@pytest.mark.thorough_variants
@pytest.mark.slow
@pytest.mark.parametrize(("shows_accounts", "fact"), [(True, "Started by root until"), (False, "Planned until")])
def test_a_wall_says_why_work_is_planned_and_until_when(night, client, shows_accounts, fact):
    Wall.objects.create(name="Wall", slug="wall", shows_accounts=shows_accounts)
    services.request(night.cluster, PauseNode("N2"), night.user, "new memory")
    night.after(timedelta())
    night.after(2 * MINUTE, steps=4)
    client.force_login(night.user)
    page = " ".join(strip_tags(text(client.get("/wall/wall/")).replace("<", " <")).split())
    assert "N2 is paused. new memory." in page
    assert f"{fact} {night.now + 7 * DAY:%Y-%m-%d}" in page


@pytest.fixture
def console(books):
    found = Console(books)
    found.see(INFO, N1, N2, N3, at=0)
    return found


STOPPED = Node("n2", "N2", state=NodeState.DOWN, current_vote=0, information=say("node-left", node="N2"))


def test_a_plan_ends_although_nothing_changes(console):
    """Pacemaker says that the node has left in order."""
    console.see(STOPPED, at=60)
    assert console.evaluate(61) == console.evaluate(1850) == []
    assert console.evaluate(1915) == ["out-of-service N2"]


def test_an_election_of_pacemaker_is_no_start_of_the_cluster(console):
    console.see(STOPPED, replace(INFO, has_quorum=None), at=60)
    console.see(INFO, at=65)
    assert console.evaluate(1200) == []


def test_a_node_that_is_down_when_it_is_first_seen_counts_from_then(books):
    console = Console(books)
    console.see(INFO, N1, STOPPED, N3, at=0)
    assert console.evaluate(1700) == []
    console.restart()
    assert console.evaluate(1801) == ["out-of-service N2"]


def test_a_role_that_pacemaker_is_probing_is_unknown_only_if_that_lasts(console):
    new = Role("new", "new", state=RoleState.UNKNOWN, status="unknown", severity=3, information=say(NOT_PROBED))
    console.see(new, at=60)
    assert console.evaluate(61) == []
    assert summarize(Cluster.objects.get()).headline == "Nothing is down"
    assert console.evaluate(125) == [f"state-unknown {INFO.name}"]
    assert summarize(Cluster.objects.get()).headline == "1 role unknown"


def test_a_role_that_has_moved_unseen_does_not_repeat_its_last_failure(console):
    web = Role("web", "web", state=RoleState.ONLINE, status="running", owner="n1")
    console.see(web, at=10)
    console.evaluate(11)
    console.see(replace(web, state=RoleState.FAILED, status="failed", severity=4), at=20)
    console.see(web, at=30)
    console.see(replace(web, owner="n2"), at=600)
    assert console.evaluate(601) == []
    assert Incident.objects.get().times == 1


def test_a_pause_from_outside_says_so(console):
    console.see(replace(N2, state=NodeState.PAUSED, paused=True), at=60)
    assert [line.text for line in attention_lines(Cluster.objects.get())] == ["Not requested in the console"]
