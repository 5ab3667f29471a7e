"""The details of an object with their tabs, under a list and on a page of its own.

`TABS` lists the tabs of each kind; `vms` adds those of virtual machines. A tab has a template, and a function that
returns the value for it.
"""

from collections.abc import Callable
from dataclasses import dataclass
from typing import Any

from django.urls import reverse
from django.utils.functional import Promise

from clusters.domain import items
from clusters.domain.keys import Key
from clusters.domain.state import State
from clusters.domain.values.registries import ListRegistry, Registration, Registry
from clusters.models import Cluster
from clusters.presenters.current_state import state_of
from clusters.presenters.details.availability import availability, availability_of
from clusters.presenters.details.return_offer import ReturnOffer, return_offer
from clusters.presenters.lists import listing
from clusters.presenters.lists.present_work import excused_nodes
from clusters.presenters.protections import ProtectionLine, protection_line
from clusters.presenters.words import states, values
from clusters.presenters.words.actions import operation_label
from clusters.presenters.words.names import Names, names_of, subject_name
from clusters.presenters.words.states import StateMark


@dataclass(frozen=True, slots=True)
class TabSubject:
    """The object of a tab, with its cluster and state."""

    cluster: Cluster
    state: State
    names: Names
    kind: str
    id: str
    item: Any
    options: dict[str, str]

    @property
    def slug(self) -> str:
        return self.cluster.slug


@dataclass(frozen=True, slots=True)
class TabSpec:
    """A tab for the objects that `when` accepts. Of several with the same name, the first that fits is used.

    With `has_state`, the tab shows the state of the object, and the header does not.
    """

    name: str
    label: Promise
    template: str
    build: Callable[[TabSubject], Any]
    when: Callable[[TabSubject], bool] = lambda subject: True
    has_state: bool = False


@dataclass(frozen=True, slots=True)
class Tab:
    name: str
    label: str
    href: str
    selected: bool


@dataclass(frozen=True, slots=True)
class Details:
    """The content of `clusters/details/_details.html`. `body` is the value for `template`."""

    kind: str
    id: str
    name: str
    icon: str
    mark: StateMark | None
    href: str
    tabs: tuple[Tab, ...]
    template: str
    body: Any
    availability: str
    offer: ReturnOffer | None = None
    protection: ProtectionLine | None = None


TABS = Registry({kind: ListRegistry[TabSpec]() for kind in ("role", "node", "disk", "network", "operation", "event")})
"""Tabs by kind, in order. Resources have none: they are shown with their role."""
SERVICES_TAB = "guests"
"""Only opening this tab makes a Windows node contact the guest of a machine."""

_KINDS: dict[str, type[items.Item]] = {
    "role": items.Role, "node": items.Node, "disk": items.Disk, "network": items.Network, "resource": items.Resource,
}  # fmt: skip


def register_tabs(kind: str, *tabs: TabSpec, before: str = "") -> Registration:
    """Return the registration of tabs to a kind, before the tab of that name or at the end."""

    def install() -> None:
        place = next((number for number, tab in enumerate(TABS[kind]) if tab.name == before), None)
        TABS[kind].register(*tabs, at=place).install()

    return Registration(install)


def find_subject(
    cluster: Cluster, kind: str, identity: str, options: dict[str, str] | None = None
) -> TabSubject | None:
    """Return the object, or None if the cluster does not have it."""
    state = state_of(cluster)
    item = _find(cluster, state, kind, identity)
    return (
        TabSubject(cluster, state, names_of(state), kind, identity, item, options or {}) if item is not None else None
    )


def details(
    cluster: Cluster, kind: str, identity: str, tab: str = "", options: dict[str, str] | None = None
) -> Details | None:
    """Return the object with one of its tabs; None if there is no such object."""
    subject = find_subject(cluster, kind, identity, options)
    return None if subject is None or kind not in TABS else present(subject, tab)


