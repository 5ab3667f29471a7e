"""Tabs of a role: summary, resources, possible nodes, placement, history, events."""

from collections import Counter
from dataclasses import dataclass
from urllib.parse import urlencode

from django.urls import reverse
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy as lazy

from clusters.domain.editing.share_changes import server_name
from clusters.domain.items import Node, Resource, Role, key_of
from clusters.domain.keys import Key
from clusters.domain.placement import choice as placement
from clusters.domain.states import RoleType
from clusters.domain.verdicts.can_run import judged_ranking
from clusters.models import LogEntry
from clusters.presenters.actions.critical_events import events_url
from clusters.presenters.actions.links import properties_url
from clusters.presenters.details.details import TabSpec, TabSubject, register_tabs, restricted_owners
from clusters.presenters.details.history import history
from clusters.presenters.details.last_move import current_move
from clusters.presenters.details.tables import TABLE
from clusters.presenters.details.why import last_move
from clusters.presenters.forecasts.present_verdicts import state_with_age
from clusters.presenters.lists.definition import Cell
from clusters.presenters.lists.facts import Fact, Facts, FactTable, Meter, Note, TableRow, percent
from clusters.presenters.lists.stored_conditions import about
from clusters.presenters.lists.summary import shown_roles
from clusters.presenters.past_records import happened_to
from clusters.presenters.words import events, states, values
from clusters.presenters.words.durations import duration
from clusters.presenters.words.moves import step_sentence
from clusters.presenters.words.resources import dependency_text, type_text
from clusters.presenters.words.sentences import sentence

MAX_EVENTS = 50


@dataclass(frozen=True, slots=True)
class RoleSummary:
    """The content of `clusters/details/_role.html`. Only the page of the role calls the method."""

    facts: Facts
    subject: TabSubject

    def resources(self) -> FactTable:
        """Return the resources of the role."""
        return resources(self.subject)


def role_summary(subject: TabSubject) -> RoleSummary:
    """Return the summary of a role that is not a virtual machine."""
    return RoleSummary(role_facts(subject), subject)


def role_facts(subject: TabSubject) -> Facts:
    """Return where the role is, and its settings."""
    role: Role = subject.item
    columns = (why_facts(subject), policy_facts(subject))
    settings = properties_url(subject.slug, [key_of(role)])
    return Facts(columns, role_notes(subject), role_meters(subject), properties=settings)


def role_notes(subject: TabSubject) -> tuple[Note, ...]:
    """Return the information of a role that needs attention."""
    role: Role = subject.item
    text = sentence(role.information, subject.names)
    if role.severity < 2 or not text:
        return ()
    return (Note(states.role_mark(role).word, text, "crit" if role.severity == 4 else "warn"),)


def why_facts(subject: TabSubject) -> tuple[Fact, ...]:
    """Return where the role is, and why."""
    role: Role = subject.item
    move = current_move(subject) or last_move(subject.cluster, "role", subject.id, subject.names)
    owner_href = reverse("node", args=[subject.slug, role.owner]) if role.owner else ""
    facts = [Fact(_("Owner Node"), subject.names.get(role.owner, role.owner), owner_href)]
    if role.target:
        facts.append(Fact(_("Moving to"), subject.names.get(role.target, role.target)))
    if step := step_sentence(role):
        facts.append(Fact(_("Progress"), step))
    if move:
        facts += [
            Fact(_("Reason"), move.cause, hint=move.evidence, long=bool(move.evidence)),
            Fact(_("Requested by"), move.who, at=move.at, slug=subject.slug),
        ]
    if role.home and role.home != role.owner:
        facts.append(Fact(_("Failback to"), subject.names.get(role.home, role.home), hint=_("drained from this node")))
    return tuple(facts)


def policy_facts(subject: TabSubject) -> tuple[Fact, ...]:
    """Return priority, owners, failover and failback settings."""
    role: Role = subject.item
    preferred = ", ".join(subject.names.get(node, node) for node in role.preferred_owners) or _("any node")
    possible = restricted_owners(subject)
    placement_href = f"{reverse('placement', args=[subject.slug])}?{urlencode({'role': role.id})}"
    return (
        Fact(_("Priority"), values.word(values.PRIORITIES, role.priority), setting="priority"),
        Fact(_("Preferred owners"), preferred, placement_href, setting="preferred_owners"),
        *([Fact(_("Possible owners"), possible, placement_href, setting="possible_owners")] if possible else []),
        _failures(subject),
        Fact(_("Failback"), _failback(role), hint=_time_zone(subject), setting="failback"),
        *([_anti_affinity(role)] if role.anti_affinity else []),
        *([Fact(_("Enforced anti-affinity"), ", ".join(role.apart_always))] if role.apart_always else []),
    )


