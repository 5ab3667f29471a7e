"""The main sentence of a forecast: whether a node can be drained, or what its failure would do."""

from collections import Counter
from collections.abc import Sequence
from dataclasses import dataclass
from enum import Enum, auto

from django.utils.functional import Promise
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy as lazy
from django.utils.translation import ngettext, pgettext_lazy

from clusters.domain.commands import Command
from clusters.domain.forecast import Forecast, RoleEffect
from clusters.domain.observing.move_methods import Method
from clusters.domain.requests.claims import drained_node, switched_off_node
from clusters.domain.verdicts.forecasts import NOT_SAFE, QUORUM_LOST, SAFETY_UNKNOWN, WOULD_BE_REFUSED
from clusters.presenters.words.durations import duration

METHODS: dict[str, tuple[str, Promise]] = {
    Method.LIVE: ("arrows-right-left", lazy("Live migration")),
    Method.QUICK: ("device-floppy", lazy("Quick migration")),
    Method.MOVE: ("arrow-right", lazy("Move")),
    Method.RESTART: ("rotate-clockwise", lazy("Restart")),
    Method.OWNER: ("user", lazy("Owner change")),
    Method.UNKNOWN: ("arrow-right", lazy("Moved by the cluster")),
}

EFFECTS: dict[str, tuple[str, str, Promise]] = {
    RoleEffect.STOPS: ("warn", "warn", pgettext_lazy("forecast", "Stops")),
    RoleEffect.UNWATCHED: ("unknown", "warn", pgettext_lazy("forecast", "Not monitored")),
    RoleEffect.STAYS: ("crit", "crit", pgettext_lazy("forecast", "Cannot leave")),
    RoleEffect.WAITS: ("queued", "warn", pgettext_lazy("forecast", "Still leaving")),
    RoleEffect.RESTARTS: ("warn", "warn", pgettext_lazy("forecast", "Restarts")),
    RoleEffect.MOVES: ("moving", "work", pgettext_lazy("forecast", "Moves")),
}
MAX_NAMES = 3


class DrainVerdict(Enum):
    STOPS_CLUSTER = auto()
    STOPS_ROLES = auto()
    BLOCKED = auto()
    NOT_SAFE = auto()
    MEMORY_UNKNOWN = auto()
    UNKNOWN = auto()
    EMPTY = auto()
    SLOW = auto()
    YES = auto()


DRAIN_ANSWERS = {
    DrainVerdict.STOPS_CLUSTER: lazy("No: the cluster would stop."),
    DrainVerdict.NOT_SAFE: lazy("No: this is not safe."),
    DrainVerdict.MEMORY_UNKNOWN: lazy("Unknown whether all roles fit on the other nodes."),
    DrainVerdict.UNKNOWN: lazy("Unknown whether this is safe."),
    DrainVerdict.EMPTY: lazy("No roles are on this node."),
    DrainVerdict.SLOW: lazy("Yes, but the drain will take a long time."),
    DrainVerdict.YES: lazy("Yes, all roles fit on the other nodes."),
}


@dataclass(frozen=True, slots=True)
class ForecastSubject:
    """The node that would be drained, or that would fail if `lost` is set. `node` is "" for all other forecasts."""

    node: str = ""
    lost: bool = False


NO_SUBJECT = ForecastSubject()


def forecast_subject(commands: Sequence[Command]) -> ForecastSubject:
    """Return the subject of a forecast. Several commands have no single node."""
    if len(commands) != 1:
        return NO_SUBJECT
    return (
        ForecastSubject(drained_node(commands[0]))
        if drained_node(commands[0])
        else ForecastSubject(switched_off_node(commands[0]), lost=True)
    )


def verdict(forecast: Forecast, subject: ForecastSubject) -> tuple[str, str]:
    """Return answer and summary; both are "" if the forecast is not about one node."""
    if not subject.node:
        return "", ""
    if subject.lost:
        return _failure_answer(forecast, subject.node), _restart_summary(forecast)
    return _drain_answer(forecast), _drain_summary(forecast, subject.node)


