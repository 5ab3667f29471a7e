"""The notifications on every page: open incidents that are not acknowledged."""

from datetime import timedelta

import pytest
from django.test import Client
from django.utils import timezone

from clusters.domain.messages import say
from clusters.models import Cluster, Incident
from clusters.presenters.pages.notices import MAX_ENTRIES, notices
from tests.support.sample_cluster import NOON
from tests.support.sample_incident import add

FAILED = say("incident-role-not-running")


@pytest.mark.slow_variants
@pytest.mark.parametrize("page", ["/", "/clusters/ams/roles/", "/clusters/ams/nodes/ams-hv01", "/clusters/ams/break/"])
def test_every_page_shows_the_notifications(cluster: Cluster, alice: Client, page: str) -> None:
    add(cluster, "role-failed", "gis-01", FAILED)
    shown = alice.get(page).content.decode()
    assert "data-bell" in shown
    assert "GIS-01 is not running" in shown.partition('id="notices-ams"')[2].partition("</section>")[0]


def test_a_notification_links_to_its_incident(cluster: Cluster) -> None:
    row = add(cluster, "role-failed", "gis-01", FAILED)
    (notice,) = notices(cluster).found
    assert notice.href == f"/clusters/ams/incidents/{row.pk}/"


def test_a_failure_that_is_over_or_acknowledged_is_no_notification(cluster: Cluster) -> None:
    add(cluster, "role-failed", "gis-01", FAILED, ended_at=NOON)
    add(cluster, "role-failed", "vdi-01", FAILED, acknowledged=True)
    assert notices(cluster).found == ()
    assert Incident.objects.count() == 2


def test_a_changed_setting_is_no_notification(cluster: Cluster) -> None:
    row = add(cluster, "role-failed", "gis-01", say("incident-drift", count=1))
    Incident.objects.filter(pk=row.pk).update(rule="drift")
    assert notices(cluster).found == ()


@pytest.mark.slow
def test_the_oldest_of_equal_notifications_are_listed_up_to_a_limit_and_the_newest_is_never_left_out(
    cluster: Cluster,
) -> None:
    rows = [add(cluster, "role-failed", f"role-{number}", FAILED) for number in range(MAX_ENTRIES + 2)]
    found = notices(cluster)
    assert [notice.cause for notice in found.found] == [row.pk for row in (*rows[: MAX_ENTRIES - 1], rows[-1])]
    assert found.count == len(rows)


def test_a_failure_that_returns_is_a_new_notification(cluster: Cluster) -> None:
    row = add(cluster, "role-failed", "gis-01", FAILED)
    (first,) = notices(cluster).found
    Incident.objects.filter(pk=row.pk).update(recorded_at=timezone.now() + timedelta(minutes=5))
    (again,) = notices(cluster).found
    assert again.number > first.number


def test_notifications_contain_only_accessible_clusters(cluster: Cluster, charlie: Client) -> None:
    add(cluster, "role-failed", "gis-01", FAILED)
    assert "GIS-01" not in charlie.get("/").content.decode()
