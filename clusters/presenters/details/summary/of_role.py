"""The summary of a role. `vms` adds to that of a virtual machine."""

from collections.abc import Iterator

from django.utils.translation import gettext as _

from clusters.domain.items import Node, Role, key_of
from clusters.presenters.actions.links import properties_url
from clusters.presenters.details.details import TabSubject
from clusters.presenters.details.return_offer import is_away
from clusters.presenters.details.summary.last_events import last_events
from clusters.presenters.details.summary.parts import Group, KeyFact, Summary
from clusters.presenters.details.summary.role_state import role_headline, role_problem, role_progress, with_last_change
from clusters.presenters.lists.facts import Fact
from clusters.presenters.words import values
from clusters.presenters.words.sentences import sentence


def role_summary(subject: TabSubject) -> Summary:
    """Return the summary of a role that is not a virtual machine."""
    role: Role = subject.item
    facts = [Fact(_("Type"), values.word(values.ROLE_TYPES, role.type))]
    if role.memory_mb:
        facts.append(Fact(_("Memory"), values.exact_size(role.memory_mb)))
    return Summary(
        slug=subject.slug,
        headline=with_last_change(subject, role_headline(subject)),
        key_facts=tuple(map(KeyFact, facts)),
        groups=(failover_group(subject),),
        last_events=last_events(subject),
        problem=role_problem(subject),
        progress=role_progress(subject),
        properties=properties_url(subject.slug, [key_of(role)]),
    )


def failover_group(subject: TabSubject, *further: Fact) -> Group:
    """Return the settings that decide where the role runs."""
    return Group(_("Failover"), (*_failover_facts(subject), *further), "priority")


def _failover_facts(subject: TabSubject) -> Iterator[Fact]:
    """Return priority, owners, failover and failback settings."""
    role: Role = subject.item
    preferred = ", ".join(subject.names.get(node, node) for node in role.preferred_owners) or _("any node")
    possible = _restricted_owners(subject)
    yield Fact(_("Priority"), values.word(values.PRIORITIES, role.priority))
    yield Fact(_("Preferred owners"), preferred, hint=_("(it runs elsewhere)") if is_away(role) else "")
    if possible:
        yield Fact(_("Possible owners"), possible)
    if role.anti_affinity:
        yield Fact(_("Anti-affinity"), ", ".join(role.anti_affinity))
    if role.apart_always:
        yield Fact(_("Enforced anti-affinity"), ", ".join(role.apart_always))
    yield _failures(subject)
    yield Fact(_("Failback"), _failback(role), hint=subject.cluster.time_zone if _has_window(role) else "")
    if role.home and role.home != role.owner:
        yield Fact(_("Failback to"), subject.names.get(role.home, role.home), hint=_("drained from this node"))


def _restricted_owners(subject: TabSubject) -> str:
    """Return the names of the nodes that may run a role; "" if all may."""
    resources = subject.state.resources_of(subject.item.id)
    lists = [one.possible_owners for one in resources if one.possible_owners is not None]
    nodes = subject.state.nodes()
    allowed = [node.name for node in nodes if all(node.id in owners for owners in lists)]
    return "" if len(allowed) == len(nodes) else ", ".join(allowed) or _("none")


def _failures(subject: TabSubject) -> Fact:
    """Return the failovers left by FCM's rule, or the rule of a real cluster in its own terms."""
    role: Role = subject.item
    if role.failing:
        first, *more = (sentence(message, subject.names) for message in role.failing)
        return Fact(_("Response to failures"), first, hint=" ".join(more), long=True)
    limit = role.failover_threshold if role.failover_threshold is not None else max(len(subject.state.all(Node)) - 1, 1)
    used = {"used": len(role.failovers), "most": limit, "hours": role.failover_period_h}
    return Fact(_("Failovers"), _("%(used)s of %(most)s allowed in %(hours)s h") % used)


def _has_window(role: Role) -> bool:
    """Return whether failback is limited to certain hours, which are in the time zone of the cluster (P13)."""
    return role.failback and role.failback_from_h is not None and role.failback_to_h is not None


def _failback(role: Role) -> str:
    if not role.failback:
        return _("Not allowed")
    if not _has_window(role):
        return _("Immediately")
    return _("Between %(from)s:00 and %(to)s:00") % {"from": role.failback_from_h, "to": role.failback_to_h}
