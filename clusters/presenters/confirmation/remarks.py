"""The warnings and notes of a confirmation. A message is left out only if the block shows the same."""

from collections.abc import Callable, Iterator, Sequence
from contextlib import suppress
from dataclasses import dataclass, replace

from clusters.domain.commands import StopCluster
from clusters.domain.forecast import ASSUMPTION, RoleEffect
from clusters.domain.messages import Message, from_parameter
from clusters.domain.placement.apart import meetings
from clusters.domain.requests.next_loss import NEXT_LOSS_CODES
from clusters.domain.values.impact import Down, role_key
from clusters.domain.values.traits import Trait
from clusters.domain.verdicts.forecasts import NOT_SAFE, QUORUM_LOST, WOULD_BE_REFUSED
from clusters.domain.verdicts.handing_back import FENCED_AFTER
from clusters.domain.verdicts.verdict import Reason
from clusters.presenters.confirmation.answer import ABOUT_CLIENTS, Answer
from clusters.presenters.confirmation.lines import INTERRUPTED, Fate, Line
from clusters.presenters.confirmation.sources import Effect, Sources
from clusters.presenters.words.names import names_of
from clusters.presenters.words.sentences import REASONS, sentence

REFUSED_FENCINGS = frozenset({"would-fence-machines", "would-fence-unread-node", "would-fence-unclean-node"})
DISK_USERS = frozenset({
    "outside-machines-need-volume", "stopped-machines-need-volume", "machines-may-be-on-volume",
    "outside-machines-unread",
})  # fmt: skip
"""Effects that name who needs a disk, although the forecast has no role to show."""
CALM = frozenset({
    "forecast-nothing", "forecast-survives", "forecast-roles-move", "forecast-roles-start", "forecast-roles-removed",
    "forecast-takes", "stops-are-limited",
})  # fmt: skip
"""All other findings, except assumptions, are warnings."""


@dataclass(frozen=True, slots=True)
class Shown:
    """What the rest of the block shows."""

    sources: Sources
    lines: Sequence[Line]
    answer: Answer | None
    has_table: bool

    def count(self, *fates: Fate) -> int:
        return sum(line.fate in fates for line in self.lines)

    @property
    def stops_cluster(self) -> bool:
        return self.sources.command is StopCluster or self.sources.finding(QUORUM_LOST.code) is not None

    @property
    def has_aftermath(self) -> bool:
        return bool(self.sources.foresight.subject.node and self.sources.forecast.afterwards)


Test = Callable[[Shown, Message], bool]


def _counted(*fates: Fate) -> Test:
    return lambda shown, message: shown.stops_cluster or shown.count(*fates) >= int(dict(message.params)["count"])


def _lists_leaving_roles(shown: Shown, message: Message) -> bool:
    """Pacemaker live migrates the machines of a node that is stopped."""
    is_drained = Trait.ALWAYS_DRAINS in shown.sources.state.cluster.traits
    fates = (*INTERRUPTED, Fate.UNHARMED) if is_drained else INTERRUPTED
    return _counted(*fates)(shown, message)


def _foreseen(effect: RoleEffect) -> Test:
    def is_shown(shown: Shown, message: Message) -> bool:
        count = sum(line.outcome is not None and line.outcome.effect is effect for line in shown.lines)
        return shown.stops_cluster or count >= int(dict(message.params)["count"])

    return is_shown


def _explained(down: Down) -> Test:
    """The impact says which roles a side effect is about."""

    def is_shown(shown: Shown, message: Message) -> bool:
        keys = {key for key, code, _grade in shown.sources.impact.entries() if code == message.code}
        told = {role_key(line.role) for line in shown.lines if line.why and (line.down or 0) >= down}
        return shown.has_table and bool(keys) and keys <= told

    return is_shown


def _has_reasons(shown: Shown, message: Message) -> bool:
    return shown.has_table and all(line.why for line in shown.lines if line.fate in INTERRUPTED)


def _names_own_nodes(shown: Shown, message: Message) -> bool:
    named = {shown.sources.foresight.subject.node, *(key.id for key in shown.sources.selected if key.kind == "node")}
    return shown.stops_cluster or named.issuperset(dict(message.params)["nodes"].split(","))


def _has_duration(shown: Shown, message: Message) -> bool:
    if shown.sources.is_in_move and any(line.takes for line in shown.lines):
        return True
    return shown.answer is not None


def _is_move_warning(shown: Shown, message: Message) -> bool:
    return shown.sources.is_in_move and message in meetings(shown.sources.state, shown.sources.targets)


def _says_more_than_nothing(shown: Shown, message: Message) -> bool:
    return shown.answer is not None or any(effect.message.code in DISK_USERS for effect in shown.sources.effects)


def _refuses_fencing(shown: Shown, message: Message) -> bool:
    """The refusal names the same node and remedy, and also the machines."""
    refusal = shown.sources.finding(WOULD_BE_REFUSED)
    reasons = (reason for reason in (_causes_in(refusal) if refusal else ()) if reason.code in REFUSED_FENCINGS)
    named = (dict(reason.params).get("nodes") or dict(reason.params)["node"] for reason in reasons)
    return any(dict(message.params)["node"] in nodes.split(", ") for nodes in named)


