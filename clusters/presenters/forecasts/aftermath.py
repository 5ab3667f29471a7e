"""The cluster after an action or a failure: what it can still lose, and the memory of its nodes."""

from collections.abc import Iterator
from dataclasses import dataclass

from django.utils.translation import gettext as _
from django.utils.translation import ngettext

from clusters.domain.forecast import Forecast, NodeMemory, RemainingCluster, RoleEffect
from clusters.domain.requests.next_loss import NEXT_LOSS_CODES, PENDING
from clusters.presenters.lists.facts import Meter, percent
from clusters.presenters.words import counts, values
from clusters.presenters.words.names import Names
from clusters.presenters.words.sentences import sentence
from clusters.presenters.words.tones import Tone

FULL = 90
"""Percent of memory above which a node counts as full. The bars of nodes have a mark there."""


@dataclass(frozen=True, slots=True)
class Remark:
    """Without a tone, it is a note."""

    text: str
    tone: Tone = ""


@dataclass(frozen=True, slots=True)
class Aftermath:
    """The content of `clusters/confirmation/aftermath.html`. The loss of one more node may be known only later."""

    warnings: tuple[Remark, ...] = ()
    margin: Remark | None = None
    during_reboot: str = ""
    meters: tuple[Meter, ...] = ()
    facts: tuple[tuple[str, str], ...] = ()
    next_loss: Remark | None = None
    is_pending: bool = False


def present_aftermath(forecast: Forecast, names: Names, node: str, *, is_wide: bool, has_panel: bool) -> Aftermath:
    """`node` is drained or gone. A wide block has the margin beside its answer."""
    after = forecast.afterwards if node else None
    finding = next((finding for finding in forecast.findings if finding.code in NEXT_LOSS_CODES), None)
    tone: Tone = "warn" if finding and finding.code == "forecast-next-failure" else ""
    warnings = list(_warnings(after, names)) if after else []
    facts = list(_facts(forecast, after, node)) if after else []
    margin = _margin(after) if after else None
    if margin and not is_wide:
        if margin.tone:
            warnings.append(Remark(_("Afterwards, the cluster cannot lose another node."), margin.tone))
        else:
            facts.insert(0, (_("Afterwards"), margin.text))
    return Aftermath(
        warnings=tuple(warnings),
        margin=margin if is_wide else None,
        during_reboot=_during_reboot(after) if after else "",
        meters=tuple(map(_meter, forecast.spaces)) if has_panel else (),
        facts=tuple(facts) if has_panel else (),
        next_loss=Remark(sentence(finding, names), tone) if finding else None,
        is_pending=finding == PENDING,
    )


def _margin(after: RemainingCluster) -> Remark:
    if not after.survives:
        return Remark(_("Cannot lose a node"), "warn")
    return Remark(_("Can still lose %(nodes)s") % {"nodes": _nodes(after.survives, after)})


def _during_reboot(after: RemainingCluster) -> str:
    if after.gone or not after.away:
        return _("without this node") if after.gone else _("after the drain")
    if after.away == after.survives:
        return _("also while this node reboots")
    return _("%(nodes)s while this node reboots") % {"nodes": _nodes(after.away, after)}


def _nodes(count: int, after: RemainingCluster) -> str:
    text = counts.count_text("nodes", count)
    return _("at most %(nodes)s") % {"nodes": text} if after.is_upper_limit else text


def _warnings(after: RemainingCluster, names: Names) -> Iterator[Remark]:
    if after.away is None:
        yield Remark(_("A reboot of the node would stop the cluster."), "crit")
    elif after.restart_loses:
        text = _("A reboot of the node would not be safe. %(why)s") % {"why": sentence(after.restart_loses, names)}
        yield Remark(text, "crit")
    elif after.survives and not after.away:
        yield Remark(_("While the node reboots, the cluster cannot lose another one."), "warn")
    if after.fullest and (share := percent(after.fullest_used_mb, after.fullest_memory_mb)) > FULL:
        text = _("%(node)s would use %(percent)s %% of its memory.") % {"node": after.fullest, "percent": share}
        yield Remark(text, "warn")


def _facts(forecast: Forecast, after: RemainingCluster, node: str) -> Iterator[tuple[str, str]]:
    votes = ngettext("%(votes)s vote, %(needed)s needed", "%(votes)s votes, %(needed)s needed", after.votes)
    yield _("Quorum"), votes % {"votes": after.votes, "needed": after.needed}
    others = sum(outcome.effect is RoleEffect.MOVES and outcome.source != node for outcome in forecast.outcomes)
    moved = forecast.count(RoleEffect.MOVES) - others
    if moved and not after.gone:
        text = ngettext("%(count)s role can return", "%(count)s roles can return", moved)
        yield _("Failback"), text % {"count": moved}


def _meter(space: NodeMemory) -> Meter:
    free = _("%(free)s free") % {"free": values.free_memory(max(0, space.memory_mb - space.host_mb - space.after_mb))}
    kept = min(space.before_mb, space.after_mb)
    parts = (kept, space.after_mb - kept, space.before_mb - kept)
    used, added, leaving = (percent(part, space.memory_mb) for part in parts)
    return Meter(space.name, _("out of service") if space.out else free, used, added, leaving)
