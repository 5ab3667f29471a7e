"""Every page has one strip: that of its cluster, or else that of all clusters which the user may read."""

import pytest
from django.contrib.auth.models import User
from django.test import Client
from django.urls import reverse

from clusters.access import permissions
from clusters.live import page_views
from clusters.models import Cluster


@pytest.mark.parametrize(
    ("path", "label"),
    [
        ("/", "Summary of all clusters"),
        ("/tokens/", "Summary of all clusters"),
        ("/clusters/missing/", "Summary of all clusters"),
        ("/clusters/ams/roles/", "Cluster summary"),
        ("/tree/?cluster=ams", "Cluster summary"),
    ],
)
def test_a_page_has_one_strip_and_one_position(alice: Client, path: str, label: str) -> None:
    page = alice.get(path).text
    assert page.count('id="strip"') == page.count('id="at"') == 1
    assert f'id="strip" aria-label="{label}"' in page


def test_a_user_without_clusters_learns_nothing_about_them(charlie: Client, cluster: Cluster) -> None:
    page = charlie.get("/clusters/ams/roles/").text
    assert "No cluster yet" in page
    assert cluster.name not in page
    assert "data-live-word" not in page
    view = page_views.view_of("/tree/?cluster=ams", permissions.audience(User.objects.get(username="charlie")), "en")
    assert (view.clusters, [region.region for region in view.regions]) == ((), ["start-strip"])


def test_the_access_role_is_in_the_menu_of_the_account(bob: Client) -> None:
    bar, _, menu = bob.get("/clusters/ams/roles/").text.partition('id="person"')
    assert "Reader" not in bar
    assert "<span>Reader</span>" in menu


@pytest.mark.slow_variants
@pytest.mark.parametrize(
    ("path", "has_pane"), [("", True), ("roles/", True), ("events/", False), ("operations/", False)]
)
def test_the_page_decides_whether_it_has_an_actions_pane(alice: Client, path: str, has_pane: bool) -> None:
    assert ('<aside class="actions"' in alice.get(f"/clusters/ams/{path}").text) is has_pane


def test_a_selection_brings_no_pane_to_a_page_without_one(alice: Client) -> None:
    parts = alice.get(reverse("selection", args=["ams"]), {"kind": "operation"}).text
    assert '<div class="details-actions" id="actions"' in parts
    assert "<aside" not in parts
