"""Placement reasons, failure policies and remarks of real clusters on their pages."""

import re
from dataclasses import replace
from datetime import timedelta

import pytest
from django.test import Client
from django.utils import timezone

from clustermgr.backends.pacemaker.state.nodes import TRAITS
from clustermgr.connections.presenters.connection import update_interval
from clusters.contract.backend import Source as Seen
from clusters.domain.items import ClusterInfo, Node, Role
from clusters.domain.messages import say
from clusters.ledger.sources import changed_sources, save
from clusters.models import Cluster, Source
from clusters.presenters import current_state
from tests.support import sample_cluster

HOSTILE = "<script>alert(1)</script>"


def sample_item(kind: type[Role | Node | ClusterInfo]) -> Role | Node | ClusterInfo:
    """Return an object of the sample cluster."""
    return next(item for item in sample_cluster.items("") if isinstance(item, kind))


@pytest.fixture
def role(cluster: Cluster) -> Role:
    """A role with constraints of a real cluster."""
    found = sample_item(Role)
    assert isinstance(found, Role)
    rules = (
        say("why-never", node=HOSTILE, score="-INFINITY", constraint="ban-1"),
        say("why-after-must", roles="db", constraint="o"),
    )
    sample_cluster.store(cluster, instead=(replace(found, placement_reasons=rules),))
    return found


def tab(client: Client, role: Role, name: str) -> str:
    query = {"kind": "role", "key": role.id, "tab": name}
    return client.get(f"/clusters/ams/roles/{role.id}", query).content.decode()


def test_a_role_shows_its_placement_reasons(alice: Client, role: Role) -> None:
    page = tab(alice, role, "why")
    assert "Starts after db and stops first (o)." in page
    assert "Never runs on &lt;script&gt;" in page
    assert HOSTILE not in page


def test_a_role_without_constraints_has_no_placement_tab(alice: Client, cluster: Cluster) -> None:
    found = sample_item(Role)
    assert isinstance(found, Role)
    assert "Placement" not in tab(alice, found, "")


def test_the_failure_policy_uses_the_terms_of_the_cluster(alice: Client, cluster: Cluster) -> None:
    found = sample_item(Role)
    assert isinstance(found, Role)
    rules = (say("fails-restarts-on-node"), say("failures-never-expire"))
    sample_cluster.store(cluster, instead=(replace(found, failing=rules, apart_always=("theirs",)),))
    page = tab(alice, found, "")
    assert "however often it fails" in page
    assert "Failures do not expire" in page
    assert "Enforced anti-affinity" in page
    assert "of 6 h" not in page


def test_a_node_shows_its_remarks(alice: Client, cluster: Cluster) -> None:
    node = sample_item(Node)
    assert isinstance(node, Node)
    sample_cluster.store(cluster, instead=(replace(node, remarks=(say("node-is-remote"),)),))
    shown = re.sub(r"</?span[^>]*>", "", alice.get(f"/clusters/ams/nodes/{node.id}").content.decode())
    assert "Remote node: runs roles, but has no vote." in shown


def test_a_cluster_shows_its_remarks(alice: Client, cluster: Cluster) -> None:
    info = sample_item(ClusterInfo)
    assert isinstance(info, ClusterInfo)
    sample_cluster.store(
        cluster, instead=(replace(info, remarks=(say("fencing-in-progress", node="n3", action="off"),)),)
    )
    assert "n3 is being fenced (off)." in alice.get("/clusters/ams/").content.decode()


def test_the_cluster_page_shows_a_slower_update_interval(alice: Client, cluster: Cluster) -> None:
    assert "every 30 s" not in alice.get("/clusters/ams/").content.decode()
    Source.objects.filter(cluster=cluster).update(every_s=30)
    current_state.clear_caches()  # without a new sequence number, pages expect no change
    assert "every 30 s" in alice.get("/clusters/ams/").content.decode()


@pytest.mark.parametrize("pushed", [False, True])
def test_the_pace_of_a_quiet_cluster_that_reports_changes_is_not_shown(alice, cluster, pushed) -> None:
    Source.objects.filter(cluster=cluster).update(every_s=5, pushed=pushed)
    assert ("every 5 s" in alice.get("/clusters/ams/roles/").content.decode()) is not pushed


