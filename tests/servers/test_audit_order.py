"""The chain of the audit log stays right when PostgreSQL commits ids out of order, and when several processes seal."""

from concurrent.futures import ThreadPoolExecutor
from threading import Event

import pytest
from django.db import connection, transaction
from django.utils import timezone

from clustermgr.auditlog.services import checking, sealing
from clusters.audit.recording import record
from clusters.domain.audit.events import AuditEvent
from clusters.models import AuditEntry
from tests.auditlog.stored import write

pytestmark = [
    pytest.mark.servers,
    pytest.mark.django_db(transaction=True),
    pytest.mark.skipif(connection.vendor != "postgresql", reason="needs PostgreSQL: use .ci/servers"),
]


def in_thread(pool, function, *arguments):
    def run():
        try:
            function(*arguments)
        finally:
            connection.close()

    return pool.submit(run)


def test_an_open_transaction_neither_delays_the_others_nor_loses_its_entry():
    is_stored, may_commit = Event(), Event()

    def slow():
        with transaction.atomic():
            record(AuditEvent.SIGNED_IN, None, "slow")
            is_stored.set()
            assert may_commit.wait(60)

    with ThreadPoolExecutor() as pool:
        work = in_thread(pool, slow)
        assert is_stored.wait(60)
        write(2)
        may_commit.set()
        work.result()
    sealing.seal_all(timezone.now())
    assert list(AuditEntry.objects.order_by("pk").values_list("number", flat=True)) == [3, 1, 2]
    assert not checking.check_all().inspection.findings


def test_writers_that_all_seal_make_one_chain():
    with ThreadPoolExecutor(4) as pool:
        writers = [in_thread(pool, write, 3) for _ in range(40)]
        while not all(writer.done() for writer in writers):
            assert not checking.check_all().inspection.findings
    assert not any(writer.exception() for writer in writers)
    inspection = checking.check_all().inspection
    assert (inspection.count, inspection.findings) == (120, [])
