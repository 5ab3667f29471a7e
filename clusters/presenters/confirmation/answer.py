"""The first sentence of a confirmation: the verdict, and what the lines add up to."""

from collections import Counter
from collections.abc import Sequence
from dataclasses import dataclass, replace

from django.utils.text import capfirst
from django.utils.translation import gettext as _
from django.utils.translation import ngettext

from clusters.domain.values.impact import ANY_ROLE, Down
from clusters.domain.verdicts.forecasts import NOT_SAFE, QUORUM_LOST, SAFETY_UNKNOWN, WOULD_BE_REFUSED
from clusters.presenters.confirmation import phrases
from clusters.presenters.confirmation.lines import INTERRUPTED, Fate, Line, is_alone
from clusters.presenters.confirmation.sources import Readiness, Sources
from clusters.presenters.words.sentences import sentence
from clusters.presenters.words.tones import Tone
from clusters.presenters.words.verdict import DrainVerdict, drain_verdict, verdict

ABOUT_CLIENTS = frozenset({"loses-connections", "clients-disconnected"})


@dataclass(frozen=True, slots=True)
class Answer:
    """`tone` is "crit", "warn", "unk", or "" for a yes. `doubt` says what is not known."""

    headline: str
    tone: Tone
    details: tuple[str, ...] = ()
    doubt: str = ""
    names_clients: bool = False
    is_uncertain: bool = False

    @property
    def shape(self) -> str:
        return {"": "good", "unk": "unknown"}.get(self.tone, self.tone)


def answer_of(sources: Sources, lines: Sequence[Line]) -> Answer | None:
    """Return None if no role is harmed, and nothing speaks against the action."""
    if sources.finding(QUORUM_LOST.code):
        return Answer(_("Not safe: the cluster will lose quorum, and stop"), "crit", (_any_role(),), names_clients=True)
    answer = _verdict(sources, lines)
    if answer is None:
        return None
    answer = replace(answer, is_uncertain=bool(answer.doubt or sources.foresight.error) or answer.tone == "unk")
    if any(effect.tone == "crit" for effect in sources.effects):
        answer = replace(answer, tone="crit")
    if sources.foresight.error and sources.foresight.forecast:
        answer = replace(answer, details=(*answer.details, _("This is only an estimate.")))
    if clients := _clients(sources, lines):
        answer = replace(answer, details=(*answer.details, clients), names_clients=True)
    if left_out := sum(line.fate is Fate.REFUSED for line in lines):
        text = ngettext("%(count)s selected role is left out.", "%(count)s selected roles are left out.", left_out)
        answer = replace(answer, details=(*answer.details, text % {"count": left_out}))
    if takes := sources.finding("forecast-takes"):
        answer = replace(answer, details=(*answer.details, sentence(takes)))
    return answer


def _verdict(sources: Sources, lines: Sequence[Line]) -> Answer | None:
    harm = phrases.harm(lines, is_alone=is_alone(sources, lines))
    tone = _tone(lines) if harm else ""
    after = (f"{capfirst(harm)}.",) if harm else ()
    if sources.finding(WOULD_BE_REFUSED) or sources.forecast.failures:
        otherwise = (_("If it is carried out after all: %(harm)s.") % {"harm": harm},) if harm else ()
        return Answer(_("The operation would fail"), "crit", otherwise)
    if ANY_ROLE in sources.impact.objects:
        is_critical = tone == "crit" or sources.finding(NOT_SAFE) or not sources.is_simulated_fault
        headline_tone: Tone = "crit" if is_critical else "warn"
        # A simulated fault needs consent to every harm, but its forecast knows which one it does.
        if sources.is_simulated_fault and harm and sources.foresight.forecast and not sources.foresight.error:
            return Answer(capfirst(harm), headline_tone)
        return Answer(_any_role().removesuffix("."), headline_tone, after)
    if sources.readiness:
        return _of_plan(sources.readiness, harm, tone)
    subject = sources.foresight.subject
    if subject.lost and subject.node and sources.foresight.forecast and not sources.place.holds_impact:
        return _of_failure(sources, lines, after)
    if sources.drained_node:
        return _of_drain(sources, lines, harm, tone)
    return _of_action(sources, lines, harm, tone)


