"""The compiled catalogues are current, and every text is translated."""

import gettext
import re
from pathlib import Path

import pytest

from tests.project.translatable_texts import sentences
from tests.support.source_code import ROOT

pytestmark = pytest.mark.slow

CATALOGUES = sorted((ROOT / "locale").glob("*/LC_MESSAGES/*.po"))
PLACEHOLDER = re.compile(r"%\([a-z_]+\)[sd]|%[sd]|\{[a-z_]*\}")
ENTRY = re.compile(
    r"^(?P<flags>#,[^\n]*\n)?(?:#[^\n]*\n)*"
    r'(?:msgctxt (?P<context>(?:"(?:[^"\\]|\\.)*"\n?)+))?'
    r'msgid (?P<id>(?:"(?:[^"\\]|\\.)*"\n?)+)'
    r'(?:msgid_plural (?P<plural>(?:"(?:[^"\\]|\\.)*"\n?)+))?'
    r'(?P<texts>(?:msgstr(?:\[\d\])? (?:"(?:[^"\\]|\\.)*"(?:\n|$))+)+)',
    re.MULTILINE,
)
TEXT = re.compile(r'msgstr(?:\[\d\])? ((?:"(?:[^"\\]|\\.)*"(?:\n|$))+)')


@pytest.fixture(params=CATALOGUES, ids=lambda path: "/".join(path.parts[-3:]))
def catalogue(request: pytest.FixtureRequest) -> Path:
    path: Path = request.param
    return path


def test_the_compiled_catalogue_is_current(catalogue: Path) -> None:
    with catalogue.with_suffix(".mo").open("rb") as file:
        compiled = gettext.GNUTranslations(file)

    def translated(source: str) -> tuple[str, str]:
        return compiled.gettext(source), compiled.ngettext(source, source, 1)  # Python 3.11.2 keeps the two apart

    written = {source: texts[0] or source for source, texts in _entries(catalogue).items()}
    different = [source for source, text in written.items() if text not in translated(source)]
    assert not different, "run: python manage.py compilemessages"


def test_every_text_is_translated(catalogue: Path) -> None:
    assert not [source for source, texts in _entries(catalogue).items() if not all(texts)]


def test_every_marked_text_is_in_the_catalogue(catalogue: Path) -> None:
    assert not set(sentences()) - _entries(catalogue).keys(), "run: python manage.py makemessages -l nl"


def test_the_catalogue_contains_no_unused_text(catalogue: Path) -> None:
    assert not _entries(catalogue).keys() - set(sentences()), "run: python manage.py makemessages -l nl"


def test_no_translation_is_marked_as_fuzzy(catalogue: Path) -> None:
    assert "fuzzy" not in catalogue.read_text(encoding="utf-8")


def test_a_translation_keeps_every_placeholder(catalogue: Path) -> None:
    assert not [
        source
        for source, texts in _entries(catalogue).items()
        if any(set(PLACEHOLDER.findall(text)) - set(PLACEHOLDER.findall(source)) for text in texts)
        or set(PLACEHOLDER.findall(source.partition("\x04")[2] or source)) - set(PLACEHOLDER.findall(texts[-1]))
    ]


def _entries(catalogue: Path) -> dict[str, list[str]]:
    """Return the translations of each text, in the format of gettext: after its context, if it has one."""
    found = {}
    for entry in ENTRY.finditer(catalogue.read_text(encoding="utf-8")):
        source = _plain(entry["id"])
        context = f"{_plain(entry['context'])}\x04" if entry["context"] else ""
        found[context + source] = [_plain(text) for text in TEXT.findall(entry["texts"])]
    found.pop("", None)
    return found


def _plain(quoted: str) -> str:
    """Return the text of quoted lines, joined and without escapes."""
    joined = "".join(line.strip()[1:-1] for line in quoted.strip().splitlines())
    return re.sub(r"\\(.)", lambda escape: {"n": "\n", "t": "\t"}.get(escape[1], escape[1]), joined)
