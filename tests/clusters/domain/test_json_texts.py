"""Many values get the same JSON texts together as each gets alone."""

import json
from dataclasses import replace
from datetime import UTC, datetime

import pytest

from clustermgr.backends.simulator.machines import samples
from clusters.domain import codec
from clusters.domain.items import Node
from clusters.domain.messages import say
from clusters.domain.observing.json_texts import COMPACT, FEW, WITH_SPACES, json_texts
from clusters.domain.states import NodeState, Priority

AT = datetime(2026, 1, 5, 8, tzinfo=UTC)
NODE = Node("n1", "hv-01")
VALUES = {
    "equal with other texts": [1, True, 1.0, 0, False, None, "1", (1,), (True,), (), Priority.HIGH, NodeState.UP, AT],
    "texts": ['"', "\\", "\n", "Köln", "\u202e", "😀", "", "%s", "{}", "null"],
    "nested": [((), ("a", ("b", number)), [number], {"a": (number,)}, say("no-quorum")) for number in range(FEW + 1)],
    "one object": [NODE] * (FEW + 1),
    "equal objects": [replace(NODE) for _ in range(FEW + 1)],
    "nothing": [],
}


@pytest.mark.parametrize("encoder", [WITH_SPACES, COMPACT], ids=["spaces", "compact"])
@pytest.mark.parametrize("values", VALUES.values(), ids=VALUES)
def test_values_get_the_texts_of_the_codec(values, encoder):
    assert json_texts(values, encoder) == [encoder.encode(codec.encode(value)) for value in values]


def test_all_objects_of_a_cluster_get_the_texts_of_the_codec():
    items = [*samples.amsterdam(AT).state().values(), None]
    assert json_texts(items) == [json.dumps(codec.encode(item)) for item in items]
