"""Reads the selected roles of a preview from a Windows cluster, and then plans its lines again.

The process that controls the cluster reads. The preview exists from the start, because programs confirm it at once.
"""

import asyncio
import logging
from collections import defaultdict
from collections.abc import Collection, Sequence
from datetime import timedelta

from django.db.models import QuerySet
from django.utils import timezone

from clustermgr.bulk.domain import notices
from clustermgr.bulk.domain.lines import message_json
from clustermgr.bulk.domain.planning import Selected, read_selected
from clustermgr.bulk.models import BulkEdit
from clustermgr.bulk.services import edits
from clusters.access.permissions import User
from clusters.contract.backend import Backend, BackendError, Question
from clusters.domain.items import Role
from clusters.domain.messages import NOTHING, Message, say
from clusters.domain.state import State
from clusters.domain.times import pauses
from clusters.ledger import snapshots
from clusters.ledger.database.threads import in_database_thread
from clusters.ledger.log_names import log_name
from clusters.models.query_internals import Prepared
from clusters.operations.connections import CONTROLLED
from clusters.workers.loop import repeat
from vms.domain.shared_settings import PresentValues, is_same

PAUSE_SECONDS = 1.0
COMPARE_SECONDS = 0.2
NODE_SECONDS = 120
NODES_AT_ONCE = 4
MAX_WAIT = timedelta(minutes=15)

log = logging.getLogger(__name__)


class ReadingWorker:
    """Has the settings of selected machines read, so that a bulk edit can show them."""

    def __init__(self) -> None:
        self._tasks: dict[int, asyncio.Task[None]] = {}

    async def run(self) -> None:
        try:
            await repeat(self.step, seconds=PAUSE_SECONDS, log=log, failure="the previews could not be read")
        finally:
            for task in self._tasks.values():
                task.cancel()

    async def step(self) -> None:
        """Begin the reads of new previews, and end those that nobody waits for. One that has failed is repeated."""
        waiting = await in_database_thread(_waiting_parts)
        for number, task in list(self._tasks.items()):
            if task.done():
                del self._tasks[number]
                task.result()
            elif number not in waiting:
                self._tasks.pop(number).cancel()
        for number, cluster in waiting.items():
            if number not in self._tasks and (backend := CONTROLLED.get(cluster)):
                self._tasks[number] = asyncio.create_task(read_part(number, cluster, backend))


async def read_part(number: int, cluster: int, backend: Backend) -> None:
    """Read node by node, and store the progress."""
    groups = await in_database_thread(_by_node, number)
    unread = sum(map(len, groups))
    slots = asyncio.Semaphore(NODES_AT_ONCE)

    async def read_node(roles: Sequence[Selected]) -> Message:
        nonlocal unread
        async with slots:
            error = await _read(cluster, backend, roles)
        unread -= len(roles)
        await in_database_thread(_store_progress, number, unread)
        return error

    errors = await asyncio.gather(*map(read_node, groups))
    await in_database_thread(_end, number, next(filter(None, errors), NOTHING))


def stop_waiting(parts: Collection[BulkEdit]) -> None:
    for part in parts:
        _end(part.pk, say("bulk-read-skipped"))


def end_overdue(parts: Collection[BulkEdit]) -> None:
    """No process may be controlling the cluster."""
    stop_waiting([one for one in parts if one.unread and pauses.is_over(MAX_WAIT, one.created_at, timezone.now())])


def plan_again(user: User, parts: Collection[BulkEdit]) -> None:
    """Plan the lines of the parts that have been read."""
    for part in parts:
        if part.selection and not part.unread:
            lines = edits.checks_for(user, part).lines(list(map(read_selected, part.selection)))
            unplanned = BulkEdit.objects.filter(pk=part.pk, confirmed_at=None).exclude(selection=[])
            unplanned.update(selection=[], **edits.line_fields(lines))
            part.refresh_from_db()


async def _read(cluster: int, backend: Backend, roles: Sequence[Selected]) -> Message:
    """Return when the controller has stored the values, or why it has not."""
    try:
        async with asyncio.timeout(NODE_SECONDS):
            answer = await backend.ask(Question("settings", roles=tuple(one.role for one in roles)))
            if answer.state is None:
                return answer.messages[0]
            while True:
                if await in_database_thread(_is_stored, cluster, answer.state, roles):
                    return NOTHING
                await asyncio.sleep(COMPARE_SECONDS)
    except BackendError as error:
        return error.message
    except TimeoutError:
        return say("no-answer-in-time", seconds=NODE_SECONDS)
    except Exception:
        log.exception("cluster %s: the settings could not be read", log_name(cluster))
        return say("backend-failed")


def _is_stored(cluster: int, state: State, roles: Sequence[Selected]) -> bool:
    read, stored = PresentValues(state), PresentValues(snapshots.current(cluster).state)
    for selected in roles:
        for setting in (wish.setting for wish in selected.wishes):
            value = read.of(setting, selected.role)
            if isinstance(value, str) and not is_same(setting, value, stored.of(setting, selected.role)):
                return False
    return True


def _waiting() -> QuerySet[BulkEdit]:
    return BulkEdit.objects.filter(unread__gt=0)


_waiting_rows = Prepared(lambda: _waiting().values_list("pk", "cluster"))


def _waiting_parts() -> dict[int, int]:
    """Return the cluster of each part."""
    return dict(_waiting_rows())


def _by_node(number: int) -> list[list[Selected]]:
    groups = defaultdict[str, list[Selected]](list)
    for cluster, selection in _waiting().filter(pk=number).values_list("cluster", "selection"):
        state = snapshots.current(cluster).state
        for selected in map(read_selected, selection):
            if selected.wishes and (role := state.find(Role, selected.role)):
                groups[role.owner].append(selected)
    return list(groups.values())


def _store_progress(number: int, unread: int) -> None:
    if unread:
        _waiting().filter(pk=number).update(unread=unread)


def _end(number: int, error: Message) -> None:
    row = _waiting().filter(pk=number)
    for earlier in row.values_list("notices", flat=True):
        row.update(unread=0, notices=[*earlier, message_json(notices.settings_not_read(error))] if error else earlier)
