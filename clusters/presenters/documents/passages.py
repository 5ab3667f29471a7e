"""Divides the manual into passages of plain text: paragraphs, items of lists, rows of tables and blocks of code."""

from collections.abc import Iterator
from dataclasses import dataclass

from clusters.presenters.documents.blocks import Block, BlockKind, blocks_of
from clusters.presenters.documents.library import files, markdown_of, title_of
from clusters.presenters.documents.rendering import SECTION, section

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
        for target, heading, blocks in _sections(name):
            for block in sorted(blocks, key=_is_code):
                text = " – ".join(filter(None, block.texts))
                if text and len(text.split()) <= MAX_WORDS:
                    yield Passage(target, path.parent.name, title_of(name), heading, text, _is_code(block))


def _sections(name: str) -> list[tuple[str, str, list[Block]]]:
    """Return the target, the heading and the blocks of each section."""
    content: list[Block] = []
    sections = [(name, title_of(name), content)]
    for block in blocks_of(markdown_of(name)):
        if block.kind is BlockKind.HEADING:
            [heading] = block.texts
            content = []
            sections.append((f"{name}#{section(heading).removeprefix(SECTION)}", heading, content))
        else:
            content.append(block)
    return sections


def _is_code(block: Block) -> bool:
    return block.kind is BlockKind.CODE
