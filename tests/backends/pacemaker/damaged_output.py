"""Damaged output for hypothesis: parts are missing, repeated, renamed, unknown, very long or cut off."""

from collections.abc import Callable
from copy import deepcopy
from xml.etree import ElementTree

from hypothesis import strategies as st

from clustermgr.backends.pacemaker.parsing.document import Element, parse_xml

VALUES = st.sampled_from(
    [
        "", " ", "true", "false", "TRUE", "perhaps", "0", "1", "-1", "INFINITY", "9" * 400, "Started", "Stopped",
        "Migrating", "node1", "node9", "vm1", "<script>", "\u202e", "é" * 300, "2026-13-45 99:99:99Z", "1e9", "0x10",
        "None", "Levitating",
    ]
)  # fmt: skip
TAGS = st.sampled_from(["novelty", "resource", "node", "replica", "group", "ticket", "ban"])


@st.composite
def damaged_xml(draw: st.DrawFn, text: str, root: str) -> str:
    """Return a document with some changes, which may no longer be valid XML."""
    top = parse_xml(text, root)
    for _ in range(draw(st.integers(1, 4))):
        draw(st.sampled_from(TO_ELEMENTS))(top, draw)
    return draw(cut(ElementTree.tostring(top, encoding="unicode")))


@st.composite
def damaged_text(draw: st.DrawFn, text: str) -> str:
    """Return lines with some changes."""
    lines = text.splitlines()
    for _ in range(draw(st.integers(1, 4))):
        draw(st.sampled_from(TO_LINES))(lines, draw)
    return draw(cut("\n".join(lines)))


def cut(text: str) -> st.SearchStrategy[str]:
    """Return the text, sometimes truncated, repeated or with an invalid character."""
    at = st.integers(0, len(text))
    return st.one_of(
        st.just(text),
        st.just(text),
        at.map(lambda place: text[:place]),
        st.just(text * 2),
        at.map(lambda place: f"{text[:place]}\x00{text[place:]}"),
    )


def _random_element(top: Element, draw: st.DrawFn) -> Element:
    elements = list(top.iter())
    return elements[draw(st.integers(0, len(elements) - 1))]


def _remove_child(top: Element, draw: st.DrawFn) -> None:
    parents = [element for element in top.iter() if len(element)]
    if parents:
        parent = parents[draw(st.integers(0, len(parents) - 1))]
        parent.remove(parent[draw(st.integers(0, len(parent) - 1))])


def _remove_attribute(top: Element, draw: st.DrawFn) -> None:
    element = _random_element(top, draw)
    if element.attrib:
        del element.attrib[draw(st.sampled_from(sorted(element.attrib)))]


def _change_attribute(top: Element, draw: st.DrawFn) -> None:
    element = _random_element(top, draw)
    if element.attrib:
        element.attrib[draw(st.sampled_from(sorted(element.attrib)))] = draw(VALUES)


def _change_text(top: Element, draw: st.DrawFn) -> None:
    _random_element(top, draw).text = draw(VALUES)


def _repeat_element(top: Element, draw: st.DrawFn) -> None:
    element, into = _random_element(top, draw), _random_element(top, draw)
    into.append(deepcopy(element))


def _rename_element(top: Element, draw: st.DrawFn) -> None:
    element = _random_element(top, draw)
    if element is not top:
        element.tag = draw(TAGS)


def _add_unknown_element(top: Element, draw: st.DrawFn) -> None:
    ElementTree.SubElement(
        _random_element(top, draw), draw(TAGS), {"id": draw(VALUES), "name": draw(VALUES), "novel": draw(VALUES)}
    )


def _random_index(lines: list[str], draw: st.DrawFn) -> int:
    return draw(st.integers(0, max(0, len(lines) - 1)))


def _remove_line(lines: list[str], draw: st.DrawFn) -> None:
    del lines[_random_index(lines, draw) : _random_index(lines, draw) + 1]


def _repeat_line(lines: list[str], draw: st.DrawFn) -> None:
    lines[_random_index(lines, draw) : 0] = lines[: _random_index(lines, draw)][-1:]


def _change_line(lines: list[str], draw: st.DrawFn) -> None:
    """Change the text after the first separator of a line."""
    if lines:
        place = _random_index(lines, draw)
        for mark in ("=", ":", " "):
            name, found, _ = lines[place].partition(mark)
            if found:
                lines[place] = f"{name}{mark}{draw(VALUES)}"
                return


Damage = Callable[[Element, st.DrawFn], None]
TO_ELEMENTS: tuple[Damage, ...] = (
    _remove_child, _remove_attribute, _change_attribute, _change_attribute,
    _change_text, _repeat_element, _rename_element, _add_unknown_element,
)  # fmt: skip
TO_LINES: tuple[Callable[[list[str], st.DrawFn], None], ...] = (_remove_line, _repeat_line, _change_line, _change_line)
