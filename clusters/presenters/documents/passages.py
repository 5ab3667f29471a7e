"""Divides the manual into passages of plain text: paragraphs, items of lists, rows of tables and blocks of code.

This reads the Markdown itself, because rendering every document would delay the first search by seconds.
"""

import re
from collections.abc import Iterator
from dataclasses import dataclass

from clusters.presenters.documents.library import files, markdown_of, title_of
from clusters.presenters.documents.rendering import FENCE, SECTION, section

HEADING = re.compile(r"^#{2,4} (.+)\n", re.MULTILINE)
BOUNDARY = re.compile(r"\n\n|^ *(?:[-|]|\d+\.) ", re.MULTILINE)
TABLE_HEAD_OR_PICTURE = re.compile(r"^\|.*\n\|[-|]+$|^!\[.*", re.MULTILINE)
LINK = re.compile(r"\[([^]]*)\]\([^)]*\)")
CODE_OR_EMPHASIS = re.compile(r"`([^`]*)`|\*")
MAX_WORDS = 400
"""A longer listing, such as the tree of the source, has the words of almost any question by chance."""


@dataclass(frozen=True, slots=True)
class Passage:
    """A piece of a section. The text before the first heading of a document has the title as its heading."""

    target: str  # such as "actions#undo"
    part: str  # the folder of the document
    title: str
    heading: str
    text: str
    is_code: bool


def all_passages() -> Iterator[Passage]:
    """Yield the passages in the order of the manual. Code comes last in its section, because it is poor context."""
    for name, path in files().items():
        for target, heading, content in _sections(name):
            pieces = BOUNDARY.split(TABLE_HEAD_OR_PICTURE.sub("", content))
            for piece in sorted(pieces, key=_is_code):
                text = _plain(piece)
                if text and len(text.split()) <= MAX_WORDS:
                    yield Passage(target, path.parent.name, title_of(name), heading, text, _is_code(piece))


def _sections(name: str) -> Iterator[tuple[str, str, str]]:
    """Yield the target, the heading and the Markdown of each section."""
    text = FENCE.sub(lambda block: f"`{' '.join(block[1].split())}`", markdown_of(name).partition("\n")[2])
    introduction, *rest = HEADING.split(text)
    yield name, title_of(name), introduction
    for heading, content in zip(map(_plain, rest[::2]), rest[1::2], strict=True):
        yield f"{name}#{section(heading).removeprefix(SECTION)}", heading, content


def _is_code(markdown: str) -> bool:
    return bool(CODE_OR_EMPHASIS.fullmatch(markdown.strip()))


def _plain(markdown: str) -> str:
    if markdown.rstrip().endswith("|"):
        markdown = markdown.strip("| \n").replace(" | ", " – ").replace(r"\|", "|")
    return " ".join(CODE_OR_EMPHASIS.sub(r"\1", LINK.sub(r"\1", markdown)).split())
