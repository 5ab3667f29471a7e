"""The dependency report of a role: a picture of its resources, with the same content as text."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass

from django.urls import reverse

from clusters.domain.items import GroupSet, Resource, Role
from clusters.domain.placement.dependents import DEPENDENCY_CODES
from clusters.domain.placement.start_order import roles_before
from clusters.models import Cluster
from clusters.presenters.current_state import state_of
from clusters.presenters.pages.dependency_drawing import MAX_COLUMNS, Drawing, draw
from clusters.presenters.words import states
from clusters.presenters.words.names import names_of
from clusters.presenters.words.resources import type_text
from clusters.presenters.words.sentences import sentence
from clusters.presenters.words.states import StateMark


@dataclass(frozen=True, slots=True)
class Card:
    """A resource in the picture. `all_of` and `any_of` are the names of what it depends on. A resource that does not
    exist yet has no state."""

    name: str
    type: str
    mark: StateMark | None
    information: str
    all_of: tuple[str, ...]
    any_of: tuple[str, ...]
    menu_href: str


@dataclass(frozen=True, slots=True)
class Picture:
    """The content of `clusters/pieces/dependencies.html`. An empty place in a column is None.

    A role with long chains is shown as a list, which fits on every page.
    """

    columns: tuple[tuple[Card | None, ...], ...]
    drawing: Drawing
    is_list: bool

    @property
    def width_rem(self) -> str:
        return f"{self.drawing.width / 16:g}rem"

    @property
    def height_rem(self) -> str:
        return f"{self.drawing.height / 16:g}rem"


@dataclass(frozen=True, slots=True)
class Report:
    """The content of `clusters/roles/_dependencies.html`."""

    name: str
    href: str
    mark: StateMark
    picture: Picture
    starts_after: str  # roles of the sets that start earlier
    rules: tuple[str, ...]  # of a real cluster


def present_dependencies(cluster: Cluster, role_id: str) -> Report | None:
    """Return the report, or None if the cluster has no such role."""
    state = state_of(cluster)
    role = state.find(Role, role_id)
    if role is None:
        return None
    names = names_of(state)
    earlier = (state.find(Role, identity) for identity in roles_before(role.id, state.all(GroupSet)))
    return Report(
        role.name,
        reverse("role", args=[cluster.slug, role.id]),
        states.role_mark(role),
        present_picture(state.resources_of(role.id), names, cluster.slug),
        ", ".join(other.name for other in earlier if other),
        tuple(sentence(message, names) for message in role.placement_reasons if message.code in DEPENDENCY_CODES),
    )


def present_picture(resources: Sequence[Resource], names: Mapping[str, str], slug: str = "") -> Picture:
    """Return the picture. With the name of a cluster in addresses, each resource has a menu."""
    drawing = draw(resources)
    by_id = {resource.id: resource for resource in resources}
    cards = {resource.id: _card(resource, by_id, names, slug) for resource in resources}
    columns = tuple(
        tuple(None if place.dependent else cards[place.resource] for place in column) for column in drawing.columns
    )
    return Picture(columns, drawing, len(columns) > MAX_COLUMNS)


def _card(resource: Resource, by_id: Mapping[str, Resource], names: Mapping[str, str], slug: str) -> Card:
    all_of, any_of = (
        tuple(_name(by_id[identity]) if identity in by_id else identity for identity in ids)
        for ids in (resource.depends_on, resource.depends_on_any)
    )
    return Card(
        _name(resource),
        type_text(resource) if resource.name else "",
        states.mark(states.RESOURCE, resource.state) if slug else None,
        sentence(resource.information, names),
        all_of,
        any_of,
        reverse("menu", args=[slug, "resource", resource.id]) if slug else "",
    )


def _name(resource: Resource) -> str:
    """Return the name of a resource, or its type while a new one has no name yet."""
    return resource.name or type_text(resource)
