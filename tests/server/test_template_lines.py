"""Line breaks in templates are removed from pages."""

import re

import pytest
from django.template import engines

from clustermgr.server.template_lines import join_lines
from tests.support.source_code import ROOT


@pytest.mark.parametrize(
    ("written", "compiled"),
    [
        ("<ul>\n  <li>a</li>\n  <li>b</li>\n</ul>\n", "<ul><li>a</li><li>b</li></ul>"),
        ("<p>one\n  two</p>", "<p>one two</p>"),
        ("{% if a %}\n  <b>x</b>\n{% endif %}", "{% if a %}<b>x</b>{% endif %}"),
        ('<a class="x"\n  href="/">x</a>', '<a class="x" href="/">x</a>'),
        ("{{ a }}\n{{ b }}", "{{ a }} {{ b }}"),
        ("<i>a</i> <b>b</b>", "<i>a</i> <b>b</b>"),
    ],
)
def test_lines_are_joined(written, compiled):
    assert join_lines(written) == compiled


def test_two_texts_on_successive_lines_would_lose_their_space():
    texts = re.compile(
        r"(?:\{% (?:endblocktranslate|(?:translate|moment) (?![^%]* as ))[^%]*%\})\s*\n\s*\{% (?:block)?translate "
    )
    folder = ROOT / "templates"
    found = {path: texts.findall(path.read_text(encoding="utf-8")) for path in folder.rglob("*.html")}
    assert {path: lines for path, lines in found.items() if lines} == {}


def test_templates_are_compiled_without_their_line_breaks():
    source = engines["django"].engine.get_template("clusters/lists/_row.html").source
    assert "\n" not in source
