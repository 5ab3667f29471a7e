"""CSV files that people edit and import again. Their texts must survive a spreadsheet program."""

import re

from django.http import HttpRequest
from django.utils.formats import get_format
from django.utils.translation import get_language

PARAMETER = "editable"
"""Without it, a URL returns the plain file, for programs."""
WORDS = re.compile(r"[^\W\d_]+")
IN_NUMBERS = re.compile(
    r"[etz]|[ap]m?|eur|usd|(jan|jän|feb|fév|ma[aeiry]|mär|mr[tz]|a[pv]r|mei|ju[nli]|aug|aoû|sep|o[ck]t|nov|d[eé][cz]).*",
    re.IGNORECASE,
)
"""Words of numbers, times and dates, such as in "1e5" and "3 mei"."""
BOOLEANS = frozenset({"true", "false", "waar", "onwaar", "wahr", "falsch", "vrai", "faux"})
LANGUAGE = re.compile(r"[a-z]{2,3}\b")


def is_wanted(request: HttpRequest) -> bool:
    return request.GET.get(PARAMETER) == "1"


def list_separator(request: HttpRequest) -> str:
    """Return the chosen separator. Otherwise, it is a semicolon for a language with a decimal comma, as in Excel."""
    if chosen := request.GET.get("separator", request.COOKIES.get("separator")):
        return ";" if chosen == "semicolon" else ","
    of_browser = LANGUAGE.match(request.headers.get("Accept-Language", ""))
    languages = (get_language(), of_browser[0] if of_browser else None)
    return ";" if any(get_format("DECIMAL_SEPARATOR", language) == "," for language in languages) else ","


def protected(text: str) -> str:
    """Return the text with an apostrophe before it, if a spreadsheet program could convert it, as with 007 or 3-4."""
    return f"'{text}" if is_converted(text) else text


def is_converted(text: str) -> bool:
    if text.startswith(("'", "#")) or text.casefold() in BOOLEANS:
        return True
    return all(map(IN_NUMBERS.fullmatch, WORDS.findall(text))) and any(map(str.isdecimal, text))
