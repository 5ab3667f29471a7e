"""A failed volume causes thousands of events at once. The database keeps statements, so they must stay small."""

from datetime import UTC, datetime

from django.db import connection

from clusters.domain.log import Level, LogEntry
from clusters.ledger import history
from clusters.operations import services

NOON = datetime(2026, 3, 1, 12, tzinfo=UTC)


def test_they_are_stored_once_with_small_statements(db):
    cluster = services.add_cluster("lab", "Lab", "simulator")
    events = [LogEntry(NOON, Level.ERROR, 1069, None, native_id=str(number)) for number in range(1201)]
    sizes = []

    def note_size(execute, sql, values, many, context):
        sizes.append(len(values or ()))
        return execute(sql, values, many, context)

    with connection.execute_wrapper(note_size):
        history.save_events(cluster.pk, 1, events[1:-1])
        assert history.missing_events(cluster.pk, events) == [events[0], events[-1]]
    assert max(sizes) < 1000
