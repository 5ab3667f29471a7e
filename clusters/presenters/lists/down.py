"""What is down in a cluster: the first sentence of its headline."""

from collections.abc import Sequence

from django.utils.translation import gettext as _
from django.utils.translation import ngettext

from clusters.domain.incidents.harm import Harm
from clusters.domain.items import Node, Role
from clusters.incidents.records import without_roles
from clusters.presenters.lists.causes import CommonCause, restarting
from clusters.presenters.words.incident_texts import incident_title

MAX_NAMES = 3


def headline(harm: Harm | None, down: int, unknown: int, nodes_down: int = 0) -> str:
    """Return the few words that lead a wall and an overview. `harm` is that of the worst cause, if there is one."""
    if down or unknown:
        return down_or_unknown(down, unknown)
    if harm is None:
        return _("Nothing is down")
    if harm is Harm.CRITICAL and nodes_down:
        return ngettext("%(count)s node down", "%(count)s nodes down", nodes_down) % {"count": nodes_down}
    if harm <= Harm.CRITICAL:
        return _("Critical")
    return _("UNKNOWN") if harm is Harm.UNKNOWN else _("No role is down")


def down_or_unknown(down: int, unknown: int) -> str:
    """Return the numbers of these roles; "" if there are none."""
    if down and unknown:
        return _("%(down)s down, %(unknown)s unknown") % {"down": down, "unknown": unknown}
    if unknown:
        return ngettext("%(count)s role unknown", "%(count)s roles unknown", unknown) % {"count": unknown}
    return ngettext("%(count)s role down", "%(count)s roles down", down) % {"count": down} if down else ""


def down_sentence(roles: Sequence[Role], unknown: int, causes: Sequence[CommonCause], nodes: Sequence[Node]) -> str:
    """Return what has failed and which roles are down, or else the `nodes` that are down; "" if nothing is down."""
    if unknown:
        counted = f"{down_or_unknown(len(roles), unknown)}."
        if causes and causes[0].rank.harm <= Harm.UNKNOWN:
            return f"{incident_title(without_roles(causes[0].rows[0]))}. {counted}"
        return counted
    if not roles:
        return are_down([node.name for node in nodes])
    starting = restarting(roles)
    first = causes[0].rows[0] if causes and causes[0].down else None
    if first is None or first.kind == Role.kind:
        return are_down([role.name for role in roles])
    are_few = len(roles) <= MAX_NAMES and not starting
    down = are_down([role.name for role in roles]) if are_few else counted_down(len(roles), starting)
    title = incident_title(without_roles(first))
    own = {role.id for role in causes[0].down}
    explained = sum(role.id in own for role in roles)
    if explained == len(roles):
        return f"{title}. {down}"
    return f"{counted_down(len(roles), starting)} {with_share(title, explained)}."


def with_share(title: str, count: int) -> str:
    """Return the title of a cause that has stopped only some of the roles that were counted before it."""
    share = _("That explains %(count)s of them") % {"count": count}
    return f"{title}. {share}"


def counted_down(count: int, starting: int) -> str:
    figures = {"count": count, "starting": starting}
    if not starting:
        return ngettext("%(count)s role is down.", "%(count)s roles are down.", count) % figures
    if starting == count:
        return (
            ngettext("%(count)s role is down and restarting.", "%(count)s roles are down and restarting.", count)
            % figures
        )
    return _("%(count)s roles are down, %(starting)s of them restarting.") % figures


def are_down(all_names: Sequence[str]) -> str:
    """Return the sentence that names the first of these, and counts the others; "" if there are none."""
    names = all_names[:MAX_NAMES]
    if more := len(all_names) - len(names):
        text = ngettext("%(names)s and %(count)s more are down.", "%(names)s and %(count)s more are down.", more)
        return text % {"names": ", ".join(names), "count": more}
    if len(names) > 1:
        return _("%(names)s and %(last)s are down.") % {"names": ", ".join(names[:-1]), "last": names[-1]}
    return _("%(name)s is down.") % {"name": names[0]} if names else ""
