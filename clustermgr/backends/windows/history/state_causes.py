"""Finds why nodes, the quorum, networks, disks and the witness changed. The event can come before or after that."""

from datetime import datetime

from clustermgr.backends.windows.history.evidence import StateEvidence
from clustermgr.backends.windows.history.explanations import (
    NOTICED_WITHIN,
    OUTSIDE,
    SAME_MOMENT,
    UNKNOWN,
    with_reason,
    without_old,
)
from clustermgr.backends.windows.history.journal import ChangeLog
from clusters.domain.events.narration import MANUAL_FIELDS
from clusters.domain.items import Item, Node
from clusters.domain.keys import Key
from clusters.domain.log import Cause, ChangeReason, Transition
from clusters.domain.messages import say
from clusters.domain.states import DrainState
from clusters.domain.values.node_states import IN_SERVICE

STATE_FIELDS = ("state", "has_quorum")


class StateCauses:
    """The recent transitions without a cause, and the recent events without a transition."""

    def __init__(self, journal: ChangeLog) -> None:
        self._journal = journal
        self._waiting: dict[Key, list[Transition]] = {}
        self._unused: dict[Key, list[StateEvidence]] = {}

    def add_change(self, transition: Transition, item: Item) -> None:
        reason = _evident_reason(transition, item)
        if reason is None and transition.what in STATE_FIELDS:
            unused = self._unused.pop(transition.key, [])
            reason = next((found.reason for found in reversed(unused) if _explains(found, transition)), None)
            if reason is None:
                self._waiting.setdefault(transition.key, []).append(transition)
        self._journal.add(with_reason(transition, reason or UNKNOWN))

    def add_evidence(self, evidence: StateEvidence) -> None:
        waiting = self._waiting.get(evidence.key, [])
        fitting = [transition for transition in waiting if _explains(evidence, transition)]
        if not fitting:
            self._unused.setdefault(evidence.key, []).append(evidence)
            return
        nearest = min(fitting, key=lambda transition: abs(transition.at - evidence.at))
        waiting.remove(nearest)
        self._journal.explain(with_reason(nearest, evidence.reason))

    def forget(self, now: datetime) -> None:
        self._waiting, self._unused = without_old(self._waiting, now), without_old(self._unused, now)


def _explains(evidence: StateEvidence, transition: Transition) -> bool:
    return transition.after in evidence.states and -SAME_MOMENT <= transition.at - evidence.at <= NOTICED_WITHIN


def _evident_reason(transition: Transition, item: Item) -> ChangeReason | None:
    """Return the reason for a change that only administrators make. Windows logs no event for these."""
    is_pause = transition.what != "state" or {transition.before, transition.after} == IN_SERVICE
    if isinstance(item, Node) and is_pause and item.state in IN_SERVICE:
        is_drain = item.drain is not DrainState.NONE and item.paused
        return ChangeReason(Cause.DRAIN, say("node-was-paused", node=item.name)) if is_drain else OUTSIDE
    return OUTSIDE if (transition.key.kind, transition.what) in MANUAL_FIELDS else None
