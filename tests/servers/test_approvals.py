"""Simultaneous decisions in two processes."""

from concurrent.futures import ThreadPoolExecutor
from threading import Barrier
from urllib.error import HTTPError

import pytest

from tests.approvals.requests.running_console import PASSWORD, cluster_with_approval
from tests.clients.ansible_collection.cluster_api import ClusterApi
from tests.support.console_process import Visitor

pytestmark = pytest.mark.servers


@pytest.mark.thorough
def test_two_simultaneous_approvals_give_one_operation(consoles):
    with cluster_with_approval(consoles[0]) as (slug, tokens), ThreadPoolExecutor() as threads:
        api, together = ClusterApi(consoles[0].address, tokens[0], slug), Barrier(2)
        api.wait_until_observed()
        asker = Visitor(consoles[0], f"{slug}-first", PASSWORD)
        deciders = [
            Visitor(console, f"{slug}-{name}", PASSWORD)
            for console, name in zip(consoles, ("second", "third"), strict=True)
        ]

        def approve(decider, key):
            together.wait()
            try:
                return decider.post(f"/access/requests/{key}/approve")
            except HTTPError as refusal:
                with refusal:
                    return refusal.code

        for machine in api.items("machines")[:5]:
            asker.confirm(f"/clusters/{slug}/do/turn-off?kind=role", key=machine["id"], typed=machine["name"])
            key = api.items("approvals")[0]["id"]
            assert sorted(threads.map(approve, deciders, [key, key])) == [200, 409]
            assert len(api.send(f"approvals/{key}")["operations"]) == 1
        assert len(api.items("operations")) == 5
        count = f"print(AuditEntry.objects.filter(cluster={slug!r}, event='approval-given').count())"
        assert consoles[0].manage("shell", "--verbosity", "0", "--command", count).split()[-1] == "5"
