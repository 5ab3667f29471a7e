"""Stores with a request what its dialog said, because the names and values from before are gone afterwards."""

import logging
from collections.abc import Callable, Iterable, Mapping

from django.conf import settings
from django.utils import translation

from clusters.domain.commands import Command
from clusters.domain.state import State
from clusters.domain.values.registries import ListRegistry

log = logging.getLogger(__name__)

Words = dict[str, list[str]]
"""Lines by language."""
ENGLISH = "en"

DESCRIPTIONS: ListRegistry[Callable[[Command, State], Iterable[str]]] = ListRegistry()
"""Functions that return the settings of a command, as pages show them."""


def in_each_language(write: Callable[[], Iterable[str]]) -> Words | None:
    """Return None if there are no lines. An error is logged, because a description must not prevent an action."""
    words: Words = {}
    try:
        for language, _name in settings.LANGUAGES:
            with translation.override(language):
                words[language] = list(write())
            if not words[language]:
                return None
    except Exception:
        log.exception("a request could not be described")
        return None
    return words


def of_command(command: Command, state: State) -> Words | None:
    return in_each_language(lambda: (line for describe in DESCRIPTIONS for line in describe(command, state)))


def lines_in(words: Mapping[str, list[str]] | None, language: str = "") -> list[str]:
    """Return the lines in this language, or else in the active one. Requests of earlier versions have none."""
    return words.get(language or translation.get_language() or ENGLISH, words.get(ENGLISH, [])) if words else []
