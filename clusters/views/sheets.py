"""Lists and histories as CSV files, with the permissions and the filter of their page."""

from collections.abc import AsyncIterator, Iterable, Iterator

from asgiref.sync import sync_to_async
from django.http import Http404, HttpResponseBadRequest, HttpResponseBase, StreamingHttpResponse
from django.utils import timezone, translation
from django.utils.http import content_disposition_header
from django.views.decorators.http import require_safe

from clusters.presenters import editable_csv
from clusters.presenters.lists.conditions import problem
from clusters.presenters.lists.kinds import KINDS
from clusters.presenters.lists.specification import parse_spec
from clusters.presenters.sheets import sheets
from clusters.presenters.sheets.sheets import Line
from clusters.views.cluster_access import ClusterAccess
from clusters.views.frame import UserRequest, cluster_view


@require_safe
@cluster_view
def listed(request: UserRequest, access: ClusterAccess, kind: str) -> HttpResponseBase:
    """Return all rows of a list that match its filter."""
    if kind not in KINDS:
        raise Http404
    spec = parse_spec(kind, request.GET).with_rights(access.rights)
    if wrong := problem(spec.conditions):  # an empty file would look like a result
        return HttpResponseBadRequest(wrong, content_type="text/plain; charset=utf-8")
    if kind == "role" and editable_csv.is_wanted(request):
        lines = sheets.editable_roles_sheet(access.cluster, spec, request.GET.get("columns", "").split(","))
    else:
        lines = sheets.list_sheet(access.cluster, spec)
    return sheet_response(request, f"{access.cluster.slug}-{kind}s", lines)


@require_safe
@cluster_view
def moves(request: UserRequest, access: ClusterAccess, kind: str, key: str) -> StreamingHttpResponse:
    """Return when and why an object moved, and where."""
    lines = sheets.move_sheet(access.cluster, kind, key, request.GET.get("cause", ""))
    return sheet_response(request, f"{access.cluster.slug}-{key}", lines)


def separator_of(request: UserRequest) -> str:
    """Return the separator that the URL names, or else the one that the user has chosen in this browser."""
    return ";" if request.GET.get("separator", request.COOKIES.get("separator")) == "semicolon" else ","


def sheet_response(request: UserRequest, name: str, lines: Iterable[Line]) -> StreamingHttpResponse:
    """Return the lines as a download."""
    separator = editable_csv.list_separator(request) if editable_csv.is_wanted(request) else separator_of(request)
    written = streamed(sheets.csv_text(lines, separator), translation.get_language() or "en")
    response = StreamingHttpResponse(written, content_type="text/csv; charset=utf-8")
    # Keys come from clusters and may contain line breaks, which are not allowed in a header.
    filename = f"{''.join(letter for letter in name if letter.isprintable())}-{timezone.now():%Y-%m-%d}.csv"
    response["Content-Disposition"] = content_disposition_header(True, filename) or "attachment"
    return response


async def streamed(text: Iterator[str], language: str) -> AsyncIterator[str]:
    """Return the text in chunks. Each is created in the thread of the request, to use its database connection."""
    while (chunk := await sync_to_async(_next_chunk)(text, language)) is not None:
        yield chunk


def _next_chunk(text: Iterator[str], language: str) -> str | None:
    with translation.override(language):
        return next(text, None)
