"""Finds the page that a URL names. Cached, because each open page is looked up again with its permissions."""

from functools import lru_cache
from urllib.parse import urlsplit

from django.urls import Resolver404, ResolverMatch, URLResolver, get_resolver

MAX_PATHS = 2048


def match_of(url: str) -> ResolverMatch | None:
    """Return the name and the arguments of the page, or None if there is no such page. Do not change them."""
    try:
        return _resolve(get_resolver(), urlsplit(url).path)
    except Resolver404:
        return None


@lru_cache(maxsize=MAX_PATHS)
def _resolve(resolver: URLResolver, path: str) -> ResolverMatch:
    match = resolver.resolve(path)
    match.tried = None  # hundreds of lists, which only Django's error page needs
    return match
