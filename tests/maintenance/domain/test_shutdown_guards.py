"""The next phase of a machine that the run has shut down on N2."""

from dataclasses import replace

import pytest

from clustermgr.maintenance.domain.patching import restarting
from clustermgr.maintenance.domain.patching.requests import shutdown_token
from clustermgr.maintenance.domain.patching.shutdown import UNSEEN
from clusters.domain.messages import NOTHING
from clusters.domain.states import NodeState, RoleState
from clusters.domain.values.traits import Trait
from tests.clusters.domain.verdicts.small_cluster import MACHINE, WEB, WINDOWS, cluster
from tests.maintenance.domain.one_step import (
    FAILED,
    SUCCEEDED,
    UP,
    WHY,
    run,
    shutdown,
    work,
)
from tests.maintenance.domain.test_patching import MINUTE, START

ON = replace(WEB, owner="N2")
OFF = replace(ON, state=RoleState.OFFLINE)
UNKNOWN = replace(ON, state=RoleState.UNKNOWN)
AWAY = replace(OFF, owner="N3")


def follow(before, state, result=None, stage="done", minutes=0, **options):
    started = run(work(stage, shutdowns=(before,)), **options)
    found = {shutdown_token(0, 0, before): result} if result else {}
    (after,) = restarting.follow_shutdowns(started, state, found, START + minutes * MINUTE).nodes
    return after.shutdowns[0].phase, after.stage


@pytest.mark.parametrize(("role", "result", "stage", "expected"), [
    (OFF, FAILED, "draining", ("off", "draining")),
    (UNKNOWN, SUCCEEDED, "draining", ("off", "draining")),
    (UNKNOWN, FAILED, "draining", ("not-stopped", "skipped")),
    (ON, SUCCEEDED, "draining", ("not-stopped", "skipped")),
    (ON, FAILED, "returning", ("not-stopped", "returning")),
    (ON, None, "returning", ("dropped", "returning")),
    (OFF, None, "draining", ("dropped", "draining")),  # somebody else has stopped it
])  # fmt: skip
def test_a_node_is_drained_only_after_its_machine_is_off(role, result, stage, expected):
    assert follow(shutdown("stopping"), cluster(role), result, stage) == expected


@pytest.mark.parametrize(("items", "options", "expected"), [
    ((OFF,), {}, "starting"),
    ((OFF,), {"is_held": True}, "off"),
    ((OFF, replace(UP, paused=True)), {}, "off"),
    ((OFF, replace(UP, state=NodeState.DOWN)), {}, "off"),
    ((AWAY,), {}, "moving-back"),
    ((AWAY, replace(WINDOWS, traits=(Trait.PLACES_CONTINUOUSLY,))), {}, "starting"),
    ((OFF, replace(MACHINE, uuid="another machine")), {}, "dropped"),
])  # fmt: skip
def test_the_same_machine_starts_when_its_node_is_in_service(items, options, expected):
    assert follow(shutdown("off"), cluster(*items), **options)[0] == expected


@pytest.mark.parametrize(("before", "result", "minutes", "expected"), [
    (shutdown("moving-back"), None, 9, "moving-back"),
    (shutdown("moving-back", problem=WHY), None, 1, "moving-back"),
    (shutdown("moving-back", problem=WHY), None, 9, "starting"),
    (shutdown("starting"), None, 9, "starting"),
    (shutdown("starting"), FAILED, 1, "starting"),
    (shutdown("starting"), FAILED, 9, "not-started"),
])  # fmt: skip
def test_a_step_is_given_up_only_after_its_time(before, result, minutes, expected):
    assert follow(before, cluster(OFF), result, minutes=minutes)[0] == expected


@pytest.mark.parametrize(("phase", "result", "minutes", "expected"), [
    ("stopping", None, 0, "dropped"), ("stopping", FAILED, 0, "not-stopped"), ("stopping", SUCCEEDED, 0, "off"),
    ("not-stopped", None, 1, "not-stopped"), ("not-stopped", None, 30, "off"), ("starting", FAILED, 0, "off"),
])  # fmt: skip
def test_a_role_that_is_missing_may_still_be_off(phase, result, minutes, expected):
    assert follow(shutdown(phase), cluster(without=[WEB]), result, minutes=minutes)[0] == expected


@pytest.mark.parametrize(("options", "fields", "problem", "count"), [
    ({}, {}, NOTHING, 0), ({"paused": True}, {}, NOTHING, 0), ({"paused": True, "message": WHY}, {}, NOTHING, 1),
    ({"is_held": True}, {}, NOTHING, 1), ({}, {"needs_person": True}, NOTHING, 1), ({}, {}, WHY, 1),
])  # fmt: skip
def test_a_machine_is_reported_as_left_off_when_only_a_person_can_help(options, fields, problem, count):
    waiting = run(work("restarting", shutdowns=(shutdown("off", problem=problem),), **fields), **options)
    assert len(list(restarting.left_off(waiting))) == count


@pytest.mark.parametrize(("stage", "stopping", "problem"), [
    ("failed", True, UNSEEN), ("failed", False, NOTHING), ("restarting", True, NOTHING),
])  # fmt: skip
def test_only_a_stopped_run_gives_up_a_machine_of_a_silent_cluster(stage, stopping, problem):
    silent = restarting.with_unreachable_machines(run(work(stage, shutdowns=(shutdown("off"),)), stopping=stopping))
    assert silent.nodes[0].shutdowns[0].problem == problem
