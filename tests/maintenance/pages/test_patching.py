"""The pages of patching runs, and the operations that a run requests."""

import re
from dataclasses import replace
from datetime import timedelta
from urllib.parse import quote
from zoneinfo import ZoneInfo

import pytest
from django.contrib.auth.models import User
from django.test import Client
from django.urls import reverse
from django.utils import timezone

from clustermgr.maintenance.domain.patching.run import NodeWork
from clustermgr.maintenance.domain.patching.stages import PatchingStage
from clustermgr.maintenance.models import PatchingRun
from clustermgr.maintenance.services import patching as runs
from clustermgr.maintenance.services.patching import run_of
from clusters.domain import codec
from clusters.domain.items import Limits
from clusters.domain.limits import ANY
from clusters.domain.messages import say
from clusters.ledger import ledger, snapshots
from clusters.models import Cluster, Operation, Transition
from tests.support import sample_cluster
from tests.support.responses import text

PLAN = "/clusters/ams/patching/"


@pytest.fixture
def nodes(cluster: Cluster) -> list[str]:
    return list(cluster.nodes.filter(gone=False).order_by("name").values_list("key", flat=True))


def start(client: Client, nodes: list[str], **answers: str) -> PatchingRun:
    answer = client.post(PLAN, {"node": nodes, "fails_back": "on", **answers})
    row = PatchingRun.objects.get(ended_at=None)
    assert answer.url == reverse("patching-run", args=["ams", row.pk])  # type: ignore[attr-defined]
    return row


def test_drain_opens_the_plan_for_several_nodes(alice: Client, nodes: list[str]) -> None:
    query = "&".join(f"key={quote(node)}" for node in nodes)
    menu = alice.get(f"/clusters/ams/menu/?kind=node&{query}").content.decode()
    assert f"{PLAN}?kind=node" in menu
    page = alice.get(f"{PLAN}?kind=node&key={quote(nodes[0])}").content.decode()
    assert page.count(" checked>") >= 1
    assert f'value="{nodes[0]}" checked' in page
    assert f'value="{nodes[1]}" checked' not in page
    answer = alice.get(PLAN, headers={"HX-Request": "true", "HX-Target": "dialog"})
    assert answer["HX-Redirect"] == PLAN


def test_a_run_requests_the_drain_of_its_first_node_once(alice: Client, nodes: list[str]) -> None:
    row = start(alice, list(reversed(nodes)), reason="December updates")
    for _ in range(3):
        runs.step(row)
    operation = Operation.objects.get()
    assert (operation.action, operation.subject, operation.reason) == ("pause-node", nodes[-1], "December updates")
    page = alice.get(f"{PLAN}{row.pk}/").content.decode()
    assert "December updates" in page
    assert "Draining" in page


def test_only_one_run_of_a_cluster_is_open(alice: Client, nodes: list[str]) -> None:
    start(alice, nodes)
    refused = alice.post(PLAN, {"node": nodes})
    assert refused.status_code == 409
    assert "Another patching run" in refused.content.decode()
    assert "Select at least one node." in alice.post(PLAN, {"node": ["gone"]}).content.decode()


def test_a_decision_is_stored_with_its_user_and_a_stopped_run_ends(alice: Client, nodes: list[str]) -> None:
    row = start(alice, nodes, delay="4")
    now = snapshots.cluster_time(snapshots.current(row.cluster_id), timezone.now())
    assert timedelta(hours=3, minutes=59) < run_of(row).begins_at - now <= timedelta(hours=4)
    address = reverse("patching-decide", args=["ams", row.pk])
    assert alice.post(f"{address}?decision=stop&node=").status_code == 204
    row.refresh_from_db()
    assert [(decision.decision, decision.by) for decision in run_of(row).decisions] == [("stop", "alice")]
    runs.step(row)
    row.refresh_from_db()
    assert row.ended_at
    assert not Operation.objects.exists()
    assert "Still to do" in alice.get(f"{PLAN}{row.pk}/").content.decode()
    assert alice.post(f"{address}?decision=stop&node=").status_code == 404


