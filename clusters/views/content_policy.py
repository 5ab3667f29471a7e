"""Writes the content security policy, which tells browsers what a page may load and where it may send forms."""

from collections.abc import Mapping, Sequence

from django.conf import settings
from django.http import HttpResponseBase

HEADER = "Content-Security-Policy"


def policy(additions: Mapping[str, Sequence[str]] | None = None) -> str:
    """Return the value of the header, with further sources for some directives."""
    directives = settings.CONTENT_SECURITY_POLICY["DIRECTIVES"]
    return "; ".join(
        " ".join((name, *sources, *(additions or {}).get(name, ()))) for name, sources in directives.items()
    )


def allow_also[Response: HttpResponseBase](response: Response, directive: str, *sources: str) -> Response:
    """Allow further sources in this response. They are not escaped, so the caller must have checked them."""
    response[HEADER] = policy({directive: sources})
    return response
