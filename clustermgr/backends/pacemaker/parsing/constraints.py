"""Reads colocation, order and ticket constraints. Pure."""

from collections.abc import Container, Iterable, Iterator, Mapping, Set
from dataclasses import dataclass, field, replace
from datetime import datetime
from itertools import chain, groupby, pairwise
from typing import Protocol

from clustermgr.backends.pacemaker.parsing.document import Element, children_with_id, parse_bool, parse_number
from clustermgr.backends.pacemaker.parsing.lifetimes import constraint_expiry


@dataclass(frozen=True, slots=True)
class Colocation:
    """`follower` runs on the node of `leader` or, with a negative score, on another one. The leader is placed first.

    A constraint with sets becomes several of these. Roles are those of promotable clones; "" for all instances.
    """

    id: str
    follower: str
    leader: str
    score: int
    follower_role: str = ""
    leader_role: str = ""
    attribute: str = ""  # nodes with the same value of this attribute count as one

    @property
    def resources(self) -> tuple[str, ...]:
        return self.follower, self.leader


@dataclass(frozen=True, slots=True)
class Order:
    """Resources that start one after the other. If `mandatory` and `is_symmetrical`, later ones stop when an earlier
    one stops. An order that `names_stop` is about the stop or demotion of at least one side.

    The resources of one step do not wait for each other. If the order `is_reversed_at_stop`, later ones stop first,
    also by a live migration. An order that `serializes_stops` says only that its resources stop one after the other.
    A constraint with sets becomes several of these if its parts differ.
    """

    id: str
    steps: tuple[tuple[str, ...], ...]
    mandatory: bool
    is_reversed_at_stop: bool = False
    serializes_stops: bool = False
    is_symmetrical: bool = True
    names_stop: bool = False

    @property
    def resources(self) -> tuple[str, ...]:
        return tuple(chain.from_iterable(self.steps))

    def before(self, names: Set[str]) -> tuple[str, ...]:
        """Return the other resources that start before one of these."""
        earlier = self.steps[: max(self._positions(names), default=0)]
        return tuple(name for step in earlier for name in step if name not in names)

    def after(self, names: Set[str]) -> tuple[str, ...]:
        """Return the other resources that start after one of these."""
        later = self.steps[min(self._positions(names), default=len(self.steps)) + 1 :]
        return tuple(name for step in later for name in step if name not in names)

    def stopping_after(self, resource: str) -> frozenset[str]:
        """Return the resources that stop only after this one has left.

        These are only the step before it. Earlier steps wait for that one, which may have no reason to stop.
        """
        positions = self._positions({resource}) if self.is_reversed_at_stop else []
        return frozenset(name for position in positions if position for name in self.steps[position - 1])

    def _positions(self, names: Set[str]) -> list[int]:
        return [position for position, step in enumerate(self.steps) if not names.isdisjoint(step)]


@dataclass(frozen=True, slots=True)
class Ticket:
    """Resources that only run while the cluster has the ticket."""

    id: str
    ticket: str
    resources: tuple[str, ...]


@dataclass(frozen=True, slots=True)
class Reference:
    """An element that refers to resources by id: a constraint, a tag or an access rule. `kind` is its name."""

    id: str
    kind: str
    resources: tuple[str, ...]


@dataclass(frozen=True, slots=True)
class Constraints:
    """The constraints between resources, and references to resources, by resource."""

    colocations: Mapping[str, tuple[Colocation, ...]] = field(default_factory=dict)
    orders: Mapping[str, tuple[Order, ...]] = field(default_factory=dict)
    tickets: Mapping[str, tuple[Ticket, ...]] = field(default_factory=dict)
    references: Mapping[str, tuple[Reference, ...]] = field(default_factory=dict)
    expiries: Mapping[str, datetime] = field(default_factory=dict)  # by id of the constraint, if it has a lifetime

    def without_expired(self, at: datetime | None) -> Constraints:
        """Return the constraints without expired ones."""
        expired = {identity for identity, end in self.expiries.items() if at and end <= at}
        if not expired:
            return self
        return replace(
            self,
            colocations=_remove_expired(expired, self.colocations),
            orders=_remove_expired(expired, self.orders),
            tickets=_remove_expired(expired, self.tickets),
        )


class HasResources(Protocol):
    @property
    def id(self) -> str: ...
    @property
    def resources(self) -> tuple[str, ...]: ...


ROLES_OF_ALL_INSTANCES = frozenset({"", "started"})
ResourceRole = tuple[str, str]  # id of a resource, and the role of its instances
Aliases = Mapping[str, tuple[str, ...]]
"""Tags and templates, each with its resources."""