def test_a_run_begins_at_a_chosen_time_of_the_cluster(alice: Client, cluster: Cluster, nodes: list[str]) -> None:
    Cluster.objects.update(time_zone="Europe/Amsterdam")
    now = snapshots.cluster_time(snapshots.current(cluster.pk), timezone.now())
    chosen = (now + timedelta(days=2)).astimezone(ZoneInfo("Europe/Amsterdam"))
    row = start(alice, nodes, delay="time", begins_at=f"{chosen:%Y-%m-%dT%H:%M}")
    assert run_of(row).begins_at == chosen.replace(second=0, microsecond=0)
    row.delete()
    for entered, reason in (
        ("", "Enter the date"),
        ("tomorrow", "Enter the date"),
        ("2001-01-01T22:00", "later start"),
    ):
        answer = alice.post(PLAN, {"node": nodes, "delay": "time", "begins_at": entered})
        assert reason in answer.content.decode()
    assert not PatchingRun.objects.exists()


def test_readers_see_a_run_and_change_nothing(alice: Client, bob: Client, nodes: list[str]) -> None:
    row = start(alice, nodes)
    assert bob.get(f"{PLAN}{row.pk}/").status_code == 200
    assert bob.post(f"{reverse('patching-decide', args=['ams', row.pk])}?decision=stop").status_code == 403
    row.delete()
    assert bob.post(PLAN, {"node": nodes}).status_code == 403
    assert not PatchingRun.objects.exists()


def test_another_operator_can_continue_the_run_of_a_deleted_user(alice: Client, nodes: list[str]) -> None:
    row = start(alice, nodes)
    PatchingRun.objects.update(requested_by=None)
    runs.step(PatchingRun.objects.get())
    page = alice.get(f"{PLAN}{row.pk}/").content.decode()
    assert "because alice may no longer operate this cluster" in page
    alice.post(f"{reverse('patching-decide', args=['ams', row.pk])}?decision=resume")
    runs.step(PatchingRun.objects.get())
    assert Operation.objects.get().requested_by_name == "alice"


def test_a_run_of_another_version_ends_and_says_so(alice: Client, nodes: list[str]) -> None:
    row = start(alice, nodes)
    PatchingRun.objects.update(run={"$": "clusters.Run", "nodes": [{"stage": "new"}]})
    assert "Another version of the console" in alice.get(f"{PLAN}{row.pk}/").content.decode()
    runs.step(PatchingRun.objects.get())
    ended = PatchingRun.objects.get()
    assert ended.ended_at
    assert ended.run["nodes"] == [{"stage": "new"}]
    assert "Finished" not in alice.get(f"{PLAN}{row.pk}/").content.decode().split("<table")[0]
    start(alice, nodes)


def test_open_pages_are_notified_when_a_run_ends(alice: Client, nodes: list[str]) -> None:
    row = start(alice, nodes, delay="4")
    before = snapshots.current(row.cluster_id).seq
    alice.post(f"{reverse('patching-decide', args=['ams', row.pk])}?decision=stop")
    row.refresh_from_db()
    assert row.ended_at
    assert row.seq > before


def test_the_settings_stay_after_an_error(alice: Client, nodes: list[str]) -> None:
    entered = {"how": "restart", "at_once": "2", "unattended": "on", "return_minutes": "30", "delay": "8"}
    page = alice.post(PLAN, {**entered, "reason": "December"}).content.decode()
    chosen = re.findall(r'(?:name="(?:how|at_once)" value|name|value)="(\w+)" (?:checked|selected)', page)
    assert chosen[chosen.index("restart") :][:4] == ["restart", "2", "30", "unattended"]
    assert chosen[-1] == "8"
    assert 'value="December"' in page


def test_the_report_names_a_failed_node_that_is_still_paused(alice: Client, nodes: list[str]) -> None:
    row = start(alice, nodes)
    run = run_of(row)
    failed = replace(
        run.nodes[0].at(PatchingStage.FAILED, run.begins_at), message=say("patching-node-not-returned", node=nodes[0])
    )
    changed = codec.encode(replace(run.with_node(failed), stopping=True))
    PatchingRun.objects.update(run=changed, ended_at=timezone.now())
    assert "is still paused" not in alice.get(f"{PLAN}{row.pk}/").content.decode()
    row.cluster.nodes.filter(key=nodes[0]).update(paused=True)
    snapshots._snapshots.clear()
    assert "is still paused" in alice.get(f"{PLAN}{row.pk}/").content.decode()


