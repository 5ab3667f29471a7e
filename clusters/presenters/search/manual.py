"""The documents of the manual that the search finds."""

from collections.abc import Iterator

from django.utils.translation import gettext as _

from clusters.domain.text.search_text import Match, match, normalize
from clusters.presenters.documents.library import files, title_of, url_of
from clusters.presenters.pages.search_results import Hit
from clusters.presenters.search.ranking import Ranked, rank_of

BELOW_ALL = rank_of(Match.EXACT)
"""Enter opens the first result, so a page or an action comes before the document about it."""


def documents(text: str) -> Iterator[Ranked]:
    """Yield the documents in whose title or name a word begins with the normalized text."""
    for name in files():
        found = max(match(normalize(words), text) for words in (title_of(name), name))
        if found >= Match.WORD:
            hit = Hit(title_of(name), "file-text", None, _("Documentation"), url_of(name))
            yield Ranked.of(rank_of(found) - BELOW_ALL, "documents", hit)
