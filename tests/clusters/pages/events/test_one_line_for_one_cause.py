"""Pages show one line for each cause. What somebody has acknowledged has no colour."""

from dataclasses import replace
from datetime import timedelta

import pytest
from django.test import Client

from clustermgr.history.presenters.timebar import episodes
from clusters.domain.incidents.incident import AffectedRole, IncidentOutcome
from clusters.domain.items import Disk, Item, Node, Role
from clusters.domain.messages import say
from clusters.domain.states import DiskState, NodeState, RoleState
from clusters.domain.times.timebar.windows import LENGTHS, window_around
from clusters.models import Cluster, Incident
from clusters.presenters.lists.issues import Issue
from clusters.presenters.lists.summary import summarize
from clusters.presenters.pages.notices import notices
from clusters.presenters.pages.status_strip import present_strip
from clusters.presenters.pages.tree import cluster_item
from tests.support import sample_cluster
from tests.support.sample_cluster import NOON
from tests.support.sample_incident import add

VOLUMES = ("csv-01", "csv-02", "csv-03", "csv-04")
MACHINES = ("dc-01", "dc-02", "mon-01", "ca-01")


def change(cluster: Cluster, *changed: Item) -> None:
    """Observe a cluster in which everything is healthy except these objects."""
    healthy = [
        replace(item, status="running", severity=0, state=RoleState.ONLINE, drift=())
        for item in sample_cluster.items()
        if isinstance(item, Role)
    ]
    volumes = [replace(item, state=DiskState.ONLINE) for item in sample_cluster.items() if isinstance(item, Disk)]
    items = {(item.kind, item.id): item for item in (*healthy, *volumes, *changed)}
    sample_cluster.store(cluster, instead=tuple(items.values()))


def find(kind: type[Item], *ids: str) -> list[Item]:
    return [item for item in sample_cluster.items() if isinstance(item, kind) and item.id in ids]


def issues(cluster: Cluster) -> list[Issue]:
    return [issue for issue in summarize(cluster).issues if issue.kind != "cluster"]


def lose_node(cluster: Cluster, state: NodeState = NodeState.DOWN, **more: object) -> Incident:
    """A node fails, and four machines do not run because of it."""
    (node,) = find(Node, "ams-hv05")
    failed = [replace(role, state=RoleState.FAILED, status="failed", severity=4) for role in find(Role, *MACHINES)]
    change(cluster, replace(node, state=state), *failed)
    roles = tuple(AffectedRole(key, key.upper(), IncidentOutcome.FAILED, "ams-hv05", NOON) for key in MACHINES)
    return add(cluster, "node-down", "ams-hv05", say("incident-node-down"), roles=roles, **more)


def lose_path(cluster: Cluster, **more: object) -> None:
    """A node loses its path to all volumes."""
    change(cluster, *(replace(disk, state=DiskState.REDIRECTED) for disk in find(Disk, *VOLUMES)))
    for volume in VOLUMES:
        add(cluster, "volume-redirected", volume, say("incident-volume-redirected", nodes="ams-hv01"), **more)


def test_machines_that_failed_with_their_node_are_one_line(cluster: Cluster) -> None:
    lose_node(cluster)
    (issue,) = issues(cluster)
    assert issue.title == "AMS-HV05 is down"
    assert issue.text.endswith("4 roles are affected.")
    assert summarize(cluster).issue_count == 1


def test_machines_that_still_do_not_run_after_the_return_of_their_node_are_one_line(cluster: Cluster) -> None:
    incident = lose_node(cluster, NodeState.UP)
    (issue,) = issues(cluster)
    assert issue.cause.number == incident.pk
    assert issue.text.endswith("4 roles are affected.")


def test_a_lost_path_is_one_line_with_the_node_that_lost_it(cluster: Cluster, alice: Client) -> None:
    lose_path(cluster)
    (issue,) = issues(cluster)
    assert (issue.title, issue.href) == ("AMS-HV01: no direct path to 4 volumes", "/clusters/ams/nodes/ams-hv01")
    assert issue.text == "CSV-01, CSV-02, CSV-03, CSV-04."
    assert "no direct path to 4 volumes" in alice.get("/").content.decode()


def test_a_lost_path_colours_a_node_with_an_acknowledged_incident(cluster: Cluster) -> None:
    (node,) = find(Node, "ams-hv01")
    redirected = [replace(disk, state=DiskState.REDIRECTED) for disk in find(Disk, *VOLUMES)]
    change(cluster, replace(node, state=NodeState.ISOLATED), *redirected)
    isolated = add(cluster, "node-isolated", "ams-hv01", say("incident-node-isolated"), acknowledged=True)
    Incident.objects.filter(pk=isolated.pk).update(acknowledged_by_name="alice")
    assert summarize(cluster).seen_nodes == {"ams-hv01"}
    for volume in VOLUMES:
        add(cluster, "volume-redirected", volume, say("incident-volume-redirected", nodes="ams-hv01"))
    assert sorted(issue.seen_by for issue in issues(cluster)) == ["", "alice"]
    assert not summarize(cluster).seen_nodes


