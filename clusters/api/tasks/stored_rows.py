"""Finds incidents, runs and other rows of the database by the ids that the API shows, and lists them."""

from django.db.models import Model, Q, QuerySet

from clusters.api.problems import ApiProblem
from clusters.api.reading.lists import Paging
from clusters.domain.messages import say
from clusters.models import Incident

MAX_DIGITS = 18  # databases have no larger numbers


def row_of[Row: Model](rows: QuerySet[Row], text: str, field: str | None = None) -> Row:
    """Return the row with this id. Raises ApiProblem: 422 for the value of a `field`, otherwise 404."""
    row = rows.filter(pk=int(text)).first() if _is_number(text) else None
    if row is None:
        raise ApiProblem(422 if field else 404, say("not-found"), field=field)
    return row


def newest_first[Row: Model](rows: QuerySet[Row], paging: Paging) -> tuple[list[Row], str | None]:
    """Return one page, and the value of `after` for the next one. Raises ApiProblem."""
    if paging.after:
        if not _is_number(paging.after):
            raise ApiProblem(422, say("not-a-value", value=paging.after[:50]), field="after")
        rows = rows.filter(pk__lt=int(paging.after))
    return _first_page(rows.order_by("-pk"), paging)


def last_begun_first(
    rows: QuerySet[Incident], readable: QuerySet[Incident], paging: Paging
) -> tuple[list[Incident], str | None]:
    """Return the same for incidents, which keep their id when their problem returns. Raises ApiProblem."""
    last = readable.filter(pk=int(paging.after)).first() if _is_number(paging.after or "") else None
    if paging.after and last is None:
        return newest_first(rows, paging)  # it has been cleaned up
    if last:
        rows = rows.filter(Q(began_at__lt=last.began_at) | Q(began_at=last.began_at, pk__lt=last.pk))
    return _first_page(rows.order_by("-began_at", "-pk"), paging)


def _first_page[Row: Model](rows: QuerySet[Row], paging: Paging) -> tuple[list[Row], str | None]:
    found = list(rows[: paging.limit + 1])
    page = found[: paging.limit]
    return page, str(page[-1].pk) if len(found) > len(page) else None


def _is_number(text: str) -> bool:
    return text.isascii() and text.isdecimal() and len(text) <= MAX_DIGITS