def _time_zone(subject: TabSubject) -> str:
    return subject.cluster.time_zone if _has_window(subject.item) else ""


def _anti_affinity(role: Role) -> Fact:
    return Fact(_("Anti-affinity"), ", ".join(role.anti_affinity), setting="anti_affinity")


def _failures(subject: TabSubject) -> Fact:
    """Return the failovers left by FCM's rule, or the rule of a real cluster in its own terms."""
    role: Role = subject.item
    if role.failing:
        first, *more = (sentence(message, subject.names) for message in role.failing)
        return Fact(_("Response to failures"), first, hint=" ".join(more), long=True)
    limit = role.failover_threshold if role.failover_threshold is not None else max(len(subject.state.all(Node)) - 1, 1)
    used = {"used": len(role.failovers), "most": limit, "hours": role.failover_period_h}
    return Fact(_("Failovers"), _("%(used)s of %(most)s allowed in %(hours)s h") % used, setting="failover_threshold")


def _has_window(role: Role) -> bool:
    """Return whether failback is limited to certain hours, which are in the time zone of the cluster (P13)."""
    return role.failback and role.failback_from_h is not None and role.failback_to_h is not None


def _failback(role: Role) -> str:
    if not role.failback:
        return _("Not allowed")
    if not _has_window(role):
        return _("Immediately")
    return _("Between %(from)s:00 and %(to)s:00") % {"from": role.failback_from_h, "to": role.failback_to_h}


def role_meters(subject: TabSubject) -> tuple[Meter, ...]:
    """Return the memory of the owner node, with this role's share."""
    role: Role = subject.item
    node = subject.state.find(Node, role.owner)
    if node is None or (memory := node.memory) is None or not role.memory_mb:
        return ()
    share = percent(min(role.memory_mb, memory.used_mb), memory.all_mb)
    text = _("%(used)s of %(all)s assigned, %(own)s to this role") % {
        "used": values.memory(memory.used_mb), "all": values.memory(memory.all_mb),
        "own": values.memory(role.memory_mb),
    }  # fmt: skip
    label = _("Memory of %(node)s") % {"node": node.name}
    return (Meter(label, text, percent(memory.used_mb, memory.all_mb) - share, share),)


def resources(subject: TabSubject) -> FactTable:
    """Return the resources of the role with their states and dependencies."""
    own = sorted(subject.state.resources_of(subject.id), key=lambda resource: resource.name.casefold())
    names = {resource.id: resource.name for resource in own}
    rows = tuple(
        TableRow((
            Cell(resource.name, "name"), Cell(mark=states.mark(states.RESOURCE, resource.state)),
            Cell(type_text(resource)),
            Cell(subject.names.get(resource.owner or subject.item.owner, resource.owner or "–")),
            Cell(dependency_text(resource, names)),
            _restarts(resource, subject),
            Cell(sentence(resource.information, subject.names), "info"),
        ), menu_href=reverse("menu", args=[subject.slug, "resource", resource.id]))
        for resource in own
    )  # fmt: skip
    heads = (_("Name"), _("Status"), _("Type"), _("Owner Node"), _("Depends on"), _("Restarts"), _("Information"))
    report = reverse("dependencies", args=[subject.slug, subject.id])
    return FactTable(_("Resources"), heads, rows, _("This role has no resources."), _("Show Dependency Report"), report)


def is_file_server(subject: TabSubject) -> bool:
    return bool(subject.item.type == RoleType.FILE_SERVER)


def file_shares(subject: TabSubject) -> FactTable:
    """Return the file shares of a file server, with the address that clients use."""
    server = server_name(subject.state.resources_of(subject.id))
    rows = tuple(
        TableRow((
            Cell(share.name, "name"), Cell(f"\\\\{server}\\{share.name}" if server else "–"), Cell(share.path),
            Cell(subject.names.get(share.disk, share.disk)),
        ))
        for share in subject.item.shares
    )  # fmt: skip
    heads = (_("Name"), _("Address"), _("Path"), _("Disk"))
    return FactTable(_("File shares"), heads, rows, _("This role has no file shares."))


