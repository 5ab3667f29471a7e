"""Tiles, strips and sizes of a wall, for all numbers of clusters, nodes and roles."""

from dataclasses import replace
from itertools import pairwise

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from clustermgr.walls.presenters.settings import WallSettings, decode, scale
from clusters.presenters.board.drawing import draw
from clusters.presenters.board.layout import LARGE, SIZES, Layout, arrange
from clusters.presenters.board.names import letters, number_of, short_labels, shortened
from clusters.presenters.board.tiles import LETTERS, Tiles

WIDTH, HEIGHT = 960, 500
RUNNING, FAILED = LETTERS["running", "calm"], LETTERS["crit", "crit"]


def layout_of(blocks: list[list[int]]) -> Layout:
    """Return the places of clusters with so many roles on their nodes."""
    return arrange(tuple(("EAST-01", tuple(nodes)) for nodes in blocks), WIDTH, HEIGHT)


@pytest.mark.parametrize(("inches", "metres", "pixels"), [(55, 5, 52), (43, 3, 40), (75, 8, 62), (43, 8, 107)])
def test_capitals_have_sixteen_arc_minutes(inches: int, metres: int, pixels: int) -> None:
    assert round(52 * scale(inches, metres)) == pixels


def test_the_largest_tiles_that_fit_are_used() -> None:
    clusters = {
        98: [[8, 9, 11, 8, 10, 14], [3, 2]],
        18: [[40] * 8, [20] * 4, [13] * 3],
        6: [[125] * 24, [125] * 16, [125] * 16, [125] * 8],
    }
    assert {layout_of(blocks).size.across: blocks for blocks in clusters.values()} == clusters


@pytest.mark.slow
@settings(max_examples=60)
@given(st.lists(st.lists(st.integers(0, 140), max_size=70), max_size=8))
def test_columns_never_overlap(blocks: list[list[int]]) -> None:
    layout = layout_of(blocks)
    assert sorted((column.block, column.node) for column in layout.columns) == [
        (block, node) for block, nodes in enumerate(blocks) for node in range(len(nodes))
    ]
    for column in layout.columns:
        rows = -(-blocks[column.block][column.node] // layout.size.in_row)
        assert rows * layout.size.down <= column.height
        assert column.x + layout.size.width <= layout.width
        assert column.y + column.height <= layout.height
    in_order = sorted(layout.columns, key=lambda column: (column.x, column.y))
    for above, below in pairwise(in_order):
        assert below.x >= above.x + layout.size.width or below.x != above.x or below.y >= above.y + above.height


@pytest.mark.parametrize("size", [*LARGE, *SIZES])
def test_a_failed_role_has_a_mark_that_is_grey_once_acknowledged(size: object) -> None:
    letters = "".join(FAILED if place == 3 else RUNNING for place in range(40))
    tiles = Tiles(letters, tuple(f"r{place}" for place in range(40)))
    for acknowledged, tone in ((frozenset[str](), "crit"), (frozenset({"r3", "r5"}), "acknowledged")):
        marks = draw(tiles, acknowledged, size).marks
        assert [(mark.tone, mark.shape) for mark in marks] == [(tone, "crit")]


def test_marks_do_not_cover_each_other() -> None:
    drawing = draw(Tiles(120 * FAILED, tuple(map(str, range(120)))), frozenset(), SIZES[-1])
    corners = [tuple(map(float, mark.corner.split())) for mark in drawing.marks]
    assert corners
    assert all(
        max(abs(one[0] - other[0]), abs(one[1] - other[1])) >= SIZES[-1].mark
        for place, one in enumerate(corners)
        for other in corners[:place]
    )
    assert dict(drawing.paths)["crit"].count("M") == 120


def test_letters_of_clusters_can_be_read_back() -> None:
    assert [letters(number) for number in (1, 26, 27, 702, 703)] == ["A", "Z", "AA", "ZZ", "AAA"]
    assert all(number_of(letters(number)) == number for number in range(1, 2000))


def test_nodes_are_named_by_what_differs() -> None:
    assert short_labels(["AMS-HV01", "AMS-HV02"], 4) == ["HV01", "HV02"]
    assert short_labels(["NORTH-HV07", "NORTH-HV11"], 2) == ["07", "11"]
    assert short_labels(["alpha"], 9) == ["alpha"]
    assert short_labels(["n1", "n1"], 9) == ["n1", "n1"]


def test_long_names_keep_their_end() -> None:
    assert shortened("SQL-01") == "SQL-01"
    assert shortened("a" * 40 + "-01", 12) == "aaaaaa…aa-01"


def test_settings_survive_being_sent_as_text() -> None:
    some = WallSettings('"Hall" é', "Europe/Amsterdam", 1.5)
    assert decode(replace(some, masked=True).encode()) == replace(some, masked=True)
