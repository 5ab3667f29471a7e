"""The handover has one line and one acknowledgement for the ended incidents that repeat a problem."""

from datetime import timedelta

import pytest
from django.contrib.auth.models import User
from django.db import connection
from django.test import Client
from django.test.utils import CaptureQueriesContext

from clusters.domain.incidents.rules import IncidentLevel, RuleCode
from clusters.incidents.acknowledging import acknowledge
from clusters.models import Grant, Incident
from clusters.presenters import current_state
from clusters.presenters.incidents import moves_back, shift
from clusters.presenters.pages.handover import present_handover
from tests.clusters.incidents.test_node_logs import text_for, watched
from tests.support.form_fields import Fields

__all__ = ("watched",)
pytestmark = pytest.mark.django_db

OPERATOR = Grant.Tier.OPERATOR
MOVE_BACK = "N2 is up, but empty"


def fail_once(watched, node="N2"):
    watched.run(f"fail power {node}", 60)
    watched.run("heal", 120)
    return watched.incidents().last()


def repeat(row, count, **changes):
    """Store later incidents like this one. By default they find the node empty."""
    values = Incident.objects.filter(pk=row.pk).values().get() | {"id": None, "roles": []} | changes
    Incident.objects.bulk_create(Incident(**values) for _ in range(count))


def steps(watched):
    return [step.title for step in present_handover([watched.cluster]).to_do.steps]


def signed_in():
    client = Client()
    client.force_login(User.objects.get_or_create(username="root", is_superuser=True)[0])
    return client


@pytest.fixture
def empty_node(watched):
    """The incident of a node that had no roles."""
    watched.run("move vm2 to=N1", 120)
    return fail_once(watched)


@pytest.mark.slow
def test_failures_that_are_hours_apart_are_one_line_with_the_harm_and_the_notes_of_all(watched):
    first = fail_once(watched)
    acknowledge(first, User.objects.create_superuser("eva"), "Fan ordered", watched.now)
    for _ in range(2):
        watched.engine.run_until(watched.engine.now + 2 * 3600_000)
        fail_once(watched)
    assert watched.incidents().count() == 3
    page = text_for(OPERATOR, watched, "/handover/")
    assert page.count("N2 was down") == 1
    for expected in ("N2 was down 3 times this week", "1 of 1 affected role was restarted", "eva: Fan ordered"):
        assert expected in page
    assert steps(watched) == [MOVE_BACK]


@pytest.mark.slow
def test_the_harm_of_an_incident_whose_last_failure_did_none_is_told_after_the_roles_have_returned(watched):
    fail_once(watched)
    flapped = fail_once(watched)
    watched.run("move vm2 to=N2", 120)
    repeat(flapped, 2, times=1, earlier=[])
    page = text_for(OPERATOR, watched, "/handover/")
    assert MOVE_BACK not in page
    assert "N2 was down 4 times this week" in page
    assert "1 of 1 affected role was restarted" in page


@pytest.mark.slow
def test_the_page_acknowledges_the_whole_line_but_no_later_or_other_incident(watched, empty_node):
    Incident.objects.update(note="Fan ordered", acknowledged_by_name="eva")  # and then it failed again
    repeat(empty_node, 1, key="N3", name="N3", note="")
    repeat(empty_node, 13, note="")
    other = f"Nobody has acknowledged incident {watched.incidents().get(name='N3').pk}"
    assert steps(watched) == ["Nobody has acknowledged this repeated problem", other]
    href = present_handover([watched.cluster]).to_do.steps[0].href
    assert "Acknowledge this and 13 earlier incidents" in text_for(OPERATOR, watched, href)
    repeat(empty_node, 1, note="")
    client = signed_in()
    client.post(f"{href}acknowledge/", Fields(client.get(href).text).values | {"note": "Replaced"})
    assert [row.name for row in watched.incidents().filter(acknowledged_at=None)] == ["N3", "N2"]
    assert [row.note for row in watched.incidents().exclude(note="")] == ["eva: Fan ordered", "Replaced"]


@pytest.mark.slow
def test_the_api_acknowledges_an_ended_incident_alone_and_the_others_stay_to_do(watched, empty_node):
    repeat(empty_node, 2)
    *_, second, last = watched.incidents()
    acknowledge(last, User.objects.create_superuser("eva"), "", watched.now)
    handover = present_handover([watched.cluster])
    assert [step.label for step in handover.to_do.steps] == [f"Open incident {second.pk}"]
    assert [one.line.acknowledged_by for one in handover.shift.incidents] == [""]


@pytest.mark.slow
def test_a_warning_does_not_stand_for_a_failure(watched, empty_node):
    repeat(empty_node, 2, highest_level=IncidentLevel.WARNING, rule=RuleCode.NODE_ISOLATED)
    titles = [one.line.title for one in present_handover([watched.cluster]).shift.incidents]
    assert titles == ["N2 was isolated (2 times this week)", "N2 was down"]


@pytest.mark.slow
def test_no_limit_drops_the_roles_that_can_be_moved_back(watched, monkeypatch):
    monkeypatch.setattr(shift, "MAX_INCIDENTS", 2)
    first = fail_once(watched)
    for number in range(3):
        repeat(first, 1, key=f"other{number}", recorded_at=watched.now + timedelta(seconds=1))
    assert MOVE_BACK in steps(watched)
    assert present_handover([watched.cluster]).shift.more == 2


@pytest.mark.thorough
def test_the_number_of_queries_does_not_depend_on_the_number_of_incidents(watched):
    first = fail_once(watched)
    client, urls = signed_in(), ("/handover/", watched.url(name="N2"))

    def queries(url, *, is_first):
        current_state.clear_caches()  # as after a change of the cluster
        if is_first:
            moves_back._kept_failovers.cache_clear()
        with CaptureQueriesContext(connection) as captured:
            assert client.get(url).status_code == 200
        return len(captured)

    counts = []
    for more in (0, 13, 286):  # the first pages also fill other caches
        repeat(first, more, roles=first.roles)
        counts.append([queries(url, is_first=is_first) for url in urls for is_first in (True, False)])
    assert counts[1] == counts[2]
