"""The time bar of an earlier moment, and the links that lead to moments. All of it works without a script."""

import re
from dataclasses import replace
from datetime import timedelta
from html import unescape
from urllib.parse import parse_qs, urlsplit

import pytest
from django.contrib.auth.models import User
from django.db import connection
from django.test.utils import CaptureQueriesContext
from django.utils import timezone

from clustermgr.alerts.domain.stages import AlertStage
from clustermgr.alerts.services import mails
from clustermgr.alerts.services.report import report
from clustermgr.history.presenters.timebar import episodes, several
from clusters.contract.backend import Observation
from clusters.domain.commands import StopRole
from clusters.domain.items import ClusterInfo, Node, Role, key_of
from clusters.domain.keys import Key
from clusters.domain.log import Level, LogEntry
from clusters.domain.state import State
from clusters.domain.states import NodeState, RoleState
from clusters.domain.times.moments import write_moment
from clusters.incidents.worker import IncidentWorker
from clusters.ledger import ledger
from clusters.ledger.sources import MAIN
from clusters.models import Cluster, Grant, Incident, Operation, Outage
from clusters.operations import services
from tests.fixtures.ledger import LedgerWriter

START = (timezone.now() - timedelta(days=2)).replace(hour=12, minute=0, second=0, microsecond=0)
N1, N2 = Node("n1", "<b>N1</b>", memory_mb=64_000), Node("n2", "N2", memory_mb=64_000)
WEB = Role("web", "WEB", state=RoleState.ONLINE, status="running", owner="n1")
ROLES = "/clusters/lab/roles/"


def after(seconds):
    return START + timedelta(seconds=seconds)


def at(seconds):
    return write_moment(after(seconds))


@pytest.fixture
def lab(db, client):
    """N1 fails after 1,000 seconds and WEB moves. N1 returns, and N2 fails an hour later. The client is a reader."""
    cluster = Cluster.objects.create(slug="lab", name="LAB", backend="fake", time_zone="UTC")
    ledger.create(cluster)
    books, worker, state = LedgerWriter(cluster), IncidentWorker("a-test"), State()
    lost = LogEntry(after(990.25), Level.CRITICAL, 1135, Key("node", "n1"), (("node", "n1"),), native_id="lost")
    for seconds, items, log in (
        (0, (ClusterInfo("self", "LAB", has_quorum=True, survives=1), N1, N2, WEB), ()),
        (1000.5, (replace(N1, state=NodeState.DOWN),), (lost,)),
        (1020, (replace(WEB, owner="n2"),), ()),
        (1400, (N1,), ()),
        (1800, (replace(WEB, owner="n1"),), ()),
        (5000, (replace(N2, state=NodeState.DOWN),), ()),
    ):
        state = state.with_changes((key_of(item), item) for item in items)
        books.commit(Observation(after(seconds), state, log=log), now=after(seconds))
        worker.evaluate(after(seconds))
    Outage.objects.all().delete()  # a controller would have observed the cluster in between
    reader = User.objects.create_user("reader")
    Grant.objects.create(user=reader, cluster=cluster, tier=Grant.Tier.READER)
    client.force_login(reader)
    return cluster


def bar(client, address):
    answer = client.get(address)
    assert answer.status_code == 200
    return re.search(r'<section class="timebar.*id="go-to".*?</dialog>', answer.text, re.DOTALL)[0]


def href(html, name):
    found = re.search(r'href="([^"]*)"', re.search(rf'<a [^>]*id="{name}"[^>]*>', html)[0])
    return found and unescape(found[1])


def query(address):
    return {name: values[0] for name, values in parse_qs(urlsplit(address).query).items()}


def caption(html):
    return " ".join(re.sub("<[^>]+>", "", re.search(r'id="time-caption">(.*?)</p>', html)[1]).split())


