"""Where the tiles of a wall are drawn: a column for each node, the columns of a cluster side by side.

The largest tiles with which every node fits are used. Positions depend only on the nodes and roughly on their numbers
of roles, so that nothing moves when a role does.
"""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from functools import lru_cache

MAX_LARGE = 300
"""Up to this number of roles, each tile is large enough for the shape of its state."""
SPARE_ROWS = 2  # the height of a column is a multiple of this, so that one more role does not move other columns
BETWEEN_CLUSTERS = 36
LETTER_WIDTH = 0.62  # of the font size
BETWEEN_LINES = 14


@dataclass(frozen=True, slots=True)
class TileSize:
    """Sizes in the units of the drawing, which are pixels on a screen of 1920."""

    across: int  # from one tile to the next
    down: int
    space: int  # between two tiles
    in_row: int  # tiles of a node beside each other
    between: int  # nodes
    label: int  # font size of the name of a node
    name: int  # font size of the name of a cluster
    mark: int  # a tile that needs attention grows to this size
    dot: str = ""  # the radius of the dot on the tile of a running role

    @property
    def width(self) -> int:
        """The width of a node's column."""
        return self.across * self.in_row - self.space

    @property
    def is_large(self) -> bool:
        return self.in_row == 1

    @property
    def tile(self) -> tuple[int, int]:
        """Width and height of a tile."""
        return self.across - self.space, self.down - self.space

    @property
    def middle(self) -> tuple[str, str]:
        return f"{self.tile[0] / 2:g}", f"{self.tile[1] / 2:g}"


LARGE = tuple(
    TileSize(across=98, down=down, space=5, in_row=1, between=5, label=28, name=32, mark=down - 5, dot="3")
    for down in (30, 25, 20)
)
SIZES = (
    TileSize(26, 26, 3, 4, 8, 28, 32, 36, "3"),
    TileSize(18, 18, 2, 5, 8, 26, 32, 34, "2.2"),
    TileSize(14, 14, 2, 5, 7, 22, 32, 30, "1.7"),
    TileSize(10, 10, 2, 5, 7, 18, 30, 28),
    TileSize(8, 8, 1, 4, 6, 16, 30, 26),
    TileSize(6, 6, 1, 4, 5, 15, 30, 26),
)


@dataclass(frozen=True, slots=True)
class Column:
    """The place of a node: cluster and node by their position in the arguments of `arrange`, and its first tile."""

    block: int
    node: int
    x: int
    y: int
    height: int


@dataclass(frozen=True, slots=True)
class Layout:
    """`names` are the places of the names of the clusters: cluster, x and y. A single cluster has none."""

    size: TileSize
    width: int
    height: int
    names: tuple[tuple[int, int, int], ...]
    columns: tuple[Column, ...]


@dataclass(frozen=True, slots=True)
class _Part:
    """Some nodes of a cluster, beside each other. A cluster that is wider than the drawing has several parts."""

    block: int
    first: int
    nodes: int
    rows: int
    name: str  # only of the first part

    def width(self, size: TileSize) -> int:
        """Return the width of the nodes, or of the name if it is longer."""
        return max(
            self.nodes * (size.width + size.between) - size.between, round(len(self.name) * size.name * LETTER_WIDTH)
        )

    def heading(self, size: TileSize) -> int:
        """Return the height above the tiles: for the names of the nodes and of the cluster."""
        return round(size.label * 1.4) + (round(size.name * 1.2) if self.name else 0)


@lru_cache(maxsize=64)
def arrange(blocks: tuple[tuple[str, tuple[int, ...]], ...], width: int, height: int) -> Layout:
    """Return the places of these clusters. Each is given by its name and the numbers of roles on its nodes.

    The largest tiles that fit are used. The smallest ones may need more than this height.
    """
    sizes = (*LARGE, *SIZES) if sum(sum(nodes) for _name, nodes in blocks) <= MAX_LARGE else SIZES
    for size in sizes:
        layout = _arranged(blocks, size, width)
        if layout.height <= height and layout.width <= width:
            break
    return layout


def _arranged(blocks: Sequence[tuple[str, Sequence[int]]], size: TileSize, width: int) -> Layout:
    has_names = len(blocks) > 1
    parts = [
        part
        for place, (name, nodes) in enumerate(blocks)
        for part in _parts(place, name if has_names else "", nodes, size, width)
    ]
    lines = _lines(parts, size, width)
    names = []
    columns = []
    top = 0
    for line in lines:
        x = 0
        headings = max(part.heading(size) for part in line)
        for part in line:
            if part.name:
                names.append((part.block, x, top + size.name))
            for place in range(part.nodes):
                left = x + place * (size.width + size.between)
                columns.append(Column(part.block, part.first + place, left, top + headings, part.rows * size.down))
            x += part.width(size) + BETWEEN_CLUSTERS
        top += headings + max(part.rows for part in line) * size.down + BETWEEN_LINES
    used = max((column.x + size.width for column in columns), default=0)
    return Layout(size, max(width, used), top - BETWEEN_LINES if lines else 0, tuple(names), tuple(columns))


def _parts(block: int, name: str, nodes: Sequence[int], size: TileSize, width: int) -> Iterator[_Part]:
    """Divide a cluster into as few parts as fit into the width, of nearly the same size."""
    if not nodes:
        return
    fitting = max(1, (width + size.between) // (size.width + size.between))
    count = -(-len(nodes) // fitting)
    per_part = -(-len(nodes) // count)
    for first in range(0, len(nodes), per_part):
        some = nodes[first : first + per_part]
        rows = max(1, -(-max(some) // size.in_row))
        yield _Part(block, first, len(some), -(-rows // SPARE_ROWS) * SPARE_ROWS, "" if first else name)


def _lines(parts: Sequence[_Part], size: TileSize, width: int) -> list[list[_Part]]:
    """Put each part on the first line with enough room, the widest first."""
    lines: list[list[_Part]] = []
    for part in sorted(parts, key=lambda part: (-part.nodes, part.block, part.first)):
        for line in lines:
            if sum(placed.width(size) + BETWEEN_CLUSTERS for placed in line) + part.width(size) <= width:
                line.append(part)
                break
        else:
            lines.append([part])
    return lines