def test_the_page_says_why_no_node_begins(alice: Client, nodes: list[str]) -> None:
    row = start(alice, nodes[:1])
    row.cluster.nodes.filter(key=nodes[0]).update(state="down")
    snapshots._snapshots.clear()
    runs.step(row)
    assert "No node can be drained now." in alice.get(f"{PLAN}{row.pk}/").content.decode()


def test_a_run_requests_the_patch_command_for_a_drained_node(alice: Client, nodes: list[str]) -> None:
    row = start(alice, nodes[:1], how="command", reason="December updates")
    row.cluster.nodes.filter(key=nodes[0]).update(state="paused", paused=True, drain="drained")
    snapshots._snapshots.clear()
    for _ in range(3):
        runs.step(row)
    operation = Operation.objects.get()
    assert (operation.action, operation.subject, operation.reason) == ("patch-node", nodes[0], "December updates")
    assert "Installing updates" in alice.get(f"{PLAN}{row.pk}/").content.decode()
    assert "Run patch command" in alice.get("/clusters/ams/operations/").content.decode()


def test_the_output_of_a_failed_command_is_shown_as_text(alice: Client, nodes: list[str]) -> None:
    row = start(alice, nodes[:1], how="command")
    run = run_of(row)
    why = say("patch-command-failed", node=nodes[0], exit=100, output="<script>alert(1)</script>, 100%s")
    failed = replace(run.nodes[0].at(PatchingStage.PATCHING, run.begins_at), needs_person=True, message=why)
    PatchingRun.objects.update(run=codec.encode(run.with_node(failed)))
    page = alice.get(f"{PLAN}{row.pk}/").content.decode()
    assert "exit code 100" in page
    assert "&lt;script&gt;alert(1)&lt;/script&gt;, 100%s" in page
    assert re.findall(r"decision=([a-z-]+)&amp;node=\w", page) == ["retry", "confirm", "go-on"]


def test_the_plan_says_where_the_patch_command_is_set(alice: Client, cluster: Cluster, nodes: list[str]) -> None:
    assert re.search(r'value="command">', alice.get(PLAN).content.decode())
    refuses = (("patch-node", say("patch-command-not-set")),)
    sample_cluster.store(cluster, instead=(Limits(ANY, refuses=refuses),))
    page = alice.get(PLAN).content.decode()
    assert re.search(r'value="command" disabled>', page)
    assert "A superuser can set one on the Connection page." in page
    assert "/connection/#patch-command" not in page
    refused = alice.post(PLAN, {"node": nodes, "how": "command"})
    assert refused.status_code == 409
    assert re.search(r'value="wait" selected>', refused.content.decode())
    assert not PatchingRun.objects.exists()
    User.objects.filter(username="alice").update(is_superuser=True)
    assert "/connection/#patch-command" in alice.get(PLAN).content.decode()


def ended_run(client: Client, nodes: list[str]) -> PatchingRun:
    """Return a run that has patched its first node in 20 minutes, while the second one did not come back."""
    row = start(client, nodes[:2], reason="December updates")
    run, began = run_of(row), timezone.now() - timedelta(hours=1)
    stages = PatchingStage.DRAINING, PatchingStage.RESTARTING, PatchingStage.RETURNING, PatchingStage.DONE
    patched, failed = run.nodes
    for minutes, stage in zip((0, 10, 15, 20), stages, strict=True):
        patched = patched.at(stage, began + timedelta(minutes=minutes))
    for minutes, stage in ((20, PatchingStage.DRAINING), (25, PatchingStage.RESTARTING), (40, PatchingStage.FAILED)):
        failed = failed.at(stage, began + timedelta(minutes=minutes))
    failed = replace(failed, message=say("patching-node-not-returned", node=failed.node))
    row.run, row.ended_at = codec.encode(replace(run, nodes=(patched, failed))), timezone.now()
    row.save()
    return row