def read_aliases(configuration: Element) -> dict[str, tuple[str, ...]]:
    """Return tags and templates, with their resources."""
    templates = configuration.iterfind("resources/template")
    aliases: dict[str, tuple[str, ...]] = {template.get("id", ""): () for template in templates}
    for primitive in configuration.iterfind("resources//primitive[@template]") if aliases else ():
        if (template := primitive.get("template", "")) in aliases:
            aliases[template] += (primitive.get("id", ""),)
    for tag in configuration.iterfind("tags/tag"):
        aliases[tag.get("id", "")] = tuple(reference.get("id", "") for reference in tag.iterfind("obj_ref"))
    return aliases


def read_constraints(configuration: Element, aliases: Aliases) -> Constraints:
    """Read the constraints, which are between two resources or between sets."""
    constraints = configuration.find("constraints")
    ends = {element.get("id", ""): constraint_expiry(element) for element in configuration.iterfind("constraints/*")}
    return Constraints(
        _by_resource(read_colocations(constraints, aliases)),
        _by_resource(read_orders(constraints, aliases)),
        _by_resource(read_tickets(constraints, aliases)),
        _by_resource(read_references(configuration)),
        {identity: end for identity, end in ends.items() if end},
    )


def read_references(configuration: Element) -> Iterator[Reference]:
    """Return the elements that refer to resources by id. Patterns are left out."""
    for element in configuration.iterfind("constraints/*"):
        resources = _referenced_ids(element, "rsc", "with-rsc", "first", "then")
        yield Reference(element.get("id", ""), element.tag, resources)
    for tag in configuration.iterfind("tags/tag"):
        yield Reference(tag.get("id", ""), tag.tag, tuple(inner.get("id", "") for inner in tag.iterfind("obj_ref")))
    for right in configuration.iterfind("acls/acl_role/acl_permission"):
        yield Reference(right.get("id", ""), right.tag, tuple(filter(None, (right.get("reference"),))))


def constraints_of[T: HasResources](names: Iterable[str], constraints: Mapping[str, tuple[T, ...]]) -> tuple[T, ...]:
    """Return the constraints on any of these resources, without duplicates."""
    return tuple(dict.fromkeys(constraint for name in sorted(names) for constraint in constraints.get(name, ())))


def _by_resource[T: HasResources](constraints: Iterable[T]) -> dict[str, tuple[T, ...]]:
    groups: dict[str, list[T]] = {}
    for constraint in constraints:
        for resource in dict.fromkeys(constraint.resources):
            groups.setdefault(resource, []).append(constraint)
    return {resource: tuple(group) for resource, group in groups.items()}


def _remove_expired[T: HasResources](
    expired: Container[str], constraints: Mapping[str, tuple[T, ...]]
) -> dict[str, tuple[T, ...]]:
    return {
        name: tuple(constraint for constraint in group if constraint.id not in expired)
        for name, group in constraints.items()
    }


def read_colocations(constraints: Element | None, aliases: Aliases) -> Iterator[Colocation]:
    """Return colocations as pairs. Those without a score have no effect."""
    for constraint in () if constraints is None else children_with_id(constraints, "rsc_colocation"):
        if constraint.get("rsc") in aliases and constraint.get("with-rsc") in aliases:
            continue  # Pacemaker ignores a colocation of two tags or templates
        score = parse_number(constraint.get("score")) or 0
        sets = constraint.findall("resource_set")
        pairs = [
            (one, other, score)
            for one in _resources_with_role(constraint, "rsc", aliases)
            for other in _resources_with_role(constraint, "with-rsc", aliases)
        ]
        pairs += [pair for inner in sets for pair in _pairs_in_set(inner, score, aliases)]
        neighbours = pairwise(sets)
        pairs += [(*pair, score) for one, other in neighbours for pair in _pairs_between_sets(one, other, aliases)]
        attribute = constraint.get("node-attribute", "").removeprefix("#uname")
        for (one, role), (other, its), points in pairs:
            if points:
                yield Colocation(constraint.get("id", ""), one, other, points, role, its, attribute)


def _resources_with_role(constraint: Element, which: str, aliases: Aliases) -> list[ResourceRole]:
    return [(name, _role(constraint, f"{which}-role")) for name in _resources(constraint, which, aliases)]


def _resources(element: Element, which: str, aliases: Aliases) -> tuple[str, ...]:
    """Return the resources that an attribute names."""
    name = element.get(which, "")
    return aliases.get(name, (name,) if name else ())


def _role(element: Element, name: str) -> str:
    role = element.get(name, "")
    return "" if role.lower() in ROLES_OF_ALL_INSTANCES else role


