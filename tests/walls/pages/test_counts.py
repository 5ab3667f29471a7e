"""The figures of a wall, for the failures of nodes in two clusters."""

from dataclasses import replace
from datetime import timedelta

import pytest

from clustermgr.walls.presenters.answer import present_answer
from clustermgr.walls.presenters.outages import last_outage
from clustermgr.walls.presenters.settings import WallSettings, settings_of
from clusters.domain.incidents.incident import AffectedRole, IncidentOutcome
from clusters.domain.messages import say
from clusters.domain.states import RoleState, RoleType
from clusters.models import Wall
from clusters.operations import services
from clusters.presenters.lists import causes, problems
from tests.support import sample_cluster, sample_incident


def role(name, **fields):
    return replace(sample_cluster.machine(name, "ams-hv02")[0], **fields)


FAILED = role("failed", state=RoleState.FAILED, status="failed", severity=4)
STARTING = role("starting", state=RoleState.PENDING, status="starting")
UNKNOWN = role("unknown", state=RoleState.UNKNOWN, status="unknown", severity=3)
OFF = role("off", state=RoleState.OFFLINE, status="off", persistent_online=False)
CORE = replace(FAILED, id="core", type=RoleType.CORE)
ROLES = (FAILED, STARTING, UNKNOWN, OFF, CORE, role("running"), role("warned", severity=2))


def stored(slug):
    made = services.add_cluster(slug, slug, "simulator")
    others = tuple(item.id for item in sample_cluster.items() if item.kind in ("role", "vm", "resource"))
    sample_cluster.store(made, instead=ROLES, without=others)
    return made


def fail(cluster, minutes_ago, **outcomes):
    since = sample_cluster.NOON - timedelta(minutes=minutes_ago - 1)
    roles = tuple(AffectedRole(name, name, IncidentOutcome[outcome], "", since) for name, outcome in outcomes.items())
    sample_incident.add(cluster, "node-down", "ams-hv03", say("incident-node-down"), minutes_ago, roles=roles)


pytestmark = pytest.mark.django_db


def test_a_cause_counts_only_the_workloads_that_it_still_keeps_down():
    cluster = stored("one")
    fail(cluster, 5, starting="STARTING", running="STARTING", core="FAILED", failed="RESTARTED", warned="RESTARTED")
    (cause,) = causes.open_causes(cluster)
    assert ([one.id for one in cause.down], cause.restarted, cause.running) == (["starting"], 2, 2)
    assert {one.id for one in problems.down_roles(cluster)} == {"starting", "failed"}


@pytest.mark.parametrize(("status", "running"), [("quick-migrating", 1), ("moving", 1), ("starting", 0)])
def test_a_planned_move_does_not_undo_the_recovery_of_a_role(status, running):
    cluster = services.add_cluster("one", "one", "simulator")
    sample_cluster.store(cluster, instead=(role("moved", state=RoleState.PENDING, status=status),))
    fail(cluster, 5, moved="RESTARTED")
    (cause,) = causes.open_causes(cluster)
    assert (cause.running, cause.affected) == (running, 1)


def test_old_data_makes_every_role_unknown_that_should_run():
    cluster = stored("one")
    assert [problems.count_unknown_roles(cluster, is_old) for is_old in (False, True)] == [1, 4]


def test_only_roles_that_should_run_count_as_restarting():
    assert causes.restarting([FAILED, STARTING, replace(STARTING, persistent_online=False)]) == 1


@pytest.mark.slow_variants
@pytest.mark.parametrize(("minutes_ago", "counts"), [(5, [1, 2, 1]), (60, [1])])
def test_the_chart_adds_the_outage_of_another_cluster_only_if_both_overlap(minutes_ago, counts):
    one, other = stored("one"), stored("other")
    fail(one, 10, failed="FAILED", unknown="UNKNOWN")
    fail(other, minutes_ago, running="RESTARTED")
    assert [count for _at, count in last_outage([one, other]).steps] == counts


def test_a_wall_without_clusters_is_not_calm():
    assert present_answer([], WallSettings("wall", "UTC", 1)).look == "unknown"


@pytest.mark.slow
def test_the_answer_adds_up_the_clusters():
    clusters = [stored("one"), stored("other")]
    fail(clusters[0], 5, failed="FAILED", starting="STARTING")
    answer = present_answer(clusters, WallSettings("wall", "UTC", 1))
    assert (answer.roles_down, answer.roles_unknown, "AMS-HV03" in answer.problem) == (3, 2, True)


@pytest.mark.slow
def test_a_wall_counts_its_own_disabled_clusters():
    shown = stored("one")
    own, _other = (services.add_cluster(slug, slug, "simulator", enabled=False) for slug in ("two", "three"))
    wall = Wall.objects.create(name="Wall", slug="wall", all_clusters=True)
    assert "2 clusters are disabled." in present_answer([shown], settings_of(wall).content).why
    wall.all_clusters = False
    wall.clusters.add(own)
    assert present_answer([], settings_of(wall).content).why == "1 cluster is disabled."
