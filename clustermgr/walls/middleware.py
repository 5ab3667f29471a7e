"""Lets a display try again after an error of the server, because nobody is there to reload its page."""

from collections.abc import Callable
from http import HTTPStatus

from django.http import HttpRequest, HttpResponseBase
from django.urls import reverse

RETRY_SECONDS = 10

Respond = Callable[[HttpRequest], HttpResponseBase]


def retry_after_errors(respond: Respond) -> Respond:
    """Middleware, before all that use the database: after a power outage, a display may start before it."""

    def answer(request: HttpRequest) -> HttpResponseBase:
        response = respond(request)
        if response.status_code >= HTTPStatus.INTERNAL_SERVER_ERROR:
            let_display_retry(request, response)
        return response

    return answer


def let_display_retry(request: HttpRequest, response: HttpResponseBase) -> None:
    if request.path.startswith(reverse("screen")):
        response["Refresh"] = str(RETRY_SECONDS)
