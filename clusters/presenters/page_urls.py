"""The URLs of pages, for presenters that run after every change: `reverse` would be much of their work."""

from functools import lru_cache

from django.urls import reverse

MAX_URLS = 16384


@lru_cache(maxsize=MAX_URLS)
def page_url(name: str, *arguments: str) -> str:
    """Return the URL of the page with this URL name."""
    return reverse(name, args=arguments)
