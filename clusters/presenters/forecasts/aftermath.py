"""The state of the cluster after a drain or a failure, as shown beside a forecast."""

from collections.abc import Iterator, Mapping
from dataclasses import dataclass

from django.utils.translation import gettext as _
from django.utils.translation import ngettext

from clusters.domain.forecast import Forecast, RemainingCluster, RoleEffect
from clusters.domain.messages import NOTHING, Message
from clusters.domain.requests.next_loss import NEXT_LOSS_CODES, PENDING, UNKNOWN
from clusters.presenters.lists.facts import percent
from clusters.presenters.words import counts
from clusters.presenters.words.sentences import sentence

FULL = 90
"""Percent of memory above which a node counts as full. The bars of nodes have a mark there."""
IN_AFTERMATH = NEXT_LOSS_CODES | {"forecast-survives", "forecast-nodes-leave"}
"""Findings that these lines show already."""


@dataclass(frozen=True, slots=True)
class AftermathLine:
    """One line about the cluster afterwards. `tone` is "" if it is normal. `is_next_loss`: about the loss of one more
    node, which may be added later (`is_pending`)."""

    label: str
    text: str
    tone: str = ""
    is_next_loss: bool = False
    is_pending: bool = False


def aftermath(forecast: Forecast, names: Mapping[str, str], node: str) -> Iterator[AftermathLine]:
    """Yield the lines for the time after `node` is drained or gone; none if the cluster stops."""
    after = forecast.afterwards
    if after is None:
        return
    votes = ngettext("%(votes)s vote, %(needed)s needed", "%(votes)s votes, %(needed)s needed", after.votes)
    yield AftermathLine(_("Quorum"), votes % {"votes": after.votes, "needed": after.needed})
    yield AftermathLine(_("Can still lose"), _nodes(after.survives, after), "" if after.survives else "warn")
    if not after.gone:
        yield _rebooting(after, names)
    if after.fullest:
        share = percent(after.fullest_used_mb, after.fullest_memory_mb)
        text = _("%(node)s, %(percent)s %%") % {"node": after.fullest, "percent": share}
        yield AftermathLine(_("Highest memory use"), text, "warn" if share > FULL else "")
    others = sum(outcome.effect is RoleEffect.MOVES and outcome.source != node for outcome in forecast.outcomes)
    moved = forecast.count(RoleEffect.MOVES) - others
    if moved and not after.gone:
        text = ngettext(
            "%(count)s role can return when the node is resumed",
            "%(count)s roles can return when the node is resumed",
            moved,
        )
        yield AftermathLine(_("Failback"), text % {"count": moved})
    # Last, so that no other line moves when this one is known.
    yield _next_loss(forecast, names)


def _nodes(count: int, after: RemainingCluster) -> str:
    text = counts.count_text("nodes", count)
    return _("at most %(nodes)s") % {"nodes": text} if count and after.is_upper_limit else text


def _rebooting(after: RemainingCluster, names: Mapping[str, str]) -> AftermathLine:
    if after.away is None:
        return AftermathLine(_("During the reboot"), _("The cluster stops without this node."), "crit")
    if after.restart_loses:
        return AftermathLine(_("During the reboot"), sentence(after.restart_loses, names), "crit")
    text = _("can still lose %(nodes)s") % {"nodes": _nodes(after.away, after)}
    return AftermathLine(_("During the reboot"), text, "" if after.away else "warn")


def _next_loss(forecast: Forecast, names: Mapping[str, str]) -> AftermathLine:
    """Return what the forecast says about the failure of one more node."""
    finding = next((finding for finding in forecast.findings if finding.code in NEXT_LOSS_CODES), NOTHING)
    text, tone = _next_loss_text(finding, names)
    return AftermathLine(_("If one more node fails"), text, tone, is_next_loss=True, is_pending=finding == PENDING)


def _next_loss_text(finding: Message, names: Mapping[str, str]) -> tuple[str, str]:
    """Return text and tone."""
    params = dict(finding.params)
    match finding.code:
        case "forecast-next-failure":
            count = int(params["count"])
            node = names.get(params["node"], params["node"])
            text = ngettext(
                "%(count)s role would not restart (worst case: %(node)s)",
                "%(count)s roles would not restart (worst case: %(node)s)",
                count,
            )
            return text % {"count": count, "node": node}, "warn"
        case "forecast-next-failure-fits":
            return _("all roles restart on other nodes"), ""
        case PENDING.code:
            return _("still being calculated…"), ""
        case UNKNOWN.code:
            return _("could not be calculated"), ""
    return _("not in the forecast"), ""
