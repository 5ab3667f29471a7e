"""What users see and can do after they have stopped a patching run, and what its report says about restarts."""

import re
from dataclasses import replace
from datetime import timedelta

import pytest
from django.test import Client
from django.urls import reverse
from django.utils import timezone

from clustermgr.maintenance.domain.patching.run import NodeWork, Reached, Run
from clustermgr.maintenance.domain.patching.stages import PatchingStage
from clustermgr.maintenance.models import PatchingRun
from clustermgr.maintenance.services import patching as runs
from clustermgr.maintenance.services.patching import run_of
from clusters.domain import codec
from clusters.domain.values.traits import Trait
from clusters.ledger import snapshots
from clusters.models import Cluster, Ledger, Operation, Source
from tests.maintenance.pages.test_patching import PLAN, nodes, start
from tests.support import sample_cluster
from tests.support.responses import text

__all__ = ["nodes"]


def at_stage(row: PatchingRun, stage: PatchingStage, **changes: object) -> Run:
    """Store the run with its first node at this stage."""
    run = run_of(row)
    work = replace(run.nodes[0].at(PatchingStage.DRAINING, run.begins_at).at(stage, run.begins_at), **changes)
    PatchingRun.objects.filter(pk=row.pk).update(run=codec.encode(run.with_node(work)))
    return run.with_node(work)


def page_of(client: Client, row: PatchingRun) -> str:
    return client.get(f"{PLAN}{row.pk}/").content.decode()


def decide(client: Client, row: PatchingRun, decision: str, node: str = "") -> None:
    address = f"{reverse('patching-decide', args=['ams', row.pk])}?decision={decision}&node={node}"
    assert f'hx-post="{address.replace("&", "&amp;")}"' in page_of(client, row)
    assert client.post(address).status_code == 204


def test_a_run_that_waits_for_a_person_says_at_once_that_it_stops(alice: Client, nodes: list[str]) -> None:
    row = start(alice, nodes[:2])
    at_stage(row, PatchingStage.DRAINED)
    name = row.cluster.nodes.get(key=nodes[0]).name
    assert f"Install the updates on {name}" in page_of(alice, row)
    decide(alice, row, "stop")
    page = page_of(alice, row)
    assert f"Stopping after {name}." in page
    assert "Install the updates" not in page
    assert "Waiting for you" not in page.split("<table")[0]
    assert "Return this node now" in page
    assert "Patching 0/2: stopping" in alice.get("/").content.decode()
    decide(alice, row, "skip", nodes[0])
    assert run_of(PatchingRun.objects.get()).nodes[0].stage is PatchingStage.RETURNING


@pytest.mark.thorough_variants
@pytest.mark.parametrize(
    "stage",
    [
        PatchingStage.DRAINING,
        PatchingStage.DRAINED,
        PatchingStage.PATCHING,
        PatchingStage.RESTARTING,
        PatchingStage.RETURNING,
    ],
)
def test_a_new_run_is_possible_whatever_the_stopped_one_waits_for(
    stage: PatchingStage, alice: Client, nodes: list[str]
) -> None:
    row = start(alice, nodes[:2])
    at_stage(row, stage, needs_person=stage is not PatchingStage.DRAINED)
    decide(alice, row, "stop")
    decide(alice, row, "end")
    row.refresh_from_db()
    assert row.ended_at
    assert "The run was ended while" in page_of(alice, row)
    start(alice, nodes)


def test_another_operator_can_stop_the_run_of_a_deleted_user(alice: Client, nodes: list[str]) -> None:
    row = start(alice, nodes[:1])
    at_stage(row, PatchingStage.RETURNING)
    row.cluster.nodes.filter(key=nodes[0]).update(state="paused", paused=True, drain="drained")
    snapshots._snapshots.clear()
    PatchingRun.objects.update(requested_by=None)
    runs.step(PatchingRun.objects.get())
    decide(alice, row, "stop")
    runs.step(PatchingRun.objects.get())
    assert Operation.objects.get().action == "resume-node"


@pytest.mark.parametrize(("how", "words"), [("wait", "Confirmed by alice, no restart seen"), ("command", "No restart")])
def test_the_report_says_that_no_restart_was_seen(how: str, words: str, alice: Client, nodes: list[str]) -> None:
    row = start(alice, nodes[:1], how=how)
    if how == "wait":
        at_stage(row, PatchingStage.DRAINED)
        decide(alice, row, "confirm", nodes[0])
    run, began = run_of(PatchingRun.objects.get()), timezone.now() - timedelta(hours=1)
    stages = PatchingStage.DRAINING, PatchingStage.RESTARTING, PatchingStage.RETURNING, PatchingStage.DONE
    reached = tuple(Reached(stage, began + timedelta(minutes=number)) for number, stage in enumerate(stages))
    work = replace(run.nodes[0], stage=PatchingStage.DONE, reached=reached)
    for seen in (False, True):
        done = codec.encode(run.with_node(replace(work, has_left=seen)))
        PatchingRun.objects.update(run=done, ended_at=timezone.now())
        assert (words in page_of(alice, row)) is not seen
        sheet = text(alice.get(reverse("patching-sheet", args=["ams", row.pk]))).splitlines()[1].split(",", 6)
        assert sheet[1] == "Patched"
        assert bool(sheet[3]) is seen
        assert (words in sheet[6]) is not seen


def test_a_version_that_cannot_drain_refuses_the_run_with_the_reason(
    alice: Client, cluster: Cluster, nodes: list[str]
) -> None:
    info = replace(snapshots.current(cluster.pk).state.cluster, profile="2008R2", traits=(Trait.SIMULATED,))
    sample_cluster.store(cluster, instead=(info,))
    page = alice.get(PLAN).content.decode()
    assert "Windows Server 2008 R2 cannot drain nodes." in page
    assert not re.search(r'name="node" value="[^"]+"\s+checked', page)
    refused = alice.post(PLAN, {"node": nodes})
    assert refused.status_code == 409
    assert "Move the roles away from a node and pause it" in refused.content.decode()
    assert not PatchingRun.objects.exists()


def test_times_of_a_run_do_not_include_the_time_for_which_the_console_was_stopped(
    alice: Client, cluster: Cluster, nodes: list[str]
) -> None:
    row = start(alice, nodes[:1])
    info = replace(snapshots.current(cluster.pk).state.cluster, speed=10.0, traits=(Trait.SIMULATED,))
    sample_cluster.store(cluster, instead=(info,))
    stopped = timezone.now() - timedelta(minutes=10)
    Ledger.objects.update(read_at=stopped)
    Source.objects.update(seen_at=stopped)
    snapshots._snapshots.clear()
    shown = snapshots.current(cluster.pk).at
    assert shown
    run = replace(run_of(row), nodes=(NodeWork(nodes[0]),), begins_at=shown)
    PatchingRun.objects.update(run=codec.encode(run))
    runs.step(PatchingRun.objects.get())
    (reached,) = run_of(PatchingRun.objects.get()).nodes[0].reached
    assert abs(reached.at - shown) < timedelta(minutes=1)
