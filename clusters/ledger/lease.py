"""Decides which process controls a cluster, with a lease that the process has to renew.

Each new lease has a higher term. Writes with an old term are rejected, so a process that has lost its lease cannot
change anything. No function waits for a lease. `now` is always the time of `clock`.
"""

from collections.abc import Collection
from datetime import datetime, timedelta

from django.conf import settings
from django.db import connection, transaction
from django.db.models import F, Q
from django.utils import timezone
from django.utils.asyncio import async_unsafe

from clusters.domain.times import pauses
from clusters.ledger import processes
from clusters.models import Ledger
from clusters.models.query_internals import Prepared


class LeaseLost(Exception):
    """Another process controls the cluster now. This process must not write anything more."""


@async_unsafe  # also on SQLite, so that its tests find calls that PostgreSQL refuses
def clock() -> datetime:
    """Return the time of the database server, because the clocks of the consoles' machines may differ."""
    if connection.vendor == "sqlite":
        return timezone.now()
    with connection.cursor() as cursor:
        cursor.execute("SELECT clock_timestamp()")
        (now,) = cursor.fetchone()
    assert isinstance(now, datetime)
    return now


def acquire(cluster_id: int, holder: str, now: datetime) -> int | None:
    """Take the lease for `holder` and return its term, or None if another process holds the lease."""
    ledger = Ledger.objects.get(cluster_id=cluster_id)
    free = Q(lease_holder="") | Q(lease_until__isnull=True) | ~is_valid(now)
    # If the process of the lease ran on this machine and has died, its lease need not expire.
    if processes.is_dead(ledger.lease_holder):
        free |= Q(lease_holder=ledger.lease_holder)
    # Two processes may see a free lease at the same time. The condition on the term lets only one of them have it.
    swapped = Ledger.objects.filter(free, cluster_id=cluster_id, term=ledger.term).update(
        lease_holder=holder, lease_until=_until(now), term=F("term") + 1
    )
    return ledger.term + 1 if swapped else None


def renew_all(holder: str, cluster_ids: Collection[int], now: datetime) -> None:
    """Extend the leases of `holder` for these clusters, if more than a third is over.

    Name only clusters that are being controlled: a lease that could not be released must expire.
    """
    soon = now + timedelta(seconds=settings.LEASE_SECONDS * 2 / 3)
    if not any(cluster_id in cluster_ids for (cluster_id,) in _ending_outside(soon, _until(now))):
        return
    leased = Ledger.objects.filter(lease_holder=holder, cluster__in=cluster_ids)
    due = leased.exclude(lease_until__range=(soon, _until(now)))
    # A long commit locks the row of its cluster. The other leases do not wait for it, and the next call tries again.
    with transaction.atomic():
        due.filter(pk__in=due.select_for_update(skip_locked=True).values("pk")).update(lease_until=_until(now))


_ending_outside = Prepared(lambda *times: Ledger.objects.exclude(lease_until__range=times).values_list("cluster_id"))


def extend(cluster_id: int, holder: str, now: datetime) -> bool:
    """Extend one lease, and return whether `holder` has it. It cannot change before the transaction ends."""
    return bool(Ledger.objects.filter(cluster_id=cluster_id, lease_holder=holder).update(lease_until=_until(now)))


def held(now: datetime) -> frozenset[int]:
    """Return the ids of the clusters that a process controls."""
    holders = Ledger.objects.filter(is_valid(now)).values_list("cluster_id", "lease_holder")
    return frozenset(cluster_id for cluster_id, holder in holders if not processes.is_dead(holder))


def release(cluster_id: int, term: int) -> None:
    """End the lease, so that the next process need not wait until it expires."""
    # With the term, so that a process that has lost the lease cannot end that of its successor.
    Ledger.objects.filter(cluster_id=cluster_id, term=term).update(lease_holder="", lease_until=None)


def revoke(cluster_id: int) -> None:
    """Take the lease away, so that the controller restarts, for example with new settings."""
    Ledger.objects.filter(cluster_id=cluster_id).update(lease_holder="", lease_until=None, term=F("term") + 1)


def is_valid(now: datetime) -> Q:
    """Return the condition for leases that have not expired."""
    return Q(lease_until__range=valid_ends(now))


def valid_ends(now: datetime) -> tuple[datetime, datetime]:
    """Return the first and the last end of a lease that has not expired."""
    return pauses.ending(timedelta(seconds=settings.LEASE_SECONDS), now)


def _until(now: datetime) -> datetime:
    return now + timedelta(seconds=settings.LEASE_SECONDS)
