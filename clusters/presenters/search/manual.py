"""The sections of the manual that the search finds, headings first."""

from collections import defaultdict
from collections.abc import Mapping, Sequence
from enum import Enum, auto
from functools import cache
from typing import NamedTuple

from clusters.domain.text.questions import keywords, words_only
from clusters.domain.text.search_text import Match, match
from clusters.presenters.documents.index import Scores, manual_index
from clusters.presenters.documents.library import url_of
from clusters.presenters.documents.passages import Passage
from clusters.presenters.documents.terms import all_terms
from clusters.presenters.pages.search_results import Hit

MIN_LETTERS = 2
ENOUGH_KEYWORDS = 2
WORDS_IN_URL = 6
WEIGHT_OF_PARTS = {"start": 0.7, "reference": 0.75, "developers": 0.3}
"""Other parts have 1: most people look for the page of a task."""
MENTIONING = ("upgrading#steps", "parity", "scenarios", "cmdlets")
"""These name most subjects without explaining them."""
MAX_PROMINENCE = 0.2
WEIGHT_OF_HEADING = 1.5
WEIGHT_OF_MATCHES = {Match.WORD: 1.5, Match.BEGINNING: 3}
"""For a passage that has the text as it was typed. A row of a table begins with its subject."""


class Reach(Enum):
    """What a section must have to be found."""

    HEADING = auto()  # all keywords, in its heading and the title of its document
    TEXT = auto()  # all keywords, in these and one passage
    SIMILAR = auto()  # half of the keywords that the manual has, or two of a long question


class _Rank(NamedTuple):
    is_heading: bool
    relevance: float


def sections(text: str, reach: Reach, most: int) -> list[Hit]:
    """Return the best sections for a normalized text, each with a line of its best passage."""
    if len(text) < MIN_LETTERS:
        return []
    index = manual_index()
    wanted = keywords(text, index.words, _translations())
    found: defaultdict[int, list[Scores]] = defaultdict(list)
    matches = [index.scores(keyword, only_headings=reach is Reach.HEADING) for keyword in wanted]
    for passages in matches:
        for number, scores in passages.items():
            found[number].append(scores)
    needed = min(sum(map(bool, matches)) / 2, ENOUGH_KEYWORDS) if reach is Reach.SIMILAR else len(wanted)
    ranks = {
        number: _rank(index.passages[number], scores, text, len(wanted))
        for number, scores in found.items()
        if len(scores) >= needed
    }
    best: dict[str, int] = {}
    for number in sorted(ranks, key=ranks.__getitem__, reverse=True):
        if ranks[number].is_heading or reach is not Reach.HEADING:
            best.setdefault(index.passages[number].target, number)
    phrases = [phrase for keyword in wanted for phrase in keyword]
    return [
        _hit(index.passages[number], ranks[number], index.context(number, phrases))
        for number in list(best.values())[:most]
    ]


def _rank(passage: Passage, found: Sequence[Scores], text: str, keyword_count: int) -> _Rank:
    weight = WEIGHT_OF_PARTS.get(passage.part, 1)
    in_heading = sum(bool(scores.heading) for scores in found)
    above_text = sum(bool(scores.heading or scores.title) for scores in found)
    if in_heading and above_text == keyword_count:
        # All passages of the section have this rank, so its first one is the context.
        return _Rank(is_heading=True, relevance=weight + _prominence(passage, in_heading))
    weight *= WEIGHT_OF_MATCHES.get(match(passage.text.casefold(), text), 1)
    if passage.is_code or passage.target.startswith(MENTIONING):
        weight /= 2
    relevance = sum(max(scores.title, WEIGHT_OF_HEADING * scores.heading, scores.text) for scores in found)
    return _Rank(is_heading=False, relevance=weight * relevance * len(found))


def _prominence(passage: Passage, matching_words: int) -> float:
    """Return more for a title, and for a heading with few other words. That orders the headings of one part."""
    if passage.heading == passage.title:
        return MAX_PROMINENCE
    words = passage.heading.partition("(")[0].split()
    return MAX_PROMINENCE * matching_words / (len(words) + matching_words)


def _hit(passage: Passage, rank: _Rank, context: str) -> Hit:
    marked = "" if rank.is_heading else " ".join(words_only(passage.text).split()[:WORDS_IN_URL])
    document = "" if passage.title == passage.heading else passage.title
    return Hit(
        passage.heading, "file-text", None, document, url_of(passage.target, marked), note=context, language="en"
    )


@cache
def _translations() -> Mapping[str, str]:
    """Return the English terms by their Dutch names, because the manual is in English."""
    pairs = zip(all_terms("nl"), all_terms("en"), strict=True)
    return {
        words_only(name): english.names[0]
        for dutch, english in pairs
        for name in dutch.names
        if name != english.names[0]
    }
