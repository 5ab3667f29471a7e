"""The explanations of terms, which `docs/reference/terms.md` contains in each language."""

from dataclasses import dataclass
from functools import cache

from clusters.presenters.documents.blocks import BlockKind, blocks_of
from clusters.presenters.documents.library import markdown_of

ORDINARY_WORDS = frozenset(
    """
    move action display drift copy impact cluster node role right
    verplaatsing actie afwijking kopie knooppunt rol recht
    """.split()
)
"""Terms that headings also use in their ordinary meaning, such as "Latest moves", or that every reader knows."""


@dataclass(frozen=True, slots=True)
class Term:
    """A term with its meaning. It may have several names, such as an abbreviation."""

    names: tuple[str, ...]
    meaning: str


@cache
def all_terms(language: str) -> tuple[Term, ...]:
    """Return the terms in this language or in English, always in the same order."""
    rows = [block.texts for block in blocks_of(markdown_of("terms")) if block.kind is BlockKind.ROW]
    # The English tables have three columns, and the Dutch one has two.
    columns = 2 if language == "nl" else 3
    return tuple(Term(tuple(row[0].split(", ")), row[-1]) for row in rows if len(row) == columns)


def explained_terms(language: str) -> tuple[Term, ...]:
    """Return the terms that are explained where headings contain them."""
    return tuple(term for term in all_terms(language) if ORDINARY_WORDS.isdisjoint(term.names))
