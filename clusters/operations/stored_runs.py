"""What all kinds of runs share: how they are stored, read and changed, and how they request operations.

The operations of a run are ordinary ones. Their tokens are always the same, so that a step that is repeated after a
crash requests nothing twice.
"""

from collections.abc import Callable, Mapping
from contextlib import suppress
from dataclasses import dataclass
from datetime import datetime
from functools import partial
from typing import Protocol

from django.db import IntegrityError, transaction
from django.utils import timezone

from clusters.access import permissions
from clusters.access.permissions import Denied, User
from clusters.domain import codec
from clusters.domain.actions.definition import Risk
from clusters.domain.commands import Command
from clusters.domain.messages import Message, say
from clusters.domain.values.impact import Impact
from clusters.domain.verdicts.verdict import Limit
from clusters.ledger import ledger, notify
from clusters.models import Cluster, Operation
from clusters.models.run import StoredRun
from clusters.operations import services
from clusters.operations.services import Refused


class RunValue(Protocol):
    """A run as a value. `total` counts its nodes or tests: 0 if another version of the console wrote it."""

    @property
    def total(self) -> int: ...

    @property
    def has_ended(self) -> bool: ...


@dataclass(frozen=True, slots=True)
class StoredRuns[Row: StoredRun, Run: RunValue]:
    """All runs of one kind.

    `name` begins the tokens of their operations. `is_open` says that a cluster has an open run already. `unreadable`
    returns what to show of a run that another version of the console wrote.
    """

    model: type[Row]
    name: str
    is_open: Message
    unreadable: Callable[[Row], Run]

    def start(self, cluster: Cluster, run: Run, user: User, reason: str, now: datetime) -> Row:
        """Store a new run. `now` is wall time. Raises Refused if another one is open."""
        try:
            with transaction.atomic():
                return self.model._default_manager.create(
                    cluster=cluster, run=codec.encode(run), reason=reason[:500], requested_by_id=user.pk,
                    requested_by_name=user.get_username(), token_name=permissions.token_name(user),
                    requested_at=now, seq=_next_number(cluster.pk),
                )  # fmt: skip
        except IntegrityError:
            raise Refused(self.is_open) from None

    def read(self, row: Row) -> Run:
        """Return the stored run."""
        try:
            run: Run = codec.decode(row.run)
        except codec.Unreadable:
            return self.unreadable(row)
        return run

    def change(self, row: Row, change: Callable[[Run], Run]) -> Run:
        """Replace the stored run by the result of the function, and return it. Pages are notified if it is different.

        An ended run does not change any more. What another version of the console wrote stays as it is, and ends.
        """
        with transaction.atomic():
            # This number locks the ledger, so that a decision and a step cannot overwrite one another.
            number = _next_number(row.cluster_id)
            stored = self.model._default_manager.get(pk=row.pk)
            before = self.read(stored)
            after = before if stored.ended_at or not before.total else change(before)
            if stored.ended_at or (after == before and not after.has_ended):
                transaction.set_rollback(True)
                return before
            stored.run = codec.encode(after) if after != before and after.total else stored.run
            stored.ended_at = timezone.now() if after.has_ended else None
            stored.seq = number
            stored.save(update_fields=["run", "ended_at", "seq"])
            return after

    def request(
        self,
        row: Row,
        command: Command,
        token: str,
        impact: Impact | None = None,
        accept: frozenset[Limit] | None = None,
    ) -> None:
        """Request an operation in the name of the user who started the run, or continued it later.

        Without `accept`, the run itself must judge the command. Raises Denied or Refused.
        """
        if row.requested_by is None:
            raise Denied(say("found-user-deleted", user=row.requested_by_name))
        is_starter = row.requested_by.get_username() == row.requested_by_name  # the token is not that of a successor
        user = permissions.with_token_name(row.requested_by, row.token_name if is_starter else "")
        # Approval is given for the whole run, as one that interrupts, before it is stored.
        token = self._prefix(row) + token
        services.request(
            row.cluster, command, user, row.reason, token, is_cleared=True, accepted=Risk.INTERRUPTS, impact=impact,
            accept=accept,
        )  # fmt: skip

    def clean_up(self, row: Row, after: Operation, command: Command, token: str, reason: str) -> None:
        """Take back an operation of the run, also if its user has lost the right to do so. Raises Refused."""
        with transaction.atomic():
            token = self._prefix(row) + token
            services.store(row.cluster, command, after, reason, token, "", Risk.REVERSIBLE, only_if_safe=False)

    def cancel(self, row: Row, token: str) -> None:
        """Cancel an operation of the run, if that is possible now."""
        operation = self.operations(row)[token]
        if row.requested_by and operation.cancellable and not operation.cancel_requested:
            with suppress(Denied, Refused):
                services.cancel(operation, row.requested_by)

    def operations(self, row: Row) -> Mapping[str, Operation]:
        """Return the operations of the run, by the token of their request."""
        prefix = self._prefix(row)
        operations = Operation.objects.filter(cluster_id=row.cluster_id, token__startswith=prefix)
        return {operation.token.removeprefix(prefix): operation for operation in operations}

    def _prefix(self, row: Row) -> str:
        return f"{self.name}-{row.pk}-"


def _next_number(cluster_id: int) -> int:
    number = ledger.next_seq(cluster_id)
    transaction.on_commit(partial(notify.position_changed_from_thread, cluster_id, number))
    return number
