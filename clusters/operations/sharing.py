"""Decides which free clusters this process takes, and when it gives one to a process that has fewer."""

from collections.abc import Collection, Mapping
from dataclasses import dataclass
from datetime import timedelta
from math import inf

from django.conf import settings

from clusters.domain.operations import OPEN
from clusters.domain.requests import spread
from clusters.domain.times import pauses
from clusters.ledger import lease, processes
from clusters.ledger.contact import RegularReads
from clusters.models import Inquiry, Operation, Process
from clusters.models.run import open_runs

WAIT_SECONDS = 5  # for the process whose turn it is; then any process takes the cluster
OUTAGE_SECONDS = 8  # a shorter outage of the database lets no lease expire
PAUSE_SECONDS = 60  # after a cluster was given away and no process took it; doubles each time


@dataclass(frozen=True, slots=True)
class Holder:
    """The process in a lease, or "". `is_late`: the lease has expired, but the process may still be running."""

    name: str = ""
    is_late: bool = False


@dataclass(frozen=True, slots=True)
class Share:
    """What this process does now."""

    take: frozenset[int]
    has_too_many: bool


class Sharing:
    """The decisions of one process. Times are seconds of a monotonic clock."""

    def __init__(self, process: str) -> None:
        self._process = process
        self._contact = RegularReads(OUTAGE_SECONDS, WAIT_SECONDS)
        self._free_since: dict[int, float] = {}
        self._given: set[int] = set()  # and not taken by another process yet
        self._paused_until = -inf
        self._pause_seconds = PAUSE_SECONDS

    def decide(self, holders: Mapping[int, Holder], running: Collection[str], now: float) -> Share:
        """Decide from the holders of all clusters, and the processes that run controllers."""
        is_steady = self._contact.note(now)
        late = {holder.name for holder in holders.values() if holder.is_late}
        able = {*running} - late | {self._process}
        ended = late - {self._process} if is_steady else set()
        names = {cluster: "" if one.is_late and one.name in ended else one.name for cluster, one in holders.items()}
        self._free_since = {cluster: self._free_since.get(cluster, now) for cluster in names if not names[cluster]}
        overdue = {cluster for cluster, since in self._free_since.items() if now - since >= WAIT_SECONDS}
        self._follow_given(names, overdue, now)
        plan = spread.planned(names, able)
        own = {cluster for cluster, process in plan.items() if process == self._process}
        may_give = is_steady and now >= self._paused_until
        return Share(frozenset(own | overdue), may_give and spread.has_too_many(self._process, plan, able))

    def note_given(self, cluster_id: int) -> None:
        """Note that this process gives the cluster away."""
        self._given.add(cluster_id)

    def _follow_given(self, names: Mapping[int, str], overdue: set[int], now: float) -> None:
        """Pause if no process takes what this one gives away: each attempt interrupts the control of a cluster."""
        if self._given & overdue:
            self._paused_until = now + self._pause_seconds
            self._pause_seconds *= 2
            self._given.clear()
        self._given = {cluster for cluster in self._given if names.get(cluster) in ("", self._process)}


def running_controllers() -> frozenset[str]:
    """Return the processes that can control clusters now."""
    recent = pauses.begun(timedelta(seconds=settings.LEASE_SECONDS), lease.clock())
    names = Process.objects.filter(controls=True, seen_at__range=recent).values_list("name", flat=True)
    return frozenset(name for name in names if not processes.is_dead(name))


def clusters_at_work() -> frozenset[int]:
    """Return the clusters that stay in their process, because people wait for something there."""
    open_rows = (
        Operation.objects.filter(status__in=list(OPEN)),
        Inquiry.objects.filter(answered_at=None),
        *open_runs(),
    )
    return frozenset(cluster for rows in open_rows for cluster in rows.order_by().values_list("cluster_id", flat=True))
