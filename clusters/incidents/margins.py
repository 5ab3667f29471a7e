"""Keeps the margin of each cluster, because calculating it takes long. Pages and incidents share it."""

from clusters.domain.state import State
from clusters.domain.verdicts.margin import Margin, margin
from clusters.domain.verdicts.relevance import may_change_margin

_known: dict[int, tuple[State, Margin]] = {}


def margin_now(cluster_id: int | None, state: State) -> Margin:
    """Return the margin. With an id, it is kept until a change can affect it."""
    if cluster_id is None:
        return margin(state)
    known = _known.get(cluster_id)
    found = known[1] if known and not may_change_margin(known[0], state) else margin(state)
    _known[cluster_id] = state, found
    return found


def forget(cluster_id: int) -> None:
    """Forget a cluster that was removed."""
    _known.pop(cluster_id, None)
