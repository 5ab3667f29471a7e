"""Finds drains that make no progress. The state of a cluster does not contain how long they have lasted."""

from collections.abc import Iterator, Mapping
from datetime import datetime, timedelta

from clusters.domain.incidents.incident import ObjectProblem
from clusters.domain.incidents.rules import RULES, RuleCode
from clusters.domain.items import Node, key_of
from clusters.domain.messages import say
from clusters.domain.state import State
from clusters.domain.states import DrainState
from clusters.domain.times import pauses


def draining_nodes(state: State) -> tuple[Node, ...]:
    """Return the nodes that are being drained."""
    return tuple(node for node in state.nodes() if node.drain is DrainState.DRAINING)


def stuck_drains(
    state: State, progress: Mapping[str, datetime], minutes: int, now: datetime
) -> Iterator[ObjectProblem]:
    """Return the drains without progress for that many minutes.

    `progress` is the time (cluster time) when the drain of a node began or the last role left, by node.
    """
    for node in draining_nodes(state):
        since = progress.get(node.id)
        if since and pauses.is_over(timedelta(minutes=minutes), since, now):
            rule = RULES[RuleCode.DRAIN_STUCK]
            yield ObjectProblem(
                rule.code.value, key_of(node), node.name, rule.level, say("incident-drain-stuck"), since
            )
