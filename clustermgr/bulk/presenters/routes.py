"""From which node to which the roles of a bulk edit move."""

from collections import defaultdict
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass

from django.utils.translation import gettext as _

from clustermgr.bulk.presenters.parts import Part
from clusters.domain.commands import Command
from clusters.domain.items import Role
from clusters.domain.operations import Status
from clusters.domain.placement.capacity import Capacity
from clusters.domain.verdicts.of_commands import MOVES, booked_move
from clusters.models import Operation
from clusters.presenters.operations.description import with_moves


@dataclass(frozen=True, slots=True)
class Route:
    source: str
    target: str
    fits: bool
    names: Sequence[str]


def expected_routes(part: Part, commands: Iterable[Command], names: Mapping[str, str]) -> list[Route]:
    """`names` are those of the roles, by id."""
    moves = [command for command in commands if command.name in MOVES]
    if not moves:
        return []
    capacity = Capacity(part.state)
    grouped = defaultdict[tuple[str, str, bool], list[str]](list)
    for command in moves:
        if role := part.state.find(Role, command.subject.id):
            target, verdict = booked_move(command, part.state, capacity)
            grouped[role.owner, target, not verdict.reasons].append(names[role.id])
    return _routes(part, grouped)


def taken_routes(part: Part) -> list[Route]:
    row = part.row
    moves = Operation.objects.filter(cluster=row.cluster_id, batch=row.batch, action__in=MOVES, status=Status.SUCCEEDED)
    grouped = defaultdict[tuple[str, str, bool], list[str]](list)
    for name, source, target in with_moves(moves).values_list("subject_name", "moved_from", "moved_to"):  # type: ignore[misc]  # the stubs do not see these annotations
        if source and target:
            grouped[source, target, True].append(name)
    return _routes(part, grouped)


def _routes(part: Part, grouped: Mapping[tuple[str, str, bool], list[str]]) -> list[Route]:
    nodes = {"": _("Best node"), **part.nodes}
    routes = [
        Route(part.nodes.get(source, source), nodes.get(target, target), fits, sorted(names))
        for (source, target, fits), names in grouped.items()
    ]
    return sorted(routes, key=lambda route: (route.fits, route.source, route.target))