def _pairs_in_set(group: Element, score: int, aliases: Aliases) -> Iterator[tuple[ResourceRole, ResourceRole, int]]:
    """Return the colocated pairs within a set, as follower, leader and score. In a sequence, each resource follows the
    previous one or, with a negative score, avoids all previous ones. Other sets have no pairs."""
    names = _set_members(group, aliases)
    score = _set_score(group, score)
    if not _is_sequence(group):
        return
    if score < 0:
        yield from ((later, name, score) for place, later in enumerate(names) for name in names[:place])
    elif group.get("ordering") == "listed":
        yield from ((name, later, score) for name, later in pairwise(names))
    else:
        yield from ((later, name, score) for name, later in pairwise(names))


def _pairs_between_sets(
    group: Element, leaders: Element, aliases: Aliases
) -> Iterator[tuple[ResourceRole, ResourceRole]]:
    """Return the colocated pairs of two sets, as follower and leader. A set follows the next one. If a set is a
    sequence, only its first resource follows, and only its last one leads."""
    names = _set_members(group, aliases)
    led_by = _set_members(leaders, aliases)
    followers = names[:1] if _is_sequence(group) else names
    yield from ((name, leader) for name in followers for leader in (led_by[-1:] if _is_sequence(leaders) else led_by))


def _set_members(group: Element, aliases: Aliases) -> list[ResourceRole]:
    role = _role(group, "role")
    references = group.iterfind("resource_ref")
    return [(name, role) for reference in references for name in _resources(reference, "id", aliases)]


def _is_sequence(group: Element) -> bool:
    return parse_bool(group.get("sequential", "true")) is not False


def _set_score(group: Element, score: int) -> int:
    return score if group.get("score") is None else parse_number(group.get("score")) or 0


def read_orders(constraints: Element | None, aliases: Aliases) -> Iterator[Order]:
    """Return the order constraints."""
    for order in () if constraints is None else children_with_id(constraints, "rsc_order"):
        mandatory = _is_mandatory(order)
        facts = (order.get("kind", "").lower(), order.get("first-action"), order.get("then-action", "stop"))
        serializes_stops = facts == ("serialize", "stop", "stop")
        for first in _resources(order, "first", aliases):
            for then in _resources(order, "then", aliases):
                link = _link(order, ((first,), (then,)), mandatory=mandatory)
                yield replace(link, serializes_stops=serializes_stops)
        links = _links_of_sets(order, aliases)
        for _, similar in groupby(links, key=lambda link: (link.mandatory, link.is_reversed_at_stop, link.names_stop)):
            head, *rest = similar
            yield replace(head, steps=(*head.steps, *(link.steps[1] for link in rest)))


def _links_of_sets(order: Element, aliases: Aliases) -> Iterator[Order]:
    """Yield an order for each two successive steps. The kind of a set applies only between its own members."""
    steps = [(group, step) for group in order.iterfind("resource_set") for step in _steps(group, aliases)]
    for (group, step), (next_group, next_step) in pairwise(steps):
        has_own_kind = group is next_group and "kind" in group.attrib
        mandatory = _is_mandatory(group if has_own_kind else order)
        yield _link(order, (step, next_step), group, next_group, mandatory=mandatory)


def _link(order: Element, steps: tuple[tuple[str, ...], ...], *sets: Element, mandatory: bool) -> Order:
    actions = {order.get("first-action"), order.get("then-action"), *(group.get("action") for group in sets)}
    is_symmetrical = parse_bool(order.get("symmetrical", "true")) is not False
    return Order(
        order.get("id", ""),
        steps,
        mandatory,
        is_reversed_at_stop=mandatory and is_symmetrical and actions <= {None, "start"},
        is_symmetrical=is_symmetrical,
        names_stop=not actions.isdisjoint({"stop", "demote"}),
    )


def _steps(group: Element, aliases: Aliases) -> list[tuple[str, ...]]:
    names = tuple(name for name, _ in _set_members(group, aliases))
    return [(name,) for name in names] if _is_sequence(group) else [names]


def read_tickets(constraints: Element | None, aliases: Aliases) -> Iterator[Ticket]:
    for ticket in () if constraints is None else children_with_id(constraints, "rsc_ticket"):
        resources = (*_resources(ticket, "rsc", aliases), *_resources_in_sets(ticket, aliases))
        yield Ticket(ticket.get("id", ""), ticket.get("ticket", ""), resources)


def _referenced_ids(constraint: Element, *names: str) -> tuple[str, ...]:
    return tuple(filter(None, (*(constraint.get(name, "") for name in names), *_resources_in_sets(constraint, {}))))


def _resources_in_sets(constraint: Element, aliases: Aliases) -> Iterator[str]:
    for reference in constraint.iterfind("resource_set/resource_ref"):
        yield from _resources(reference, "id", aliases)


def _is_mandatory(order: Element) -> bool:
    """Return whether an order is mandatory. Without a known kind, it is optional if its score is 0."""
    kind = order.get("kind", "").lower()
    if kind in ("optional", "serialize"):
        return False
    return kind == "mandatory" or parse_number(order.get("score", "INFINITY")) != 0
