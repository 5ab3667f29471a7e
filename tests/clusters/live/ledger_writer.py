"""Writes objects and events of a cluster in one transaction with their sequence number, as the ledger does."""

from datetime import UTC, datetime
from typing import Any

from django.db import transaction
from django.db.models import F, Value
from django.db.models.functions import Concat

from clusters.domain.items import Item, Role, key_of
from clusters.domain.keys import Key
from clusters.ledger import mapping, masked_numbers
from clusters.ledger.database.upsert import upsert
from clusters.models import Cluster, Ledger, LogEntry


class LedgerWriter:
    """One cluster in the database, without a controller."""

    def __init__(self, slug: str = "lab", *items: Item) -> None:
        self.cluster = Cluster.objects.create(slug=slug, name=slug.upper(), backend="simulator")
        Ledger.objects.create(cluster=self.cluster, epoch="first")
        if items:
            self.write(*items)

    @property
    def id(self) -> int:
        """The cluster's primary key."""
        return self.cluster.pk

    @transaction.atomic
    def write(self, *items: Item, gone: tuple[Key, ...] = ()) -> int:
        """Commit changed items and removed objects."""
        seq = self._next()
        for item in items:
            upsert(mapping.of(item.kind), self.id, seq, [(item, "engine")])
        masked_numbers.add_numbers(self.id, items)
        for key in gone:
            mapping.of(key.kind).model._default_manager.filter(cluster=self.cluster, key=key.id).update(
                gone=True, seq=seq
            )
        return seq

    @transaction.atomic
    def log(self, native: str) -> None:
        """Add an event of the cluster."""
        seq = self._next()
        at = datetime(2026, 3, 1, 12, seq, tzinfo=UTC)
        LogEntry.objects.create(cluster=self.cluster, seq=seq, at=at, level=1, code=1069, native_id=native)

    @transaction.atomic
    def begin_again(self) -> None:
        """Start a new history, as after a restored backup."""
        Ledger.objects.filter(cluster=self.cluster).update(epoch=Concat("epoch", Value("+")), horizon=self._next())

    def _next(self) -> int:
        Ledger.objects.filter(cluster=self.cluster).update(seq=F("seq") + 1)
        return Ledger.objects.get(cluster=self.cluster).seq


def role(name: str, **facts: Any) -> Role:
    """Return a role whose id differs from its name."""
    return Role(f"id-{name}", name, **facts)


def key(name: str) -> Key:
    """The key of `role(name)`."""
    return key_of(role(name))
