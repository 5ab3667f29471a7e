"""Draws the tiles of one node: a path for each colour, and a mark with a shape for each role that needs attention.

A path with a pattern shows hundreds of running roles as one element.
"""

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass
from functools import lru_cache

from clusters.presenters.board.tiles import LOOK_OF

RUNNING = "calm"
OFF = "off"
MARKED = ("crit", "unk", "warn")
"""The tones of roles that need attention, most severe first."""
OVERHANG = 2  # how far a mark may reach beyond the column


@dataclass(frozen=True, slots=True)
class TileSize:
    """Sizes in the units of the drawing."""

    across: int  # from one tile to the next
    down: int
    space: int  # between two tiles
    in_row: int  # tiles of a node beside each other
    mark: int  # a tile that needs attention grows to this size

    @property
    def width(self) -> int:
        """The width of a node's column."""
        return self.across * self.in_row - self.space

    @property
    def tile(self) -> tuple[int, int]:
        """Width and height of a tile."""
        return self.across - self.space, self.down - self.space


@dataclass(frozen=True, slots=True)
class Mark:
    """The shape of a state on its colour. Fractions are texts, because templates would write them with a comma."""

    tone: str
    shape: str
    corner: str  # "12.5 30"
    width: int
    height: int
    icon_x: str
    icon_y: str
    icon: str


@dataclass(frozen=True, slots=True)
class Drawing:
    """`running` is the path of all tiles, `paths` those of other colours by tone."""

    running: str
    paths: tuple[tuple[str, str], ...]
    marks: tuple[Mark, ...]


@lru_cache(maxsize=1024)
def draw(letters: str, size: TileSize) -> Drawing:
    """Draw the tiles of a node."""
    looks = [LOOK_OF[letter] for letter in letters]
    tones = [OFF if tone == RUNNING and shape != "running" else tone for shape, tone in looks]
    running = _rows(len(tones), size)
    shown = [tone for tone in (OFF, "work", *MARKED) if tone in tones]
    paths = tuple((tone, _squares((place for place, used in enumerate(tones) if used == tone), size)) for tone in shown)
    return Drawing(running, paths, tuple(_marks(tones, [shape for shape, _tone in looks], size)))


def _rows(count: int, size: TileSize) -> str:
    """Return the area of so many tiles: a rectangle of full rows, and the rest in the last row."""
    full, rest = divmod(count, size.in_row)
    width = size.in_row * size.across
    top = full * size.down
    path = f"M0 0h{width}v{top}h-{width}z" if full else ""
    return path + (f"M0 {top}h{rest * size.across}v{size.down}h-{rest * size.across}z" if rest else "")


def _squares(places: Iterable[int], size: TileSize) -> str:
    side = size.across - size.space
    corners = (_corner(place, size) for place in places)
    return "".join(f"M{x} {y}h{side}v{side}h-{side}z" for x, y in corners)


def _corner(place: int, size: TileSize) -> tuple[int, int]:
    row, column = divmod(place, size.in_row)
    return column * size.across, row * size.down


def _marks(tones: Sequence[str], shapes: Sequence[str], size: TileSize) -> Iterator[Mark]:
    """Return marks that do not cover each other. The most severe ones come first; the others stay coloured tiles."""
    taken: list[tuple[float, float]] = []
    for tone in MARKED:
        for place, other in enumerate(tones):
            if other != tone:
                continue
            corner_x, corner_y = _corner(place, size)
            grown = (size.mark - size.across + size.space) / 2
            x = min(max(corner_x - grown, -OVERHANG), size.width + OVERHANG - size.mark)
            y = max(corner_y - grown, 0)
            if all(abs(x - other_x) >= size.mark or abs(y - other_y) >= size.mark for other_x, other_y in taken):
                taken.append((x, y))
                yield _mark(tone, shapes[place], (x, y), (size.mark, size.mark), 0.68 * size.mark)


def _mark(tone: str, shape: str, at: tuple[float, float], area: tuple[int, int], icon: float) -> Mark:
    left, top = (f"{(side - icon) / 2:.2f}" for side in area)
    return Mark(tone, shape, f"{at[0]:g} {at[1]:g}", *area, left, top, f"{icon:.2f}")
