"""Refuses requests with NUL characters. No name contains one, and PostgreSQL does not accept them."""

from collections.abc import Callable

from django.http import Http404, HttpRequest, HttpResponseBase, QueryDict

NUL = "\0"


def refuse_nul(respond: Callable[[HttpRequest], HttpResponseBase]) -> Callable[[HttpRequest], HttpResponseBase]:
    """Middleware: respond with "not found" to a NUL character in the address or in a field."""

    def answer(request: HttpRequest) -> HttpResponseBase:
        if NUL in request.path or _holds_nul(request.GET) or (request.method == "POST" and _holds_nul(request.POST)):
            raise Http404
        return respond(request)

    return answer


def _holds_nul(fields: QueryDict) -> bool:
    return any(NUL in text for name, texts in fields.lists() for text in (name, *map(str, texts)))
