"""Requests that pages repeat by themselves say so. Otherwise an open page keeps its session from ending."""

import re
from pathlib import Path

REPEATS = re.compile(r'<[^<>]*hx-trigger="([^"]*\b(?:every|load delay)\b[^"]*)"[^<>]*>')


def test_every_repeated_request_of_a_template_is_marked_and_has_no_other_trigger():
    templates = (Path(__file__).parents[3] / "templates").rglob("*.html")
    found = [(path.name, tag) for path in templates for tag in REPEATS.finditer(path.read_text(encoding="utf-8"))]
    assert {"capacity.html", "aftermath.html", "waiting.html"} <= {name for name, _ in found}
    assert [name for name, tag in found if '"X-Requested-With": "live"' not in tag[0] or "," in tag[1]] == []
