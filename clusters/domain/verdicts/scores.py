"""Where Pacemaker's scores take a role once the console's temporary preference is gone."""

from collections import Counter

from clusters.domain.items import Resource, Role
from clusters.domain.placement import choice
from clusters.domain.placement.capacity import Capacity
from clusters.domain.state import State
from clusters.domain.values.traits import Trait
from clusters.domain.verdicts.overfilling import NOT_ENOUGH, has_capacities

INFINITY = 1_000_000
OF_NODES = ("why-prefers", "why-always", "why-avoids")
OF_PARTNERS = ("why-together", "why-apart")


def final_node(role: Role, chosen: str, capacity: Capacity) -> str:
    """Return the `chosen` node, or the one to which Pacemaker would move the role from there, with or without room."""
    if not chosen or Trait.PLACES_CONTINUOUSLY not in capacity.state.cluster.traits or has_capacities(role):
        return chosen
    scores = _scores(role, capacity)
    to_stay = scores[chosen] + _stickiness(role)
    stronger = (node.id for node in capacity.accepting_nodes if scores[node.id] > to_stay)
    refusals = {node: choice.refusal(role, node, capacity).code for node in stronger}
    allowed = (node for node, code in refusals.items() if code in ("", NOT_ENOUGH))
    best = max(allowed, key=lambda node: (scores[node], not refusals[node]), default=chosen)
    return chosen if best == role.owner else best  # a move has to leave its node


def _scores(role: Role, capacity: Capacity) -> Counter[str]:
    scores = Counter[str]()
    for reason in role.placement_reasons:
        values = dict(reason.params)
        if reason.code in OF_NODES:
            nodes = [node.id for node in capacity.nodes if node.name == values["node"]]
        elif reason.code in OF_PARTNERS:
            nodes = [_node_of(name, capacity.state) for name in values["roles"].split(", ")]
        else:
            continue
        for node in nodes:
            scores[node] += _number(values["score"])
    return scores


def _node_of(name: str, state: State) -> str:
    """A constraint names a role, or one resource of a group."""
    resource = state.find(Resource, name)
    role = state.find(Role, resource.role if resource else name)
    return (role.target or role.owner) if role else ""


def _stickiness(role: Role) -> int:
    """The console gives 1 to a machine without stickiness."""
    stated = [_number(dict(reason.params)["score"]) for reason in role.placement_reasons if reason.code == "why-stays"]
    return max([1, *stated])


def _number(score: str) -> int:
    try:
        return int(score.upper().replace("INFINITY", str(INFINITY)))
    except ValueError:
        return 0
