"""Lets pages write times in the zone of the browser."""

from collections.abc import Callable

from django.http import HttpRequest, HttpResponseBase

from clusters.presenters.person_zone import COOKIE, in_zone


def use_browser_zone(respond: Callable[[HttpRequest], HttpResponseBase]) -> Callable[[HttpRequest], HttpResponseBase]:
    def answer(request: HttpRequest) -> HttpResponseBase:
        with in_zone(request.COOKIES.get(COOKIE, "")):
            return respond(request)

    return answer