def test_steps_are_links_that_keep_the_filter_and_the_bar(client, lab):
    html = bar(client, f"{ROLES}?q=web&at={at(1020)}")
    names = ("previous-incident", "previous-change", "next-change", "next-incident")
    assert [query(href(html, name))["at"] for name in names] == [at(1000), at(1000), at(1400), at(5000)]
    assert query(href(html, "previous-change")) == {"q": "web", "bar": "10m", "left": at(720), "at": at(1000)}
    assert href(html, "time-now") == f"{ROLES}?q=web"
    assert caption(html).startswith("12:17:00 WEB moved to N2")


@pytest.mark.slow
def test_steps_end_with_the_history(client, lab):
    assert href(bar(client, f"{ROLES}?at={at(0)}"), "previous-change") is None
    last = bar(client, f"{ROLES}?at={at(5000)}")
    assert (href(last, "next-change"), href(last, "next-incident")) == (None, None)


@pytest.mark.thorough_variants
@pytest.mark.slow
@pytest.mark.parametrize("length", ["90d", "7d", "1d", "1h", "10m", "1m"])
def test_every_length_shows_the_incident_and_the_worst_change(client, lab, length):
    html = bar(client, f"{ROLES}?bar={length}&at={at(1010)}")
    lanes = html[: html.index("time-overview")]
    assert 'class="time-mark ' in lanes
    assert '<rect class="crit"' in lanes
    assert "&lt;b&gt;N1&lt;/b&gt; was down" in html
    assert "<b>N1" not in html


@pytest.mark.slow
def test_a_group_of_incidents_leads_to_a_bar_that_separates_them(client, lab):
    html = bar(client, f"{ROLES}?bar=90d&at={at(1010)}")
    closer = unescape(re.search(r'is-group" href="([^"]*)"[^>]*><title>2 incidents', html)[1])
    assert query(closer)["bar"] == "1d"
    assert "2 incidents" not in bar(client, closer).split("on-phone")[0]


@pytest.mark.slow
def test_many_incidents_are_counted_by_the_database(client, lab, monkeypatch):
    monkeypatch.setattr(episodes, "MAX_ROWS", 1)
    assert "2 incidents" in bar(client, f"{ROLES}?bar=7d&at={at(1010)}")


@pytest.mark.thorough_variants
@pytest.mark.slow
@pytest.mark.parametrize("rest", ["bar=", "bar=+1H+", "bar=x&left=x", "left=1970-01-01", "left=8999-12-31&bar=90d"])
def test_wrong_parameters_give_a_bar_with_the_moment(client, lab, rest):
    figures = dict(re.findall(r'data-(at|start|end)="(\d+)"', bar(client, f"{ROLES}?{rest}&at={at(1010)}")))
    assert figures["start"] <= figures["at"] < figures["end"]


@pytest.mark.slow
def test_a_time_without_data_is_not_shown_as_quiet(client, lab):
    times = {"failing_since": after(2000), "began_at": after(2000), "ended_at": after(3000)}
    Outage.objects.create(cluster=lab, name=MAIN, **times)
    html = bar(client, f"{ROLES}?at={at(2100)}")
    assert caption(html) == "12:33:20 No data The console could not observe the cluster until 12:50:00."
    assert '<rect class="no-history" x="33.33%" width="66.67%"' in html


@pytest.mark.slow
def test_an_event_leads_to_the_moment_at_which_its_change_was_stored(client, lab):
    links = re.findall(r'class="to-moment" href="([^"]*)"', client.get("/clusters/lab/events/").text)
    link = next(link for link in links if "12:16:30.25" in link)
    assert client.get(link).url == f"/clusters/lab/nodes/?view=board&at={at(1000)}"


@pytest.mark.slow
def test_a_move_leads_to_its_moment(client, lab):
    links = re.findall(r'class="to-moment" href="([^"]*)"', client.get(f"{ROLES}web?tab=history", follow=True).text)
    assert [client.get(link).url for link in links] == [f"{ROLES}?sel=web&at={at(second)}" for second in (1800, 1020)]


