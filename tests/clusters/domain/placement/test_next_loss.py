"""The loss of one more node: which nodes could fail next, the worst of them, and the place of the finding."""

from dataclasses import replace

import pytest

from clusters.domain.commands import Command, InjectFault, PauseNode, StopRole
from clusters.domain.faults import Fault, FaultType
from clusters.domain.forecast import compare
from clusters.domain.items import ClusterInfo, Node, Role
from clusters.domain.keys import Key
from clusters.domain.messages import NOTHING, say
from clusters.domain.requests.next_loss import (
    PENDING,
    UNKNOWN,
    is_pending,
    remaining_nodes,
    with_next_loss,
    worst_next_loss,
)
from clusters.domain.state import State
from clusters.domain.states import NodeState, RoleState

WEB = Role("web", "WEB", state=RoleState.ONLINE, status="running", owner="n1")
STAGE = State.of([ClusterInfo("self", "lab", has_quorum=True), *(Node(f"n{n}", f"N{n}") for n in (1, 2, 3)), WEB])


def test_the_worst_further_node_failure_is_shown() -> None:
    lost = STAGE.with_changes([(Key("role", "web"), replace(WEB, state=RoleState.FAILED))])
    assert worst_next_loss(STAGE, {"n1": lost, "n2": STAGE}) == say("forecast-next-failure", count=1, node="n1")
    assert worst_next_loss(STAGE, {"n1": STAGE, "n2": STAGE}) == say("forecast-next-failure-fits")
    assert worst_next_loss(STAGE, {}) == NOTHING


@pytest.mark.parametrize(
    ("commands", "remaining"),
    [
        ([PauseNode("n1")], ["n2"]),
        ([InjectFault(Fault(FaultType.POWER, "n1"))], ["n2"]),
        ([StopRole("web")], []),
        ([PauseNode("n1"), PauseNode("n2")], []),
    ],
    ids=["drain", "power failure", "role", "two nodes"],
)
def test_only_nodes_in_service_can_fail_next(commands: list[Command], remaining: list[str]) -> None:
    after = STAGE.with_changes([(Key("node", "n3"), Node("n3", "N3", state=NodeState.DOWN))])
    assert [node.id for node in remaining_nodes(after, commands)] == remaining


def test_the_finding_takes_the_place_that_was_kept_for_it() -> None:
    takes = say("forecast-takes", seconds=3)
    forecast = compare(STAGE, STAGE, findings=(PENDING, takes))
    assert is_pending(forecast)
    fits = with_next_loss(forecast, say("forecast-next-failure-fits"))
    assert fits.findings == (say("forecast-next-failure-fits"), takes)
    assert not is_pending(fits)
    assert with_next_loss(forecast, NOTHING).findings == (UNKNOWN, takes)
