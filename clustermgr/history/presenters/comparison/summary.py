"""The sentences above and below the table of differences."""

from collections.abc import Iterator

from django.utils.translation import gettext as _
from django.utils.translation import ngettext

from clustermgr.history.presenters.comparison.lines import Comparison
from clustermgr.history.presenters.comparison.moments import time_text
from clusters.domain.times.comparison.weakness import Weakness
from clusters.ledger.past.reversals import reversals

MAX_NAMES = 3


def headline(comparison: Comparison) -> str:
    """Return how many differences there are, and in which period."""
    moments = comparison.moments
    count = comparison.count
    since, until = (time_text(comparison.cluster, at) for at in (moments.since, moments.until))
    if not count:
        text = (
            _("No differences since %(since)s.")
            if moments.is_until_now
            else _("No differences between %(since)s and %(until)s.")
        )
    elif moments.is_until_now:
        text = ngettext("%(count)s difference since %(since)s.", "%(count)s differences since %(since)s.", count)
    else:
        text = ngettext(
            "%(count)s difference between %(since)s and %(until)s.",
            "%(count)s differences between %(since)s and %(until)s.",
            count,
        )
    return text % {"count": count, "since": since, "until": until}


def doubts(comparison: Comparison) -> Iterator[str]:
    """Yield a sentence for each moment at which the state of the cluster was not known."""
    moments = comparison.moments
    text = _("The cluster did not respond on %(time)s. Its last known state is compared, so changes may be missing.")
    for at, snapshot in {moments.since: moments.old, moments.until: moments.new}.items():
        if snapshot.state.cluster.has_quorum is None:
            yield text % {"time": time_text(comparison.cluster, at)}


def weaker_text(comparison: Comparison) -> str:
    """Return which differences make the cluster weaker, and how."""
    count = len(comparison.weaker)
    if not count:
        return ""
    text = ngettext("%(count)s change makes the cluster weaker.", "%(count)s changes make the cluster weaker.", count)
    sentences = [text % {"count": count}]
    for weakness in Weakness:
        names = sorted({comparison.name(one) for one, reason in comparison.weaker.items() if reason is weakness})
        if names:
            sentences.append(_effect(weakness, len(names)) % {"names": _listed(names)})
    return " ".join(sentences)


def _effect(weakness: Weakness, count: int) -> str:
    match weakness:
        case Weakness.ONE_NODE:
            return ngettext(
                "%(names)s can run on only one node, and will stop if that node fails.",
                "%(names)s can run on only one node each, and will stop if that node fails.",
                count,
            )
        case Weakness.NO_RESTART:
            return ngettext(
                "%(names)s will not restart on another node.", "%(names)s will not restart on other nodes.", count
            )
        case Weakness.NO_ROOM:
            return _("After the change of %(names)s, not all roles can restart if a node fails.")
        case Weakness.QUORUM:
            return _("After the change of %(names)s, the quorum survives fewer failures.")


def _listed(names: list[str]) -> str:
    if len(names) > MAX_NAMES:
        shown = ", ".join(names[:MAX_NAMES])
        return _("%(names)s and %(count)s more") % {"names": shown, "count": len(names) - MAX_NAMES}
    if len(names) == 1:
        return names[0]
    return _("%(names)s and %(last)s") % {"names": ", ".join(names[:-1]), "last": names[-1]}


def not_listed(comparison: Comparison) -> Iterator[str]:
    """Yield sentences about what changed and changed back, and about what cannot be compared."""
    moments = comparison.moments
    back = reversals(comparison.span, comparison.old, moments.new.state, comparison.all)
    unread = len(comparison.all) - comparison.count
    counted = (
        (back.moved, ngettext(
            "%(count)s role that moved and is back on the same node",
            "%(count)s roles that moved and are back on the same node", back.moved,
        )),
        (back.states, ngettext(
            "%(count)s object whose state changed and is the same again",
            "%(count)s objects whose state changed and is the same again", back.states,
        )),
        (back.settings, ngettext(
            "%(count)s setting that was changed back", "%(count)s settings that were changed back", back.settings
        )),
        (back.temporary, ngettext(
            "%(count)s object that was added and removed", "%(count)s objects that were added and removed",
            back.temporary,
        )),
        (unread, ngettext(
            "%(count)s value that was unknown at one of the moments",
            "%(count)s values that were unknown at one of the moments", unread,
        )),
    )  # fmt: skip
    if parts := [text % {"count": count} for count, text in counted if count]:
        yield _("Not listed: %(parts)s.") % {"parts": "; ".join(parts)}
    if not back.is_complete:
        yield _("The period has many changes: settings that were changed back are counted only for its last part.")