def _restarts(resource: Resource, subject: TabSubject) -> Cell:
    if resource.failing:
        return Cell(" ".join(sentence(message, subject.names) for message in resource.failing), "info")
    period = duration(resource.restart_period_s)
    figures = {"used": len(resource.restarts), "most": resource.restart_threshold, "period": period}
    return Cell(_("%(used)s of %(most)s allowed in %(period)s") % figures)


def possible_nodes(subject: TabSubject) -> FactTable:
    """Return every node, with the reason if the role cannot move there."""
    role: Role = subject.item
    ranking = judged_ranking(state_with_age(subject.cluster), role)
    nodes = {node.id: node for node in subject.state.all(Node)}
    # All roles, as in the tree. The placement itself counts only those that use memory.
    role_counts = Counter(role.owner for role in shown_roles(subject.state))
    rows = [
        TableRow((
            Cell(subject.names.get(fit.node, fit.node), "name"),
            Cell(mark=_fit_mark(role, fit)),
            Cell(" · ".join(sentence(note, subject.names) for note in fit.notes), "info"),
            Cell(_free(fit.free_after_mb, nodes[fit.node].memory_mb), "num"),
            Cell(str(role_counts[fit.node]), "num"),
        ))
        for fit in ranking.candidates
    ] + [
        TableRow((
            Cell(subject.names.get(refused.node, refused.node), "name"),
            Cell(mark=states.StateMark("warn", "warn", _("refused"))),
            Cell(sentence(refused.reason, subject.names), "info"), Cell("–", "num"), Cell("–", "num"),
        ))
        for refused in ranking.refusals
    ]  # fmt: skip
    heads = (_("Node"), _("Result"), _("Why"), _("Free memory with this role"), _("Roles"))
    return FactTable(_("Possible nodes"), heads, tuple(rows), _("No nodes found."))


def reasons(subject: TabSubject) -> FactTable:
    """Return the constraints and scores that decide the placement on a real cluster."""
    role: Role = subject.item
    rows = tuple(TableRow((Cell(sentence(message, subject.names), "info"),)) for message in role.placement_reasons)
    return FactTable(_("Placement"), (_("Rules that the cluster applies"),), rows)


def has_reasons(subject: TabSubject) -> bool:
    return bool(subject.item.placement_reasons)


def _fit_mark(role: Role, fit: placement.NodeCandidate) -> states.StateMark:
    if fit.node == role.owner:
        return states.StateMark("running", "calm", _("current owner"))
    if fit.free_after_mb is None or not fit.is_certain:
        return states.StateMark("unknown", "unk", _("may fit"))
    return states.StateMark("running", "calm", _("fits"))


def _free(free: int | None, whole: int | None) -> str:
    if free is None:
        return _("unknown")
    return _("%(free)s of %(all)s") % {"free": values.memory(free), "all": values.memory(whole)}


def event_table(subject: TabSubject) -> FactTable:
    """Return the cluster events of this object, newest first."""
    key = Key(subject.kind, subject.id)
    own = happened_to(subject.cluster, key) & about(subject.state, key)
    entries = LogEntry.objects.filter(own, cluster=subject.cluster)
    rows = tuple(
        TableRow((
            Cell(mark=states.mark(states.LEVEL, entry.level)), Cell(at=entry.at, slug=subject.slug),
            Cell(str(entry.code), "num"), Cell(events.event_text(entry, subject.names), "info"),
        ))
        for entry in entries.order_by("-at", "-id")[:MAX_EVENTS]
    )  # fmt: skip
    heads = (_("Level"), _("Date and Time"), _("Event ID"), _("Description"))
    page = events_url(subject.slug, key)
    return FactTable(_("Events"), heads, rows, _("No events for this object."), _("All events of this object"), page)


TABS = (
    register_tabs(
        "role",
        TabSpec("summary", lazy("Summary"), "clusters/details/_role.html", role_summary),
        TabSpec("resources", lazy("Resources"), TABLE, resources),
        TabSpec("shares", lazy("File shares"), TABLE, file_shares, is_file_server),
        TabSpec("where", lazy("Possible nodes"), TABLE, possible_nodes),
        TabSpec("why", lazy("Placement"), TABLE, reasons, has_reasons),
        TabSpec("history", lazy("History"), "clusters/details/_history.html", history),
        TabSpec("events", lazy("Events"), TABLE, event_table),
    ),
)
