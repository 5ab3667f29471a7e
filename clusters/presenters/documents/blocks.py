"""Reads a document as plain text, for the search and the terms."""

from collections.abc import Iterator
from enum import Enum, auto
from itertools import pairwise
from typing import NamedTuple

from clusters.presenters.documents.rendering import MARKDOWN, plain_text


class BlockKind(Enum):
    HEADING = auto()
    PARAGRAPH = auto()  # also in a list
    ROW = auto()  # of a table, without its head
    CODE = auto()


class Block(NamedTuple):
    """A part of a document. Only a row has several texts: one for each cell."""

    kind: BlockKind
    texts: tuple[str, ...]


def blocks_of(markdown: str) -> Iterator[Block]:
    """Yield the blocks below the title."""
    cells: list[str] = []
    for before, token in pairwise(MARKDOWN.parse(markdown)):
        if token.type in ("fence", "code_block"):
            yield Block(BlockKind.CODE, (" ".join(token.content.split()),))
        elif before.type == "heading_open" and before.tag != "h1":
            yield Block(BlockKind.HEADING, (plain_text(token),))
        elif before.type == "paragraph_open":
            yield Block(BlockKind.PARAGRAPH, (plain_text(token),))
        elif before.type == "td_open":
            cells.append(plain_text(token))
        elif token.type == "tr_close" and cells:
            yield Block(BlockKind.ROW, tuple(cells))
            cells.clear()
