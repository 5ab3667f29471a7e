"""Prevents proxies from caching pages, because each page is for one user. Static files are served before this."""

from collections.abc import Callable

from django.http import HttpRequest, HttpResponseBase
from django.utils.cache import patch_cache_control


def prevent_caching(respond: Callable[[HttpRequest], HttpResponseBase]) -> Callable[[HttpRequest], HttpResponseBase]:
    """Middleware: mark responses as private unless they have their own rule for caches."""

    def answer(request: HttpRequest) -> HttpResponseBase:
        response = respond(request)
        if not response.has_header("Cache-Control"):
            patch_cache_control(response, private=True, no_cache=True)
        return response

    return answer
