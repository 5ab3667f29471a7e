"""The attributes of nodes that rules use, and the health of nodes as Pacemaker counts it for placement. Pure."""

from collections.abc import Mapping

from clustermgr.backends.pacemaker.parsing.cib import Cib
from clustermgr.backends.pacemaker.parsing.document import parse_number
from clustermgr.backends.pacemaker.parsing.monitor import MEMBERS, Monitor
from clusters.domain.values.scores import INFINITY

STRATEGY = "node-health-strategy"
PREFIX = "#health"  # of the names of health attributes
RED = "red"
YELLOW = "yellow"
GREEN = "green"
FIXED_SCORES: Mapping[str, Mapping[str, int]] = {
    "migrate-on-red": {RED: -INFINITY, YELLOW: 0, GREEN: 0},
    "only-green": {RED: -INFINITY, YELLOW: -INFINITY, GREEN: 0},
}
"""Scores of the words, by strategy. With others, options contain them."""
DEFAULT_SCORES = {RED: -INFINITY, YELLOW: 0, GREEN: 0}
CONFIGURABLE = frozenset({"progressive", "custom"})


Attributes = Mapping[str, Mapping[str, str]]
"""By node id and name."""


def read_attributes(monitor: Monitor, cib: Cib) -> Attributes:
    """Return the attributes of all nodes, with those that Pacemaker creates itself, which begin with "#"."""
    attributes = {}
    for reported in monitor.nodes:
        if reported.type in MEMBERS:
            kind = "cluster"
        elif reported.guest_resource:
            kind = "container"
        else:
            kind = "remote"
        attributes[reported.id] = {
            "#uname": reported.name,
            "#id": reported.id,
            "#kind": kind,
            "#cluster-name": cib.name,
        }
    for (node, name), value in (*cib.attributes.items(), *cib.transient.items()):
        if node in attributes:
            attributes[node][name] = value
    return attributes


def health_scores(attributes: Attributes, cib: Cib) -> dict[str, int]:
    """Return the score of each node, by id, which counts for every role. Nodes with 0 are left out, and all if the
    cluster ignores the health."""
    strategy = cib.options.get(STRATEGY, "").lower()
    if strategy not in FIXED_SCORES and strategy not in CONFIGURABLE:
        return {}
    words = FIXED_SCORES.get(strategy) or {
        word: _option(f"node-health-{word}", cib, default) for word, default in DEFAULT_SCORES.items()
    }
    base = _option("node-health-base", cib, 0) if strategy == "progressive" else 0
    scores = {
        node: add_scores(base, *(_score(value, words) for name, value in values.items() if name.startswith(PREFIX)))
        for node, values in attributes.items()
    }
    return {node: score for node, score in scores.items() if score}


def _score(value: str, words: Mapping[str, int]) -> int:
    word = value.lower()
    return words[word] if word in words else parse_number(value) or 0


def add_scores(*scores: int) -> int:
    """Return the sum as Pacemaker counts it: -INFINITY is stronger than everything else."""
    if min(scores, default=0) <= -INFINITY:
        return -INFINITY
    return max(-INFINITY, min(INFINITY, INFINITY if max(scores, default=0) >= INFINITY else sum(scores)))


def _option(name: str, cib: Cib, default: int) -> int:
    value = parse_number(cib.options.get(name))
    return default if value is None else value
