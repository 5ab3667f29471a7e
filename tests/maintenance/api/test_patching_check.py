"""A program that patches a node itself gets the checks of the console's own run."""

from dataclasses import replace
from datetime import timedelta

import pytest
from django.utils import timezone

from clustermgr.maintenance.domain.patching.run import NodeWork, Run
from clustermgr.maintenance.domain.patching.stages import PatchingStage
from clustermgr.maintenance.services import patching
from clusters.domain.commands import ShutDownNode
from clusters.domain.items import VolumeAccess
from clusters.domain.states import AccessState, RoleState
from clusters.domain.values.traits import Trait
from clusters.domain.values.updating import Updating
from clusters.ledger import clocks, notify, snapshots
from clusters.models import Source
from clusters.operations import services
from tests.support import sample_cluster

CHECK = "clusters/ams/patching-check/"
MINUTE = timedelta(minutes=1)


def change(cluster, **values):
    state = snapshots.current(cluster.pk).state
    sample_cluster.store(cluster, instead=(replace(state.cluster, **values),))
    Source.objects.update(seen_at=timezone.now())


def refusals(client, node="AMS-HV01"):
    answer = client.get(f"{CHECK}{node}").json()
    assert answer["is_ready"] == (not answer["refusals"])
    return [refusal["code"] for refusal in answer["refusals"]]


@pytest.mark.slow_variants
@pytest.mark.parametrize("spare_votes", [0, 3])
def test_each_node_gets_the_refusal_of_the_plan(reader, cluster, spare_votes):
    change(cluster, profile="", votes_present=4 + spare_votes)
    plan = reader.post("clusters/ams/patching", check="yes").json()["nodes"]
    assert [refusals(reader, node["id"]) for node in plan] == [
        [node["refusal"]["code"]] if node["refusal"] else [] for node in plan
    ]
    assert refusals(reader) == ([] if spare_votes else ["patching-costs-quorum"])


@pytest.mark.slow_variants
@pytest.mark.parametrize("by", ["operation", "run"])
def test_a_node_that_the_console_is_about_to_stop_counts_as_down(api, cluster, by):
    change(cluster, profile="", votes_present=5)
    now = timezone.now()
    row = patching.start(cluster, Run((NodeWork("ams-hv02"),), now), api.user, "", now)
    assert refusals(api) == []
    if by == "run":
        patching.RUNS.change(row, lambda run: run.with_node(run.nodes[0].at(PatchingStage.DRAINED, now)))
    else:
        services.request(cluster, ShutDownNode("ams-hv02", restart=True), api.user)
    assert (refusals(api), refusals(api, "ams-hv02")) == (["patching-costs-quorum"], [])
    stop = api.post("clusters/ams/actions/stop-node", {"objects": ["AMS-HV01"], "only_if_safe": True})
    assert stop.json()["code"] == "not-safe"


@pytest.mark.parametrize("is_paused", [True, False])
def test_a_program_waits_for_a_paused_volume_but_not_for_an_unread_one(reader, cluster, is_paused):
    change(cluster, profile="", votes_present=7)
    state = snapshots.current(cluster.pk).state
    accesses = [access for access in state.all(VolumeAccess) if access.disk == state.all(VolumeAccess)[0].disk]
    if is_paused:
        paused = [replace(access, state=AccessState.PAUSED, reason="") for access in accesses]
        sample_cluster.store(cluster, instead=(state.cluster, *paused))
    else:
        sample_cluster.store(cluster, instead=(state.cluster,), without=tuple(access.id for access in accesses))
    Source.objects.update(seen_at=timezone.now())
    assert refusals(reader) == ["volume-access-unknown"]
    assert reader.get(f"{CHECK}AMS-HV01").json()["ask_again"] == is_paused


def test_a_program_waits_for_a_role_that_is_stopping(reader, cluster):
    change(cluster, profile="", votes_present=7)
    state = snapshots.current(cluster.pk).state
    role = next(role for role in state.roles_on("ams-hv01") if role.state is RoleState.ONLINE)
    assert reader.get(f"{CHECK}AMS-HV01").json()["ask_again"] is False
    sample_cluster.store(cluster, instead=(state.cluster, replace(role, state=RoleState.PENDING, status="stopping")))
    Source.objects.update(seen_at=timezone.now())
    answer = reader.get(f"{CHECK}AMS-HV01").json()
    assert (answer["verdict"]["answer"], answer["is_ready"], answer["ask_again"]) == ("unknown", False, True)


def test_old_data_is_a_refusal(reader):
    Source.objects.update(seen_at=timezone.now() - 10 * MINUTE)
    assert refusals(reader) == ["patching-without-current-data"]
    assert reader.get(f"{CHECK}nobody").status_code == 404


@pytest.mark.slow_variants
@pytest.mark.parametrize(
    ("age", "is_running", "failing_for", "codes", "ask_again"),
    [
        (0, False, None, [], False),
        (5, False, None, ["patching-checks-updating"], True),
        (0, True, None, ["patching-during-updating"], False),
        (0, False, 1, ["patching-checks-updating-again"], True),
        (0, False, 5, ["patching-updating-unknown"], False),
    ],
)
def test_cluster_aware_updating_must_be_known_as_idle(
    reader, cluster, monkeypatch, age, is_running, failing_for, codes, ask_again
):
    asked = []
    monkeypatch.setattr(notify, "patching_opened", asked.append)
    change(cluster, traits=(Trait.WINDOWS,))
    now = clocks.present_time(cluster.pk, snapshots.current(cluster.pk), timezone.now())
    failing_since = failing_for and now - failing_for * MINUTE
    change(cluster, updating=Updating(now - age * MINUTE, is_running, failing_since=failing_since))
    assert refusals(reader) == codes
    assert reader.get(f"{CHECK}AMS-HV01").json()["ask_again"] == bool(asked) == ask_again
