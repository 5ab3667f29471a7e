"""`checkupgrade` names the clusters on which the new version may refuse actions."""

import pytest
from django.utils import timezone

from clustermgr.backends.windows.module_code import CURRENT_VERSION
from clustermgr.server.upgrades import stored_format
from clustermgr.server.upgrades.cluster_warnings import KNOWS_ENDPOINT, KNOWS_STOP_CLUSTER, UPS_SCRIPTS, warnings
from clustermgr.server.upgrades.stored_format import Difference
from clusters.domain import codec
from clusters.domain.messages import say
from clusters.models import Cluster, Node, Source
from tests.server.upgrades.test_commands import check_upgrade

OUTDATED = codec.encode(say("windows-endpoint-old", node="N1"))
pytestmark = pytest.mark.django_db


def windows(state="up", endpoint="WsfcConsole", **errors):
    cluster = Cluster.objects.create(slug="lab", name="Lab", backend="windows", options={"endpoint": endpoint})
    numbers = dict.fromkeys(("seq", "drain_done", "drain_total", "assigned_vote", "current_vote"), 0)
    Node.objects.create(cluster=cluster, key="1", name="N1", state=state, paused=False, **numbers)
    for name, error in errors.items():
        Source.objects.create(cluster=cluster, name=name.removeprefix("of_"), error=error, seen_at=timezone.now())


@pytest.mark.parametrize(("cluster", "missing", "expected"), [
    ({"engine": {}}, (), []),
    ({"engine": {}, "of_endpoint": OUTDATED}, (), ["  Lab: outdated on N1 when last seen."]),
    ({"engine": {}, "state": "down"}, (), ["  Lab: version unknown on N1: down or not read when last seen."]),
    ({"engine": {}, "node N1": OUTDATED}, (), ["  Lab: version unknown on N1: down or not read when last seen."]),
    ({}, (), ["  Lab: version unknown, because the cluster has never responded."]),
    ({"engine": {}}, (KNOWS_ENDPOINT,), ["  Lab: version unknown. The endpoint of the old console is outdated."]),
    ({"endpoint": ""}, (KNOWS_ENDPOINT,), []),
])  # fmt: skip
def test_a_cluster_is_named_unless_all_its_endpoints_were_current(cluster, missing, expected):
    windows(**cluster)
    assert list(warnings(Difference(missing)))[1:] == expected


def test_the_command_warns_about_ups_scripts(applied):
    windows(of_endpoint=OUTDATED)
    code, text = check_upgrade()
    assert code == 0
    assert "also those of UPS scripts" in text


@pytest.mark.parametrize(("backend", "expected"), [("pacemaker", [UPS_SCRIPTS]), ("simulator", [])])
def test_stop_cluster_is_named_for_real_clusters_until_the_upgrade(backend, expected):
    Cluster.objects.create(slug="lab", name="Lab", backend=backend)
    assert list(warnings(Difference((KNOWS_STOP_CLUSTER,)))) == expected
    assert not list(warnings(Difference()))


def test_a_new_endpoint_needs_a_migration_of_its_release(settings):
    settings.MIGRATION_MODULES = {}
    names = {".".join(key) for key in stored_format.own_migrations.__wrapped__()}
    assert {KNOWS_ENDPOINT, KNOWS_STOP_CLUSTER} <= names
    assert (CURRENT_VERSION, KNOWS_ENDPOINT[:13]) == (5, "clusters.0108")
