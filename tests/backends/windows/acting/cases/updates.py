from datetime import UTC, datetime

from clusters.domain.commands import PatchNode
from clusters.domain.items import Node
from clusters.domain.states import DrainState, NodeState
from tests.backends.windows.acting.case import Case
from tests.winlab.lab import Lab
from tests.winlab.updates import ROUNDS


def case(name, word, not_after=None):
    labs = []

    def lab():
        labs[:] = [Lab.sized(nodes=3, machines=3)]
        labs[0].nodes["N2"].updates.rounds = [ROUNDS[word]]
        return labs[0]

    def is_up_to_date(facts):
        return labs[0].nodes["N2"].updates.result == 0 and facts.node("N2").drain is DrainState.NONE

    return Case(
        name,
        lambda console: PatchNode(console.id(Node, "N2"), not_after=not_after),
        is_up_to_date,
        lambda console: console.find(Node, "N2").state is NodeState.PAUSED,
        lab=lab,
        restarts_node=True,
        before="pause N2 drain\nsettle",
    )


CASES = [
    case("install updates that restart a node", "restart"),
    case("install updates, then restart", "ask-restart"),
    case("install updates in a window", "restart", datetime(2999, 1, 1, tzinfo=UTC)),
]
