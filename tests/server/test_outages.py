"""A lost database means "try again" everywhere, also if the error of its driver has passed Django unchanged."""

import asyncio
from unittest.mock import AsyncMock, Mock

import pytest
from asgiref.testing import ApplicationCommunicator
from django import db
from django.test import Client

from clustermgr.asgi import application
from clustermgr.connections import worker as self_tests
from clustermgr.rehearsals.worker import runs as rehearsals
from clusters.ledger.database import threads
from clusters.ledger.database.faults import is_outage, stored_if_possible
from clusters.live.consumers import FAILED

DRIVER = db.connection.Database
LOST = "the connection is lost"


def caused(error, cause):
    error.__cause__ = cause
    return error


OUTAGES = [
    db.OperationalError(LOST),
    DRIVER.OperationalError(LOST),
    DRIVER.InterfaceError(LOST),
    caused(db.transaction.TransactionManagementError("the transaction is broken"), db.OperationalError(LOST)),
]
each_outage = pytest.mark.parametrize("error", OUTAGES, ids=["django", "driver", "closed", "transaction"])


@each_outage
@pytest.mark.parametrize("address", ["/", "/api/v1/clusters"])
def test_pages_and_the_api_say_when_to_try_again(monkeypatch, error, address):
    monkeypatch.setattr("clusters.access.tokens.check", Mock(side_effect=error))
    monkeypatch.setattr("clusters.access.session_store._unexpired", Mock(side_effect=error))
    client = Client(raise_request_exception=False, headers={"Authorization": "Bearer ccon_1"})
    client.cookies["sessionid"] = "of-somebody"
    answer = client.get(address)
    assert (answer.status_code, answer["Retry-After"]) == (503, "5")


@each_outage
@pytest.mark.django_db(transaction=True)
async def test_a_websocket_is_closed_so_that_its_page_connects_again(monkeypatch, error):
    monkeypatch.setattr("clusters.access.session_store._unexpired", Mock(side_effect=error))
    headers = [(b"host", b"localhost"), (b"origin", b"http://localhost"), (b"cookie", b"sessionid=of-somebody")]
    scope = {"type": "websocket", "path": "/live/", "query_string": b"", "headers": headers}
    socket = ApplicationCommunicator(application, scope)
    await socket.send_input({"type": "websocket.connect"})
    answers = [await socket.receive_output(60) for _message in range(2)]
    await socket.wait(60)
    assert answers == [{"type": "websocket.accept"}, {"type": "websocket.close", "code": FAILED}]


@each_outage
def test_workers_get_new_connections(monkeypatch, error):
    monkeypatch.setattr(threads, "renew_connections", renew := Mock())
    with pytest.raises(type(error)):
        asyncio.run(threads.in_database_thread(Mock(side_effect=error)))
    renew.assert_called_once()


async def test_self_tests_and_rehearsals_do_not_end_as_failed(monkeypatch):
    monkeypatch.setattr(self_tests.self_tests, "run", AsyncMock(side_effect=OUTAGES[1]))
    monkeypatch.setattr(rehearsals, "_present_state", Mock(side_effect=OUTAGES[1]))
    for work in (self_tests.SelfTestWorker._test, rehearsals.RehearsalWorker._rehearse):
        with pytest.raises(DRIVER.OperationalError):
            await work(Mock(), Mock(attempts=1))


@pytest.mark.django_db
@pytest.mark.parametrize("error", [db.OperationalError("no such table: x"), db.IntegrityError(), KeyError()])
def test_a_fault_of_the_console_is_no_outage_and_is_not_skipped(error):
    assert not is_outage(error)
    with pytest.raises(type(error)), stored_if_possible("A note"):
        raise error
