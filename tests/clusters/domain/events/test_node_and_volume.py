"""A role whose node and volume both fail belongs to the failure that stopped it, from that moment on."""

from dataclasses import replace
from datetime import timedelta

import pytest

from clusters.domain.incidents.incident import IncidentOutcome
from clusters.domain.items import Disk, key_of
from clusters.domain.log import Cause, Transition
from clusters.domain.messages import NOTHING
from clusters.domain.states import DiskState, DiskUse, NodeState, RoleState
from tests.clusters.domain.events.test_incidents import N3, WEB, IncidentHistory

DISK = Disk("data", "Data", state=DiskState.ONLINE, use=DiskUse.ROLE, role="web")
FAILED_DISK = replace(DISK, state=DiskState.FAILED)
PAUSED = replace(WEB, status="paused-critical")
STARTING = replace(WEB, state=RoleState.PENDING, status="starting", owner="n1")
UNMONITORED = replace(WEB, status="unmonitored")
DOWN, ISOLATED = replace(N3, state=NodeState.DOWN), replace(N3, state=NodeState.ISOLATED)


def stops(history):
    """Return when the role stopped, by the failed object of each incident that has it."""
    return {one.name: role.stopped_at for one in history.known.values() for role in one.roles}


def date(history, item, at):
    history.last[key_of(item)] = Transition(at, key_of(item), "state", "", item.state.value, Cause.CLUSTER, NOTHING)


@pytest.mark.parametrize(
    ("node", "seconds_later", "role", "is_of_node"),
    [(DOWN, -15, PAUSED, True), (DOWN, 5, PAUSED, False), (ISOLATED, -15, PAUSED, False), (DOWN, -15, STARTING, False)],
    ids=["the node was first", "the volume was first", "it ran on the isolated node", "it was sent to the dead node"],
)
def test_a_dead_node_that_is_noticed_after_the_volume_gets_its_role(node, seconds_later, role, is_of_node):
    history = IncidentHistory(WEB, DISK)
    history.change(FAILED_DISK, replace(role, owner="n3"))
    volume_at = history.at
    node_at = volume_at + timedelta(seconds=seconds_later)
    date(history, node, node_at)
    history.change(node, STARTING, minutes=0.2)
    assert stops(history) == ({"HV3": node_at} if is_of_node else {"Data": volume_at})


def test_the_volume_keeps_an_interruption_that_was_over_before_the_node_failed():
    history = IncidentHistory(WEB, DISK)
    history.change(FAILED_DISK, PAUSED)
    volume_at = history.at
    history.change(WEB)
    history.change(PAUSED)
    date(history, DOWN, volume_at)
    history.change(DOWN, STARTING)
    (role,) = history.known["volume-failed", key_of(DISK)].roles
    assert (role.state, role.stopped_at, role.former) == (IncidentOutcome.RESTARTED, volume_at, ())


def test_a_machine_that_is_found_paused_after_an_isolation_belongs_to_its_volume():
    history = IncidentHistory(WEB, DISK)
    history.change(ISOLATED, UNMONITORED)
    history.change(FAILED_DISK)
    volume_at = history.at
    assert history.change(N3, PAUSED, minutes=2) == ("volume-failed Data",)
    assert stops(history) == {"Data": volume_at}


def test_a_role_is_down_since_the_last_failure_of_its_volume_however_late_it_is_given_up():
    other = replace(WEB, id="db")
    history = IncidentHistory(WEB, other, replace(DISK, role="db"))
    history.change(replace(FAILED_DISK, role="db"), replace(other, state=RoleState.FAILED))
    history.change(DISK)
    date(history, FAILED_DISK, history.at + timedelta(minutes=1))
    history.change(FAILED_DISK)
    second_at = history.at
    history.change(replace(WEB, state=RoleState.FAILED), minutes=2)
    assert history.known["volume-failed", key_of(DISK)].roles[-1].stopped_at == second_at
