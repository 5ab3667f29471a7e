"""The addresses of pages, for presenters that run after every change: `reverse` would be much of their work."""

from functools import lru_cache

from django.urls import reverse

MAX_ADDRESSES = 16384


@lru_cache(maxsize=MAX_ADDRESSES)
def page_address(name: str, *arguments: str) -> str:
    """Return the address of the page with this URL name."""
    return reverse(name, args=arguments)
