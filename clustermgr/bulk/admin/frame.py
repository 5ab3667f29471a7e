"""Renders the pages of bulk edits in the frame of the administration."""

from collections.abc import Iterable, Mapping, Sequence

from django.contrib import admin
from django.http import HttpRequest, HttpResponse
from django.template.response import TemplateResponse
from django.utils.http import content_disposition_header
from django.utils.translation import get_language
from django.utils.translation import gettext as _

from clustermgr.bulk.presenters.parts import list_url
from clusters.presenters import editable_csv
from clusters.presenters.sheets.sheets import csv_text

FORMS = ("form", "move")


def render(
    request: HttpRequest, kind: str, template: str, title: str, content: Mapping[str, object], query: str = ""
) -> HttpResponse:
    """`kind` and `query` say to which list the page belongs."""
    context = {
        **admin.site.each_context(request),
        "title": title,
        "list_href": list_url(kind, query),
        "list_title": _("Virtual machines") if kind == "vm" else _("Roles"),
        **content,
    }
    response = TemplateResponse(request, f"bulk/{template}.html", context)
    if template in FORMS:
        response.add_post_render_callback(_keep_in_history)  # after the administration has set its own header
    return response


def filters_of(request: HttpRequest) -> str:
    """Return the query of the list, without its page number: an edit can leave fewer pages."""
    query = request.GET.copy()
    query.pop("p", None)
    return query.urlencode()


def _keep_in_history(response: HttpResponse) -> None:
    """The forms answer a POST request. With `no-store`, the browser's Back button would lead to an error page."""
    response["Cache-Control"] = "private, no-cache"


def download(request: HttpRequest, name: str, lines: Iterable[Sequence[str]]) -> HttpResponse:
    separator = ";" if get_language() == "nl" else ","  # as Excel expects it
    if editable_csv.is_wanted(request):
        separator = editable_csv.list_separator(request)
    headers = {"Content-Disposition": content_disposition_header(True, f"{name}.csv") or ""}
    return HttpResponse("".join(csv_text(lines, separator)), content_type="text/csv; charset=utf-8", headers=headers)
