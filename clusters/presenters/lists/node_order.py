"""The order in which pages show nodes: N2 comes before N10."""

import re
from functools import lru_cache

from clusters.domain.items import Node
from clusters.domain.state import State

NUMBER = re.compile(r"[0-9]+")
DIGITS = 12


@lru_cache(maxsize=8192)
def name_rank(name: str) -> str:
    """Return the text by which the name of a node is sorted."""
    return NUMBER.sub(lambda number: number[0].zfill(DIGITS), name.casefold())


def nodes_in_order(state: State) -> tuple[Node, ...]:
    return tuple(sorted(state.nodes(), key=lambda node: name_rank(node.name)))
