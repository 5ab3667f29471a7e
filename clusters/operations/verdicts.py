"""Adds to a verdict what the state does not say: its age, and the operations that have not ended."""

from collections.abc import Collection, Sequence
from contextlib import suppress
from datetime import datetime

from clusters.domain import codec
from clusters.domain.commands import Command
from clusters.domain.messages import say
from clusters.domain.operations import OPEN
from clusters.domain.state import State
from clusters.domain.verdicts.of_commands import verdict_on
from clusters.domain.verdicts.verdict import YES, Limit, Verdict, join, unknown
from clusters.ledger.sources import MAIN, has_current_data
from clusters.models import Cluster, Operation, Source

OLD_DATA = unknown(Limit.DATA, say("state-is-outdated"))


def verdict_now(
    cluster: Cluster, state: State, requested: Sequence[Command], now: datetime, but: Collection[int] = ()
) -> Verdict:
    """Return whether it is safe to carry out these commands now. The open operations in `but` are left out."""
    return join((age_verdict(cluster, now), verdict_on(state, requested, open_commands(cluster, but))))


def age_verdict(cluster: Cluster, now: datetime) -> Verdict:
    """Return unknown unless the cluster has responded lately."""
    source = Source.objects.filter(cluster=cluster, name=MAIN).first()
    return YES if source is not None and has_current_data(source, now) else OLD_DATA


def open_commands(cluster: Cluster, but: Collection[int] = ()) -> list[Command]:
    """Return the commands of the operations that wait or run, in their order."""
    operations = Operation.objects.filter(cluster=cluster, status__in=OPEN).exclude(pk__in=but).order_by("pk")
    found = []
    for stored in operations.values_list("command", flat=True):
        with suppress(codec.Unreadable):  # of another version; no controller starts it
            found.append(codec.decode(stored))
    return found
