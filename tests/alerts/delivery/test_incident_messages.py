"""One incident, one message: what arrives when a node is lost, and when."""

from dataclasses import replace
from datetime import time

import pytest
from django.contrib.auth.models import User
from django.utils import timezone

from clustermgr.alerts.models import AlertRule, QuietHours, Silence
from clustermgr.alerts.services import outbox
from clusters.contract.backend import Observation
from clusters.domain.incidents.node_evidence import FENCED
from clusters.domain.items import key_of
from clusters.domain.log import Level, LogEntry
from clusters.domain.states import NodeState
from clusters.incidents.worker import IncidentWorker
from tests.alerts.delivery.conftest import add_address
from tests.alerts.delivery.lost_node import (
    DOWN,
    FAILED,
    INFO,
    LOST,
    NODES,
    RESTARTED,
    ROLES,
    STARTING,
    WAITING,
    Console,
    addresses_from_noon,
)  # fmt: skip
from tests.fixtures.ledger import after, books, cluster, pretend

__all__ = ("books", "cluster", "pretend")
pytestmark = pytest.mark.django_db(transaction=True)

BEGAN = "AMS-HV03 is down: 36 of 40 roles restarted, 4 not running"


@pytest.fixture
def console(books, mailbox, desk):
    addresses_from_noon()
    return Console(books)


def lose_node(console, at=60):
    console.see(DOWN, *STARTING, at=at)
    console.see(*RESTARTED, *WAITING, *FAILED, at=at + 50)


def test_a_lost_node_with_forty_roles_is_one_message_for_each_address(console, mail_server, webhook):
    lose_node(console)
    assert console.report(115) == []  # the outcome may still change
    assert console.report(135) == [BEGAN] * 2
    assert console.report(600) == [BEGAN] * 2
    [(_to, mail)], [posted] = mail_server.mails, webhook.received
    assert mail["Subject"] == posted["title"] == BEGAN
    plain, html = (part.get_content() for part in mail.iter_parts())
    for text in (plain, html, posted["message"]):
        for word in ("VM-37", "VM-40", "AMS-HV08", "lose a", "Check the node", "/clusters/lab/incidents/"):
            assert word in text
    assert len(max(plain.splitlines(), key=len)) < 100


@pytest.mark.slow
def test_a_second_message_says_that_it_is_over(console, mail_server, webhook):
    lose_node(console)
    console.report(135)
    console.see(LOST, *(replace(role, owner="hv1") for role in ROLES[36:]), at=6000)
    over = "Over: AMS-HV03 was down, 40 roles restarted"
    assert console.report(6100) == [BEGAN, BEGAN, over, over]
    assert [message["type"] for message in webhook.received] == ["failure", "success"]
    first, second = (mail for _to, mail in mail_server.mails)
    assert second["In-Reply-To"] == first["Message-ID"]
    assert "VM-40 started on AMS-HV01" in second.get_body(("plain",)).get_content()


@pytest.mark.slow
def test_the_message_waits_at_most_three_minutes_for_the_outcome(console):
    console.see(DOWN, *STARTING, at=60)
    assert console.report(230) == []
    assert console.report(241) == ["AMS-HV03 is down: 0 of 40 roles restarted, 40 not running"] * 2


def test_what_ends_before_the_set_time_sends_nothing(console):
    AlertRule.objects.create(rule="node-down", only_after_min=10)
    lose_node(console)
    console.see(LOST, *ROLES, at=500)
    assert console.report(1000) == []


@pytest.mark.thorough
def test_a_flapping_node_sends_few_messages(console):
    for start in range(60, 60 + 10 * 600, 600):
        lose_node(console, at=start)
        console.report(start + 100)
        console.see(LOST, *ROLES, at=start + 200)
        subjects = console.report(start + 290)
    assert len(subjects) <= 2 * 4


@pytest.mark.slow
def test_a_second_failure_that_ends_during_the_pause_is_reported_once(console):
    for start in (60, 500):
        lose_node(console, at=start)
        console.report(start + 100)
        console.see(LOST, *ROLES, at=start + 110)
        before = console.report(start + 200)
    assert len(before) == 2 * 2
    assert console.report(900) == console.report(3000) == [*before, before[-1], before[-1]]


