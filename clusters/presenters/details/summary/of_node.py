"""The summary of a node: its roles, memory and connections, with its drain if there is one."""

from collections.abc import Iterator
from dataclasses import dataclass

from django.urls import reverse
from django.utils.translation import gettext as _
from django.utils.translation import ngettext

from clusters.domain.incidents.rules import RuleCode
from clusters.domain.items import ClusterInfo, Interface, Node, VolumeAccess, key_of
from clusters.domain.placement.failover_load import failover_loads
from clusters.domain.placement.host_memory import doubtful_mb
from clusters.domain.state import State
from clusters.domain.states import REDIRECTED_BY_DESIGN, AccessState, NetworkState, NodeState, RoleState
from clusters.presenters.actions.links import properties_url
from clusters.presenters.current_state import moment_of
from clusters.presenters.details.details import TabSubject
from clusters.presenters.details.draining import Draining, draining
from clusters.presenters.details.node_connections import network_table, volume_table
from clusters.presenters.details.node_roles import roles_url
from clusters.presenters.details.readings import readings_url
from clusters.presenters.details.sizes import size_text
from clusters.presenters.details.summary.last_events import last_events
from clusters.presenters.details.summary.parts import Group, Headline, KeyFact, Phrase, Problem, Summary, linked
from clusters.presenters.details.usage import usage_url
from clusters.presenters.incidents.notes import incident_notes, move_back_notes
from clusters.presenters.lists.facts import Fact, FactTable, Meter, Note, percent
from clusters.presenters.lists.present_work import excused_nodes
from clusters.presenters.lists.problems import down_roles
from clusters.presenters.words import states, values
from clusters.presenters.words.sentences import sentence


@dataclass(frozen=True, slots=True)
class NodeSummary:
    """The content of `clusters/details/_node.html`. The page of the node requests its roles from the URL `roles`.

    Only this page calls the method.
    """

    drain: Draining | None
    summary: Summary
    roles: str
    subject: TabSubject

    def connections(self) -> tuple[FactTable, ...]:
        """Return the volumes and networks that the node uses, as far as the cluster reports them."""
        state = self.subject.state
        slug = self.subject.slug
        node = self.subject.id
        return tuple(table for table in (volume_table(state, slug, node), network_table(state, node)) if table.rows)


def node_summary(subject: TabSubject) -> NodeSummary:
    """Return the facts of a node, with its drain if there is one."""
    node: Node = subject.item
    key = key_of(node)
    drain = draining(subject)
    is_explained = drain is not None and bool(drain.stayed)
    roles = roles_url(subject.slug, subject.state, node.id)
    further = tuple(_further_facts(subject))
    information = sentence(node.information, subject.names)
    summary = Summary(
        slug=subject.slug,
        headline=_headline(subject),
        key_facts=tuple(map(KeyFact, _key_facts(subject))),
        groups=(Group(_("Properties"), further),) if further else (),
        last_events=last_events(subject),
        notes=_notes(subject, is_explained=is_explained),
        problem=Problem(information) if information and not is_explained and states.node_severity(node) >= 2 else None,
        properties=properties_url(subject.slug, [key]),
        readings=readings_url(subject.slug, key),
        usage=usage_url(subject.slug, key),
        busiest="" if moment_of(subject.cluster) else f"{roles}&busiest",
        size=size_text(subject.state, node) if moment_of(subject.cluster) else "",
    )
    return NodeSummary(drain, summary, roles, subject)


def _headline(subject: TabSubject) -> Headline:
    node: Node = subject.item
    mark = excused_nodes(subject.cluster).get(node.id) or states.node_mark(node)
    roles = [role for role in subject.state.roles_on(node.id) if role.is_workload]
    remarks = list(_connections(subject.state, node.id))
    if not roles and node.state is NodeState.UNKNOWN:  # it may run roles whose owner is not known
        return Headline(mark, Phrase(mark.word), tuple(remarks))
    if not roles:
        return Headline(mark, Phrase(mark.word), (Phrase(_("No roles")), *remarks))
    down = {role.id for role in down_roles(subject.cluster)}
    online = sum(role.state is RoleState.ONLINE and role.id not in down for role in roles)
    if online < len(roles):
        remarks.insert(0, Phrase(_("%(online)s of them online") % {"online": online}))
    count = ngettext("%(count)s role", "%(count)s roles", len(roles)) % {"count": len(roles)}
    href = f"{reverse('node', args=[subject.slug, node.id])}?tab=roles"
    return Headline(mark, linked(_("%(state)s, with %(link)s"), count, href, state=mark.word), tuple(remarks))


