"""Message codes, CSS classes and rehearsals keep their names (CONTRIBUTING.md, Wording)."""

import re
from collections.abc import Iterator

import pytest

from clusters.domain.messages import say
from clusters.domain.renamed_codes import RENAMED
from clusters.presenters.words.sentences import CATALOGUE, sentence
from tests.support.source_code import PRODUCT, ROOT, static_files

pytestmark = pytest.mark.slow


def test_renamed_message_codes_are_still_read():
    """Operations and events of earlier versions contain them."""
    assert not RENAMED.keys() & CATALOGUE.keys()
    assert set(RENAMED.values()) <= CATALOGUE.keys()
    assert sentence({"code": "already-there", "params": [["node", "N1"]]}) == sentence(
        say("already-on-node", node="N1")
    )


SHORT_WORDS = frozenset(
    "age ago all and any app as ask at bad bar big box btn by cut dot end far fit for gap go hit ids if ink is js key "
    "lg log low map new no not now num off old on row sm sr tab tag tee to top two up vnc was way why".split()
)
"""Words of fewer than four letters that names may contain: English words, and abbreviations that everybody knows."""
TONES = frozenset({"unk"})
"""Abbreviated tones of states (`clusters/presenters/words/states.py`), which are also classes."""
TAGS = re.compile(r"\{%.*?%\}|\{\{.*?\}\}", re.DOTALL)


def _names() -> Iterator[str]:
    """Yield the classes in style sheets, and the classes and ids in templates, except those of icons."""
    for path in static_files("*.css"):
        text = re.sub(r"/\*.*?\*/", "", path.read_text(encoding="utf-8"), flags=re.DOTALL)
        for selector in re.findall(r"[^{};]*(?=\{)", text):
            yield from re.findall(r"\.([a-z][\w-]*)", selector)
    for path in (ROOT / "templates").rglob("*.*"):
        if path.name != "sprite.html":
            for names in re.findall(
                r'(?<![\w-])(?:class|id)="([^"]*)"', TAGS.sub("", path.read_text(encoding="utf-8"))
            ):
                yield from names.split()


def test_css_classes_and_ids_are_named_in_words():
    names = set(_names())
    assert {"form-row", "tree-item", "host-key-list"} <= names
    known = SHORT_WORDS | TONES
    assert not {name for name in names for word in re.findall("[a-z]+", name) if len(word) < 4 and word not in known}


STORED_DRILLS = re.compile(
    r"DrillRun|NightlyDrill|\.drill_runs|\"(one_open_drill_run|drill_runs|nightly_drill|drill-[a-z-]+)\"|BACKEND_DRILLS"
    r"|DRILL-NODE|\.drill\b|\bdrill: RehearsalKind|FiredrillInProgress"
)
"""Models, their relations, message codes, a setting, a state of Hyper-V, and what stored reports contain."""


def test_rehearsals_are_called_drills_only_in_what_is_stored():
    sources = [path for package in PRODUCT for path in (ROOT / package).rglob("*.py") if "migrations" not in path.parts]
    assert not [
        str(path.relative_to(ROOT))
        for path in (*sources, *static_files("*.css", "*.js"), *(ROOT / "templates").rglob("*.html"))
        if "drill" in STORED_DRILLS.sub("", path.read_text(encoding="utf-8")).lower()
    ]
