"""Line breaks in templates are removed from pages."""

import re

import pytest
from django.template import Context, Engine, TemplateSyntaxError, engines
from django.template.base import Lexer

from clustermgr.server.template_internals import joined_tokens
from clustermgr.server.template_lines import join_lines
from tests.support.source_code import ROOT, templates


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


def compiled(folder, source, debug=False):
    (folder / "page.html").write_text(source)
    return Engine(dirs=[folder], loaders=engines["django"].engine.loaders, debug=debug).get_template("page.html")


def test_templates_are_compiled_without_their_line_breaks(tmp_path):
    template = compiled(tmp_path, "<p>\n  {% if a %}\n    <b>{{ a }}\n{{ a }}</b>\n  {% endif %}\n</p>\n")
    assert template.render(Context({"a": 1})) == "<p><b>1 1</b></p>"


@pytest.mark.parametrize("debug", [False, True])
def test_a_syntax_error_names_its_line(tmp_path, debug):
    with pytest.raises(TemplateSyntaxError, match="on line 40") as raised:
        compiled(tmp_path, "<br>\n" * 39 + "{% wrong %}\n", debug)
    if debug:
        assert raised.value.template_debug["line"] == 40


def test_an_error_during_rendering_names_its_line(tmp_path):
    template = compiled(tmp_path, "<br>\n<br>\n{{ broken }}\n", debug=True)
    with pytest.raises(ZeroDivisionError) as raised:
        template.render(Context({"broken": lambda: 1 / 0}))
    assert raised.value.template_debug["line"] == 3


def test_the_loader_and_the_formatter_join_each_template_alike():
    for path in templates():
        source = path.read_text(encoding="utf-8")
        expected = [(token.token_type, token.contents) for token in Lexer(join_lines(source)).tokenize()]
        assert [(token.token_type, token.contents) for token in joined_tokens(source)] == expected, path
