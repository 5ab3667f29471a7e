"""The texts about what a cluster can still lose. The strip, the start page, walls and alerts all take it from here."""

from dataclasses import dataclass

from django.utils.translation import gettext as _
from django.utils.translation import ngettext

from clusters.domain.items import Role
from clusters.domain.messages import say, to_parameter
from clusters.domain.state import State
from clusters.domain.text.name_lists import listed
from clusters.domain.verdicts.margin import Margin
from clusters.domain.verdicts.verdict import Limit, Reason
from clusters.presenters.words.counts import count_text
from clusters.presenters.words.names import names_of
from clusters.presenters.words.sentences import sentence, with_remedy
from clusters.presenters.words.verdicts import LIMITS


@dataclass(frozen=True, slots=True)
class MarginWords:
    """`short` has no limit and no full stop, and `sentence` no final one. Only `detail` has names.

    `amount` completes the heading "Can lose", and `limit` is the end of the sentence.
    """

    short: str
    sentence: str
    detail: str
    severity: int
    amount: str
    limit: str
    is_in_turn: bool
    lacks_memory: bool  # for the failure of a single node


def margin_words(found: Margin, state: State) -> MarginWords:
    """Return the words for a cluster that has quorum."""
    short = _count(found)
    # With dynamic quorum, more nodes can fail in turn than at the same moment.
    is_in_turn = found.nodes > state.cluster.survives
    count = _("%(count)s, one after the other") % {"count": short} if is_in_turn else short
    limit = _limit(found)
    return MarginWords(
        short=short,
        sentence=f"{count}. {limit}" if limit else count,
        detail=_doubt(found.missing[0], state) if found.missing else _first_loss(found, state),
        severity=found.severity,
        amount=_amount(found),
        limit=limit,
        is_in_turn=is_in_turn,
        lacks_memory=not found.nodes and any(reason.limit is Limit.MEMORY for reason in found.verdict.reasons),
    )


def _limit(found: Margin) -> str:
    if found.missing:
        limits = ", ".join(dict.fromkeys(map(_unknown_subject, found.missing)))
        return _("Unknown: %(limits)s") % {"limits": limits}
    return _("Limit: %(limit)s") % {"limit": LIMITS[found.limit]} if found.limit else ""


def _unknown_subject(reason: Reason) -> str:
    """That limit covers all that a role needs of a node, which seldom has to do with its possible owners."""
    return _("failover of some roles") if reason.limit is Limit.OWNERS else str(LIMITS[reason.limit])


def _doubt(reason: Reason, state: State) -> str:
    """Return a missing fact with the names of the roles that it concerns."""
    message = reason.message
    if message == reason.cause and (roles := listed(filter(None, map(state.finder(Role), reason.roles)))):
        message = say("verdict-roles-in-doubt", roles=roles, why=to_parameter([message]))
    return with_remedy(message, names_of(state))


def _amount(found: Margin) -> str:
    if not found.nodes:
        return _("no node")
    nodes = count_text("nodes", found.nodes)
    if found.missing:
        return _("perhaps %(nodes)s") % {"nodes": nodes}
    return nodes if found.is_exact else _("at least %(nodes)s") % {"nodes": nodes}


def _count(found: Margin) -> str:
    if not found.nodes:
        text = _("Cannot lose a node")
    elif found.missing:
        text = ngettext("May be able to lose %(count)s node", "May be able to lose %(count)s nodes", found.nodes)
    elif not found.is_exact:
        text = ngettext("Can lose at least %(count)s node", "Can lose at least %(count)s nodes", found.nodes)
    else:
        text = ngettext("Can lose %(count)s node", "Can lose %(count)s nodes", found.nodes)
    return text % {"count": found.nodes}


def _first_loss(found: Margin, state: State) -> str:
    """Return what the worst failure of one node costs; "" if that is nothing."""
    if found.nodes or not (found.failing and found.verdict.reasons):
        return ""
    names = names_of(state)
    loss = sentence(found.verdict.reasons[0].message, names)
    return _("If %(node)s fails: %(loss)s") % {"node": names.get(found.failing[0], found.failing[0]), "loss": loss}