@pytest.mark.slow
def test_an_isolated_node_is_reported_without_delay_when_its_roles_restart(console):
    console.see(replace(LOST, state=NodeState.ISOLATED), at=60)
    assert console.report(100) == []
    console.see(*RESTARTED, at=110)
    assert len(console.report(140)) == 2


@pytest.mark.slow
def test_the_rule_level_and_clusters_of_an_address_decide(books, webhook, mail_server):
    add_address("Critical", "email", "critical@corp.example", least_level=3)
    add_address("Elsewhere", "email", "elsewhere@corp.example", all_clusters=False)
    add_address("All", "email", "all@corp.example")
    addresses_from_noon()
    console = Console(books)
    console.see(replace(LOST, state=NodeState.ISOLATED), at=60)
    console.report(400)
    assert [to for to, _mail in mail_server.mails] == [["all@corp.example"]]


@pytest.mark.slow
def test_a_silence_covers_its_node_only(console):
    Silence.objects.create(cluster=console.books.cluster, node=LOST.id, begins_at=after(0), ends_at=after(3600))
    lose_node(console)
    assert console.report(300) == []
    console.see(replace(NODES[0], state=NodeState.DOWN), at=310)
    assert console.report(400)[0].startswith("AMS-HV01 is down")
    assert BEGAN in console.report(3700)


@pytest.mark.slow
def test_a_silence_also_covers_an_incident_that_ends_soon_after_it(console):
    """It is over before anybody had to be told that it is still open."""
    Silence.objects.create(cluster=console.books.cluster, begins_at=after(0), ends_at=after(100))
    lose_node(console)
    console.see(LOST, *ROLES, at=125)
    assert console.report(300) == []


@pytest.mark.slow
def test_a_silence_that_is_ended_early_still_covers_what_was_over_in_it(console, client, monkeypatch):
    silence = Silence.objects.create(cluster=console.books.cluster, begins_at=after(0), ends_at=after(3600))
    lose_node(console)
    console.see(LOST, *ROLES, at=125)
    assert console.report(300) == []
    with monkeypatch.context() as clock:
        clock.setattr(timezone, "now", lambda: after(310))
        client.force_login(User.objects.create_superuser("root"))
        client.post("/alerts/silences/", {"end": silence.pk})
    assert Silence.objects.get().ends_at == after(310)
    assert console.report(400) == []
    console.see(replace(NODES[0], state=NodeState.DOWN), at=410)
    assert console.report(500)[0].startswith("AMS-HV01 is down")


@pytest.mark.slow
def test_a_node_loss_is_not_also_reported_as_a_small_quorum_margin(console):
    console.see(replace(INFO, survives=0), DOWN, at=60)
    assert console.report(110) == ["AMS-HV03 is down"] * 2


@pytest.mark.slow
def test_the_loss_of_two_nodes_that_stops_the_cluster_is_one_message(console, webhook):
    first, second = (replace(node, state=NodeState.DOWN) for node in NODES[:2])
    console.see(replace(INFO, survives=0, votes=2, votes_present=1), first, at=60)
    assert console.report(82) == []
    lost = replace(INFO, has_quorum=False, votes=2, votes_present=0, survives=0)
    console.see(lost, second, at=83)
    assert console.report(240) == ["AMS-CLUSTER01 has lost its quorum"] * 2
    assert "AMS-HV01 is down" in webhook.received[0]["message"]
    # Both nodes return one after the other. AMS-HV02 fails again much later.
    console.see(replace(INFO, survives=0), NODES[0], at=600)
    console.see(INFO, NODES[1], at=630)
    over = "Over: AMS-CLUSTER01 had lost its quorum"
    assert console.report(900)[2:] == [over] * 2
    console.see(second, at=3000)
    assert console.report(3021)[4:] == ["AMS-HV02 is down"] * 2


