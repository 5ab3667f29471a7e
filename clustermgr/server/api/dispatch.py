"""Answers a request below /api/."""

from pathlib import Path

import ninja
from django.http import Http404, HttpRequest, HttpResponse, HttpResponseBase, HttpResponseNotAllowed
from django.template.loader import render_to_string
from django.urls import resolve
from django.utils import translation
from django.utils.cache import patch_vary_headers

from clustermgr.server.api import endpoints
from clustermgr.server.api.downloads import download
from clustermgr.server.api.errors import as_problem
from clustermgr.server.api.problem_types import PROBLEMS, explain_problem
from clustermgr.server.api.schema import schema_text
from clusters.api.problems import ApiProblem
from clusters.domain.messages import say
from clusters.views.content_policy import allow_also

VIEWER_FOLDER = Path(ninja.__file__).parent / "static" / "ninja"
VIEWER_FILES = {"docs/swagger-ui-bundle.js": "text/javascript", "docs/swagger-ui.css": "text/css"}
"""Served from here, because as static files all 8 MB of that folder would be compressed at the first start."""


def answer(request: HttpRequest) -> HttpResponseBase:
    """Return the answer in the language of the request. Each error becomes a problem."""
    with translation.override(translation.get_language_from_request(request)):
        try:
            request.get_host()  # raises DisallowedHost
            response = _without_token(request) or download(request) or _of_route(request)
        except Exception as error:
            response = as_problem(request, error).response()
    patch_vary_headers(response, ("Accept-Language", "Authorization"))
    return response


def _without_token(request: HttpRequest) -> HttpResponse | None:
    """Return the schema, its page, or the meaning of a code. They contain nothing about this installation."""
    name = request.path_info.removeprefix(f"/{endpoints.PREFIX}") if request.method in ("GET", "HEAD") else ""
    if name.startswith(PROBLEMS):
        return explain_problem(name.removeprefix(PROBLEMS))
    if name == "openapi.json":
        return HttpResponse(schema_text(), "application/json")
    if name == "docs":
        # For the icons in the style sheet of the viewer.
        return allow_also(HttpResponse(render_to_string("server/apidocs.html")), "img-src", "data:")
    if name in VIEWER_FILES:
        content = (VIEWER_FOLDER / Path(name).name).read_bytes()
        return HttpResponse(content, f"{VIEWER_FILES[name]}; charset=utf-8", headers={"Cache-Control": "max-age=3600"})
    return None


def _of_route(request: HttpRequest) -> HttpResponseBase:
    if "\0" in request.path:
        raise Http404
    for name, texts in request.GET.lists():
        if any("\0" in text for text in texts):
            raise ApiProblem(422, say("api-invalid-value", field=name, text="NUL"), field=name)
    found = request.resolver_match = resolve(request.path_info, urlconf=endpoints.__name__)
    found.tried = None  # 18 kB, which each open stream would keep
    response: HttpResponseBase = found.func(request, *found.args, **found.kwargs)
    if isinstance(response, HttpResponseNotAllowed):
        allowed = response["Allow"]
        response = ApiProblem(405, say("api-wrong-method", methods=allowed)).response()
        response["Allow"] = allowed
    return response
