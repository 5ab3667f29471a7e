"""Each page of a cluster follows it while it is open: by regions, or because it asks again."""

import re

import pytest
from django.test import Client

from clusters.live import page_views
from clusters.models import Cluster
from tests.clusters.pages.access.test_permissions import CLUSTER_ADDRESSES, address

WITHOUT_PRESENT = {"look-back", "look-back-now", "audit", "compare", "balancing", "selection", "branch", "break-faults"}
WITHOUT_PRESENT |= {"copy"}
"""Reports of the past, the form that copies one moment, and parts of other pages."""
FORECASTS = {"plan", "lost"}
"""They say when they were calculated, and whether the cluster has changed since then."""


@pytest.mark.thorough_variants
@pytest.mark.slow
@pytest.mark.parametrize("by_reader", [False, True])
def test_each_page_of_a_cluster_is_live_or_asks_again(
    by_reader: bool, cluster: Cluster, alice: Client, bob: Client
) -> None:
    old = []
    for name in CLUSTER_ADDRESSES.keys() - WITHOUT_PRESENT - FORECASTS:
        answer = (bob if by_reader else alice).get(address(name))
        page = answer.content.decode() if answer.status_code == 200 and not answer.streaming else ""
        if "<main" not in page:
            continue
        has_regions = page_views.LIVE_PAGES.get(name, page_views.ONLY_STRIP) is not page_views.ONLY_STRIP
        if 'id="at"' not in page or not (has_regions or re.search(rf'<main[^>]*data-current="{cluster.pk}"', page)):
            old.append(name)
    assert old == []


def test_a_refused_form_keeps_its_entries(alice: Client) -> None:
    assert "data-entered" not in alice.get("/clusters/ams/patching/").content.decode()
    assert "data-entered" in alice.post("/clusters/ams/patching/", {"reason": "December"}).content.decode()
