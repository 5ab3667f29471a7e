"""Reads the log of each failed node once, when it has returned. No observation or operation waits for this."""

import asyncio
import logging
from collections.abc import Collection
from datetime import datetime, timedelta

from django.db import transaction
from django.utils import timezone

from clusters.contract.backend import Backend, BackendError, Question
from clusters.domain import codec
from clusters.domain.incidents.node_logs import NODE_LOG, NodeLog
from clusters.domain.items import Node
from clusters.domain.keys import Key
from clusters.domain.messages import Message, say
from clusters.incidents.absences import absence_of, mark_incidents
from clusters.ledger import ledger, notify
from clusters.ledger.database.threads import in_database_thread
from clusters.ledger.log_names import log_name
from clusters.models import NodeAbsence
from clusters.models.query_internals import Prepared
from clusters.operations import connections
from clusters.workers.claims import Claims
from clusters.workers.loop import NO_PAUSE, Pause, repeat

POLL_SECONDS = 2.0
READ_SECONDS = 50
RETRY_AFTER = (timedelta(minutes=1), timedelta(minutes=5))  # a node refuses logons for a while after its boot
MAX_READS = 8  # at the same time

log = logging.getLogger(__name__)

_due = Prepared(lambda now: NodeAbsence.objects.filter(due_at__lte=now).order_by("due_at"))
_claims = Claims(NodeAbsence.objects.all(), marks=("attempts",))


class NodeLogWorker:
    """Reads the logs for the clusters that this process controls."""

    async def run(self) -> None:
        await repeat(self._step, seconds=POLL_SECONDS, log=log, failure="the logs of failed nodes could not be read")

    async def _step(self) -> Pause | None:
        backends = dict(connections.CONTROLLED)
        rows = await in_database_thread(take_due, backends, timezone.now()) if backends else []
        await asyncio.gather(*(read_log(row, backends[row.cluster_id]) for row in rows))
        return NO_PAUSE if rows else None


def take_due(clusters: Collection[int], now: datetime) -> list[NodeAbsence]:
    """Claim the next attempts. If this process stops meanwhile, they are due again after their pause."""
    rows = [row for row in _due(now) if row.cluster_id in clusters][:MAX_READS]
    pauses = (RETRY_AFTER[min(row.attempts, len(RETRY_AFTER) - 1)] for row in rows)
    return [
        row
        for row, pause in zip(rows, pauses, strict=True)
        if _claims.take(row, attempts=row.attempts + 1, due_at=now + pause)
    ]


async def read_log(row: NodeAbsence, backend: Backend) -> None:
    """Make an attempt that was claimed, and store its result."""
    result = await ask_for_log(row, backend)
    number = await in_database_thread(store_result, row, result)
    await notify.position_changed(row.cluster_id, number)


async def ask_for_log(row: NodeAbsence, backend: Backend) -> NodeLog | Message:
    """Return the log, or why it could not be read."""
    question = Question(NODE_LOG, subject=Key(Node.kind, row.node), since=absence_of(row).evidence_since)
    try:
        async with asyncio.timeout(READ_SECONDS):
            answer = await backend.ask(question)
    except BackendError as error:
        return error.message
    except TimeoutError:
        return say("no-answer-in-time", seconds=READ_SECONDS)
    except Exception:
        log.exception("cluster %s: the log of node %s could not be read", log_name(row.cluster_id), row.node)
        return say("backend-failed")
    return answer.node_log or next(iter(answer.messages), say("backend-failed"))


def store_result(row: NodeAbsence, result: NodeLog | Message) -> int:
    """Return the new sequence number of the cluster."""
    with transaction.atomic():
        number = ledger.next_seq(row.cluster_id)
        if isinstance(result, NodeLog):
            _claims.store(row, log=codec.encode(result), due_at=None, error={})
        else:
            is_last = row.attempts > len(RETRY_AFTER)
            _claims.store(row, error=codec.encode(result), due_at=None if is_last else row.due_at)
        mark_incidents(row.cluster_id, [absence_of(row)], number)
    return number