@pytest.mark.slow
def test_a_failure_while_no_console_was_running_is_one_message(console, webhook):
    console.incidents = IncidentWorker("a-test")
    log = (LogEntry(after(3600), Level.CRITICAL, FENCED, key_of(LOST), native_id="fenced"),)
    console.state = console.state.with_changes((key_of(role), role) for role in RESTARTED)
    console.books.commit(Observation(after(18000), console.state, log=log), now=after(18000))
    console.incidents.evaluate(after(18000))
    over = "Over: AMS-HV03 was down, 40 roles restarted"
    assert console.report(18100) == [over] * 2
    assert console.report(20000) == [over] * 2
    assert "From 1 March, 13:00" in webhook.received[0]["message"]
    assert "was not observing" in " ".join(webhook.received[0]["message"].split())


@pytest.mark.slow
def test_a_node_that_stays_down_when_the_quorum_is_back_is_reported_then(console):
    down = replace(NODES[0], state=NodeState.DOWN)
    console.see(replace(INFO, has_quorum=False, survives=0), down, at=60)
    console.report(100)
    console.see(INFO, at=600)
    assert len(console.report(700)) == 4
    assert console.report(800)[4:] == ["AMS-HV01 is down"] * 2


@pytest.mark.slow
def test_problems_of_the_same_moment_arrive_in_one_message(console, webhook):
    console.see(*(replace(node, state=NodeState.DOWN) for node in NODES[:3]), at=60)
    assert console.report(100) == ["AMS-HV01 is down, and 2 more alerts"] * 2
    assert "AMS-HV03 is down" in webhook.received[0]["message"]


@pytest.mark.slow
def test_quiet_hours_hold_warnings_back_and_let_critical_alerts_pass(console):
    QuietHours.objects.create(enabled=True, begins=time(11), ends=time(13))
    console.see(replace(NODES[0], state=NodeState.ISOLATED), replace(NODES[1], state=NodeState.ISOLATED), at=60)
    assert console.report(400) == []
    console.see(DOWN, at=500)
    assert console.report(600) == ["AMS-HV03 is down"] * 2
    assert console.report(3500) == ["AMS-HV03 is down"] * 2
    assert console.report(3601)[2:] == ["AMS-HV01 is isolated, and 1 more alert"] * 2
    assert len(console.report(3700)) == 4


@pytest.mark.slow
def test_hostile_names_stay_text(books, mail_server, mailbox):
    addresses_from_noon()
    console = Console(books)
    evil = "<script>alert(1)</script>\r\nBcc: all@corp.example"
    console.see(replace(NODES[0], name=evil, state=NodeState.DOWN), at=60)
    console.report(100)
    [(recipients, mail)] = mail_server.mails
    assert recipients == ["operations@corp.example"]
    assert mail["Bcc"] is None
    assert "<script>" not in mail.get_body(("html",)).get_content()
    assert "&lt;script&gt;" in mail.get_body(("html",)).get_content()
    assert mail["Subject"].startswith("<script>alert(1)</script>")


@pytest.mark.slow
def test_a_message_is_in_the_language_of_its_address(books, mail_server):
    add_address("Wacht", "email", "wacht@corp.example", language="nl")
    addresses_from_noon()
    console = Console(books)
    lose_node(console)
    console.report(135)
    [(_to, mail)] = mail_server.mails
    assert mail["Subject"] == "AMS-HV03 is uitgevallen: 36 van 40 rollen opnieuw gestart, 4 niet actief"
    assert 'lang="nl"' in mail.get_body(("html",)).get_content()


@pytest.mark.slow
def test_a_lost_quorum_is_named_in_the_subject(console):
    console.see(replace(INFO, has_quorum=False, votes_present=2, survives=0), at=60)
    assert console.report(100) == ["AMS-CLUSTER01 has lost its quorum"] * 2


@pytest.mark.slow
def test_old_messages_are_deleted_but_no_incident_is_reported_again(console):
    lose_node(console)
    console.report(135)
    outbox.delete_old(after(1000))
    assert console.report(1100) == [BEGAN] * 2  # the incident is still open
