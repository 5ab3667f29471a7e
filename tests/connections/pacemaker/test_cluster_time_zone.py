"""The time zone of a cluster on its connection page."""

import pytest
from django.contrib.admin.models import LogEntry
from django.test import Client

from clustermgr.connections.services import registration
from clustermgr.connections.services.registration import Registration
from clusters.models import Cluster

ADDRESS = "/clusters/lab/connection/time-zone/"


def test_a_superuser_changes_the_time_zone(superuser: Client, lab: Cluster) -> None:
    for _ in range(2):
        assert superuser.post(ADDRESS, {"time_zone": "Europe/Amsterdam"}).status_code == 302
    assert Cluster.objects.get().time_zone == "Europe/Amsterdam"
    assert "<option selected>Europe/Amsterdam</option>" in superuser.get("/clusters/lab/connection/").content.decode()
    assert [entry.change_message for entry in LogEntry.objects.all()] == ["time_zone"]


def test_an_unknown_time_zone_is_refused(superuser: Client, lab: Cluster) -> None:
    response = superuser.post(ADDRESS, {"time_zone": "Mars"})
    assert (response.status_code, "Mars is not one of the available choices" in response.content.decode()) == (
        422,
        True,
    )
    assert Cluster.objects.get().time_zone == lab.time_zone


def test_a_time_zone_from_the_administration_stays_selected(superuser: Client, lab: Cluster) -> None:
    Cluster.objects.update(time_zone="Etc/GMT+1")
    assert "<option selected>Etc/GMT+1</option>" in superuser.get("/clusters/lab/connection/").content.decode()
    assert superuser.post(ADDRESS, {"time_zone": "Etc/GMT+1"}).status_code == 302


def test_a_new_cluster_has_the_time_zone_of_the_console(db: None, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(registration, "own_zone", lambda: "Asia/Tokyo")
    assert registration.add(Registration("lab", "Lab", "pacemaker", {})).time_zone == "Asia/Tokyo"
