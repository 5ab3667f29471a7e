"""Keeps the order of a sorted list while a program reads its parts.

If each part were sorted again, an object whose value changes in between would be skipped or listed twice. The order is
in the database, because another process may answer the next request. While the database cannot store it, each
part is sorted again, and refused if the order has changed.
"""

import json
import re
import zlib
from collections.abc import Callable, Container, Sequence
from datetime import timedelta

from django.utils import timezone

from clusters.api.caller import ApiRequest
from clusters.api.problems import ApiProblem
from clusters.api.reading.lists import Paging, page_of
from clusters.api.reading.unchanged import digest
from clusters.domain.messages import say
from clusters.ledger.database.faults import stored_if_possible
from clusters.models import ListOrder

KEPT_FOR = timedelta(hours=1)  # since its last use
MAX_PER_TOKEN = 100
PLACE = re.compile(r"([0-9a-f]{24})\.([0-9]{1,9})(\.unstored)?")  # the key of an order, and the last place read


def page_in_first_order(
    request: ApiRequest, query: Paging, present: Container[str], order: Callable[[], list[str]]
) -> tuple[Sequence[str], str | None]:
    """Return the ids of one part, and the value of `after` for the next one. Raises ApiProblem.

    `order` is called for the first part. Later parts leave out the ids that are no longer `present`.
    """
    ids, first = _load(request, query, order) if query.after else (order(), 0)
    places, last = page_of((place for place in range(first, len(ids)) if ids[place] in present), query.limit, str)
    after = None
    if last is not None:
        key = _key(request, query, ids)
        with stored_if_possible("The order of a list") as writing:
            _keep(request, key, ids)
        after = f"{key}.{last}" if writing.is_stored else f"{key}.{last}.unstored"
    return [ids[place] for place in places], after


def _key(request: ApiRequest, query: Paging, ids: list[str]) -> str:
    """Return a digest of question and order, so that a repeated request needs no second row."""
    return digest(json.dumps([request.path, query.model_dump(mode="json", exclude={"limit", "after", "fields"}), ids]))


def _load(request: ApiRequest, query: Paging, order: Callable[[], list[str]]) -> tuple[list[str], int]:
    own = ListOrder.objects.filter(token_key=request.caller.token.key, at__gte=timezone.now() - KEPT_FOR)
    if place := PLACE.fullmatch(query.after):
        row = own.filter(key=place[1]).first()
        if row:
            ids = json.loads(zlib.decompress(row.body))
        elif place[3]:
            ids = order()
        else:
            ids = []
        if _key(request, query, ids) == place[1]:
            return ids, int(place[2]) + 1
    raise ApiProblem(422, say("list-order-unknown"), field="after")


def _keep(request: ApiRequest, key: str, ids: list[str]) -> None:
    now = timezone.now()
    token_key = request.caller.token.key
    own = ListOrder.objects.filter(token_key=token_key)
    if not own.filter(key=key).update(at=now):
        ListOrder.objects.filter(at__lt=now - KEPT_FOR).delete()
        surplus = own.order_by("-at", "-pk").values_list("pk", flat=True)[MAX_PER_TOKEN - 1 :]
        own.filter(pk__in=list(surplus)).delete()
        row = ListOrder(token_key=token_key, key=key, at=now, body=zlib.compress(json.dumps(ids).encode()))
        ListOrder.objects.bulk_create([row], ignore_conflicts=True)  # an equal request may have been faster