@pytest.mark.parametrize(
    ("interval", "pushed", "expected"),
    [
        (1.0, False, "every second"),
        (30.0, False, "every 30 seconds"),
        (1.0, True, "every second, and immediately when the cluster reports a change"),
        (None, False, "Not read yet"),
    ],
)
def test_the_connection_page_shows_the_update_interval(interval: float | None, pushed: bool, expected: str) -> None:
    assert update_interval([Source(name="engine", every_s=interval, pushed=pushed)]) == expected


def test_only_a_changed_update_interval_is_stored(cluster: Cluster) -> None:
    now = timezone.now() + timedelta(seconds=1)
    slow = Seen("engine", now, every_s=30.0, pushed=True)
    news = changed_sources(cluster.pk, [slow], now)
    assert [(row.every_s, row.pushed) for row in news] == [(30.0, True)]
    save(9, news, now)
    assert changed_sources(cluster.pk, [slow], now) == []


@pytest.fixture
def pacemaker(cluster: Cluster) -> Role:
    """A role of a Pacemaker cluster that is never moved after failures."""
    info, found = sample_item(ClusterInfo), sample_item(Role)
    assert isinstance(info, ClusterInfo)
    assert isinstance(found, Role)
    rules = (say("fails-restarts-on-node"), say("failures-expire", seconds=900))
    changed = replace(found, failing=rules, failover_threshold=None, retry_period_s=900, apart_always=("sql",))
    sample_cluster.store(cluster, instead=(replace(info, profile="Pacemaker 2.1.5", traits=TRAITS), changed))
    return changed


def dialog(client: Client, action: str, role: Role) -> str:
    return client.get(f"/clusters/ams/do/{action}", {"kind": "role", "key": role.id}).content.decode()


def test_pacemaker_is_not_offered_no_auto_start(alice: Client, pacemaker: Role) -> None:
    page = dialog(alice, "set-priority", pacemaker)
    assert 'value="1000"' in page
    assert "No Auto Start" not in page


@pytest.mark.parametrize(("traits", "is_asked"), [((), True), (TRAITS, False)], ids=["Windows", "Pacemaker"])
def test_only_windows_is_offered_a_target_for_a_drain(alice: Client, cluster: Cluster, traits, is_asked) -> None:
    sample_cluster.store(cluster, instead=(replace(sample_item(ClusterInfo), traits=traits),))
    for way in ("do", "plan"):
        answer = alice.get(f"/clusters/ams/{way}/pause-drain", {"kind": "node", "key": sample_item(Node).id})
        assert (answer.status_code, 'name="target"' in answer.content.decode()) == (200, is_asked)


def test_the_dialog_for_failure_limits_explains_current_and_new_values(alice: Client, pacemaker: Role) -> None:
    page = dialog(alice, "set-failures", pacemaker)
    assert "however often it fails" in page
    assert "expire 15 min after the last one" in page
    assert 'name="leaves_after" value=""' in page
    assert 'name="forgets_after_s" value="900"' in page
    assert "separately for each node" in page


def test_both_kinds_of_anti_affinity_are_explained(alice: Client, pacemaker: Role) -> None:
    preferred, enforced = (dialog(alice, action, pacemaker) for action in ("set-anti-affinity", "set-apart-always"))
    assert "they share one" in preferred
    assert "one of them stays offline" in enforced
    assert 'name="apart_always" value="sql"' in enforced


def test_the_dialog_of_a_stop_warns_of_fencing(alice: Client, cluster: Cluster) -> None:
    machine, other = [item for item in sample_cluster.items("") if isinstance(item, Role) and item.status == "running"][
        :2
    ]
    risky = replace(machine, severity=2, failing=(say("stop-fails-fences"), say("migration-fails-reboots")))
    sample_cluster.store(cluster, instead=(risky,))
    assert "is fenced, with all" in dialog(alice, "save", risky)
    assert "Pacemaker stops the resource and starts it again" in dialog(alice, "live-migrate", risky)
    assert "fenced" not in dialog(alice, "save", other)


def test_the_forecast_of_a_drain_warns_of_fencing(alice: Client, cluster: Cluster) -> None:
    machine = next(item for item in sample_cluster.items("") if isinstance(item, Role) and item.status == "running")
    sample_cluster.store(cluster, instead=(replace(machine, severity=2, failing=(say("stop-fails-fences"),)),))
    query = {"kind": "node", "key": machine.owner}
    assert "is fenced, with all" in alice.get("/clusters/ams/plan/pause-drain", query).content.decode()
