"""Answers with 304 if the client has the same data already.

The tags are weak, because `observed_at` advances while nothing else changes.
"""

from collections.abc import Callable
from hashlib import blake2s
from typing import Any

from django.http import HttpRequest, HttpResponse, HttpResponseNotModified
from django.utils.http import parse_etags

from clusters.api.reading.moments import LatestMoment

IN_SCHEMA: dict[str, Any] = {"responses": {304: {"description": "The `ETag` in `If-None-Match` still applies"}}}


def tag_of(moment: LatestMoment) -> str:
    """Return the tag for data of one cluster. Data can become old without a new position."""
    return f"{moment.position}:stale" if moment.stale else moment.position


def digest(text: str) -> str:
    """Return the tag for an answer that has no single position."""
    return blake2s(text.encode(), digest_size=12).hexdigest()


def unless_unchanged(request: HttpRequest, tag: str, respond: Callable[[], HttpResponse]) -> HttpResponse:
    """Return the answer with its tag. `respond` is called only if the client needs the data."""
    known = {known.removeprefix("W/") for known in parse_etags(request.headers.get("If-None-Match", ""))}
    response = HttpResponseNotModified() if known & {f'"{tag}"', "*"} else respond()
    response["ETag"] = f'W/"{tag}"'
    return response
