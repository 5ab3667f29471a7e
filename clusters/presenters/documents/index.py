"""The full-text index of the manual. It is in the memory of each process, also if the database is PostgreSQL."""

import atexit
import sqlite3
import threading
from collections.abc import Iterable, Mapping, Sequence
from functools import cache
from typing import NamedTuple

from clusters.domain.text.questions import WORD
from clusters.presenters.documents.passages import Passage, all_passages

CONTEXT_WORDS = 22


class Scores(NamedTuple):
    """How relevant each column of a passage is to a phrase (BM25); 0 if the column does not contain it."""

    title: float
    heading: float
    text: float


class ManualIndex:
    """Passages in SQLite's FTS5, which also finds other forms of an English word."""

    def __init__(self, passages: Sequence[Passage]) -> None:
        self.passages = passages
        rows = [(number, passage.title, passage.heading, passage.text) for number, passage in enumerate(passages)]
        self.words = frozenset(WORD.findall(" ".join({text for row in rows for text in row[1:]}).casefold()))
        self._lock = threading.Lock()
        self._database = sqlite3.connect(":memory:", check_same_thread=False)
        atexit.register(self._database.close)
        with self._database:
            self._database.execute("CREATE VIRTUAL TABLE manual USING fts5(title, heading, text, tokenize=porter)")
            self._database.executemany("INSERT INTO manual(rowid, title, heading, text) VALUES (?, ?, ?, ?)", rows)

    def scores(self, phrases: Iterable[str], *, only_headings: bool = False) -> Mapping[int, Scores]:
        """Return the passages that contain any of the phrases, by their number."""
        query = (
            "SELECT rowid, -bm25(manual, 1, 0, 0), -bm25(manual, 0, 1, 0), -bm25(manual, 0, 0, 1) "
            "FROM manual WHERE manual MATCH ?"
        )
        columns = "title heading" if only_headings else "title heading text"
        wanted = f"{{{columns}}}: ({_any_of(phrases)})"
        with self._lock:
            return {number: Scores(*scores) for number, *scores in self._database.execute(query, [wanted])}

    def context(self, number: int, phrases: Iterable[str]) -> str:
        """Return the words around the phrases, of a passage that `scores` has found for one of them."""
        query = "SELECT snippet(manual, 2, '', '', '…', ?) FROM manual WHERE manual MATCH ? AND rowid = ?"
        with self._lock:
            return str(self._database.execute(query, [CONTEXT_WORDS, _any_of(phrases), number]).fetchone()[0])


@cache
def manual_index() -> ManualIndex:
    """Return the index, which the server builds soon after its start, or else the first search."""
    return ManualIndex(tuple(all_passages()))


def _any_of(phrases: Iterable[str]) -> str:
    """Return a query in which nothing that a user has typed is an operator."""
    return " OR ".join(f'"{" ".join(WORD.findall(phrase))}"' for phrase in phrases)
