"""The summary and the core resources of a cluster, as in Failover Cluster Manager."""

from collections.abc import Callable, Iterator
from dataclasses import dataclass

from django.urls import reverse
from django.utils.translation import gettext as _

from clusters.domain.editing.cluster_changes import core_state
from clusters.domain.items import ClusterInfo, Network, Resource, Witness
from clusters.domain.states import QuorumModel, ResourceState, WitnessKind
from clusters.domain.values.registries import ListRegistry
from clusters.domain.versions.properties import changed_properties
from clusters.models import Cluster
from clusters.presenters.details.details import TabSubject
from clusters.presenters.details.places import selected
from clusters.presenters.lists.facts import Fact, Facts
from clusters.presenters.lists.role_counts import role_counts
from clusters.presenters.lists.rows import href
from clusters.presenters.lists.summary import summarize
from clusters.presenters.page_urls import page_url
from clusters.presenters.pages.recent_events import recent_events
from clusters.presenters.words import states, values
from clusters.presenters.words.resources import type_text
from clusters.presenters.words.sentences import sentence
from clusters.presenters.words.states import StateMark

FURTHER_FACTS: ListRegistry[Callable[[Cluster], Fact]] = ListRegistry()
"""Functions that return a line below the recent events, such as the result of the last validation."""


def summary_facts(subject: TabSubject) -> Facts:
    return Facts((_host_and_events(subject), _quorum(subject, subject.item)))


def _quorum(subject: TabSubject, info: ClusterInfo) -> tuple[Fact, ...]:
    figures = {"present": info.votes_present, "votes": info.votes, "needed": info.votes_needed}
    votes = _("%(present)s of %(votes)s present, %(needed)s needed") % figures
    networks = sorted(network.name for network in subject.state.all(Network))
    model = values.word(values.QUORUM_MODELS, info.quorum_model)
    dynamic = str(values.DYNAMIC_QUORUM) if info.dynamic_quorum and info.quorum_model != QuorumModel.DISK_ONLY else ""
    return (
        Fact(_("Quorum"), model, page_url("quorum", subject.cluster.slug), hint=dynamic),
        Fact(_("Votes"), votes),
        _witness_fact(subject.state.find(Witness, "witness")),
        Fact(_("Networks"), ", ".join(networks) or "–", page_url("networks", subject.cluster.slug)),
    )


def _changed_properties(slug: str, info: ClusterInfo) -> tuple[Fact, ...]:
    text = ", ".join(f"{name} {value}" for name, value in changed_properties(info))
    return (Fact(_("Changed properties"), text, page_url("configuration", slug)),) if text else ()


def _witness_fact(witness: Witness | None) -> Fact:
    if witness is None:
        return Fact(_("Witness"), _("No witness"))
    return Fact(_("Witness"), _witness_name(witness), hint=_("vote %(vote)s") % {"vote": witness.vote})


def _witness_name(witness: Witness) -> str:
    kind = values.word(values.WITNESSES, witness.type)
    # Clusters often name a witness after its kind, in English. Do not show the same word twice in another language.
    return kind if not witness.name or _(witness.name) == kind else f"{kind} {witness.name}"


def _host_and_events(subject: TabSubject) -> tuple[Fact, ...]:
    host = subject.item.current_host
    address = href("node", subject.cluster.slug, host) if host in subject.names else ""
    return (
        Fact(_("Current Host Server"), subject.names.get(host, "–"), address),
        *_recent_events(subject.cluster),
        *(fact(subject.cluster) for fact in FURTHER_FACTS),
        *_changed_properties(subject.cluster.slug, subject.item),
    )


def _recent_events(cluster: Cluster) -> tuple[Fact, ...]:
    """Return the number of errors and warnings in the last 24 hours of cluster time, or since a user reset them."""
    at = summarize(cluster).contact.cluster_at
    if at is None:
        return (Fact(_("Recent Cluster Events"), "–"),)
    events = recent_events(cluster, at)
    if events.since:
        text = events.counted or _("No errors or warnings")
        return Fact(_("Recent Cluster Events"), text, events.href), Fact(_("Counted since"), at=events.since)
    text = events.counted or _("No errors or warnings in the last 24 hours")
    hint = _("in the last 24 hours") if events.counted else ""
    return (Fact(_("Recent Cluster Events"), text, events.href, hint=hint),)


@dataclass(frozen=True, slots=True)
class CoreResource:
    name: str
    mark: StateMark
    information: str = ""
    href: str = ""
    menu_href: str = ""


def core_resources(subject: TabSubject) -> Iterator[CoreResource]:
    """Yield the name and address of the cluster, its witness, and the other resources of its core groups."""
    state, core_roles = subject.state, sorted(role_counts(subject.cluster).core)
    if state.cluster.address and not core_roles:
        mark = states.mark(states.RESOURCE, core_state(state))
        for text, kind in ((subject.cluster.name, "network-name"), (state.cluster.address, "ip-address")):
            yield CoreResource(f"{values.word(values.RESOURCE_TYPES, kind)}: {text}", mark)
    witness = state.find(Witness, "witness")
    if witness and witness.type != WitnessKind.NONE:
        disk = selected("storage", subject.slug, witness.disk) if witness.disk else ""
        yield CoreResource(_witness_name(witness), states.mark(states.RESOURCE, witness.state), href=disk)
    for role in core_roles:
        for resource in sorted(state.resources_of(role), key=lambda resource: resource.name.casefold()):
            yield _core_resource(subject, resource)


def _core_resource(subject: TabSubject, resource: Resource) -> CoreResource:
    kind, is_online = type_text(resource), resource.state is ResourceState.ONLINE
    return CoreResource(
        name=resource.name if kind in resource.name else f"{kind}: {resource.name}",
        mark=states.mark(states.RESOURCE, resource.state),
        information="" if is_online else sentence(resource.information, subject.names),
        menu_href=reverse("menu", args=[subject.slug, "resource", resource.id]),
    )
