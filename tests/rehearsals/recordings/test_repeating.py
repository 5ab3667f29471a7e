"""A rehearsal on a copy is repeated after its original has changed."""

import asyncio

import pytest
from django.utils import timezone

from clustermgr.rehearsals.models import Recording
from clustermgr.rehearsals.services.copies import create_copy
from clustermgr.rehearsals.worker import recordings
from clustermgr.server.backend_table import run_scenario
from clusters.domain import codec
from clusters.domain.commands import ClearFault, InjectFault, PauseNode, SetNode, SetResource, SetWitness, StopRole
from clusters.domain.faults import Fault, FaultType
from clusters.domain.messages import say
from clusters.ledger.database.threads import in_database_thread
from clusters.models import Grant, Source
from clusters.operations import services
from tests.rehearsals.copies.originals import user_of
from tests.rehearsals.recordings.conftest import Rig, work
from vms.domain.commands import DeleteMachine, LiveMigrate

pytestmark = pytest.mark.usefixtures("in_this_process")


def only_on(node: str, *machines: str) -> list[SetResource]:
    return [SetResource(f"{machine}.vm", (("possible_owners", node),)) for machine in machines]


def rehearse(lab: Rig, replace_names: bool = False) -> Recording:
    """Let the first node fail and return in a copy, and move the machine of the second. The copy is then removed."""
    copy = Rig(create_copy(lab.cluster, lab.user, "Copy", replace_names=replace_names), lab.user, lab.loop)
    first, second, third = (node.id for node in copy.state.nodes())
    moved = next(role.id for role in copy.state.roles_on(second) if role.type == "virtual-machine")
    copy.switch("on")
    copy.do(InjectFault(Fault(FaultType.POWER, first)))
    copy.do(ClearFault("power", first))
    copy.do(LiveMigrate(moved, third))
    row = copy.stop()
    copy.post(row, "save", name="The first node fails")
    services.remove_cluster(copy.cluster)
    return row


@pytest.mark.thorough_variants
@pytest.mark.slow
@pytest.mark.parametrize("replace_names", [False, True])
def test_a_repetition_lists_what_ends_differently_with_the_real_names(lab, replace_names):
    row = rehearse(lab, replace_names)
    assert not run_scenario(row.scenario).failures
    assert ("build" in row.scenario) is not replace_names
    assert "Every step would end in the same way." in lab.repeat(row)
    lab.do(*only_on("N1", "web", "db", "mail"), StopRole("build"))
    lab.do(DeleteMachine("build"))
    before = lab.state
    page = lab.repeat(row)
    assert "3 roles would no longer continue on another node." in page
    assert "db, mail, web" in page
    assert "<small>N1: " in page
    assert "1 object no longer exists. Its operations were skipped." in page
    assert lab.state == before
    assert "Worse" in lab.browser.get(lab.address("recordings")).content.decode()


@pytest.mark.thorough
def test_a_repetition_shows_an_improvement(lab):
    lab.do(*only_on("N1", "db"))
    row = rehearse(lab)
    lab.do(*only_on("N1,N2,N3", "db"))
    page = lab.repeat(row)
    assert "No step would end worse." in page
    assert "1 role would now be running afterwards." in page


@pytest.mark.thorough
def test_a_repetition_shows_a_loss_of_quorum_and_a_refused_step(lab):
    row = rehearse(lab)
    lab.do(SetWitness("none"))
    lab.do(SetNode("N2", (("assigned_vote", "0"),)), SetNode("N3", (("assigned_vote", "0"),)))
    lab.do(PauseNode("N3", False))
    page = lab.repeat(row)
    assert "The cluster would now lose quorum." in page
    assert "1 operation would now fail." in page


def test_a_guest_of_a_copy_neither_learns_the_original_nor_saves_into_it(lab):
    cluster = create_copy(lab.cluster, lab.user, "Course", replace_names=True)
    copy = Rig(cluster, user_of(cluster, "eve", Grant.Tier.OPERATOR), lab.loop)
    copy.switch("on")
    copy.do(InjectFault(Fault(FaultType.POWER, "NODE-01")))
    row = copy.stop()
    assert "A saved scenario is kept with Course," in copy.page(row)
    copy.post(row, "save", name="Exercise")
    assert Recording.objects.get().cluster == cluster
    assert "The same steps on Course" in copy.repeat(row)
    assert Recording.objects.get().repeated_at


@pytest.mark.thorough
def test_a_repetition_has_no_result_if_the_cluster_stops_responding_while_it_waits(lab):
    row = rehearse(lab)
    lab.repeat(row)
    lab.post(row, "repeat")
    Source.objects.update(failing_since=timezone.now(), error=codec.encode(say("cluster-disabled")))
    work()
    listed = lab.browser.get(lab.address("recordings")).context["recordings"]
    assert [(recording.mark.word, recording.repeated_at) for recording in listed] == [("No result", None)]


@pytest.mark.thorough
def test_deleting_a_recording_ends_its_calculation(lab, monkeypatch):
    async def delete_and_wait(*args, timeout_s):
        await in_database_thread(Recording.objects.all().delete)
        await asyncio.Event().wait()

    lab.post(rehearse(lab), "repeat")
    monkeypatch.setattr(recordings, "call_with_low_priority", delete_and_wait)
    monkeypatch.setattr(recordings, "RENEW_SECONDS", 0.05)
    assert work()
    assert not Recording.objects.exists()
