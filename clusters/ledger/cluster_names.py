"""Keeps the names of clusters unique, and that of a simulated cluster equal to the cluster's own name."""

from collections.abc import Iterable

from django.db import connection

from clusters.domain.items import ClusterInfo
from clusters.domain.messages import NOTHING, Message, say
from clusters.domain.observing.changes import ItemChange
from clusters.domain.values.traits import Trait
from clusters.models import Cluster

NAMES_LOCK = 4_711_001  # any number that no other lock of PostgreSQL has


def name_in_use(name: str, of: int | None = None) -> Message:
    """Return that a cluster other than `of` has this name, in whatever letter case, or NOTHING.

    In a transaction, the answer holds until its end: other transactions that ask have to wait.
    """
    if connection.in_atomic_block and connection.vendor == "postgresql":  # SQLite has one transaction at a time
        with connection.cursor() as cursor:
            cursor.execute("SELECT pg_advisory_xact_lock(%s)", [NAMES_LOCK])
    others = Cluster.objects.exclude(pk=of) if of else Cluster.objects.all()
    used = name.casefold() in {other.casefold() for other in others.values_list("name", flat=True)}
    return say("cluster-name-in-use", name=name) if used else NOTHING


def follow_renaming(cluster_id: int, changes: Iterable[ItemChange]) -> None:
    """Give the cluster its new name in the console. Real clusters keep the name that a user chose for them here."""
    for change in changes:
        before = change.before
        after = change.after
        if not isinstance(before, ClusterInfo) or not isinstance(after, ClusterInfo):
            continue
        if before.name != after.name and Trait.SIMULATED in after.traits and not name_in_use(after.name, cluster_id):
            Cluster.objects.filter(pk=cluster_id).update(name=after.name)
