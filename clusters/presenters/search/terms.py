"""Results that explain a term."""

from collections.abc import Iterator

from django.conf import settings
from django.utils.translation import get_language
from django.utils.translation import gettext as _

from clusters.domain.text.search_text import Match, match, normalize
from clusters.presenters.documents.terms import all_terms
from clusters.presenters.pages.search_results import Hit
from clusters.presenters.search.ranking import Ranked, rank_of

BELOW_ACTIONS = 5
"""Ranks between a term and an action with the same name: Enter opens the first result, and a term only explains."""


def explained(text: str) -> Iterator[Ranked]:
    """Yield the terms that begin with the normalized text, in any language."""
    in_each_language = zip(*(all_terms(language) for language, _name in settings.LANGUAGES), strict=True)
    for shown, translations in zip(all_terms(get_language() or "en"), in_each_language, strict=True):
        found = max(match(normalize(name), text) for term in translations for name in term.names)
        if found >= Match.BEGINNING:
            name, note = ", ".join(shown.names), f"{shown.meaning[:1].upper()}{shown.meaning[1:]}."
            hit = Hit(name, "info-circle", None, _("Term"), "", note=note, completes=shown.names[0])
            yield Ranked.of(rank_of(found) - BELOW_ACTIONS, "terms", hit)
