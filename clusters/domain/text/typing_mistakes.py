"""Corrects words with one typing mistake: a missing, additional or wrong letter, or two exchanged ones."""

import re
from collections.abc import Container, Iterator
from string import ascii_lowercase

MIN_LETTERS = 3
"""Shorter words with another letter are other words."""
WORD = re.compile(r"\w+")


def corrected(text: str, known: Container[str]) -> str:
    """Return the normalized text with known words instead of those with a mistake.

    Words with digits stay, because another number means another object.
    """
    return WORD.sub(lambda found: _correction(found[0], known), text)


def _correction(word: str, known: Container[str]) -> str:
    if len(word) < MIN_LETTERS or not word.isalpha() or word in known:
        return word
    return next((variant for variant in _variants(word) if variant in known), word)


def _variants(word: str) -> Iterator[str]:
    """Yield all words from which this one can result by one mistake, the most frequent mistakes first."""
    parts = [(word[:place], word[place:]) for place in range(len(word) + 1)]
    yield from (f"{left}{right[1]}{right[0]}{right[2:]}" for left, right in parts if len(right) > 1)
    yield from (f"{left}{letter}{right}" for left, right in parts for letter in ascii_lowercase)
    if len(word) > MIN_LETTERS:
        yield from (f"{left}{right[1:]}" for left, right in parts if right)
        yield from (f"{left}{letter}{right[1:]}" for left, right in parts if right for letter in ascii_lowercase)
