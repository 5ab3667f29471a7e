"""Sends the content security policy with each response that has none of its own."""

from collections.abc import Callable

from django.http import HttpRequest, HttpResponseBase

from clusters.views.content_policy import HEADER, policy


def send_policy(respond: Callable[[HttpRequest], HttpResponseBase]) -> Callable[[HttpRequest], HttpResponseBase]:
    """Middleware: add the policy of the settings."""

    def answer(request: HttpRequest) -> HttpResponseBase:
        response = respond(request)
        response.headers.setdefault(HEADER, policy())
        return response

    return answer
