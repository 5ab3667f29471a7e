"""Reads and writes delete protections. Call these functions in a transaction that has locked the cluster's ledger."""

from typing import cast

from clusters import models
from clusters.domain.keys import Key
from clusters.domain.protections import Protection, with_protections
from clusters.domain.state import State
from clusters.ledger import mapping


def with_stored(cluster_id: int, state: State) -> State:
    """Return the state with the protections that are stored now. It may have been read before the lock."""
    rows = models.Protection.objects.filter(cluster_id=cluster_id, gone=False)
    return with_protections(state, (cast(Protection, item) for item in mapping.of(Protection.kind).items(rows)))


def save(cluster_id: int, number: int, protection: Protection) -> None:
    """Store the protection under this sequence number."""
    values = {name: getattr(protection, name) for name in ("name", "set_by", "set_at", "reason")}
    defaults = {**values, "seq": number, "gone": False, "source": "console"}
    models.Protection.objects.update_or_create(cluster_id=cluster_id, key=protection.id, defaults=defaults)


def delete(cluster_id: int, number: int, subject: Key) -> None:
    """End the protection of the object under this sequence number."""
    models.Protection.objects.filter(cluster_id=cluster_id, key=str(subject)).update(gone=True, seq=number)
