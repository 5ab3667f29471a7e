"""Renders the pages of bulk edits in the frame of the administration."""

from collections.abc import Iterable, Mapping, Sequence

from django.contrib import admin
from django.http import HttpRequest, HttpResponse
from django.template.response import TemplateResponse
from django.urls import reverse
from django.utils.http import content_disposition_header
from django.utils.translation import get_language
from django.utils.translation import gettext as _

from clustermgr.bulk.presenters.parts import LISTS
from clusters.presenters.sheets.sheets import csv_text

FORMS = ("form", "move")


def render(request: HttpRequest, kind: str, template: str, title: str, content: Mapping[str, object]) -> HttpResponse:
    """`kind` says to which list the page belongs."""
    context = {
        **admin.site.each_context(request),
        "title": title,
        "list_href": reverse(LISTS[kind]),
        "list_title": _("Virtual machines") if kind == "vm" else _("Roles"),
        **content,
    }
    response = TemplateResponse(request, f"bulk/{template}.html", context)
    if template in FORMS:
        response.add_post_render_callback(_keep_in_history)  # after the administration has set its own header
    return response


def _keep_in_history(response: HttpResponse) -> None:
    """The forms answer a POST request. With `no-store`, the browser's Back button would lead to an error page."""
    response["Cache-Control"] = "private, no-cache"


def download(name: str, lines: Iterable[Sequence[str]]) -> HttpResponse:
    separator = ";" if get_language() == "nl" else ","  # as Excel expects it
    headers = {"Content-Disposition": content_disposition_header(True, f"{name}.csv") or ""}
    return HttpResponse("".join(csv_text(lines, separator)), content_type="text/csv; charset=utf-8", headers=headers)