def test_an_ended_run_is_a_report_with_its_figures(alice: Client, nodes: list[str]) -> None:
    row = ended_run(alice, nodes)
    first = run_of(row).nodes[0]
    moves = {(nodes[0], nodes[2]): first.reached[0].at, (nodes[2], nodes[0]): first.reached[2].at}
    moves |= {(nodes[2], nodes[3]): first.reached[0].at}  # another node
    for before, after in moves:
        at = moves[before, after] + timedelta(minutes=1)
        facts = {"cause": "drain", "seq": 1, "recorded_at": at}
        Transition.objects.create(
            cluster=row.cluster, at=at, kind="role", key="web", what="owner", before=before, after=after, **facts
        )
    page = alice.get(f"{PLAN}{row.pk}/").content.decode()
    figures = re.findall(r"<b>([^<]+)</b>\s*<span>([^<]+)</span>", page)
    assert figures == [("40 min", "duration"), ("1", "node patched"), ("1", "node failed"), ("2", "moves of roles")]
    assert "1 of 2 nodes are patched." in page
    assert "needs attention" in page
    sheet = text(alice.get(reverse("patching-sheet", args=["ams", row.pk]))).removeprefix("\ufeff").splitlines()
    assert sheet[0] == "Node,State,Drain,Restart,Roles return,Finished,Information,Updates"
    assert [line.split(",")[1] for line in sheet[1:]] == ["Patched", "Failed"]
    assert "not back in service in time" in sheet[2]


def test_the_plan_says_when_a_node_was_patched_and_how_long_it_took(alice: Client, nodes: list[str]) -> None:
    assert "last patched" not in alice.get(PLAN).content.decode()
    ended_run(alice, nodes)
    page = alice.get(PLAN).content.decode()
    assert "A node usually takes 20 min." in page
    assert page.count("last patched") == 1


def test_a_run_says_how_long_the_other_nodes_will_take(alice: Client, nodes: list[str]) -> None:
    row = ended_run(alice, nodes)
    run = run_of(row)
    patched, waiting = run.nodes[0], tuple(NodeWork(node) for node in nodes[2:4])
    draining = NodeWork(nodes[1]).at(PatchingStage.DRAINING, patched.reached[-1].at)
    row.ended_at = None
    for second, is_known in ((draining, True), (NodeWork(nodes[1]), False)):
        row.run = codec.encode(replace(run, nodes=(patched, second, *waiting), at_once=2))
        row.save()
        page = alice.get(f"{PLAN}{row.pk}/").content.decode()
        assert ("About 40 min left." in page) is is_known
        assert ("left." in page) is is_known


@pytest.mark.slow
def test_every_page_of_the_cluster_links_to_the_open_run(alice: Client, nodes: list[str]) -> None:
    pages = ("/", "/clusters/ams/roles/", "/clusters/ams/plan/pause-drain?kind=node&key=ams-hv06")
    assert not [page for page in pages if "Patching 0/" in alice.get(page).content.decode()]
    row = start(alice, nodes[:2])
    address = reverse("patching-run", args=["ams", row.pk])
    for page in pages:
        html = alice.get(page).content.decode()
        assert f'href="{address}"' in html
        assert "Patching 0/2" in html
        assert "waiting for you" not in html
    run = run_of(row)
    drained = run.nodes[0].at(PatchingStage.DRAINED, timezone.now())
    row.run, row.seq = codec.encode(run.with_node(drained)), ledger.next_seq(row.cluster_id)
    row.save()
    assert "Patching 0/2: waiting for you" in alice.get("/").content.decode()


def test_a_paused_run_does_not_say_when_it_begins(alice: Client, nodes: list[str]) -> None:
    row = start(alice, nodes[:2], delay="4")
    address = f"{PLAN}{row.pk}/"
    assert "The first node begins at" in alice.get(address).content.decode()
    alice.post(f"{reverse('patching-decide', args=['ams', row.pk])}?decision=pause")
    page = alice.get(address).content.decode()
    assert "The first node begins at" not in page
    assert "Patching 0/2: paused" in page


def test_menus_of_the_cluster_and_of_nodes_open_the_plan(alice: Client, nodes: list[str]) -> None:
    assert f'hx-get="{PLAN}"' in alice.get("/clusters/ams/nodes/?view=list").content.decode()
    menu = alice.get(f"/clusters/ams/menu/node/{nodes[0]}").content.decode()
    assert f"{PLAN}?kind=node&amp;key={nodes[0]}" in menu
