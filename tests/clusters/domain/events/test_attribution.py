"""Changes in a cluster's own log get the operation of the console that caused them."""

from datetime import UTC, datetime

import pytest

from clusters.domain import commands
from clusters.domain.events.attribution import LeavingRoles, with_operations
from clusters.domain.items import Node, Resource, Role
from clusters.domain.keys import Key
from clusters.domain.log import Cause, Transition
from clusters.domain.messages import NOTHING, say
from clusters.domain.operations import Operation
from clusters.domain.state import State
from clusters.domain.states import NodeState

STATE = State.of([Node("1", "N1"), Role("web", "web", owner="1"), Resource("ip", "ip", role="web")])
WEB, NODE, ADDRESS = Key("role", "web"), Key("node", "1"), Key("resource", "ip")


def attributed(command, key, what, after, cause=Cause.UNKNOWN):
    change = Transition(datetime(2026, 1, 1, tzinfo=UTC), key, what, "before", after, cause)
    (found,) = with_operations([change], STATE, [Operation("op", command)])
    return found.cause, found.operation


@pytest.mark.parametrize(
    ("command", "key", "what", "after", "cause"),
    [
        (commands.StopRole("web"), WEB, "status", "offline", Cause.USER),
        (commands.StopRole("web"), ADDRESS, "state", "offline", Cause.USER),
        (commands.PauseNode("1", drain=True), WEB, "owner", "2", Cause.DRAIN),
        (commands.StopNode("1"), NODE, "state", "down", Cause.USER),
        (commands.StopNode("1"), commands.CLUSTER, "has_quorum", "false", Cause.USER),
        (commands.StopCluster(), WEB, "status", "offline", Cause.USER),
        (commands.SetRole("web", ()), WEB, "priority", "3000", Cause.USER),
        (commands.SimulateFailure("ip"), ADDRESS, "state", "failed", Cause.USER),
    ],
)
def test_a_change_gets_the_operation_that_caused_it(command, key, what, after, cause):
    assert attributed(command, key, what, after) == (cause, "op")


@pytest.mark.parametrize(
    ("command", "key", "what", "after"),
    [
        (commands.StopRole("other"), WEB, "status", "offline"),
        (commands.StartRole("web"), WEB, "status", "failed"),
        (commands.PauseNode("1", drain=True), NODE, "state", "down"),
        (commands.SetRole("web", ()), WEB, "status", "offline"),
        (commands.SetCluster(()), commands.CLUSTER, "has_quorum", "false"),
        (commands.StartNode("1"), commands.CLUSTER, "has_quorum", "false"),
        (commands.StartCluster(), NODE, "state", "down"),
    ],
)
def test_a_failure_during_an_operation_does_not_look_planned(command, key, what, after):
    assert attributed(command, key, what, after) == (Cause.UNKNOWN, "")


def test_a_node_that_shuts_down_is_not_lost_whatever_windows_logs():
    assert attributed(commands.ShutDownNode("1"), NODE, "state", "down", Cause.CLUSTER) == (Cause.USER, "op")


def test_a_failover_during_a_move_remains_a_failover():
    assert attributed(commands.MoveRole("web"), WEB, "owner", "2", Cause.FAILOVER) == (Cause.FAILOVER, "")


LOST = say("node-lost", node="N1")
MOVED = State.of([Node("1", "N1", state=NodeState.DOWN), Role("web", "web", owner="2")])


def status(minute, after, cause=Cause.UNKNOWN, evidence=NOTHING):
    return [Transition(datetime(2026, 1, 1, 0, minute, tzinfo=UTC), WEB, "status", "before", after, cause, evidence)]


@pytest.mark.parametrize(
    ("first", "minute", "then", "operation"),
    [
        ("saving", 1, "restoring", "op"),
        ("saving", 1, "failed", ""),
        ("saving", 30, "restoring", ""),
        ("live-migrating", 1, "starting", ""),
        ("running", 1, "starting", ""),
    ],
)
def test_a_role_that_a_stop_has_interrupted_is_followed_to_its_new_node(first, minute, then, operation):
    roles = LeavingRoles()
    roles.attribute(status(0, first), STATE, [Operation("op", commands.ShutDownNode("1"))])
    (found,) = roles.attribute(status(minute, then, Cause.FAILOVER, LOST), MOVED, [])
    assert found.operation == operation


@pytest.mark.parametrize(
    ("command", "node", "evidence", "operation"),
    [
        (commands.StopNode("1"), NodeState.UP, LOST, "op"),
        (commands.StopNode("1"), NodeState.ISOLATED, LOST, ""),
        (commands.StopNode("1"), NodeState.UP, say("resource-failed", resource="ip"), ""),
        (commands.ShutDownNode("1"), NodeState.UP, LOST, ""),
    ],
)
def test_only_the_stop_of_the_service_announces_the_failover_of_a_running_role(command, node, evidence, operation):
    old = State.of([Node("1", "N1", state=node), Role("web", "web", owner="1")])
    (found,) = with_operations(status(0, "starting", Cause.FAILOVER, evidence), old, [Operation("op", command)])
    assert found.operation == operation
