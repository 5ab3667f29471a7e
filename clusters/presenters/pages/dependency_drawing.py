"""Places the resources of a role in columns, with lines from each resource to those that depend on it.

Each resource is in the column before its first dependent, so that everything that it needs is on its left. A line over
several columns gets an empty place in each of them. One unit of the drawing is 1/16 of the text size of the page, as in
`static/clusters/css/pages/dependencies.css`.
"""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass

from clusters.domain.items import Resource

WIDTH = 208
HEIGHT = 76
GAP_X = 88
GAP_Y = 16
JUNCTION = 34
"""Distance of a junction from the resource on its right."""
MAX_COLUMNS = 4


@dataclass(frozen=True, slots=True)
class Place:
    """A resource in a column, or an empty place for a line from `resource` to `dependent`, which passes the column."""

    resource: str
    dependent: str = ""
    column: int = 0


@dataclass(frozen=True, slots=True)
class Connection:
    """A line as an SVG path. `is_any`: one of several such lines is enough."""

    path: str
    is_any: bool


@dataclass(frozen=True, slots=True)
class Junction:
    """Where the lines of several resources meet."""

    x: str
    y: str
    is_any: bool


@dataclass(frozen=True, slots=True)
class Drawing:
    """`columns` from left to right; width and height are in units of the drawing."""

    columns: tuple[tuple[Place, ...], ...]
    lines: tuple[Connection, ...]
    junctions: tuple[Junction, ...]
    width: int
    height: int


def draw(resources: Sequence[Resource]) -> Drawing:
    """Return the drawing of the resources of one role."""
    by_id = {resource.id: resource for resource in resources}
    columns = _in_order(_columns(by_id), by_id)
    spots = {place: (x, y) for x, column in enumerate(columns) for y, place in enumerate(column)}
    lines = list[Connection]()
    junctions = list[Junction]()
    for resource in resources:
        lists = (resource.depends_on, resource.depends_on_any)
        all_of, any_of = ([key for key in ids if key in by_id and key != resource.id] for ids in lists)
        offset = 14 if all_of and any_of else 0
        for providers, is_any, shift in ((all_of, False, -offset), (any_of, True, offset)):
            _connect(resource.id, providers, is_any, shift, spots, lines, junctions)
    rows = max(map(len, columns), default=0)
    width = len(columns) * (WIDTH + GAP_X) - GAP_X
    height = rows * (HEIGHT + GAP_Y) - GAP_Y
    return Drawing(columns, tuple(lines), tuple(junctions), max(width, 0), max(height, 0))


def _connect(
    dependent: str,
    providers: Sequence[str],
    is_any: bool,
    shift: int,
    spots: Mapping[Place, tuple[int, int]],
    lines: list[Connection],
    junctions: list[Junction],
) -> None:
    """Add the lines from the providers to the dependent resource, and the junction of several lines."""
    column, row = spots[Place(dependent)]
    x = column * (WIDTH + GAP_X)
    y = row * (HEIGHT + GAP_Y) + HEIGHT // 2 + shift
    end = x - JUNCTION if len(providers) > 1 or is_any else x
    lines += [Connection(_path(provider, dependent, (end, y), spots), is_any) for provider in providers]
    if providers and end != x:
        lines.append(Connection(f"M{end} {y}H{x}", is_any))
        junctions.append(Junction(str(end), str(y), is_any))


def _path(provider: str, dependent: str, end: tuple[int, int], spots: Mapping[Place, tuple[int, int]]) -> str:
    """Return a line that passes through the empty places between the two resources."""
    passed = sorted(spot for place, spot in spots.items() if (place.resource, place.dependent) == (provider, dependent))
    column, row = spots[Place(provider)]
    x = column * (WIDTH + GAP_X) + WIDTH
    y = row * (HEIGHT + GAP_Y) + HEIGHT // 2
    path = f"M{x} {y}"
    for column, row in passed:
        left = column * (WIDTH + GAP_X)
        middle = row * (HEIGHT + GAP_Y) + HEIGHT // 2
        path += _curve((x, y), (left, middle)) + f"H{left + WIDTH}"
        x = left + WIDTH
        y = middle
    return path + _curve((x, y), end)


def _curve(start: tuple[int, int], end: tuple[int, int]) -> str:
    middle = (start[0] + end[0]) // 2
    return f"C{middle} {start[1]} {middle} {end[1]} {end[0]} {end[1]}"


def _columns(by_id: Mapping[str, Resource]) -> list[list[Place]]:
    """Return the columns, with an empty place for each line that passes a column."""
    heights = _heights(by_id)
    highest = max(heights.values(), default=0)
    columns: list[list[Place]] = [[] for _ in range(highest + 1)] if by_id else []
    for identity in by_id:
        columns[highest - heights[identity]].append(Place(identity))
    for resource in by_id.values():
        for provider in _providers(resource, by_id):
            for height in range(heights[resource.id] + 1, heights[provider]):
                columns[highest - height].append(Place(provider, resource.id, highest - height))
    return [column for column in columns if column]


def _heights(by_id: Mapping[str, Resource]) -> dict[str, int]:
    """Return for each resource the length of the longest chain of dependents."""
    heights = dict.fromkeys(by_id, 0)
    # Each round corrects one more link of a chain. The limit ends the search if the data contains a circle.
    for _round in by_id:
        before = dict(heights)
        for resource in by_id.values():
            for provider in _providers(resource, by_id):
                heights[provider] = min(max(heights[provider], heights[resource.id] + 1), len(by_id) - 1)
        if heights == before:
            break
    return heights


def _providers(resource: Resource, by_id: Mapping[str, Resource]) -> list[str]:
    named = dict.fromkeys((*resource.depends_on, *resource.depends_on_any))
    return [provider for provider in named if provider in by_id and provider != resource.id]


def _in_order(columns: list[list[Place]], by_id: Mapping[str, Resource]) -> tuple[tuple[Place, ...], ...]:
    """Return the columns with each resource beside its dependents, so that few lines cross."""
    ordered: list[tuple[Place, ...]] = []
    rows: dict[tuple[str, str], int] = {}
    for column in reversed(columns):
        ranks = {place: _average_row(place, by_id, rows) for place in column}
        ordered.append(tuple(sorted(column, key=lambda place: (ranks[place], by_id[place.resource].name))))
        rows |= {(place.resource, place.dependent): row for row, place in enumerate(ordered[-1])}
    return tuple(reversed(ordered))


def _average_row(place: Place, by_id: Mapping[str, Resource], rows: Mapping[tuple[str, str], int]) -> float:
    """Return the average row of what the lines from this place lead to, in the columns on the right."""
    if place.dependent:
        targets = [place.dependent]
    else:
        targets = [resource.id for resource in by_id.values() if place.resource in _providers(resource, by_id)]
    target_rows = [rows.get((place.resource, target), rows.get((target, ""), 0)) for target in targets]
    return sum(target_rows) / len(target_rows) if target_rows else 0.0
