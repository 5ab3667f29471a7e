"""Workers and notifications continue soon after PostgreSQL or Redis was away."""

import asyncio
from datetime import datetime
from typing import Any
from unittest.mock import Mock

import pytest
from django.db import OperationalError

from clustermgr.alerts.worker import token_reminders
from clusters.ledger import notify
from clusters.ledger.database import threads as database_threads

PATIENCE_SECONDS = 120


async def test_one_broken_connection_makes_the_pool_replace_all(monkeypatch: pytest.MonkeyPatch) -> None:
    postgresql = Mock(vendor="postgresql")
    monkeypatch.setattr(database_threads, "connection", postgresql)
    await database_threads.in_database_thread(Mock())
    postgresql.pool.check.assert_not_called()
    with pytest.raises(OperationalError):
        await database_threads.in_database_thread(Mock(side_effect=OperationalError))
    postgresql.pool.check.assert_called_once()


async def test_one_failed_notification_pauses_no_others(monkeypatch: pytest.MonkeyPatch) -> None:
    errors, sent = [TimeoutError()], []

    class Layer:
        async def group_send(self, to: str, message: dict[str, Any]) -> None:
            if errors:
                raise errors.pop()
            sent.append(message["seq"])

    layer = Layer()
    monkeypatch.setattr(notify, "get_channel_layer", lambda: layer)
    await notify.position_changed(7, 1)
    await asyncio.sleep(0)
    await notify.position_changed(7, 2)
    assert sent == [1, 2]


@pytest.mark.django_db(transaction=True)
async def test_the_worker_for_tokens_reads_the_clock_of_the_database(
    monkeypatch: pytest.MonkeyPatch, caplog: pytest.LogCaptureFixture
) -> None:
    async def stop(now: datetime) -> None:
        raise asyncio.CancelledError

    monkeypatch.setattr(token_reminders, "FIRST_PAUSE_SECONDS", 0)
    monkeypatch.setattr(token_reminders, "check_tokens", stop)
    with pytest.raises(asyncio.CancelledError):
        async with asyncio.timeout(PATIENCE_SECONDS):
            await token_reminders.TokenWorker().run()
    assert not caplog.messages
