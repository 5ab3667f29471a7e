"""Corrects typing mistakes in a text for which nothing is found."""

from collections.abc import Iterator
from functools import cache

from clusters.domain.text.questions import SYNONYMS
from clusters.domain.text.search_text import normalize
from clusters.domain.text.typing_mistakes import WORD, corrected
from clusters.models import Cluster
from clusters.presenters.current_state import cached_until_change
from clusters.presenters.documents.index import manual_index
from clusters.presenters.pages.search_results import names_in
from clusters.presenters.search.name_results import console_pages
from clusters.presenters.search.offers import offers
from clusters.presenters.search.ranking import Searcher


def corrections(searcher: Searcher, text: str) -> Iterator[str]:
    """Yield the normalized text as the user may have meant it: first with the words of actions, pages and names."""
    text = normalize(text)
    yield corrected(text, _words_of_offers().union(*map(_words_of_names, searcher.clusters)))
    yield corrected(text, manual_index().words.union(SYNONYMS))


@cache
def _words_of_offers() -> frozenset[str]:
    phrases = [phrase for offer in offers() for phrase in offer.phrases]
    phrases += [phrase for _page, found in console_pages() for phrase in found]
    return frozenset(word for phrase in phrases for word in WORD.findall(phrase.text))


@cached_until_change
def _words_of_names(cluster: Cluster) -> frozenset[str]:
    return frozenset(word for name in names_in(cluster) for word in WORD.findall(name))
