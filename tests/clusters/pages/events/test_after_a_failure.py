"""What the page of an incident offers after a node has failed, and what the board showed before that was noticed."""

from dataclasses import replace
from datetime import timedelta
from html import unescape

import pytest
from django.contrib.auth.models import User
from django.template.loader import render_to_string
from django.utils import timezone

from clustermgr.maintenance.presenters.logs import covering_period
from clusters.access import permissions
from clusters.domain.incidents.earlier_incident import incident_before
from clusters.domain.incidents.incident import AffectedRole, EarlierFailure, IncidentOutcome
from clusters.domain.items import ActiveFault
from clusters.domain.messages import say
from clusters.domain.states import NodeState
from clusters.domain.times.moments import with_moment
from clusters.incidents.records import incident_of
from clusters.ledger.past import states as past
from clusters.live.page_views import view_of
from clusters.live.regions import PageRegion
from clusters.models import Incident, Transition
from clusters.presenters.incidents.moves_back import repaired_steps
from clusters.presenters.pages.incident import BEFORE_FAILURE, present_incident
from clusters.views.moment_urls import keep_moment
from tests.clusters.domain.verdicts.small_cluster import cluster as small_cluster
from tests.clusters.domain.verdicts.small_cluster import node
from tests.clusters.pages.overview.test_headline import show
from tests.support.sample_cluster import NOON
from tests.support.sample_incident import add

RESTARTED_AT = NOON + timedelta(minutes=1)


@pytest.fixture
def incident(cluster):
    """N2 has failed and is repaired. `web` was restarted on N1."""
    show(cluster)
    roles = (AffectedRole("web", "web", IncidentOutcome.RESTARTED, "N1", RESTARTED_AT),)
    row = add(cluster, "node-down", "N2", say("incident-node-down"), roles=roles)
    Incident.objects.update(began_at=NOON, ended_at=RESTARTED_AT)
    moved = {"kind": "role", "key": "web", "what": "owner", "before": "N2", "after": "N1"}
    Transition.objects.create(cluster=cluster, seq=1, at=RESTARTED_AT, recorded_at=RESTARTED_AT, **moved)
    return Incident.objects.get(pk=row.pk)


def test_the_roles_can_be_moved_back_while_the_node_accepts_them(alice, cluster, incident):
    [step] = present_incident(cluster, incident).steps
    assert (step.label, step.text) == ("Move the roles back…", "1 of its roles still runs where it was restarted.")
    [field] = alice.get(step.href).context["dialog"].fields
    assert [option.value for option in field.options if option.selected] == ["N2"]
    show(cluster, node("N2", state=NodeState.PAUSED, paused=True))
    assert "Move the roles back" not in alice.get(f"/clusters/ams/incidents/{incident.pk}/").text


def test_the_incident_is_rehearsed_on_a_copy_from_before_it(alice, incident):
    page = unescape(alice.get(f"/clusters/ams/incidents/{incident.pk}/").text)
    address = f"/clusters/ams/copy/?incident={incident.pk}"
    assert f'href="{with_moment(address, NOON - BEFORE_FAILURE)}"' in page


def test_a_role_has_not_restarted_before_the_failure_was_noticed(incident):
    assert incident_before(incident_of(incident), NOON + timedelta(seconds=5), small_cluster()).roles == ()


def test_the_switch_between_board_and_list_keeps_the_moment():
    path = "/clusters/ams/nodes/"
    switch = render_to_string("clusters/board/switch.html", {"path": path})
    assert unescape(keep_moment(switch, NOON, path)).count(f'data-then="{with_moment(path, NOON)}"') == 2


def test_the_card_of_the_repaired_node_offers_the_move_and_the_incident(alice, cluster, incident):
    Incident.objects.update(began_at=timezone.now(), ended_at=timezone.now(), acknowledged_at=timezone.now())
    Transition.objects.filter(at=RESTARTED_AT).update(at=timezone.now())
    [step] = present_incident(cluster, incident).steps
    card = unescape(alice.get("/clusters/ams/nodes/?view=board").text).split('data-node="N2"')[1].split("</section>")[0]
    assert step.href in card
    assert f"/incidents/{incident.pk}/" in card
    for page in ("/clusters/ams/nodes/N2", "/handover/"):
        assert step.href in unescape(alice.get(page).text)


def test_the_move_is_offered_after_a_second_failure_but_not_once_it_is_done(cluster, incident):
    first = incident_of(incident)
    later = NOON + timedelta(minutes=5)
    second = replace(first, began_at=later, roles=(), earlier=(EarlierFailure(NOON, RESTARTED_AT, roles=first.roles),))
    assert len(list(repaired_steps(cluster, second))) == 1
    moved = {"kind": "role", "key": "web", "what": "owner", "before": "N1", "after": "N2"}
    Transition.objects.create(cluster=cluster, seq=1, at=later, recorded_at=later, **moved)
    assert not list(repaired_steps(cluster, second))


def test_the_download_of_logs_covers_the_failure(cluster, incident):
    Incident.objects.update(began_at=past.present_moment(cluster.pk) - timedelta(minutes=235))
    assert [covering_period(cluster, number) for number in (str(incident.pk), "x", "9" * 30)] == [720, 60, 60]


@pytest.mark.slow
def test_the_break_panel_says_that_a_repaired_node_starts(alice, cluster):
    down = node("N2", state=NodeState.DOWN)
    fault = ActiveFault("power:N2", "power:N2", "power", "N2", (), NOON)
    for items, is_starting in (((down, fault), False), ((down,), True), ((), False), ((down,), False)):
        show(cluster, *items)
        assert ("N2 has power again" in alice.get("/clusters/ams/break/").text) is is_starting


def test_the_page_shows_the_operations_that_its_steps_start(alice, cluster, incident):
    url = f"/clusters/ams/incidents/{incident.pk}/"
    assert 'id="tray"' in alice.get(url).text
    regions = view_of(url, permissions.audience(User.objects.get(username="alice")), "en").regions
    assert PageRegion("tray", cluster.pk) in regions
    assert regions.count(PageRegion("strip", cluster.pk)) == 1
