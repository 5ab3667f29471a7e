"""The text that a page shows, in lines that name what they contain."""

from tests.clusters.live.simulated_browser import Element, read

UNSEEN = frozenset({"head", "script", "style", "template", "svg", "dialog"})
TIMELINE = "timeline-heading"  # of an incident: it consists of events, which are not compared
INLINE = frozenset({"a", "abbr", "b", "bdi", "code", "em", "i", "kbd", "small", "span", "strong", "time"})


def visible_lines(html, region=""):
    """A fact is "label: value", and a cell of a table "row / column: value". `region` is the id of an element."""
    page = read(html)
    return [line for line in _lines(page.find(region) if region else page) if line]


def _is_seen(node):
    if isinstance(node, str):
        return True
    if "data-measured" in node.attrs:  # Windows has no readings without virtual machines
        return False
    return node.tag not in UNSEEN and "hidden" not in node.attrs and node.attrs.get("aria-labelledby") != TIMELINE


def _text(node):
    if isinstance(node, str):
        return node
    if node.tag == "time":  # a script writes its text
        return f"<{node.attrs.get('data-show', 'time')}>"
    return " ".join(filter(None, map(_text, filter(_is_seen, node.children))))


def _lines(element):
    if element.tag == "table":
        yield from _cells(element)
        return
    words = []
    for child in filter(_is_seen, element.children):
        if isinstance(child, str) or child.tag in INLINE:
            words.append(_text(child))
        elif child.tag == "dt":
            words = [f"{_text(child)}:"]
        elif child.tag == "dd":
            yield " ".join([*words, _text(child)])
            words = []
        else:
            yield " ".join(filter(None, words))
            yield from _lines(child)
            words = []
    yield " ".join(filter(None, words))


def _cells(table):
    rows = [
        [_text(cell) for cell in row.children if isinstance(cell, Element) and _is_seen(cell)] for row in _rows(table)
    ]
    has_head = any(part.tag == "thead" for part in table.walk())
    columns = rows.pop(0) if has_head else []
    for row in rows:
        name = next((text for text in row if text and not text.startswith("<")), "")
        for place, text in enumerate(row):
            yield text and f"{name} / {columns[place] if place < len(columns) else place}: {text}"


def _rows(table):
    return (row for row in table.walk() if row.tag == "tr" and _is_seen(row))
