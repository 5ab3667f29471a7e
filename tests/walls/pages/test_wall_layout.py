"""The sizes and names of a wall, and the tiles that the board of a large cluster draws."""

from dataclasses import replace

import pytest

from clustermgr.walls.presenters.settings import WallSettings, decode, scale
from clusters.presenters.board.cards import PATTERN
from clusters.presenters.board.drawing import draw
from clusters.presenters.board.names import letters, number_of, short_labels, shortened
from clusters.presenters.board.tiles import LETTERS

FAILED = LETTERS["crit", "crit"]


@pytest.mark.parametrize(("inches", "metres", "pixels"), [(55, 5, 52), (43, 3, 40), (75, 8, 62), (43, 8, 107)])
def test_capitals_have_sixteen_arc_minutes(inches: int, metres: int, pixels: int) -> None:
    assert round(52 * scale(inches, metres)) == pixels


def test_marks_do_not_cover_each_other() -> None:
    drawing = draw(120 * FAILED, PATTERN)
    corners = [tuple(map(float, mark.corner.split())) for mark in drawing.marks]
    assert corners
    assert all(
        max(abs(one[0] - other[0]), abs(one[1] - other[1])) >= PATTERN.mark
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
    assert short_labels(["hv-1.example.org", "hv-2.example.org"], 9) == ["1", "2"]
    assert short_labels(["alpha"], 9) == ["alpha"]
    assert short_labels(["n1", "n1"], 9) == ["n1", "n1"]


def test_long_names_keep_their_end() -> None:
    assert shortened("SQL-01") == "SQL-01"
    assert shortened("a" * 40 + "-01", 12) == "aaaaaa…aa-01"


def test_settings_survive_being_sent_as_text() -> None:
    some = WallSettings('"Hall" é', "Europe/Amsterdam", 1.5)
    assert decode(replace(some, masked=True).encode()) == replace(some, masked=True)
