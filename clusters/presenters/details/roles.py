"""Tabs of a role: summary, resources, possible nodes, placement, history, events."""

from collections import Counter

from django.urls import reverse
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy as lazy

from clusters.domain.editing.share_changes import server_name
from clusters.domain.items import Node, Resource, Role
from clusters.domain.keys import Key
from clusters.domain.placement import choice as placement
from clusters.domain.states import RoleType
from clusters.domain.verdicts.can_run import judged_ranking
from clusters.models import LogEntry
from clusters.presenters.actions.critical_events import events_url
from clusters.presenters.details.details import TabSpec, TabSubject, register_tabs
from clusters.presenters.details.history import history
from clusters.presenters.details.summary.of_role import role_summary
from clusters.presenters.details.summary.parts import TEMPLATE
from clusters.presenters.details.tables import TABLE
from clusters.presenters.forecasts.present_verdicts import state_with_age
from clusters.presenters.lists.definition import Cell
from clusters.presenters.lists.facts import FactTable, TableRow
from clusters.presenters.lists.stored_conditions import about
from clusters.presenters.lists.summary import shown_roles
from clusters.presenters.past_records import happened_to
from clusters.presenters.words import events, states, values
from clusters.presenters.words.durations import duration
from clusters.presenters.words.resources import dependency_text, type_text
from clusters.presenters.words.sentences import sentence

MAX_EVENTS = 50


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
        TabSpec("summary", lazy("Summary"), TEMPLATE, role_summary, has_state=True),
        TabSpec("resources", lazy("Resources"), TABLE, resources),
        TabSpec("shares", lazy("File shares"), TABLE, file_shares, is_file_server),
        TabSpec("where", lazy("Possible nodes"), TABLE, possible_nodes),
        TabSpec("why", lazy("Placement"), TABLE, reasons, has_reasons),
        TabSpec("history", lazy("History"), "clusters/details/_history.html", history),
        TabSpec("events", lazy("Events"), TABLE, event_table),
    ),
)
