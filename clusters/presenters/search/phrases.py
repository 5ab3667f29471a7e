"""The texts by which actions and pages are found: their names in every language, and those of other products."""

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass

from django.conf import settings
from django.utils import translation
from django.utils.functional import Promise
from django.utils.translation import gettext as _

from clusters.domain.text.search_text import ARTICLES, BEFORE_NAME, Match, match, without_punctuation
from clusters.domain.text.synonyms import SYNONYMS

MIN_PART = 3
"""A text with fewer letters finds only words that begin with it."""


@dataclass(frozen=True, slots=True)
class Phrase:
    """One text. `language` is empty for synonyms, and `product` for words that no product owns."""

    text: str  # in lower case, without punctuation
    shown: str
    language: str = ""
    product: str = ""


def phrases_of(name: str, texts: Iterable[Promise | str]) -> tuple[Phrase, ...]:
    """Return everything by which the action or page with this name is found."""
    shown = [*_in_all_languages(texts), *_synonyms(name)]
    return tuple(dict.fromkeys(shown))


def _in_all_languages(texts: Iterable[Promise | str]) -> Iterator[Phrase]:
    texts = tuple(texts)
    for language, _name in settings.LANGUAGES:
        with translation.override(language):
            for text in texts:
                shown = str(text).replace("%(what)s", "…").strip("… ")
                words = without_punctuation(shown).split()
                yield Phrase(" ".join(words), shown, language=language)
                # Users leave articles out: "apply checkpoint".
                yield Phrase(" ".join(word for word in words if word not in ARTICLES), shown, language=language)


def _synonyms(name: str) -> Iterator[Phrase]:
    for product, words in SYNONYMS.get(name, {}).items():
        for word in words:
            yield Phrase(without_punctuation(word), word, product=product)


def without_object(text: Promise | str) -> str:
    """Return "Drain" from "Drain %(what)s"."""
    return " ".join(str(text).replace("%(what)s", " ").split())


def best_phrase(phrases: Sequence[Phrase], text: str) -> tuple[int, Phrase]:
    """Return the phrase that matches the text best, with its rank; 0 if none does.

    Of equally good ones, the text that the user sees in menus comes first.
    """
    language = translation.get_language()
    return max(((_rank(phrase, text, language), phrase) for phrase in phrases), key=lambda pair: pair[0])


def _rank(phrase: Phrase, text: str, language: str | None) -> int:
    found = match(phrase.text, text)
    if found is Match.NONE or (found is Match.PARTS and len(text) < MIN_PART):
        return 0
    if phrase.language != language:
        # Users see these texts nowhere, so a part of one means less.
        return 2 * (found if found is Match.EXACT else min(found, Match.WORD)) - 1
    return 2 * found


def called(phrases: Sequence[Phrase], action: str) -> Match:
    """Return how well the beginning or end of a request names something: EXACT, or WORD for some of its words."""
    if BEFORE_NAME.issuperset(action.split()):
        return Match.NONE
    if any(phrase.text == action for phrase in phrases):
        return Match.EXACT
    return Match.WORD if any(f" {action} " in f" {phrase.text} " for phrase in phrases) else Match.NONE


def explanation(phrase: Phrase) -> str:
    """Return which product or language calls it so, or "" for a text that the user sees in menus."""
    if phrase.language == translation.get_language():
        return ""
    source = phrase.product
    if phrase.language:
        source = str(translation.get_language_info(phrase.language)["name_translated"])
    return _("%(source)s: “%(text)s”") % {"source": source, "text": phrase.shown} if source else ""
