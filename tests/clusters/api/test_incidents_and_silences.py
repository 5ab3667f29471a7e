"""Programs read and acknowledge incidents, and superusers silence their alerts."""

from datetime import timedelta

import pytest
from django.utils import timezone

from clustermgr.alerts.models import Silence
from clusters.models import Incident
from tests.support import sample_incident
from tests.support.sample_cluster import NOON

INCIDENTS = "clusters/ams/incidents"


@pytest.fixture
def ids(cluster):
    """An incident that has ended, and an open one."""
    Incident.objects.all().delete()
    return [str(sample_incident.store(cluster, sample_incident.incident(ended_at=at)).pk) for at in (NOON, None)]


def listed(api, **query):
    return [item["id"] for item in api.get(INCIDENTS, **query).json()["items"]]


def test_incidents_are_listed_newest_first_in_pages_and_by_filters(reader, ids):
    assert (listed(reader, limit=1), reader.get(INCIDENTS, limit=1).json()["next"]) == ([ids[1]], ids[1])
    assert listed(reader, after=ids[1]) == listed(reader, state="ended") == [ids[0]]
    assert listed(reader, acknowledged="yes") == listed(reader, q="nothing") == []
    assert reader.get(INCIDENTS, after="x").json()["field"] == "after"
    shown = reader.get(f"{INCIDENTS}/{ids[1]}").json()
    assert (shown["title"], shown["level"], shown["roles"][0]["node_name"]) == (
        "AMS-HV03 is down",
        "critical",
        "AMS-HV01",
    )
    assert reader.get(f"{INCIDENTS}/{'9' * 30}").status_code == 404


def test_an_incident_whose_problem_has_returned_is_listed_by_that_time(reader, ids):
    Incident.objects.filter(pk=ids[0]).update(began_at=NOON + timedelta(hours=1))
    assert (listed(reader), listed(reader, after=ids[0]), listed(reader, after=ids[1])) == (ids, [ids[1]], [])


def test_an_operator_acknowledges_once(api, reader, ids):
    path = f"{INCIDENTS}/{ids[1]}/acknowledge"
    assert reader.post(path).status_code == 403
    answers = [api.post(path, body).json() for body in ({"note": " on it "}, {"note": "on it"}, {})]
    assert [(one["changed"], one["note"]) for one in answers] == [(True, "on it"), (False, "on it"), (False, "on it")]
    assert Incident.objects.get(pk=ids[1]).acknowledged_by_name == "alice"


def test_all_open_incidents_are_acknowledged_together(api, ids):
    assert [api.post(f"{INCIDENTS}/acknowledge").json()["acknowledged"] for _ in range(2)] == [[ids[1]], []]


def test_a_superuser_silences_a_node_and_ends_the_silence(api, superuser):
    body = {"cluster": "ams", "node": "Ams-Hv01", "begins_at": "2090-07-01T22:00:00+02:00", "minutes": 90}
    assert api.post("silences", body).status_code == api.get("silences").status_code == 403
    made = superuser.post("silences", body).json()
    assert (made["node"], made["begins_at"], made["ends_at"]) == (
        "ams-hv01",
        "2090-07-01T20:00:00Z",
        "2090-07-01T21:30:00Z",
    )
    assert superuser.get("silences", cluster="ams").json()["items"] == [made]
    assert [superuser.send("DELETE", f"silences/{made['id']}").status_code for _ in range(2)] == [204, 404]


def test_a_silence_needs_an_end_in_the_future(superuser):
    passed = (timezone.now() - timedelta(hours=1)).isoformat()
    for wrong in ({}, {"ends_at": passed}, {"ends_at": passed, "minutes": 5}, {"ends_at": "9999-12-31T23:59:00-12:00"}):
        assert superuser.post("silences", {"cluster": "ams", **wrong}).json()["field"] == "ends_at"
    assert not Silence.objects.exists()
