"""Answers the URL that an error has as its `type`."""

from typing import cast

from django.http import Http404, HttpResponse

from clusters.domain.messages import say
from clusters.domain.renamed_codes import current_code
from clusters.presenters.words.sentences import CATALOGUE, sentence

PROBLEMS = "/api/problems/"


class _Count(int):
    """Selects the plural of a sentence, and is shown as a placeholder."""

    def __str__(self) -> str:
        return "COUNT"


class _Placeholders(dict[str, object]):
    """Shows each parameter as its name in capitals."""

    def __missing__(self, name: str) -> str:
        return name.upper()


def explain_problem(code: str) -> HttpResponse:
    """Return the sentence of the code, as text for people. Raises Http404."""
    if current_code(code) not in CATALOGUE:
        raise Http404
    text = cast(str, CATALOGUE[current_code(code)]) % _Placeholders(count=_Count(2))
    return HttpResponse(f"{code}\n\n{text}\n\n{sentence(say('problem-explained'))}\n", "text/plain; charset=utf-8")
