"""Compares the forecast of a step with what happened."""

from collections import Counter
from dataclasses import dataclass

from clustermgr.rehearsals.domain.recordings.effects import MAX_NAMED, Effect, effects, loses_quorum, node_name
from clusters.domain.forecast import Forecast, RoleEffect
from clusters.domain.items import Role
from clusters.domain.state import State

COMPARED = {
    RoleEffect.STOPS: RoleEffect.STOPS, RoleEffect.UNWATCHED: RoleEffect.STOPS, RoleEffect.MOVES: RoleEffect.MOVES,
    RoleEffect.STARTS: RoleEffect.STARTS,
}  # fmt: skip
"""With all other effects, a role ends as it began."""
DURATIONS = ("forecast-takes", "forecast-takes-longer")


@dataclass(frozen=True, slots=True)
class Tally:
    """The number of roles by effect."""

    stops: int = 0
    moves: int = 0
    starts: int = 0
    loses_quorum: bool = False


@dataclass(frozen=True, slots=True)
class Deviation:
    """A role that did not do what the forecast said. None means no effect."""

    name: str
    predicted: Effect | None
    happened: Effect | None


@dataclass(frozen=True, slots=True)
class Comparison:
    """`predicted` is None without a forecast. `is_cut_short`: the step had less time than the forecast needs."""

    happened: Tally
    predicted: Tally | None = None
    deviations: tuple[Deviation, ...] = ()
    deviating: int = 0  # also those that are not listed
    is_cut_short: bool = False

    @property
    def agrees(self) -> bool:
        return self.predicted == self.happened and not self.deviating


@dataclass(frozen=True, slots=True)
class Written:
    """What a scenario has of a step: the number of commands that it cannot express, and of results that it does not
    reach."""

    left_out: int = 0
    other_results: int = 0


@dataclass(frozen=True, slots=True)
class Evaluation:
    """For each step, its comparison and what the scenario has of it."""

    comparisons: tuple[Comparison, ...]
    written: tuple[Written, ...]


def compare_step(forecast: Forecast | None, before: State, after: State, duration_ms: int) -> Comparison:
    """Return the comparison for a step that lasted that long."""
    real = effects(before, after)
    happened = _tally(Counter(effect.kind for effect in real.values()), loses_quorum(before, after))
    if forecast is None:
        return Comparison(happened)
    counts: Counter[RoleEffect] = Counter()
    for effect, kind in COMPARED.items():
        counts[kind] += forecast.count(effect)
    predicted = _tally(counts, any(finding.code == "forecast-quorum-lost" for finding in forecast.findings))
    deviations = _deviations(forecast, real, before)
    seconds = [int(dict(finding.params)["seconds"]) for finding in forecast.findings if finding.code in DURATIONS]
    is_cut_short = duration_ms < max(seconds, default=0) * 1000
    return Comparison(happened, predicted, tuple(deviations[:MAX_NAMED]), len(deviations), is_cut_short)


def _tally(counts: Counter[RoleEffect], without_quorum: bool) -> Tally:
    return Tally(counts[RoleEffect.STOPS], counts[RoleEffect.MOVES], counts[RoleEffect.STARTS], without_quorum)


def _deviations(forecast: Forecast, real: dict[str, Effect], before: State) -> list[Deviation]:
    predicted = {
        outcome.role: Effect(kind, "" if kind is RoleEffect.STOPS else node_name(before, outcome.target))
        for outcome in forecast.outcomes
        if (kind := COMPARED.get(outcome.effect))
    }
    compared = {outcome.role for outcome in forecast.outcomes}
    # A long forecast lists only the most affected roles. The others are compared by their number.
    if len(forecast.outcomes) == sum(count for _, count in forecast.counts):
        compared |= real.keys()
    deviations = (
        Deviation(role.name, predicted.get(role.id), real.get(role.id))
        for role in before.all(Role)
        if role.id in compared and predicted.get(role.id) != real.get(role.id)
    )
    return sorted(deviations, key=lambda deviation: deviation.name)