SHOWN_BY_BLOCK: dict[str, Test] = {
    **dict.fromkeys((*FENCED_AFTER.values(), "forecast-fences"), _refuses_fencing),
    **dict.fromkeys(ABOUT_CLIENTS, lambda shown, message: shown.answer is not None and shown.answer.names_clients),
    **dict.fromkeys(NEXT_LOSS_CODES, lambda shown, message: True),  # `aftermath` has it
    "role-stops": lambda shown, message: shown.count(Fate.STOPS) > 0,
    "role-offline-while-moving": lambda shown, message: shown.count(*INTERRUPTED) > 0,
    "loses-data-like-power-cut": lambda shown, message: any(line.can_lose_data for line in shown.lines),
    "offline-action-runs": _has_reasons,
    "offline-action-turns-off": _explained(Down.POWER_CUT),
    "running-role-loses-disk": _explained(Down.POWER_CUT),
    "roles-restart-elsewhere": _explained(Down.PAUSED),
    "restart-applies-settings": lambda shown, message: bool(shown.sources.settings),
    "drain-moves-roles": lambda shown, message: shown.has_table or not int(dict(message.params)["count"]),
    "drain-low-priority-saved": lambda shown, message: bool(shown.sources.drained_node) or shown.has_table,
    "maintenance-dependents-offline": lambda shown, message: shown.count(Fate.STOPS) > 0,
    "roles-fail-over": _lists_leaving_roles,
    "disk-roles-stop": _counted(Fate.STOPS),
    "cluster-stops-with-node": lambda shown, message: shown.stops_cluster,
    QUORUM_LOST.code: lambda shown, message: shown.stops_cluster,
    "forecast-roles-stop": _foreseen(RoleEffect.STOPS),
    "forecast-roles-unmonitored": _foreseen(RoleEffect.UNWATCHED),
    "forecast-roles-stay": _foreseen(RoleEffect.STAYS),
    "forecast-roles-wait": _foreseen(RoleEffect.WAITS),
    "forecast-roles-move": _foreseen(RoleEffect.MOVES),
    "forecast-roles-start": _foreseen(RoleEffect.STARTS),
    "forecast-roles-interrupted": _counted(*INTERRUPTED),
    "forecast-nodes-leave": _names_own_nodes,
    "forecast-many-nodes-leave": lambda shown, message: shown.stops_cluster,
    "forecast-survives": lambda shown, message: shown.has_aftermath,
    "forecast-takes": _has_duration,
    "forecast-in-progress": lambda shown, message: True,  # it is no effect of this action
    "forecast-nothing": _says_more_than_nothing,
    "roles-would-meet": _is_move_warning,
}
"""By the code of a message: whether the block shows the same for all its roles. Any other message always appears."""


def remarks_of(shown: Shown) -> list[Effect]:
    """Return the messages of the action and of the forecast that add something, each once."""
    found: dict[Message, Effect] = {}
    for effect in (*shown.sources.effects, *_findings(shown)):
        is_shown = SHOWN_BY_BLOCK.get(effect.message.code)
        if is_shown and is_shown(shown, effect.message):
            continue
        earlier = found.get(effect.message)
        if earlier is None or effect.tone == "crit" or (effect.tone and not earlier.tone):
            found[effect.message] = effect
    causes = {cause for failure in shown.sources.forecast.failures for cause in _causes_in(failure)}
    return [effect for message, effect in found.items() if message not in causes]


def _causes_in(failure: Message) -> Sequence[Message]:
    """Return the reasons that the sentence of a failure already includes."""
    with suppress(KeyError, ValueError, TypeError):  # it has none, or only a text
        return from_parameter(dict(failure.params)[REASONS])
    return ()


def _findings(shown: Shown) -> Iterator[Effect]:
    yield from (Effect(failure, "crit") for failure in shown.sources.forecast.failures)
    for finding in shown.sources.forecast.findings:
        if finding.code == NOT_SAFE:  # the answer has these words
            told = {reason.message for reason in _reasons_in_lines(shown.sources, shown.lines) if shown.has_table}
            reasons = from_parameter(dict(finding.params)["why"])
            yield from (Effect(reason, "crit") for reason in reasons if reason not in told)
        elif finding.code == WOULD_BE_REFUSED:  # likewise
            yield from (Effect(reason, "crit") for reason in _causes_in(finding))
        elif finding.code == QUORUM_LOST.code:
            yield Effect(finding, "crit")
        else:
            yield Effect(finding, "" if finding.code in CALM or finding.code.startswith(ASSUMPTION) else "warn")


def with_verdict(sources: Sources, lines: Sequence[Line]) -> list[Line]:
    """Return the lines with those reasons of the verdict that are about nothing but them."""
    names = names_of(sources.state)
    whys = {}
    for reason in _reasons_in_lines(sources, lines):
        if reason.cause != reason.message:
            whys.update(dict.fromkeys(reason.roles, sentence(reason.cause, names)))
    return [_with_why(line, whys.get(line.role, "")) for line in lines]


def _with_why(line: Line, why: str) -> Line:
    if why in line.why:
        return line
    has_own = line.outcome is not None and bool(line.outcome.reason)
    return replace(line, why=f"{line.why} {why}" if has_own else why)


def _reasons_in_lines(sources: Sources, lines: Sequence[Line]) -> Iterator[Reason]:
    """Yield the reasons whose roles all have a line that says so, and that fit there or only name the object."""
    lost = {line.role for line in lines if line.fate in (Fate.STOPS, Fate.STAYS)}
    disks = {key.id for key in sources.selected if key.kind == "disk"}
    for reason in sources.foresight.reasons:
        is_obvious = reason.message.code == "verdict-volume-lost" and dict(reason.message.params)["disk"] in disks
        if reason.roles and lost.issuperset(reason.roles) and (is_obvious or reason.cause != reason.message):
            yield reason