def test_a_lost_path_is_one_notification(cluster: Cluster) -> None:
    lose_path(cluster)
    (notice,) = notices(cluster).found
    assert notice.title == "AMS-HV01: no direct path to 4 volumes"
    assert notice.text == "CSV-01, CSV-02, CSV-03, CSV-04"


@pytest.mark.slow
def test_an_acknowledged_failure_no_longer_colours_the_pages(cluster: Cluster, bob: Client) -> None:
    incident = lose_node(cluster)
    assert summarize(cluster).page_mark.tone == "crit"
    Incident.objects.filter(pk=incident.pk).update(acknowledged_by_name="alice", acknowledged_at=NOON)
    summary = summarize(cluster)
    assert (summary.page_mark.tone, summary.page_mark.word) == ("calm", summary.mark.word)
    assert {summary.node_mark(node).tone for node in summary.nodes if node.id == "ams-hv05"} == {"calm"}
    badges = {item.badge.tone for item in cluster_item(cluster).children if item.badge}
    assert badges <= {"calm", "work"}
    assert "Acknowledged by alice" in bob.get("/").content.decode()


@pytest.mark.parametrize("address", ["acknowledge/", "{}/acknowledge/"])
def test_one_click_clears_all_notifications_of_a_cause(cluster: Cluster, alice: Client, address: str) -> None:
    lose_path(cluster)
    first = Incident.objects.order_by("pk")[0].pk
    path = f"/clusters/ams/incidents/{address.format(first)}"
    assert alice.post(path, headers={"HX-Request": "true"}).status_code == 204
    assert notices(cluster).found == ()
    assert set(Incident.objects.values_list("acknowledged_by_name", "ended_at")) == {("alice", None)}


def test_readers_cannot_clear_notifications(cluster: Cluster, bob: Client) -> None:
    lose_path(cluster)
    assert bob.post("/clusters/ams/incidents/acknowledge/").status_code == 403
    assert len(notices(cluster).found) == 1


@pytest.mark.slow_variants
@pytest.mark.parametrize("page", ["/incidents/", "/handover/"])
def test_a_lost_path_is_one_incident(cluster: Cluster, bob: Client, page: str) -> None:
    lose_path(cluster)
    shown = bob.get(page).text.partition('id="main"')[2]
    assert "AMS-HV01: no direct path to 4 volumes" in shown
    assert "is in redirected access" not in shown


def test_the_bell_names_the_roles_that_are_down(cluster: Cluster) -> None:
    lose_node(cluster)
    assert "CA-01, DC-01, DC-02 and 1 more are down." in notices(cluster).found[0].text


def test_the_strip_names_the_cause_of_its_level_also_after_an_acknowledgement(cluster: Cluster) -> None:
    failed, redirected = find(Disk, "csv-01", "csv-02")
    change(cluster, replace(failed, state=DiskState.FAILED), replace(redirected, state=DiskState.REDIRECTED))
    add(cluster, "volume-failed", "csv-01", say("incident-volume-failed"), acknowledged=True)
    Incident.objects.update(acknowledged_by_name="alice")
    strip = present_strip(cluster)
    assert (strip.mark.word, strip.headline) == ("Critical", "The volume CSV-01 has failed")


@pytest.mark.slow
def test_a_lost_path_is_one_mark_in_the_time_bar(cluster: Cluster) -> None:
    lose_path(cluster)
    Incident.objects.filter(key=VOLUMES[0]).update(began_at=NOON + timedelta(seconds=2))  # it moved to another node
    assert issues(cluster)[0].since == notices(cluster).found[0].at == NOON
    found = episodes.incidents(cluster, window_around(LENGTHS[0], NOON, NOON), NOON)
    assert [(episode.name, episode.began) for episode in found] == [("AMS-HV01: no direct path to 4 volumes", NOON)]


def test_a_cause_that_is_gone_does_not_read_as_present(cluster: Cluster, bob: Client) -> None:
    row = add(cluster, "node-down", "ams-hv05", say("node-without-heartbeats"), cause_ended_at=NOON, ended_at=NOON)
    for page in ("/incidents/", f"/clusters/ams/incidents/{row.pk}/"):
        assert "At the time: The other nodes receive no heartbeats" in bob.get(page).text
