"""The page, its CSV file, and the lists of the API."""

import csv
from dataclasses import replace
from datetime import timedelta

import pytest
from django.contrib.auth.models import User
from django.utils import timezone

from clusters.domain.values.replication import LastCopy
from clusters.ledger.readings import last_copies
from clusters.models import Source
from tests.clusters.pages.test_hostile_names import HOSTILE, dangerous_markup
from tests.rehearsals.pages.test_rehearsals import observe
from tests.replication.two_sites import WORKING, in_state, primary, replica, site
from tests.support.api_client import ApiClient
from tests.support.responses import text
from vms.models import LastFailoverTest

pytestmark = [pytest.mark.usefixtures("recovery"), pytest.mark.slow]


def items(address="replication", user="alice", **query):
    return ApiClient(User.objects.get(username=user)).get(address, **query).json()["items"]


def names(client, **query):
    shown = client.get("/replication/", query).context["replication"]
    return [line.name for line in (*shown.lines, *shown.unreplicated)]


def offered(client):
    buttons = client.get("/replication/", {"sel": "ams:db"}).context["details"].buttons
    assert all(client.get(button.href).status_code == 200 for button in buttons if button.href)
    return {button.name: button.href.split("/")[2] for button in buttons if button.href}


def lose(cluster):
    Source.objects.filter(cluster=cluster).update(failing_since=timezone.now())


def test_the_page_answers_and_filters(alice, recovery):
    LastFailoverTest.objects.create(cluster=recovery, role="db", ended_at=timezone.now(), result="worked")
    page = text(alice.get("/replication/"))
    assert "All replicas are up to date." in page
    assert "If hv-ams is lost, 2 of 2 replicas would start on hv-gro." in page
    assert "1 machine has no replica" in page
    assert names(alice, show="x", page="-x", sel="gone") == ["app", "db"]
    assert names(alice, show="untested") == names(alice, q="HV-GRO app") == ["app"]
    assert names(alice, show="without-replica", cluster="ams") == ["web"]


def test_a_replica_whose_test_has_failed_needs_attention_and_gets_no_yes(alice, recovery):
    LastFailoverTest.objects.create(cluster=recovery, role="db", ended_at=timezone.now(), result="failed")
    page = text(alice.get("/replication/"))
    assert "The last test of 1 replica did not work." in page
    assert "1 of 2 replicas would start on hv-gro. Replicas for which this is unknown: 1." in page
    assert "The last test failover did not work." in page
    assert names(alice, show="unhealthy") == names(alice, show="may-not-start") == ["db"]


def test_each_action_goes_to_its_side(alice, cluster, recovery):
    assert offered(alice) == {"start-test-failover": "gro", "pause-replication": "ams"}
    observe(cluster, site(primary("db", replication=in_state("error"))))
    observe(recovery, site(replica("db", replication=in_state("paused"))))
    assert offered(alice) == {"start-test-failover": "gro", "resume-replication": "gro"}


def test_one_side_shows_only_the_name_of_the_other_server(alice, bob, charlie):
    assert names(alice)
    for address in ("/replication/?sel=ams:db", "/replication/replicas.csv", "/clusters/ams/rehearsals/"):
        page = text(bob.get(address))
        assert ("DR-BRK" in page, "hv-gro" in page, "/gro/" in page) == (True, False, False)
    assert {(item["replica"], item["verdict"]["answer"]) for item in items(user="bob")} == {(None, "unknown")}
    assert bob.get("/replication/?cluster=gro").status_code == 404
    assert offered(bob) == {}
    assert ["entry-replication" in client.get("/").text for client in (bob, charlie)] == [True, False]


def test_a_lost_primary_keeps_order_age_and_verdict(alice, cluster):
    lose(cluster)
    (db,) = items(q="db")
    assert (db["start_order"], db["age_s"] // 60, db["age_read"], db["would_start"]) == (1, 3, True, "yes")
    assert (db["health"], db["primary"]["stale"]) == ("unknown", True)
    assert offered(alice) == {"start-test-failover": "gro"}


def test_a_lost_replica_cluster_gets_no_yes(cluster, recovery):
    assert items("replication/verdicts")[0]["would_start"] == 2
    lose(recovery)
    assert items("replication/verdicts")[0]["unknown"] == 2
    assert items()[0]["age_s"] // 60 == 1
    lose(cluster)
    assert (items()[0]["age_read"], items()[0]["too_old"]) == (False, None)


def test_an_old_or_unread_age_is_never_up_to_date(alice, cluster, recovery):
    now = timezone.now()
    then = now - timedelta(hours=3)
    for side in (cluster, recovery):
        last_copies.save(side.pk, {"db": LastCopy(then, then)}, now)
    assert "It is unknown whether 2 replicas are up to date." in text(alice.get("/replication/"))
    observe(recovery, site(replica("app"), replica("db", replication=replace(WORKING, stuck_at=then))))
    last_copies.save(recovery.pk, {"db": LastCopy(then, now)}, now)
    assert "The replica of db is 3 h" in text(alice.get("/replication/"))
    assert names(alice) == ["db", "app"]


def test_the_oldest_replica_does_not_hide_the_others(alice, recovery):
    now = timezone.now()
    copied = {"app": now - timedelta(hours=2), "db": now - timedelta(hours=3)}
    observe(recovery, site(*(replica(name, replication=replace(WORKING, stuck_at=at)) for name, at in copied.items())))
    last_copies.save(recovery.pk, {name: LastCopy(at, now) for name, at in copied.items()}, now)
    assert "2 replications are not healthy. The replica of db is 3 h" in text(alice.get("/replication/"))


def test_a_copy_is_not_paired(recovery):
    recovery.options = {"sample": "copy"}
    recovery.save()
    assert [item["replica"] for item in items()] == [None, None]


def test_long_lists_come_in_parts_and_whole_as_a_file(alice, recovery):
    observe(recovery, site(*(replica(f"={number:02}", 1) for number in range(55))))
    assert len(names(alice, cluster="gro", page=2)) == 5
    assert [item["name"] for item in items(after="gro:=52", limit=1)] == ["=53"]
    rows = list(csv.DictReader(text(alice.get("/replication/replicas.csv?cluster=gro&page=2")).splitlines()))
    assert (len(rows), rows[0]["Primary server"], rows[0]["Would start"]) == (55, "AMS-BRK", "Yes")
    assert [item["name"] for item in items("replication/without-replica", cluster="ams")] == ["web"]


def test_names_stay_text(alice, recovery):
    observe(recovery, site(replica(HOSTILE, 99, replication=replace(WORKING, primary_server=HOSTILE))))
    response = alice.get("/replication/", {"sel": f"gro:{HOSTILE}"})
    assert response.context["details"]
    assert not dangerous_markup(response.text)


def test_the_search_finds_the_page(alice):
    assert alice.get("/find/", {"q": "disaster recovery"}, HTTP_HX_REQUEST="true").text.count('href="/replication/"')
