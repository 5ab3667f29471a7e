"""The line `cluster observed`, and the properties and votes of the cluster."""

from dataclasses import dataclass
from random import Random

from clustermgr.backends.simulator.copies import nodes
from clustermgr.backends.simulator.engine.engine import Engine, Tables
from clustermgr.backends.simulator.engine.facts import Facts
from clustermgr.backends.simulator.quorum import votes
from clustermgr.backends.simulator.scenario.observed.hardware_layouts import A_NODE, first_node
from clustermgr.backends.simulator.scenario.observed.layouts import Scene, Shape, Values, VerbLayout
from clusters.domain.commands import SetCluster
from clusters.domain.editing.quorum_settings import model_for
from clusters.domain.items import ClusterInfo, Item, Node, Witness, key_of
from clusters.domain.messages import NOTHING, Message
from clusters.domain.state import State
from clusters.domain.states import QuorumModel, WitnessKind
from clusters.domain.values.item_copies import updated
from clusters.domain.versions.features import not_in_version
from clusters.domain.versions.profiles import number
from clusters.domain.versions.properties import PROPERTIES, only_in_scenarios, refusal

OBSERVED = "observed"
FIGURES = ("votes", "votes_needed", "votes_present", "survives")
STATED_VOTES = frozenset({*FIGURES, "current_vote"})
"""If no line has one of these words, the votes are those that the cluster would choose."""


@dataclass(frozen=True, slots=True)
class Property:
    """A property of the cluster that is not checked: the simulator does not have it, or would refuse its value."""

    name: str
    value: str = ""


def property_refusal(state: State, name: str, text: str) -> Message:
    """Return why the line `cluster` cannot have that value, or NOTHING."""
    if name not in PROPERTIES or only_in_scenarios(name, text):
        return NOTHING
    command = SetCluster(((name, text),))
    return not_in_version(state, command) or refusal(state, command)


def without_usual_votes(scene: Scene) -> State:
    """Return the state without current votes, if they are those that the cluster would choose."""
    state = scene.state
    voters: list[Item] = [state.cluster, *state.all(Node), *state.all(Witness)]
    blank: list[Item] = [
        updated(state.cluster, **dict.fromkeys(FIGURES, 0)),
        *(updated(node, current_vote=node.assigned_vote) for node in state.all(Node)),
        *(updated(witness, vote=0) for witness in state.all(Witness)),
    ]
    engine = Engine(Tables(), scene.at, Facts(blank), Random(0))
    nodes.adopt(engine)
    votes.adjust(engine)
    is_usual = all(_votes(engine.facts[key_of(item)]) == _votes(item) for item in voters)
    return state.with_changes((key_of(item), item) for item in blank) if is_usual else state


def _votes(item: Item) -> list[object]:
    return [getattr(item, name, None) for name in (*STATED_VOTES, "vote")]


def _usual_model(values: Values, scene: Scene) -> QuorumModel:
    witness = scene.state.find(Witness, "witness")
    return model_for(values["dynamic_quorum"], witness.type if witness else WitnessKind.NONE, False)


CLUSTER = VerbLayout(
    "cluster",
    Shape(
        ClusterInfo, notations={"current_host": A_NODE},
        without=("speed", "alive", "hint", "traits", "read_only_properties", "updating"),
    ),
    title="id",
    implied=["profile", "properties"],
    always=["name"],
    usual={
        "name": "cluster",
        "profile": lambda values, scene: scene.profile.name,
        "current_host": first_node,
        "dynamic_quorum": lambda values, scene: bool(number(values["properties"], "DynamicQuorum", 0)),
        "quorum_model": _usual_model,
    },
)  # fmt: skip
PROPERTY = VerbLayout("property", Shape(Property), always=["value"])
