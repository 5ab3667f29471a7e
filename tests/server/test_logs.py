"""A repeated error does not fill the log, and messages name their cluster."""

import io
import logging
from contextvars import copy_context

import pytest
import redis
from django.db import OperationalError

from clustermgr.server.log_filter import RepetitionFilter
from clustermgr.server.log_handler import OUTAGE, POOL, REDIS_OUTAGE, LogHandler
from clusters.workers.current_cluster import CURRENT_CLUSTER

TIMEOUT = OperationalError("couldn't get a connection")


def record(created, text="the disk is full"):
    made = logging.LogRecord("console", logging.ERROR, "", 0, "%s", (text,), None)
    made.created = created
    return made


def test_the_same_message_is_written_once_a_minute():
    repeated = RepetitionFilter()
    assert [second for second in range(121) if repeated.filter(record(second))] == [0, 60, 120]


def test_the_next_message_says_how_many_were_omitted():
    repeated, later = RepetitionFilter(), record(60)
    for second in range(60):
        repeated.filter(record(second))
    assert repeated.filter(later)
    assert later.getMessage() == "the disk is full (59 more since the last one)"


def test_other_messages_are_written():
    repeated = RepetitionFilter()
    assert repeated.filter(record(0))
    assert repeated.filter(record(1, "the network is down"))


def test_a_message_with_wrong_parameters_is_no_error():
    faulty = record(0)
    faulty.args = ("one", "too many")
    assert RepetitionFilter().filter(faulty)


@pytest.fixture
def write():
    """Pass a message to the handler at a second, and return what it writes."""
    handler = LogHandler()
    handler.addFilter(RepetitionFilter())

    def written(second, name, text, *arguments, error=None, **attributes):
        handler.setStream(stream := io.StringIO())
        raised = error and (type(error), error, None)
        made = logging.LogRecord(name, logging.WARNING, "", 0, text, arguments, raised)
        vars(made).update(attributes, created=second)
        handler.handle(made)
        return stream.getvalue().strip()

    return written


def test_an_outage_of_the_database_takes_one_line_a_minute(write):
    assert write(0, "worker", "the alerts could not be read", error=TIMEOUT) == f"{OUTAGE}: {TIMEOUT}"
    assert not write(1, "hub", "no heartbeat: %r", OperationalError("the connection is closed"))
    assert not write(2, POOL, "discarding closed connection: %s", "number 7")
    assert not write(3, "django.request", "Service Unavailable: /health/", status_code=503)
    assert not write(55, POOL, "error connecting: %s", OperationalError("wrong\npassword"))
    assert write(60, "worker", "%r", TIMEOUT) == f"{OUTAGE}: wrong password (2 more since the last one)"
    assert write(120, "worker", "%r", TIMEOUT) == f"{OUTAGE}: {TIMEOUT}"


def test_an_outage_of_redis_takes_one_line_a_minute(write):
    layer, refused = "channels_redis.pubsub", redis.ConnectionError("Error 111 connecting")
    assert write(0, layer, "Unexpected exception in receive task", error=refused) == f"{REDIS_OUTAGE}: {refused}"
    assert not write(1, layer, "Unexpected exception while cleaning-up channel:", error=refused)
    assert "KeyError" in write(2, layer, "Unexpected exception in receive task", error=KeyError("channel"))


def test_an_outage_hides_no_other_fault(write):
    write(0, "worker", "%r", TIMEOUT)
    assert "KeyError" in write(1, "worker", "a step failed", error=KeyError("node"))
    assert "no such table" in write(2, "worker", "%s", OperationalError("no such table: clusters_role"))
    assert write(3, POOL, "rolling back returned connection")
    assert write(4, "django.request", "Internal Server Error: /", status_code=500)
    assert write(20, "django.request", "Service Unavailable: /health/", status_code=503)


def test_the_level_debug_keeps_each_message_about_an_outage(write, caplog):
    caplog.set_level(logging.DEBUG)
    assert write(0, "hub", "no heartbeat: %s", TIMEOUT) == f"no heartbeat: {TIMEOUT}"


def test_a_message_of_a_backend_names_its_cluster(write):
    def in_controller(name, text, *arguments):
        CURRENT_CLUSTER.set("amsterdam")
        return write(0, name, text, *arguments)

    backend = "clustermgr.backends.windows.acting"
    assert copy_context().run(in_controller, backend, "%s failed", "a job") == "cluster amsterdam: a job failed"
    assert copy_context().run(in_controller, backend, "cluster 'AMS': stopped") == "cluster 'AMS': stopped"
    assert copy_context().run(in_controller, "clusters.live.hub", "Redis is away") == "Redis is away"
    assert write(0, backend, "outside a controller") == "outside a controller"
