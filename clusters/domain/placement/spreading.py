"""Advises a person where to move a role if every node has others of its anti-affinity class.

A cluster only asks whether a node has one, so it would collect them all on the node with the most free memory.
"""

from dataclasses import replace
from itertools import groupby

from clusters.domain.items import Role
from clusters.domain.messages import say
from clusters.domain.placement.capacity import Capacity
from clusters.domain.placement.choice import SHARES_ANTI_AFFINITY, NodeCandidate, Ranking


def spread_out(ranking: Ranking, role: Role, capacity: Capacity) -> Ranking:
    """Among nodes with the same advantages, put that with the fewest of the class first, and say how many it has."""

    def others(candidate: NodeCandidate) -> dict[str, int]:
        counts = {name: capacity.bookings.classes[candidate.node, name] for name in role.anti_affinity}
        return {name: count for name, count in counts.items() if count}

    def counted(candidate: NodeCandidate) -> NodeCandidate:
        notes = [say("others-of-class-here", count=count, group=name) for name, count in others(candidate).items()]
        return replace(candidate, notes=(*notes, *(note for note in candidate.notes if note != SHARES_ANTI_AFFINITY)))

    alike = groupby(ranking.candidates, key=lambda candidate: candidate.notes)
    ordered = (one for _notes, group in alike for one in sorted(group, key=lambda one: sum(others(one).values())))
    return replace(ranking, candidates=tuple(map(counted, ordered)))
