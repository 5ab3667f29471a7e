"""Answers the inquiries about one cluster: asks its backend for forecasts, without delaying the controller.

A forecast is stored as soon as it is known. What a scheduler says about the loss of one more node is added later.

The deadline of an inquiry counts from its creation. If the process stops, the next one answers the open inquiries, or
ends them with a reason.
"""

import asyncio
import logging
from collections.abc import Awaitable, Callable
from dataclasses import replace
from datetime import datetime, timedelta
from functools import partial

from django.utils import timezone

from clusters.contract.backend import Answer, Backend, BackendError, Question
from clusters.domain import codec
from clusters.domain.commands import Command
from clusters.domain.forecast import Forecast, compare
from clusters.domain.messages import Message, say
from clusters.domain.observing.move_methods import methods_of, seconds_of
from clusters.domain.requests.claims import drained_node
from clusters.domain.requests.judged_forecasts import judged, next_loss_after
from clusters.domain.requests.next_loss import FITS, PENDING, UNKNOWN, worse_next_loss
from clusters.ledger import snapshots
from clusters.ledger.database.threads import in_database_thread
from clusters.ledger.log_names import log_name
from clusters.ledger.snapshots import Snapshot
from clusters.models import Inquiry
from clusters.operations import inquiries
from clusters.operations.verdicts import expected_commands

MAX_CONCURRENT = 2  # a forecast of a large cluster takes processor time
MAX_CALCULATIONS = 5  # of the loss of one more node, with those that wait: each keeps a copy of the cluster in memory

log = logging.getLogger(__name__)


class NoForecast(Exception):
    """The backend returned a reason instead of a forecast."""

    def __init__(self, message: Message) -> None:
        super().__init__(message.code)
        self.message = message


class Planner:
    """Answers the inquiries about one cluster."""

    def __init__(self, cluster_id: int, backend: Backend, clock: Callable[[], datetime] = timezone.now) -> None:
        self.cluster_id = cluster_id
        self._backend = backend
        self._clock = clock
        self._work = asyncio.Event()
        self._work.set()  # an earlier process may have left open inquiries
        self._tasks: dict[int, asyncio.Task[None]] = {}
        self._slots = asyncio.Semaphore(MAX_CONCURRENT)
        self._next_loss_slot = asyncio.Semaphore(1)
        self._calculations = 0

    def wake(self) -> None:
        """Read new inquiries from the database soon."""
        self._work.set()

    async def run(self) -> None:
        """Answer inquiries until cancelled."""
        try:
            while True:
                await self._work.wait()
                self._work.clear()
                await self._start_answering()
        finally:
            for task in self._tasks.values():
                task.cancel()

    async def step(self) -> None:
        """Answer the inquiries that are open now."""
        await self._start_answering()
        await asyncio.gather(*self._tasks.values())

    async def _start_answering(self) -> None:
        try:
            unanswered = await in_database_thread(inquiries.unanswered, self.cluster_id)
        except Exception:
            # The database may be unavailable: the supervisor wakes the planner again.
            log.exception("cluster %s: its open inquiries could not be read", log_name(self.cluster_id))
            return
        for inquiry in unanswered:
            if inquiry.pk not in self._tasks:
                task = self._tasks[inquiry.pk] = asyncio.create_task(self._answer(inquiry))
                task.add_done_callback(partial(self._done, inquiry.pk))

    def _done(self, number: int, task: asyncio.Task[None]) -> None:
        self._tasks.pop(number, None)

    async def _answer(self, inquiry: Inquiry) -> None:
        try:
            async with asyncio.timeout(self._seconds_left(inquiry)), self._slots:
                known, answer, forecast, next_loss = await self._forecast(inquiries.commands_of(inquiry))
            is_stored = await in_database_thread(inquiries.record_forecast, inquiry, forecast, known, self._clock())
        except Exception as error:
            await in_database_thread(inquiries.record_failure, inquiry, self._reason(error), self._clock())
        else:
            if is_stored and answer.next_loss and inquiry.asked_by_id:  # rehearsals do not need it
                finding = await self._next_loss(inquiry, answer.next_loss)
                await in_database_thread(
                    inquiries.record_next_loss, inquiry, worse_next_loss(next_loss or FITS, finding)
                )

    async def _next_loss(self, inquiry: Inquiry, calculate: Callable[[], Awaitable[Message]]) -> Message:
        """Return the finding, or UNKNOWN after an error: the forecast itself is stored already."""
        if self._calculations == MAX_CALCULATIONS:
            return UNKNOWN
        self._calculations += 1
        try:
            async with asyncio.timeout(self._seconds_left(inquiry)), self._next_loss_slot:
                return await calculate()
        except TimeoutError:
            return UNKNOWN
        except Exception:
            log.exception("cluster %s: the loss of one more node could not be calculated", log_name(self.cluster_id))
            return UNKNOWN
        finally:
            self._calculations -= 1

    def _seconds_left(self, inquiry: Inquiry) -> float:
        # From its creation, not from now, because the page does not wait longer.
        left = inquiry.asked_at + timedelta(seconds=inquiries.FORECAST_SECONDS) - self._clock()
        return max(left.total_seconds(), 0)

    async def _forecast(self, commands: tuple[Command, ...]) -> tuple[Snapshot, Answer, Forecast, Message]:
        """Return the observed state, the answer of the backend, the forecast that starts from that state, and what the
        analysis says about the loss of one more node."""
        # Read before the forecast, so that a change during the calculation is not taken for a part of it.
        snapshot = await in_database_thread(snapshots.current, self.cluster_id)
        expected = await in_database_thread(expected_commands, self.cluster_id, commands)
        answer = await self._backend.ask(Question("forecast", commands[0], also=commands[1:]))
        if answer.state is None:
            raise NoForecast(answer.messages[0] if answer.messages else say("request-not-supported", kind="forecast"))
        methods = methods_of(answer.transitions)
        seconds = seconds_of(answer.transitions)
        away = {node for command in commands if (node := drained_node(command))}
        # In a thread: comparing thousands of roles takes a while, and the event loop also serves browsers.
        states = snapshot.state, answer.state
        next_loss = await asyncio.to_thread(next_loss_after, *states, commands)
        findings = tuple(filter(None, (PENDING if answer.next_loss else next_loss, *answer.messages)))
        forecast = await asyncio.to_thread(compare, *states, methods, away, findings, seconds, answer.baseline)
        forecast = replace(forecast, terminated=answer.terminated, failures=answer.failures)
        forecast = await asyncio.to_thread(judged, forecast, snapshot.state, commands, expected)
        return snapshot, answer, forecast, next_loss

    def _reason(self, error: Exception) -> Message:
        match error:
            case BackendError() | NoForecast():
                return error.message
            case TimeoutError():
                return say("no-answer-in-time", seconds=inquiries.FORECAST_SECONDS)
            case codec.Unreadable():
                return say("request-not-supported", kind="forecast")
            case _:
                log.error("cluster %s: a forecast failed", log_name(self.cluster_id), exc_info=error)
                return say("backend-failed")
