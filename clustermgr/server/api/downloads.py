"""The downloads for a token. They contain nothing about this installation, so every valid token gets them."""

from django.http import HttpRequest, HttpResponse

from clusters.api.caller import identify
from clusters.api.problems import ApiProblem
from clusters.domain.messages import say
from clusters.domain.requests.scopes import Scope
from clusters.presenters.downloads.offered import FOR_TOKENS, download_response

METHODS = ("GET", "HEAD")


def download(request: HttpRequest) -> HttpResponse | None:
    """Return the file; None if the request has another path. Raises ApiProblem, Http404."""
    folder, _, name = request.path_info.rpartition("/")
    if f"{folder}/" not in (FOR_TOKENS, "/downloads/"):
        return None
    identify(request, Scope.READ)
    if request.method in METHODS:
        return download_response(name)
    allowed = ", ".join(METHODS)
    response = ApiProblem(405, say("api-wrong-method", methods=allowed)).response()
    response["Allow"] = allowed
    return response