def _of_action(sources: Sources, lines: Sequence[Line], harm: str, tone: Tone) -> Answer | None:
    is_unknown = sources.finding(SAFETY_UNKNOWN) is not None
    if sources.finding(NOT_SAFE) or (_is_outage_beyond_limits(sources) and not is_unknown):
        return _not_safe(harm)
    if not harm:
        return Answer(_("Unknown whether this is safe"), "unk") if is_unknown else None
    selected = set(sources.selected_roles)
    others = sum(line.fate in INTERRUPTED and line.role not in selected for line in lines)
    if others and selected and not sources.is_in_move:
        harm = _("%(harm)s, %(count)s more than you selected") % {"harm": harm, "count": others}
    doubt = _("Unknown whether this is safe.") if is_unknown else ""
    if sources.foresight.is_awaited:
        doubt = _("Further effects are not known yet.")
    elif sources.foresight.error:
        doubt = _("Further effects are unknown.")
    return Answer(capfirst(harm), tone, doubt=doubt)


def _is_outage_beyond_limits(sources: Sources) -> bool:
    """A no has no finding of its own if the forecast shows all roles that it is about."""
    is_outage = any(key.kind in ("node", "disk") for key in sources.selected) and not sources.is_simulated_fault
    return is_outage and bool(sources.forecast.limits)


def _of_drain(sources: Sources, lines: Sequence[Line], harm: str, tone: Tone) -> Answer:
    judged = drain_verdict(sources.forecast)
    if judged in (DrainVerdict.STOPS_ROLES, DrainVerdict.NOT_SAFE):
        return _not_safe(harm)
    if judged is DrainVerdict.BLOCKED:
        return Answer(capfirst(harm), "crit")
    if doubt := _doubt_of_drain(sources, judged):
        return Answer(capfirst(harm), tone, doubt=doubt) if harm else Answer(doubt.removesuffix("."), "unk")
    if judged is DrainVerdict.EMPTY:
        return Answer(capfirst(harm) or _("No roles are on this node"), tone)
    count = sum(line.outcome is None or line.outcome.source == sources.drained_node for line in lines)
    text = ngettext("%(count)s role can leave", "All %(count)s roles can leave", count) % {"count": count}
    if not harm and all(line.fate is Fate.UNHARMED for line in lines):
        return Answer(_("%(leave)s without interruption") % {"leave": text}, "")
    return Answer(phrases.but(text, phrases.harm(lines, is_continued=True)), tone or "unk")


def _doubt_of_drain(sources: Sources, judged: DrainVerdict) -> str:
    if sources.foresight.is_awaited:
        return _("Whether all roles can leave is not known yet.")
    if judged is DrainVerdict.MEMORY_UNKNOWN:
        return _("Unknown whether all roles fit on the other nodes.")
    if sources.foresight.error or sources.foresight.forecast is None:
        return _("Unknown whether all roles can leave.")
    return _("Unknown whether this is safe.") if judged is DrainVerdict.UNKNOWN else ""


def _of_plan(readiness: Readiness, harm: str, tone: Tone) -> Answer:
    details = (readiness.detail,)
    if readiness.is_yes:
        return Answer(phrases.but(readiness.text, harm), tone, details)
    return Answer(phrases.joined([readiness.text, harm]), tone or "warn", details)


def _of_failure(sources: Sources, lines: Sequence[Line], after: tuple[str, ...]) -> Answer:
    """Nobody confirms a failure, so the answer is whether the cluster survives it."""
    headline = verdict(sources.forecast, sources.foresight.subject)[0].removesuffix(".")
    fates = Counter(line.fate for line in lines if line.outcome is None or line.outcome.priority)
    if fates[Fate.STOPS] or fates[Fate.UNWATCHED] or sources.finding(NOT_SAFE):
        return Answer(headline, "crit", after)
    if sources.finding(SAFETY_UNKNOWN):
        return Answer(headline, "unk", after)
    return Answer(headline, "warn" if after else "", after)


def _not_safe(harm: str) -> Answer:
    return Answer(_("Not safe: %(why)s") % {"why": harm} if harm else _("Not safe"), "crit")


def _tone(lines: Sequence[Line]) -> Tone:
    return "crit" if any(line.can_lose_data or line.fate is Fate.STAYS for line in lines) else "warn"


def _any_role() -> str:
    return _("Any role of the cluster can be interrupted.")


def _clients(sources: Sources, lines: Sequence[Line]) -> str:
    """A pause on the same node, as for a checkpoint, is usually too short for clients to notice."""
    interrupted = [line for line in lines if line.fate in INTERRUPTED]
    is_said = any(effect.message.code in ABOUT_CLIENTS for effect in sources.effects)
    is_short = all(line.fate is Fate.PAUSES and line.down is Down.PAUSED and not line.why for line in interrupted)
    if not interrupted or sources.readiness or (is_short and not is_said and not sources.foresight.subject.node):
        return ""
    if any(line.outcome and line.fate not in INTERRUPTED for line in lines):
        return _("Clients of interrupted roles lose the connection.")
    return _("Clients lose the connection.")
