"""Decides whether the result of a rehearsal is worse than an earlier one, or than one that was accepted."""

from collections.abc import Iterable, Mapping

from clustermgr.rehearsals.domain.cases import RehearsalKind
from clustermgr.rehearsals.domain.results import RANKS, Outcome, RehearsalVerdict

ByKey = Mapping[str, Outcome]


def harm(outcome: Outcome) -> tuple[int, int]:
    """Return what is compared. A failed volume always stops its machines, so only whole groups count there: otherwise
    each new machine would cause an alert."""
    if outcome.is_expected:
        return 0, 0
    if outcome.verdict is RehearsalVerdict.LOSES:
        lost = outcome.lost_groups if outcome.case.drill is RehearsalKind.VOLUME else outcome.lost
        return RANKS[outcome.verdict], lost
    return RANKS[outcome.verdict], 0


def is_accepted(outcome: Outcome, accepted: ByKey) -> bool:
    """Return whether a user has accepted this loss, or a larger one in the same rehearsal."""
    known = accepted.get(outcome.case.key)
    return known is not None and (0, 0) < harm(outcome) <= harm(known)


def is_worse(outcome: Outcome, earlier: ByKey, accepted: ByKey) -> bool:
    """Return whether the cluster loses more than earlier. A loss in a new rehearsal is new; a first run has none."""
    before = earlier.get(outcome.case.key)
    has_grown = harm(outcome) > (harm(before) if before else (0, 0))
    return bool(earlier) and has_grown and not is_accepted(outcome, accepted)


def is_better(outcome: Outcome, earlier: ByKey) -> bool:
    """Return whether the cluster is known to lose less than earlier."""
    before = earlier.get(outcome.case.key)
    return before is not None and outcome.verdict is not RehearsalVerdict.UNKNOWN and harm(outcome) < harm(before)


def last_known(outcomes: Iterable[Outcome], earlier: ByKey) -> dict[str, Outcome]:
    """Return what the next run is compared with. The earlier outcome stays where the new one is unknown or missing, as
    for a node that is down for a night."""
    return {**earlier, **by_key(outcome for outcome in outcomes if outcome.verdict is not RehearsalVerdict.UNKNOWN)}


def by_key(outcomes: Iterable[Outcome]) -> dict[str, Outcome]:
    return {outcome.case.key: outcome for outcome in outcomes}
