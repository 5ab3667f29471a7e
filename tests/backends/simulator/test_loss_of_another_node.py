"""A forecast that takes a node out of service also says the effect of another node failure."""

import pytest

from clustermgr.backends.simulator.engine import checkpoint
from clustermgr.backends.simulator.engine.engine import Engine
from clustermgr.backends.simulator.forecast import forecast
from clustermgr.backends.simulator.machines import samples
from clusters.domain.bookings import INACTIVE
from clusters.domain.commands import Command, InjectFault, PauseNode, StopRole
from clusters.domain.faults import Fault, FaultType
from clusters.domain.items import Role
from clusters.domain.messages import Message, say
from clusters.domain.requests.judged_forecasts import next_loss_after
from clusters.domain.states import INTERNAL_ROLES
from tests.backends.simulator.random_commands import ORIGIN


def loss_messages(engine: Engine, command: Command) -> list[Message]:
    answer = forecast(checkpoint.fork(engine), [command])
    return list(filter(None, [next_loss_after(engine.state(), answer.state, [command])]))


@pytest.mark.parametrize(
    "command", [PauseNode("AMS-HV03"), InjectFault(Fault(FaultType.POWER, "AMS-HV03"))], ids=["drain", "loss"]
)
def test_five_nodes_with_free_memory_can_lose_one_more(command: Command) -> None:
    assert loss_messages(samples.amsterdam(ORIGIN), command) == [say("forecast-next-failure-fits")]


def test_losing_the_last_node_stops_all_roles() -> None:
    engine = samples.utrecht(ORIGIN)
    run = sum(role.state not in INACTIVE for role in engine.facts.all(Role) if role.type not in INTERNAL_ROLES)
    first, last = (node.id for node in engine.facts.nodes())
    found = loss_messages(engine, InjectFault(Fault(FaultType.POWER, first)))
    assert found == [say("forecast-next-failure", count=run, node=last)]


def test_a_forecast_without_a_lost_node_does_not_mention_it() -> None:
    assert loss_messages(samples.amsterdam(ORIGIN), StopRole("APP-PROD-01")) == []
