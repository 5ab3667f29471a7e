"""What happened while the console could not see the cluster: which nodes booted, and which roles were interrupted."""

from collections.abc import Iterator, Sequence
from datetime import timedelta

from django.utils.translation import gettext as _
from django.utils.translation import ngettext

from clusters.domain.incidents.downtimes import BLIND, are_roles_known
from clusters.domain.incidents.incident import AffectedRole, Gap, Incident
from clusters.presenters.incidents.phrases import Phrase, joined, named, phrase, plain
from clusters.presenters.words.durations import upper_limit

TOGETHER = timedelta(minutes=1)  # nodes that boot within this time share one time


def is_told_afterwards(incident: Incident) -> bool:
    """Return whether only the gap says what happened to the roles."""
    return incident.rule in BLIND and not incident.is_open


def gap_phrase(incident: Incident, *, with_verdict: bool = True) -> Phrase:
    """Return the sentences. `with_verdict`: also that no role was interrupted, or that this is not known."""
    gap = incident.gap
    if not is_told_afterwards(incident):
        return _boots(gap) if gap else ()
    texts = [*_unread_nodes(gap), *_interruptions(incident), *_open_questions(gap)] if gap and gap.until else []
    if with_verdict and not incident.workloads and (are_roles_known(incident) or not texts):
        texts.append(f"{verdict(incident)}.")
    return joined(_boots(gap) if gap else (), plain(" ".join(texts)))


def verdict(incident: Incident) -> str:
    """Return what is known of the roles of an incident that lists none, without a full stop."""
    if are_roles_known(incident):
        return _("No role was interrupted")
    return _("It is not known whether roles were interrupted")


def _boots(gap: Gap) -> Phrase:
    if not gap.boots:
        return ()
    first, last = min(boot.at for boot in gap.boots), max(boot.at for boot in gap.boots)
    count = len(gap.boots)
    nodes = named([boot.name for boot in gap.boots]).removesuffix(".")
    if count == gap.nodes > 1:
        nodes = _("All %(count)s nodes") % {"count": count}
    if last - first > TOGETHER:
        return phrase(_("%(nodes)s booted between %(first)s and %(last)s."), nodes=nodes, first=first, last=last)
    template = ngettext("%(nodes)s booted at %(time)s.", "%(nodes)s booted at %(time)s.", count)
    return phrase(template, nodes=nodes, time=first)


def _unread_nodes(gap: Gap) -> Iterator[str]:
    count = len(gap.unread_nodes)
    if not count:
        if not gap.boots:
            yield _("No node booted.")
    elif gap.is_reading:
        yield _("The console is reading the logs of the nodes.")
    elif count == gap.nodes:
        yield _("It is not known whether nodes booted.")
    else:
        text = ngettext("It is not known whether %(nodes)s booted.", "It is not known whether %(nodes)s booted.", count)
        yield text % {"nodes": named(gap.unread_nodes).removesuffix(".")}


def _interruptions(incident: Incident) -> Iterator[str]:
    if restarted := [role for role in incident.workloads if not role.is_resumed]:
        text = ngettext(
            "%(roles)s was restarted, and was down for up to %(longest)s.",
            "%(roles)s were restarted, and were down for up to %(longest)s.",
            len(restarted),
        )
        yield text % _figures(incident, restarted)
    if resumed := [role for role in incident.workloads if role.is_resumed]:
        text = ngettext(
            "%(roles)s was resumed, and was down for up to %(longest)s.",
            "%(roles)s were resumed, and were down for up to %(longest)s.",
            len(resumed),
        )
        yield text % _figures(incident, resumed)


def _figures(incident: Incident, roles: Sequence[AffectedRole]) -> dict[str, str]:
    names = named(sorted(role.name for role in roles)).removesuffix(".")
    return {"roles": names, "longest": upper_limit(max(map(incident.restarted_after, roles)))}


def _open_questions(gap: Gap) -> Iterator[str]:
    if count := gap.still_down:
        yield ngettext(
            "%(count)s role was not running when the console saw the cluster again.",
            "%(count)s roles were not running when the console saw the cluster again.",
            count,
        ) % {"count": count}
    if count := gap.unexplained:
        yield ngettext(
            "The uptime of %(count)s virtual machine began again, without a known failure.",
            "The uptime of %(count)s virtual machines began again, without a known failure.",
            count,
        ) % {"count": count}
    if count := gap.undecided:
        yield ngettext(
            "It is not known whether %(count)s role was interrupted.",
            "It is not known whether %(count)s roles were interrupted.",
            count,
        ) % {"count": count}
