"""Reads the open operations of a cluster, and their commands."""

from collections.abc import Callable, Iterable
from contextlib import suppress

from django.db.models import QuerySet

from clusters.domain import codec
from clusters.domain.commands import Command
from clusters.domain.operations import OPEN
from clusters.domain.values.registries import ListRegistry
from clusters.models import Operation

UNSENT_COMMANDS: ListRegistry[Callable[[int, str], Iterable[Command]]] = ListRegistry()
"""Functions that return the confirmed commands of a cluster's batch which are not operations yet."""


def open_operations(cluster_id: int) -> QuerySet[Operation]:
    """Return the operations that wait or run, in their order."""
    return Operation.objects.filter(cluster_id=cluster_id, status__in=OPEN).order_by("pk")


def commands_of(operations: QuerySet[Operation]) -> list[Command]:
    found = []
    for stored in operations.values_list("command", flat=True):
        with suppress(codec.Unreadable):  # of another version; no controller starts it
            found.append(codec.decode(stored))
    return found


def unsent_commands(cluster_id: int, batch: str) -> list[Command]:
    if not batch:
        return []
    found: list[Command] = []
    for find in UNSENT_COMMANDS:
        found += find(cluster_id, batch)
    return found
