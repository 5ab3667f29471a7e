"""Reads from the history which roles ran before a shutdown of their cluster, and which of them have run since."""

from collections import defaultdict
from collections.abc import Callable, Collection
from datetime import datetime
from functools import cache, cached_property
from typing import NamedTuple

from django.db.models import Min, Q, QuerySet

from clusters.domain.incidents.circumstances import RUNNING, RUNNING_OR_STARTING, MissingRole, PowerCycle
from clusters.domain.incidents.orderly_stops import ROLES_STOP_WITHIN
from clusters.domain.items import Role
from clusters.domain.keys import Key
from clusters.domain.values.role_statuses import RoleStatus
from clusters.incidents import history
from clusters.models import Transition


class StatusChange(NamedTuple):
    seq: int
    at: datetime
    before: str
    after: str


class ReturningRoles:
    """`formed` is the number of the change with which the cluster has formed again, if it has.

    `find_awaited` returns the roles that the previous start still waited for. They count as having run before.
    """

    def __init__(
        self,
        changes: QuerySet[Transition],
        cycle: PowerCycle,
        formed: int | None,
        find_awaited: Callable[[], frozenset[str]],
    ) -> None:
        is_request_known = cycle.stopped_at is None or cycle.stop.at < cycle.stopped_at
        since = cycle.stop.at if is_request_known else cycle.stop.at - ROLES_STOP_WITHIN
        self._statuses = changes.filter(kind=Role.kind, what="status", at__gte=since)
        if not is_request_known:  # a role that a user has stopped here shortly before was off on purpose
            self._statuses = self._statuses.filter(Q(operation=None) | Q(at__gte=cycle.stop.at))
        self._formed = formed
        self._began = cycle.stop.at
        self._find_awaited = cache(find_awaited)
        self._of_role: dict[str, list[StatusChange]] = {}

    @cached_property
    def stopped(self) -> frozenset[str]:
        """The roles that ran before, except those that have not changed yet."""
        left = self._statuses.filter(before__in=list(RUNNING_OR_STARTING))
        if self._formed is not None:
            left = left.filter(seq__lte=self._formed)
        return frozenset(left.values_list("key", flat=True)) | self._find_awaited()

    def first_runs(self, until: datetime) -> dict[str, datetime]:
        """Return when each role first ran again, up to that time. A later failover is no part of the start."""
        if self._formed is None:
            return {}
        returns = self._statuses.filter(seq__gte=self._formed, at__lte=until, after__in=list(RUNNING))
        return dict(returns.order_by().values_list("key").annotate(Min("at")))

    def not_back(self, roles: Collection[str], seq: int) -> dict[str, MissingRole]:
        """Return those of the roles that ran before, but not again up to that number."""
        if self._formed is None:
            return {}
        self._read([role for role in roles if role not in self._of_role])
        found = {}
        for role in roles:
            changes = [change for change in self._of_role[role] if change.seq <= seq]
            has_run = any(change.before in RUNNING_OR_STARTING for change in changes if change.seq <= self._formed)
            since = {change.after for change in changes if change.seq >= self._formed}
            if since.isdisjoint(RUNNING) and (has_run or role in self._find_awaited()):
                found[role] = MissingRole(changes[-1].at if changes else self._began, RoleStatus.FAILED in since)
        return found

    def _read(self, roles: Collection[str]) -> None:
        found = defaultdict(list)
        for _kind, ids in history.batches([Key(Role.kind, role) for role in roles]):
            rows = self._statuses.filter(key__in=ids).order_by("id")
            for role, *values in rows.values_list("key", *StatusChange._fields):
                found[role].append(StatusChange(*values))
        self._of_role |= {role: found[role] for role in roles}