def present(subject: TabSubject, tab: str = "") -> Details:
    """Return the details with one of the tabs, by default the first."""
    available: dict[str, TabSpec] = {}
    for spec in TABS[subject.kind]:
        if spec.when(subject):
            available.setdefault(spec.name, spec)
    selected = available.get(tab) or next(iter(available.values()))
    page = reverse("selection", args=[subject.slug])
    return Details(
        kind=subject.kind, id=subject.id, name=title(subject), icon=icon(subject),
        mark=None if selected.has_state else mark(subject),
        href=page_of(subject), template=selected.template, body=selected.build(subject),
        tabs=tuple(Tab(spec.name, str(spec.label), page, spec is selected) for spec in available.values()),
        availability=(
            availability_of(subject.item)
            if subject.kind == "operation"
            else availability(subject.state, [Key(subject.kind, subject.id)])
        ),
        offer=return_offer(subject.state, subject.slug, subject.item) if subject.kind == "role" else None,
        protection=protection_line(subject.cluster, subject.state, Key(subject.kind, subject.id)),
    )  # fmt: skip


def title(subject: TabSubject) -> str:
    """Return the displayed name of the object."""
    match subject.kind:
        case "event":
            return str(subject.item.code)
        case "operation":
            action = operation_label(subject.item.action, subject.item.command)
            return f"{action} {subject_name(subject.item, subject.names)}"
        case _:
            return str(subject.item.name)


def icon(subject: TabSubject) -> str:
    """Return the icon of the object's kind, or of the role's type."""
    if subject.kind == "role":
        return values.ROLE_ICONS.get(subject.item.type, "box")
    icons = {"node": "server", "disk": "database", "network": "network", "event": "calendar-event"}
    return icons.get(subject.kind, "clipboard-list")


def mark(subject: TabSubject) -> StateMark | None:
    """Return the state of the object."""
    match subject.kind:
        case "role":
            return states.role_mark(subject.item)
        case "node":
            return excused_nodes(subject.cluster).get(subject.id) or states.node_mark(subject.item)
        case "disk" | "network" | "resource" as kind:
            tables = {"disk": states.DISK, "network": states.NETWORK, "resource": states.RESOURCE}
            return states.mark(tables[kind], subject.item.state)
        case "event":
            return states.mark(states.LEVEL, subject.item.level)
        case _:
            return states.mark(states.OPERATION, subject.item.status)


def page_of(subject: TabSubject) -> str:
    """Return the URL of the object's own page, which only roles and nodes have."""
    return reverse(subject.kind, args=[subject.slug, subject.id]) if subject.kind in ("role", "node") else ""


def _find(cluster: Cluster, state: State, kind: str, identity: str) -> Any:
    if kind in listing.STORED:
        return listing.rows(cluster, kind, [identity]).get(identity)
    return state.find(_KINDS[kind], identity) if kind in _KINDS else None


@dataclass(frozen=True, slots=True)
class Selection:
    """Several selected objects, with the number of them in each state."""

    count: int
    marks: tuple[tuple[StateMark, int], ...]
    names: tuple[str, ...]
    availability: str


def present_selection(cluster: Cluster, kind: str, ids: list[str]) -> Selection:
    """Return the selected objects, counted by state."""
    state = state_of(cluster)
    rows = listing.rows(cluster, kind, ids)
    subjects = [
        TabSubject(cluster, state, {}, kind, identity, rows[identity], {}) for identity in ids if identity in rows
    ]
    counts: dict[StateMark, int] = {}
    for subject in subjects:
        if (state_mark := mark(subject)) is not None:
            counts[state_mark] = counts.get(state_mark, 0) + 1
    names = tuple(title(subject) for subject in subjects[:200])
    mark_of_actions = availability(state, [Key(kind, subject.id) for subject in subjects])
    return Selection(len(subjects), tuple(counts.items()), names, mark_of_actions)