def drain_verdict(forecast: Forecast) -> DrainVerdict:
    """Return the worst that applies."""
    codes = {finding.code for finding in forecast.findings}
    if QUORUM_LOST.code in codes:
        return DrainVerdict.STOPS_CLUSTER
    if any(role.effect is RoleEffect.STOPS for role in forecast.outcomes):
        return DrainVerdict.STOPS_ROLES
    if forecast.count(RoleEffect.STAYS):
        return DrainVerdict.BLOCKED
    if codes & {NOT_SAFE, WOULD_BE_REFUSED}:
        return DrainVerdict.NOT_SAFE
    if _depends_on_unknown_memory(forecast):
        return DrainVerdict.MEMORY_UNKNOWN
    if SAFETY_UNKNOWN in codes:
        return DrainVerdict.UNKNOWN
    if not forecast.counts:
        return DrainVerdict.EMPTY
    return DrainVerdict.SLOW if forecast.count(RoleEffect.WAITS) else DrainVerdict.YES


def _drain_answer(forecast: Forecast) -> str:
    judged = drain_verdict(forecast)
    if judged in DRAIN_ANSWERS:
        return str(DRAIN_ANSWERS[judged])
    stopped = [role.name for role in forecast.outcomes if role.effect is RoleEffect.STOPS]
    if len(stopped) > MAX_NAMES:
        return _("No: this would stop %(count)s roles.") % {"count": len(stopped)}
    if stopped:
        return _("No: this would stop %(roles)s.") % {"roles": ", ".join(stopped)}
    stuck = forecast.count(RoleEffect.STAYS)
    text = ngettext("No: %(count)s role cannot leave this node.", "No: %(count)s roles cannot leave this node.", stuck)
    return text % {"count": stuck}


def _depends_on_unknown_memory(forecast: Forecast) -> bool:
    is_unknown = any(finding.code == "forecast-memory-unknown" for finding in forecast.findings)
    return is_unknown and any(outcome.memory_mb != 0 for outcome in forecast.outcomes)


def _failure_answer(forecast: Forecast, node: str) -> str:
    if any(finding.code == "forecast-quorum-lost" for finding in forecast.findings):
        return _("The cluster would stop.")
    # On another node, a role with No Auto Start stops because it is preempted.
    as_set = sum(
        one.effect is RoleEffect.STOPS and not one.priority and one.source == node for one in forecast.outcomes
    )
    if down := forecast.count(RoleEffect.STOPS) + forecast.count(RoleEffect.UNWATCHED) - as_set:
        text = ngettext(
            "%(count)s role would not restart on another node.",
            "%(count)s roles would not restart on another node.",
            down,
        )
        return text % {"count": down}
    codes = {finding.code for finding in forecast.findings}
    if NOT_SAFE in codes:
        return _("Some roles would stop.")
    if SAFETY_UNKNOWN in codes:
        return _("Unknown whether all roles would continue.")
    if as_set:
        return _("The cluster continues to run. Roles with the priority No Auto Start stay offline.")
    if forecast.counts:
        return _("The cluster continues to run.")
    return _("The cluster continues to run. No roles are affected.")


def _restart_summary(forecast: Forecast) -> str:
    """Return how many roles restart, and how long that takes; "" if none do."""
    count = forecast.interrupted
    if not count:
        return ""
    text = ngettext("%(count)s role will restart", "%(count)s roles will restart", count) % {"count": count}
    return f"{_with_duration(text, forecast)}."


def _drain_summary(forecast: Forecast, node: str) -> str:
    """Return how many roles leave, how, and how long it takes; "" if the forecast does not list all of them."""
    listed = [outcome for outcome in forecast.outcomes if outcome.effect is RoleEffect.MOVES]
    moves = [outcome for outcome in listed if outcome.source == node]
    if not moves or len(listed) < forecast.count(RoleEffect.MOVES):
        return ""
    leave = ngettext("%(count)s role will leave", "%(count)s roles will leave", len(moves)) % {"count": len(moves)}
    methods = Counter(outcome.method for outcome in moves)
    details = ", ".join(method_count(method, methods[method]) for method in Method if methods[method])
    return f"{_with_duration(leave, forecast)}: {details}."


def method_count(method: Method, count: int) -> str:
    """Return the number of roles that use this method."""
    return f"{count}\N{NO-BREAK SPACE}× {_uncapitalized(str(METHODS[method][1]))}"


def _with_duration(text: str, forecast: Forecast) -> str:
    seconds = next(
        (dict(finding.params)["seconds"] for finding in forecast.findings if finding.code == "forecast-takes"), ""
    )
    if not seconds:
        return text
    return _("%(leaves)s within about %(time)s") % {"leaves": text, "time": duration(int(seconds))}


def _uncapitalized(word: str) -> str:
    """Return the word as it is written in the middle of a sentence."""
    return word[:1].lower() + word[1:]
