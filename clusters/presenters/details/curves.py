"""Draws the curves of readings: paths in images of 34 units height, with a fixed width for each value.

Missing values are gaps.
"""

from collections.abc import Callable, Iterator, Sequence
from itertools import groupby

from django.utils.translation import gettext as _

Values = Sequence[float | None]
# The heights of the highest value and of 0, and the width of one value.
TOP = 4
BOTTOM = 34
WIDTH = 2


def line(values: Values, maximum: float) -> str:
    """Return the curve as a path."""
    return " ".join(_line(run) for run in _runs(values, maximum))


def area(values: Values, maximum: float) -> str:
    """Return the area below the curve as a path."""
    return " ".join(f"M{run[0][0]} {BOTTOM}L{_points(run)}L{run[-1][0]} {BOTTOM}z" for run in _runs(values, maximum))


def range_text(values: Values, word: Callable[[float], str]) -> str:
    """Return the lowest and the highest value for screen readers, or ""."""
    known = [value for value in values if value is not None]
    figures = {"least": word(min(known)), "most": word(max(known))} if known else {}
    return _("between %(least)s and %(most)s") % figures if known else ""


def _runs(values: Values, maximum: float) -> Iterator[list[tuple[int, float]]]:
    """Yield successive values without a gap, as points of the curve."""
    highest = max([maximum, *(value for value in values if value is not None)])
    for is_known, run in groupby(enumerate(values), key=lambda entry: entry[1] is not None):
        if is_known:
            yield [(x * WIDTH, round(BOTTOM - (BOTTOM - TOP) * (value or 0) / highest, 1)) for x, value in run]


def _line(run: Sequence[tuple[int, float]]) -> str:
    """Return a run as a path. A single value is a short line, because a point alone draws nothing."""
    if len(run) == 1:
        x, y = run[0]
        return f"M{x - 0.6:.1f} {y}h1.2"
    return f"M{_points(run)}"


def _points(run: Sequence[tuple[int, float]]) -> str:
    return " ".join(f"{x} {y}" for x, y in run)
