"""What a text in the search field means: how well a name matches it, and which action on which object it describes."""

import re
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from enum import IntEnum
from itertools import pairwise

PUNCTUATION = re.compile(r"[….,:;!?()“”\"]+")
BEFORE_NODE = frozenset({"to", "naar"})
"""The words before the node to which an object moves."""
BEFORE_NAME = frozenset(
    "of on in from the a node cluster role machine vm disk van op in uit de het een knooppunt rol schijf".split()
)
"""Words that users write before the name of an object."""
ARTICLES = frozenset({"a", "an", "een"})
KIND_WORDS = frozenset(
    """
    cluster disk host machine network node role server virtual vm volume knooppunt netwerk rol schijf virtuele
    """.split()
)
"""After an indefinite article, these are no name, although many names begin with them: "delete a VM"."""
MAX_WORDS = 12
"""A longer text is no request, because it has too many divisions."""


class Match(IntEnum):
    """How well a name matches a text. The best matches are shown first."""

    NONE = 0
    PARTS = 1  # all words of the text occur, in any order
    WORD = 2  # a word of the name begins with the text
    BEGINNING = 3
    EXACT = 4


@dataclass(frozen=True, slots=True)
class TypedRequest:
    """An action and the name of its object. `node` is the target node; None if the text names none."""

    action: str
    name: str
    node: str | None = None


def normalize(text: str) -> str:
    """Return the text in lower case, with single spaces."""
    return " ".join(text.casefold().split())


def without_punctuation(text: str) -> str:
    """Return a normalized text without the punctuation that users leave out: "Pause, drain roles…"."""
    return normalize(PUNCTUATION.sub(" ", text))


def match(name: str, text: str) -> Match:
    """Return how well the name matches the text. Both are normalized."""
    place = name.find(text)
    if place == 0:
        return Match.EXACT if len(name) == len(text) else Match.BEGINNING
    while place > 0:
        if not name[place - 1].isalnum():
            return Match.WORD
        place = name.find(text, place + 1)
    return Match.PARTS if all(word in name for word in text.split()) else Match.NONE


def requests(text: str) -> Iterator[TypedRequest]:
    """Yield each division of a normalized text into an action and a name. Those with the longest action come first."""
    words = text.split()
    places = [place for place, word in enumerate(words) if word in BEFORE_NODE and place > 1]
    if places:
        node = " ".join(words[places[-1] + 1 :])
        yield from (replace(request, node=node) for request in _divide(words[: places[-1]]))
    yield from _divide(words)


def _divide(words: Sequence[str]) -> Iterator[TypedRequest]:
    """Yield the divisions. The name may be last ("drain hv03"), first ("hv03 leegmaken") or between."""
    if len(words) > MAX_WORDS:
        return
    indefinite = _indefinite_objects(words)
    for length in range(1, len(words)):
        for start in range(len(words) - length, -1, -1):
            end = start + length
            if end - 1 in indefinite:
                continue
            action = without_punctuation(" ".join((*words[:start], *words[end:])))
            yield TypedRequest(action, object_name(words[start:end]))


def _indefinite_objects(words: Sequence[str]) -> set[int]:
    """Return the places of the words in phrases such as "a virtual machine"."""
    places: set[int] = set()
    for place, (before, word) in enumerate(pairwise(words), start=1):
        if without_punctuation(word) in KIND_WORDS and (before in ARTICLES or place - 1 in places):
            places |= {place - 1, place}
    return places


def object_name(words: Sequence[str]) -> str:
    """Return "hv03" from "the node hv03"."""
    first = next((place for place, word in enumerate(words[:-1]) if word not in BEFORE_NAME), len(words) - 1)
    return " ".join(words[first:])
