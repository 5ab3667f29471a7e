"""Programs get the verdict, and can act only if it is yes: when they ask, and again when the operation starts."""

from dataclasses import replace
from datetime import timedelta

import pytest
from asgiref.sync import async_to_sync
from django.utils import timezone

from clusters.contract.backend import Observation
from clusters.domain import codec
from clusters.domain.commands import StopNode
from clusters.domain.items import Disk, Resource
from clusters.domain.pools.items import StoragePool
from clusters.domain.states import NodeState
from clusters.domain.values.backups import Backup
from clusters.ledger import lease
from clusters.models import ApprovalRule, Grant, Operation, Source
from clusters.operations import services
from clusters.operations.controller import Controller
from tests.clusters.domain.verdicts import small_cluster
from tests.clusters.domain.verdicts.small_cluster import WITNESS, node
from tests.clusters.ledger.test_identities import Showing
from tests.fixtures.api import user_with
from tests.rehearsals.pages.test_rehearsals import observe
from tests.support.api_client import ApiClient

STOP = "clusters/ams/actions/stop-node"
PINNED = Resource("vm", "vm", "web", possible_owners=("N1",))
with_controller = pytest.mark.django_db(transaction=True)


def three_votes(*instead):
    """Return a cluster that can do without one node, and not without two."""
    info = replace(small_cluster.WINDOWS, dynamic_quorum=False, survives=1)
    return small_cluster.cluster(info, *instead, without=[WITNESS])


class Observing(Showing):
    async def observe(self, cursor):
        return Observation(timezone.now(), self.items)


def started(cluster, state):
    """Let a controller find this state. Return the nodes of the operations that it has sent."""
    backend = Observing(state)
    term = lease.acquire(cluster.pk, "test", timezone.now())
    async_to_sync(Controller(cluster.pk, backend, term).step)()
    lease.release(cluster.pk, term)
    return list(Operation.objects.filter(key__in=backend.engine.received).values_list("subject", flat=True))


def stop(client, *nodes, **query):
    return client.post(STOP, {"objects": nodes, "only_if_safe": True}, **query)


def test_a_reader_gets_the_verdict_with_its_reasons(reader, cluster):
    observe(cluster, three_votes(PINNED))
    safe, unsafe = (reader.post(STOP, {"objects": [name]}, check="yes").json() for name in ("N2", "N1"))
    assert (safe["verdict"]["answer"], unsafe["verdict"]["answer"]) == ("yes", "no")
    [reason] = unsafe["verdict"]["reasons"]
    assert (reason["limit"], reason["roles"], unsafe["changed"]) == ("owners", ["web"], False)
    assert stop(reader, "N1", check="yes").json()["refused"][0]["code"] == "not-safe"


def test_a_refused_request_has_no_yes(reader, cluster):
    observe(cluster, three_votes())
    assert reader.post(STOP, {"objects": ["nobody"]}, check="yes").json()["verdict"]["answer"] == "no"


def test_a_bad_verdict_cannot_be_accepted_with_the_option(api, cluster):
    observe(cluster, three_votes(PINNED))
    accepting = {"objects": ["N1"], "accept": ["owners"]}
    refused = api.post(STOP, accepting | {"only_if_safe": True})
    assert (refused.status_code, refused.json()["code"], Operation.objects.count()) == (409, "not-safe", 0)
    assert api.post(STOP, accepting).status_code == 202


def test_old_data_is_not_safe(api, cluster):
    observe(cluster, three_votes())
    Source.objects.update(seen_at=timezone.now() - timedelta(hours=1))
    assert stop(api, "N2").json()["code"] == "safety-unknown"


def test_the_objects_of_a_request_and_open_operations_count_together(api, cluster):
    observe(cluster, three_votes())
    assert stop(api, "N2", "N3").status_code == 409
    assert [stop(api, name).status_code for name in ("N2", "N3")] == [202, 409]


def test_a_move_is_judged_by_its_target(reader, cluster):
    observe(cluster, three_votes(node("N2", memory_mb=None)))
    checks = (
        reader.post("clusters/ams/actions/live-migrate", {"objects": ["web"], "target": name}, check="yes")
        for name in ("N2", "N3")
    )
    assert [check.json()["verdict"]["answer"] for check in checks] == ["unknown", "yes"]


@pytest.mark.slow
@with_controller
def test_of_two_requests_that_passed_at_the_same_moment_only_the_first_starts(api, cluster):
    observe(cluster, three_votes())
    for name in ("N2", "N3"):
        services.request(cluster, StopNode(name), api.user, only_if_safe=True)
    assert started(cluster, three_votes()) == ["N2"]
    later = Operation.objects.get(subject="N3")
    assert (later.status, codec.decode(later.message).code) == ("failed", "not-safe")
    assert services.repeat(later, api.user).only_if_safe


@pytest.mark.slow
@with_controller
def test_the_verdict_counts_again_after_an_approval(api, cluster):
    observe(cluster, three_votes())
    ApprovalRule.objects.create(cluster=cluster, level="interrupts")
    approval = stop(api, "N2").json()["approval"]["id"]
    second = ApiClient(user_with("carol", cluster, Grant.Tier.OPERATOR))
    assert second.post(f"clusters/ams/approvals/{approval}/approve").status_code in (200, 202)
    assert started(cluster, three_votes(node("N3", state=NodeState.DOWN))) == []
    assert codec.decode(Operation.objects.get().message).code == "not-safe"


def test_the_patching_check_counts_an_open_drain_of_the_only_target(api, cluster):
    observe(cluster, small_cluster.cluster(replace(small_cluster.WINDOWS, survives=1), node("N3", memory_mb=4096)))

    def answers():
        return [api.get(f"clusters/ams/patching-check/{name}").json()["verdict"]["answer"] for name in ("N1", "N2")]

    assert answers() == ["yes", "yes"]
    api.post("clusters/ams/actions/pause-drain", {"objects": ["N2"]})
    assert answers() == ["no", "yes"]


@pytest.mark.slow_variants
@pytest.mark.parametrize("action", ["stop-node", "restart-node", "shut-down-node"])
@pytest.mark.parametrize(
    ("item", "code", "named"),
    [
        (replace(small_cluster.WEB, backup=Backup.REPORTED), "not-safe", "backup of web"),
        (replace(three_votes().find(Disk, "vol"), backup=Backup.REPORTED), "not-safe", "backup of vol"),
        (StoragePool("pool", "pool"), "safety-unknown", "health of the storage pool is unknown"),
    ],
)
def test_a_backup_or_an_unread_pool_is_named_and_left_to_a_person(api, client, cluster, action, item, code, named):
    observe(cluster, three_votes(item))
    refused = api.post(f"clusters/ams/actions/{action}", {"objects": ["N1"], "only_if_safe": True})
    assert refused.json()["code"] == code
    assert named in refused.text
    client.force_login(api.user)
    assert named in client.get(f"/clusters/ams/do/{action}?kind=node&key=N1", headers={"HX-Request": "true"}).text
    assert not Operation.objects.exists()


@pytest.mark.slow_variants
@pytest.mark.parametrize("only_if_safe", [True, False])
def test_the_option_reaches_the_backend(api, cluster, only_if_safe):
    observe(cluster, three_votes())
    api.post(STOP, {"objects": ["N2"], "only_if_safe": only_if_safe})
    assert codec.decode(Operation.objects.get().command) == StopNode("N2", needs_proof=only_if_safe)