@pytest.mark.slow
def test_an_operation_is_in_the_bar_and_leads_to_the_time_of_the_cluster(client, lab):
    services.request(lab, StopRole("web"), User.objects.create_superuser("root"))
    Operation.objects.update(submitted_at=after(1100))
    link = re.search(r'class="to-moment" href="([^"]*)"', client.get("/clusters/lab/operations/").text)[1]
    assert client.get(link).url == f"{ROLES}?sel=web&at={at(1100)}"
    assert ": WEB, since 12:18:20" in bar(client, client.get(link).url)


@pytest.mark.slow
def test_the_page_and_the_message_of_an_incident_lead_to_its_moment(client, lab):
    incident = Incident.objects.get(key="n2")
    link = href(client.get(f"/clusters/lab/incidents/{incident.pk}/").text, "incident-moment")
    assert client.get(link).url == f"/clusters/lab/nodes/?view=board&at={at(5000)}"
    assert link in mails.as_text(report(incident, AlertStage.OVER))


@pytest.mark.slow
def test_an_incident_leads_to_the_moment_at_which_the_node_was_declared_down(client, lab):
    Incident.objects.filter(key="n2").update(began_at=after(4980))  # its last heartbeat
    assert client.get(f"/clusters/lab/moment/?time={at(4980)}").url.endswith(at(5000))
    assert query(href(bar(client, f"{ROLES}?at={at(4990)}"), "next-incident"))["at"] == at(5000)
    assert query(href(bar(client, f"{ROLES}?at={at(5000)}"), "previous-incident"))["at"] == at(1000)


@pytest.mark.thorough_variants
@pytest.mark.slow
@pytest.mark.parametrize("rest", ["", "time=yesterday", "wall=2026-01-01", "time=0001-01-01T00:00Z"])
def test_a_broken_link_says_so(client, lab, rest):
    answer = client.get(f"/clusters/lab/moment/?{rest}")
    assert (answer.status_code, "no valid moment" in answer.text) == (400, True)


def test_pages_of_the_present_read_no_counts(client, lab):
    with CaptureQueriesContext(connection) as queries:
        assert "timebar" not in client.get("/clusters/lab/events/").text
    assert not [query for query in queries if "changecount" in query["sql"]]


@pytest.mark.slow
def test_all_clusters_have_five_lanes_worst_first_and_only_for_their_readers(client, lab):
    for number in range(7):
        other = Cluster.objects.create(slug=f"c{number}", name=f"C{number}", backend="fake")
        ledger.create(other)
        LedgerWriter(other).see(ClusterInfo("self", other.name), at=after(10))
        if number:
            Grant.objects.create(user=User.objects.get(), cluster=other, tier=Grant.Tier.READER)
    html = client.get(f"/look-back/?bar=1d&at={at(1010)}").text
    labels = re.findall(r'class="lane-label"[^>]*>([^<]*)', html)
    assert labels == ["LAB", "C1", "C2", "C3", "C4", "2 more clusters", "Changes", "90 days"]
    assert ">C0<" not in html
    assert "was down" in html[html.index("open-then") :]


@pytest.mark.slow_variants
@pytest.mark.parametrize(("behind", "is_said"), [(5, False), (600, True)])
def test_a_cluster_whose_clock_is_behind_is_shown_at_its_latest_moment(lab, monkeypatch, behind, is_said):
    other = services.add_cluster("other", "Other", "fake")
    LedgerWriter(other).see(ClusterInfo("self", other.name), at=after(10))
    monkeypatch.setattr(several.past, "present_moment", {lab.pk: after(6000), other.pk: after(6000 + behind)}.get)
    line = several.present_clusters([lab, other], "", "/look-back/").lines[0]
    assert parse_qs(urlsplit(line.href).query)["at"] == [at(6000)]
    assert ([mark.word for mark in line.incidents], bool(line.ends)) == (["N2 is down"], is_said)
