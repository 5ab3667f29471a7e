"""Gives observed objects numbers that walls can show instead of names.

An object gets its number when it is first observed, and keeps it, so that staff can look up what they saw.
"""

from collections import defaultdict
from collections.abc import Iterable, Mapping
from functools import lru_cache

from django.db.models import Max

from clusters.domain.items import Disk, Item, Network, Node, Role
from clusters.ledger.database.upsert import insert
from clusters.models import MaskedNumber

KINDS = frozenset({Disk.kind, Network.kind, Node.kind, Role.kind})
MAX_KEPT = 2048


def add_numbers(cluster_id: int, items: Iterable[Item]) -> None:
    """Give new objects the next numbers, in the order of their names. Objects that return keep their numbers.

    Only for the ledger, whose transactions of one cluster wait for each other.
    """
    by_kind = defaultdict[str, list[Item]](list)
    for item in items:
        if item.kind in KINDS:
            by_kind[item.kind].append(item)
    for kind, added in by_kind.items():
        stored = MaskedNumber.objects.filter(cluster_id=cluster_id, kind=kind)
        highest = stored.aggregate(Max("number"))["number__max"] or 0
        numbered = enumerate(sorted(added, key=lambda item: (item.name, item.id)), highest + 1)
        rows = [(cluster_id, kind, item.id, number) for number, item in numbered]
        insert(MaskedNumber, ("cluster_id", "kind", "key", "number"), rows)


def kept_numbers(cluster_id: int, epoch: str, kind: str, keys: Iterable[str]) -> Mapping[str, int]:
    """Return the numbers of at least these objects. Numbers never change, so only new objects need a query."""
    known = _known(cluster_id, epoch, kind)
    if any(key not in known[0] for key in keys):
        known[0] = dict(MaskedNumber.objects.filter(cluster_id=cluster_id, kind=kind).values_list("key", "number"))
    return known[0]


@lru_cache(maxsize=MAX_KEPT)
def _known(_cluster_id: int, _epoch: str, _kind: str) -> list[Mapping[str, int]]:
    """Return the place of one mapping. It is replaced instead of changed, because other threads may be reading it."""
    return [{}]


def objects_with(cluster_id: int, number: int) -> Iterable[tuple[str, str]]:
    """Return kind and key of the cluster's objects with this number."""
    rows = MaskedNumber.objects.filter(cluster_id=cluster_id, number=number)
    return rows.order_by("-kind").values_list("kind", "key")
