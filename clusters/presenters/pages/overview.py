"""The overview of a cluster: whether anything is wrong, how full it is, and what has happened."""

from collections.abc import Callable
from dataclasses import dataclass

from django.utils.translation import gettext as _

from clusters.domain.commands import CLUSTER
from clusters.domain.incidents.conditions.lasting import OF_ADDRESSES
from clusters.domain.items import ClusterInfo
from clusters.domain.placement.guest_nodes import hosts_among
from clusters.domain.values.registries import ListRegistry
from clusters.models import Cluster
from clusters.presenters.current_state import cached_until_change, moment_of, state_of
from clusters.presenters.dashboard.meters import memory_fullness, storage_fullness
from clusters.presenters.dashboard.processors import has_machines, is_measured
from clusters.presenters.dashboard.rankings import Ranking, ranked_nodes, ranked_volumes
from clusters.presenters.dashboard.shares import Fullness
from clusters.presenters.details.details import TabSubject
from clusters.presenters.lists.facts import Facts, Note
from clusters.presenters.lists.summary import ContactSummary, summarize
from clusters.presenters.page_urls import page_url
from clusters.presenters.pages.answer import Answer, present_answer
from clusters.presenters.pages.attention import situation_stamp
from clusters.presenters.pages.cluster_counts import kind_text
from clusters.presenters.pages.cluster_facts import CoreResource, core_resources, summary_facts
from clusters.presenters.power.panels import PowerPanels, present_panels
from clusters.presenters.power.phase import explains_silence, open_phase
from clusters.presenters.protections import ProtectionLine, protection_line
from clusters.presenters.words.names import names_of
from clusters.presenters.words.sentences import sentence

PANELS: ListRegistry[Callable[[str], str]] = ListRegistry()
"""Functions that return the URL of a panel, for the slug of a cluster. The overview and the page Placement load
them every few seconds. With `brief` in its query, a panel shows only what it recommends. `vms` adds its own."""


@dataclass(frozen=True, slots=True)
class Dashboard:
    """The panels of a cluster that has responded. An earlier moment has no `load_href`."""

    answer: Answer
    protection: ProtectionLine | None
    failures: tuple[str, ...]
    notes: tuple[Note, ...]
    is_measured: bool
    has_machines: bool
    memory: Fullness | None
    storage: Fullness | None
    load_href: str
    nodes: Ranking
    node_count: int
    volumes: Ranking
    panels: tuple[str, ...]
    facts: Facts
    core: tuple[CoreResource, ...]


@dataclass(frozen=True, slots=True)
class PhaseDashboard:
    """The panels of a cluster that shuts down, is shut down or starts."""

    answer: Answer
    protection: ProtectionLine | None
    failures: tuple[str, ...]
    panels: PowerPanels
    load_href: str


@dataclass(frozen=True, slots=True)
class Overview:
    """The content of `clusters/overview/_overview.html`. When the `stamp` changes, the page loads its actions again."""

    description: str
    contact: ContactSummary
    stamp: int
    dashboard: Dashboard | None
    phase: PhaseDashboard | None = None


@cached_until_change
def present_overview(cluster: Cluster) -> Overview:
    summary = summarize(cluster)
    description = " · ".join(filter(None, (kind_text(summary), summary.description)))
    if power := open_phase(summary):
        phase = PhaseDashboard(
            answer=present_answer(cluster),
            protection=protection_line(cluster, state_of(cluster), CLUSTER),
            failures=() if explains_silence(summary) else _failures(cluster),
            panels=present_panels(cluster, power),
            load_href=_load_href(cluster),
        )
        return Overview(description, summary.contact, situation_stamp(cluster), None, phase)
    dashboard = _dashboard(cluster, summary.info) if summary.info else None
    return Overview(description, summary.contact, situation_stamp(cluster), dashboard)


def _dashboard(cluster: Cluster, info: ClusterInfo) -> Dashboard:
    state = state_of(cluster)
    subject = TabSubject(cluster, state, names_of(state), "cluster", "self", info, {})
    measured = is_measured(cluster)
    return Dashboard(
        answer=present_answer(cluster),
        protection=protection_line(cluster, state, CLUSTER),
        failures=_failures(cluster),
        notes=_notes(subject, info),
        is_measured=measured,
        has_machines=measured and has_machines(cluster),
        memory=memory_fullness(cluster),
        storage=storage_fullness(cluster),
        load_href=_load_href(cluster),
        nodes=ranked_nodes(cluster, measured),
        node_count=len(hosts_among(state.nodes())),
        volumes=ranked_volumes(cluster),
        panels=tuple(f"{url(cluster.slug)}?brief=1" for url in PANELS),
        facts=summary_facts(subject),
        core=tuple(core_resources(subject)),
    )


def _failures(cluster: Cluster) -> tuple[str, ...]:
    """Return why parts of the cluster cannot be read, unless the answer says so."""
    told = " ".join(line.text for line in present_answer(cluster).lines)
    return tuple(failure for failure in summarize(cluster).contact.partial_failures if failure not in told)


def _load_href(cluster: Cluster) -> str:
    return "" if moment_of(cluster) else f"{page_url('overview-load', cluster.slug)}?after={situation_stamp(cluster)}"


def _notes(subject: TabSubject, info: ClusterInfo) -> tuple[Note, ...]:
    remarks = [remark for remark in info.remarks if remark.code not in OF_ADDRESSES]  # the answer names those
    messages = [info.hint, *remarks] if info.hint else remarks
    return tuple(Note(_("Note"), sentence(message, subject.names)) for message in messages)
