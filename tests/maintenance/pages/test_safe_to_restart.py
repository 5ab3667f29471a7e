"""The mark of a drained node in a patching run is the verdict on its restart."""

from dataclasses import replace

from django.contrib.auth.models import User
from django.utils import timezone

from clustermgr.maintenance.domain.patching.run import NodeWork, Run
from clustermgr.maintenance.domain.patching.stages import PatchingStage
from clustermgr.maintenance.presenters.patching.questions import Buttons, present_question
from clusters.domain.commands import StopNode
from clusters.domain.items import Resource
from clusters.domain.requests.out_of_service import restart_refusal
from clusters.domain.states import NodeState
from clusters.models import Cluster, Source
from clusters.operations import services
from clusters.presenters.current_state import clear_caches
from tests.clusters.api.acting.test_only_if_safe import three_votes
from tests.clusters.domain.verdicts.small_cluster import WEB, node
from tests.rehearsals.pages.test_rehearsals import observe

DRAINED = node("N2", paused=True, state=NodeState.PAUSED)


def mark(cluster):
    clear_caches()
    work = NodeWork("N2", stage=PatchingStage.DRAINED)
    return present_question(
        Cluster.objects.get(pk=cluster.pk), Run((work,), begins_at=timezone.now()), work, Buttons("", {})
    ).mark.word


def test_another_node_that_is_about_to_stop_counts(alice, cluster):
    observe(cluster, three_votes(DRAINED))
    assert mark(cluster) == "Safe to restart"
    services.request(cluster, StopNode("N3"), User.objects.get(username="alice"))
    assert mark(cluster) == "Do not restart yet"


def test_old_data_is_unknown(cluster):
    observe(cluster, three_votes(DRAINED))
    Source.objects.update(failing_since=timezone.now())
    assert mark(cluster) == "Unknown"


def test_a_role_that_runs_only_there_keeps_person_and_run_from_the_restart(cluster):
    state = three_votes(DRAINED, replace(WEB, owner="N2"), Resource("vm", "vm", "web", possible_owners=("N2",)))
    observe(cluster, state)
    assert mark(cluster) == "Do not restart yet"
    assert restart_refusal(state, "N2").code == "patching-roles-without-target"
