"""Cluster-Aware Updating on the patching pages, and how it and a patching run exclude one another."""

from dataclasses import replace
from datetime import UTC, datetime
from html import unescape

import pytest
from django.contrib.auth.models import User

from clustermgr.maintenance.models import PatchingRun
from clustermgr.maintenance.services import patching as runs
from clusters.contract.backend import Question
from clusters.domain.commands import PatchNode, StartUpdating
from clusters.domain.items import key_of
from clusters.domain.messages import say
from clusters.domain.values.updating import HAS_ROLE, Updating, UpdatingReport
from clusters.ledger import notify
from clusters.models import Operation
from clusters.operations import connections, services
from tests.support import sample_windows
from tests.support.dialog_posts import send_dialog
from tests.support.responses import text

PLAN, START = "/clusters/ams/patching/", "/clusters/ams/do/start-updating?kind=cluster&key=self"
CHECKED = datetime(2020, 1, 1, tzinfo=UTC)
IDLE, RUNNING = Updating(CHECKED), Updating(CHECKED, True, CHECKED, "<b>N2")


@pytest.fixture
def cluster(db):
    return services.add_cluster("ams", "hv-ams", "windows")


def observe(cluster, updating, remarks=(HAS_ROLE,)):
    state = sample_windows.state(26100, read_only=False)
    info = replace(state.cluster, updating=updating, remarks=remarks, properties=())  # no pool to wait for
    sample_windows.store(cluster, state.with_changes([(key_of(info), info)]), with_incident=False)


def page(browser):
    return unescape(text(browser.get(PLAN)))


def test_the_page_shows_a_run_and_the_last_report(alice, cluster):
    observe(cluster, replace(RUNNING, report=UpdatingReport("PartiallyFailed", CHECKED, 5, 1, 0)))
    html = text(alice.get(PLAN))
    assert "&lt;b&gt;N2 coordinates the run." in html
    assert "Partially failed" in html
    assert "5 installed, 1 failed, 0 cancelled" in html
    assert "Cluster-Aware Updating is already in progress." in html


@pytest.mark.slow_variants
@pytest.mark.parametrize("updating", [None, replace(IDLE, error=say("updating-tools-missing"))])
def test_what_was_not_read_is_unknown(alice, cluster, updating):
    observe(cluster, updating)
    assert "whether a run is in progress" in page(alice)
    assert "Not running" not in page(alice)


def test_without_the_role_there_is_no_start_but_the_page_has_the_cluster_read(alice, cluster, monkeypatch):
    opened = []
    monkeypatch.setattr(notify, "patching_opened", opened.append)
    observe(cluster, IDLE, remarks=())
    assert "Cluster-Aware Updating" not in page(alice)
    assert opened == [cluster.pk]


@pytest.mark.slow
def test_no_run_starts_now_during_updating_but_one_for_later_does(alice, cluster):
    observe(cluster, RUNNING)
    assert "Start patching when it has ended." in alice.post(PLAN, {"node": "1"}).content.decode()
    assert not PatchingRun.objects.exists()
    assert alice.post(PLAN, {"node": "1", "delay": "24"}).status_code == 302


@pytest.mark.slow
def test_the_start_asks_first_and_then_keeps_patching_out(alice, cluster):
    observe(cluster, IDLE)
    assert START in page(alice)
    assert "The console cannot stop this run." in text(alice.get(START))
    assert not Operation.objects.exists()
    send_dialog(alice, START, {"reason": "December"})
    assert Operation.objects.get().action == "start-updating"
    assert alice.post(PLAN, {"node": "1"}).status_code == 409


@pytest.mark.slow
def test_an_open_run_keeps_updating_out_and_has_it_checked_before_its_node(alice, cluster, monkeypatch):
    class Backend:
        async def ask(self, question):
            asked.append(question)

    asked = []
    monkeypatch.setitem(connections.CONTROLLED, cluster.pk, Backend())
    observe(cluster, IDLE)
    alice.post(PLAN, {"node": [node.id for node in sample_windows.state().nodes()]})
    runs.step(PatchingRun.objects.get())
    assert (asked, Operation.objects.count()) == ([Question("updating")], 0)
    assert "A patching run of the console has not ended yet." in page(alice)
    with pytest.raises(services.Refused, match="updating-during-patching"):
        services.request(cluster, StartUpdating(), User.objects.get(username="alice"))


@pytest.mark.slow
def test_a_node_that_still_installs_after_its_run_keeps_updating_and_a_new_run_out(alice, cluster):
    observe(cluster, IDLE)
    user, (first, second, *_) = User.objects.get(username="alice"), sample_windows.state().nodes()
    services.request(cluster, PatchNode(first.id), user)
    with pytest.raises(services.Refused, match="patching-node-still-installs"):
        services.request(cluster, StartUpdating(), user)
    assert "A node is still installing updates" in alice.post(PLAN, {"node": second.id}).content.decode()
    assert not PatchingRun.objects.exists()
