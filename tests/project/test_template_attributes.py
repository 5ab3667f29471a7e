"""Attributes stay separate, whichever branches of a template are rendered."""

import re

import pytest

from clustermgr.server.template_lines import join_lines
from tests.support.source_code import ROOT, templates

pytestmark = pytest.mark.slow

START_TAG = re.compile(r"<[a-z](?:\{%.*?%\}|\{\{.*?\}\}|[^<>])*+>")
TOKEN = re.compile(r"\{%\s*(\w+).*?%\}|\{\{.*?\}\}|.")
VALUE = re.compile(r"""="(?:\{%.*?%\}|\{\{.*?\}\}|[^"])*"|='(?:\{%.*?%\}|\{\{.*?\}\}|[^'])*'""")


def has_glued_attributes(tag):
    """Follow all branches, and track whether the output so far can end without a space."""
    needs_space = False
    is_after_branch = False
    blocks = []
    for token in TOKEN.finditer(VALUE.sub("", tag)):
        keyword = token[1]
        if keyword in ("if", "for"):
            blocks.append({"start": needs_space, "skipped": needs_space, "ends": False})
        elif keyword in ("elif", "else", "empty"):
            blocks[-1]["ends"] |= needs_space
            blocks[-1]["skipped"] &= keyword == "elif"
            needs_space = blocks[-1]["start"]
        elif keyword in ("endif", "endfor"):
            block = blocks.pop()
            needs_space |= block["ends"] or block["skipped"]
        elif keyword not in ("with", "endwith", "block", "endblock"):
            is_separator = token[0] in " />"
            if is_after_branch and needs_space and not is_separator:
                return True
            needs_space = not is_separator
            is_after_branch = False
            continue
        is_after_branch = True
    return False


def glued_tags(source):
    return [tag for tag in START_TAG.findall(join_lines(source)) if has_glued_attributes(tag)]


@pytest.mark.parametrize(
    ("source", "is_glued"),
    [
        ("<a {% if a %}x{% endif %}{% if b %}y{% endif %}>", True),
        ("<a {% if a %}x{% endif %}\n  {% if b > 1 %}y{% endif %}>", True),
        ('<a {% if a %}x="1"{% else %} {% endif %}y>', True),
        ("<a x{% if a %} {% endif %}y>", True),
        ("<a {% if a %}x{% endif %} {% if b %}y{% else %}z{% endif %}>", False),
        ('<a class="x{% if a == "b" %}y{% endif %}"{% if b %} z{% endif %}>', False),
    ],
)
def test_the_rule_follows_each_branch(source, is_glued):
    assert bool(glued_tags(source)) == is_glued


def test_conditional_attributes_are_separated_by_a_space():
    """A line break between two template tags does not count, because the loader removes it."""
    violations = []
    for path in templates():
        tags = glued_tags(path.read_text(encoding="utf-8"))
        violations += [f"{path.relative_to(ROOT)}: {tag}" for tag in tags]
    assert not violations, "\n".join(violations)
