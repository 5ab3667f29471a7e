"""Shuts drawn clusters down and starts them: the lines of the two dialogs say what the simulator does."""

from random import Random

import pytest

from clustermgr.backends.simulator.engine import checkpoint
from clusters.domain.actions.registry import ACTIONS
from clusters.domain.commands import CLUSTER, StartCluster, StopCluster
from clusters.domain.impacts.of_cluster import impact_of_stops, workloads
from clusters.domain.requests.confirmed import beyond_shown_stops
from clusters.domain.states import RoleState
from clusters.presenters.confirmation.role_groups import Way, groups_of_shutdown, groups_of_start
from tests.clusters.confirmation.test_every_action import forecast_of
from tests.impacts import witness
from tests.impacts.drawing import carry_out, drawn_cluster
from tests.impacts.test_every_action import SEEDS, change_meanwhile

GRADES = {
    Way.NOT_RUNNING: 0,
    Way.SAVE: witness.PAUSED,
    Way.STOP: witness.SHUT_DOWN,
    Way.SHUT_DOWN: witness.SHUT_DOWN,
    Way.FORCED: witness.FORCED,
    Way.TURN_OFF: witness.POWER_CUT,
}


def running_cluster(seed):
    engine = checkpoint.fork(drawn_cluster(seed))
    if not engine.state().cluster.has_quorum:
        carry_out(engine, [StartCluster()])
    return engine


def shut_down(engine):
    """Return the grade with which each role has really stopped."""
    roles = workloads(engine.state())
    with witness.witnessed(engine) as harms:
        carry_out(engine, [StopCluster()])
    # The witness misses the end of a guest that was frozen without its storage, if its role is to start again.
    frozen = {role.id: witness.POWER_CUT for role in roles if role.status == "paused-critical"}
    return {role.id: harms.get((role.id, "down"), 0) for role in roles} | frozen


def shown_grades(table):
    return {role.id: GRADES[group.way] for group in table.groups for role in group.roles}


@pytest.mark.parametrize("seed", SEEDS)
def test_each_role_stops_and_starts_as_its_line_says(seed):
    engine = running_cluster(seed)
    table = groups_of_shutdown(engine.state(), forecast_of(engine, [StopCluster()]).terminated)
    assert shut_down(engine) == shown_grades(table)
    returning = {role.id for group in table.groups if "off" not in group.remark for role in group.roles}
    starting = {role.id for role in groups_of_start(engine.state()).roles(Way.START)}
    assert starting == returning
    carry_out(engine, [StartCluster()])
    started = {role.id for role in workloads(engine.state()) if role.state is not RoleState.OFFLINE}
    assert started == starting


@pytest.mark.parametrize("seed", SEEDS)
def test_the_dialog_asks_again_exactly_if_a_role_stops_more_harshly_than_shown(seed):
    engine, chance = running_cluster(seed), Random(seed)
    first = engine.state()
    shown = shown_grades(groups_of_shutdown(first, ()))
    for _change in range(3):
        change_meanwhile(engine, ACTIONS["stop-cluster"], [CLUSTER], chance)
    if not engine.state().cluster.has_quorum:
        carry_out(engine, [StartCluster()])
    objection = beyond_shown_stops(impact_of_stops(first), engine.state())
    gentlest = {role.id: witness.SHUT_DOWN if role.type != "virtual-machine" else 1 for role in workloads(first)}
    harsher = [role for role, grade in shut_down(engine).items() if grade > max(shown[role], gentlest[role])]
    assert bool(objection) == bool(harsher), (objection, harsher)
