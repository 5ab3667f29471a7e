import re

import pytest
from django.test import Client

from clusters.domain.operations import Status
from clusters.models import Cluster, Operation
from clusters.presenters.lists.summary import summarize
from clusters.presenters.pages.cluster_counts import roles_text
from tests.support import sample_cluster

MANY = ("app-prod-01", "app-prod-02", "app-prod-03", "app-prod-05", "dc-01", "dc-02", "ca-01", "dev-01", "mon-01")


def test_the_counts_of_role_states_add_up_to_the_total(cluster: Cluster) -> None:
    words = ("starting", "stopping", "saving", "waiting", "paused")
    more = [item for word in words for item in sample_cluster.machine(f"X-{word}", "ams-hv01", status=word, severity=1)]
    sample_cluster.store(cluster, instead=tuple(more))
    counts = re.search(r"(\d+) roles: (.+)", roles_text(summarize(cluster)))
    assert counts
    assert int(counts[1]) == sum(map(int, re.findall(r"\d+", counts[2]))), counts[0]


@pytest.mark.slow
def test_the_start_page_counts_open_operations(alice: Client) -> None:
    for name in MANY:
        alice.post(f"/clusters/ams/do/set-priority?kind=role&key={name}", {"priority": "1000", "token": name})
    assert Operation.objects.filter(status=Status.QUEUED).count() == len(MANY)
    assert f'/operations/">{len(MANY)} operations</a>' in alice.get("/").text


def test_the_tree_shows_new_errors_as_a_badge(alice: Client) -> None:
    line = alice.get("/clusters/ams/").content.decode().partition('id="tree-ams-events-link"')[2].partition("</a>")[0]
    assert "Events of the last 24 hours: 1 critical, 1 error" in line
    assert 'class="tree-count"' not in line