def _connections(state: State, node: str) -> Iterator[Phrase]:
    """Yield how many networks and volumes the node reaches, if the cluster reports that."""
    if links := [interface.state for interface in state.all(Interface) if interface.node == node]:
        counts = {"count": links.count(NetworkState.UP), "all": len(links)}
        yield Phrase(_("%(count)s of %(all)s networks up") % counts)
    if paths := [access for access in state.all(VolumeAccess) if access.node == node]:
        direct = sum(path.state is AccessState.DIRECT or path.reason in REDIRECTED_BY_DESIGN for path in paths)
        yield Phrase(_("direct path to %(count)s of %(all)s volumes") % {"count": direct, "all": len(paths)})


def _key_facts(subject: TabSubject) -> Iterator[Fact]:
    node: Node = subject.item
    yield Fact(_("Model"), node.hardware or "–")
    if node.memory_mb != 0:
        yield _assigned_memory(subject.state, node)
    yield from _after_failover(subject)
    yield Fact(_("Vote"), _vote(node))


def _assigned_memory(state: State, node: Node) -> Fact:
    label = _("Assigned Memory")
    used = values.memory_in_use(node.memory_used_mb, node.memory_mb)
    if node.memory is None:
        return Fact(label, used)
    hint = ""
    if node.host_memory_mb and node.id not in doubtful_mb(state):
        hint = "· " + _("%(host)s for the host") % {"host": values.memory(node.host_memory_mb)}
    meter = Meter(label, used, round(node.memory.percent))
    return Fact(label, values.memory(node.memory_used_mb), hint=hint, meter=meter)


def _after_failover(subject: TabSubject) -> Iterator[Fact]:
    """Yield the memory in use after the failure of the other node whose roles need the most, if any would come here."""
    node: Node = subject.item
    load = failover_loads(subject.state.nodes()).get(node.id)
    if load is None or (memory := node.memory) is None:
        return
    label = _("If %(node)s fails") % {"node": subject.names.get(load.source, load.source)}
    used_mb = memory.used_mb + load.memory_mb
    if used_mb > memory.all_mb:
        hint = _("for %(amount)s more") % {"amount": values.memory(load.memory_mb)}
        yield Fact(label, mark=states.StateMark("warn", "warn", _("Not enough memory")), hint=hint)
    else:
        meter = Meter(label, values.memory_in_use(used_mb, node.memory_mb), percent(used_mb, memory.all_mb))
        yield Fact(label, values.memory(used_mb), meter=meter)


def _vote(node: Node) -> str:
    if not node.assigned_vote:
        return _("none")
    return _("1, counted") if node.current_vote else _("1, not counted at present")


def _further_facts(subject: TabSubject) -> Iterator[Fact]:
    node: Node = subject.item
    if node.until:
        yield Fact(_("Ends in"), at=node.until, show="left")
    if node.site:
        yield Fact(_("Site"), node.site)
    for remark in node.remarks:
        yield Fact(_("Note"), sentence(remark, subject.names))


def _notes(subject: TabSubject, *, is_explained: bool) -> tuple[Note, ...]:
    """`is_explained`: its drain already says why it stopped."""
    notes = [*incident_notes(subject.cluster, key_of(subject.item), RuleCode.DRAIN_STUCK if is_explained else None)]
    notes += move_back_notes(subject.cluster, subject.id)
    info = subject.state.find(ClusterInfo, "self")
    if info and info.hint:
        notes.append(Note(_("Note"), sentence(info.hint, subject.names)))
    return tuple(notes)
