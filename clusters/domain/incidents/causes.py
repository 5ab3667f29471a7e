"""Finds the incidents that have the same cause, so that pages show them as one."""

from collections import defaultdict
from collections.abc import Callable, Hashable, Iterable

from clusters.domain.incidents.rules import RuleCode, is_node_failure
from clusters.domain.keys import Key
from clusters.domain.messages import Message

QUORUM_AT_RISK = frozenset({"incident-small-margin", "incident-no-margin"})


def lost_paths(rule: str, summary: Message) -> tuple[str, ...]:
    """Return the ids of the nodes that lost their path to the volume of an incident; none for other incidents."""
    nodes = dict(summary.params).get("nodes", "") if rule == RuleCode.VOLUME_REDIRECTED else ""
    return tuple(node.strip() for node in nodes.split(",") if node)


def cause_of(rule: str, subject: Key, summary: Message) -> Hashable:
    """Return a value that is the same for incidents with the same cause.

    A node that loses its path to the storage opens an incident for each volume. Other incidents contain everything
    that belongs to their cause: the roles of a node, or the operations of one request. Only a quorum at risk can have
    another cause, which `by_cause` finds.
    """
    if summary.code in QUORUM_AT_RISK:
        return QUORUM_AT_RISK
    nodes = lost_paths(rule, summary)
    return (RuleCode.VOLUME_REDIRECTED, nodes) if nodes else (rule, subject)


def by_cause[T](incidents: Iterable[T], cause: Callable[[T], Hashable]) -> list[list[T]]:
    """Return the incidents of each cause, in the order of the first ones.

    A quorum at risk belongs to a node that has left, and comes after its incident.
    """
    groups: defaultdict[Hashable, list[T]] = defaultdict(list)
    for incident in incidents:
        groups[cause(incident)].append(incident)
    nodes_down = [found for found in groups if isinstance(found, tuple) and is_node_failure(found[0])]
    if nodes_down and QUORUM_AT_RISK in groups:
        # Always the same node, whatever the order of the incidents.
        groups[max(nodes_down, key=str)] += groups.pop(QUORUM_AT_RISK)
    return list(groups.values())
