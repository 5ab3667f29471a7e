"""Reads the open operations of a cluster, and their commands."""

from contextlib import suppress

from django.db.models import QuerySet

from clusters.domain import codec
from clusters.domain.commands import Command
from clusters.domain.operations import OPEN
from clusters.models import Operation


def open_operations(cluster_id: int) -> QuerySet[Operation]:
    """Return the operations that wait or run, in their order."""
    return Operation.objects.filter(cluster_id=cluster_id, status__in=OPEN).order_by("pk")


def commands_of(operations: QuerySet[Operation]) -> list[Command]:
    found = []
    for stored in operations.values_list("command", flat=True):
        with suppress(codec.Unreadable):  # of another version; no controller starts it
            found.append(codec.decode(stored))
    return found
