"""Writes the log to standard error. An outage is one message, and backends name their cluster."""

import logging
from copy import copy
from http import HTTPStatus
from math import inf
from typing import TextIO

from clusters.workers.current_cluster import CURRENT_CLUSTER
lazy from clusters.ledger.database.faults import outage_behind  # Django sets up the log before the database

OUTAGE = "The database cannot be used"
REDIS_OUTAGE = "Redis cannot be reached"
REDIS_ERRORS = ("ConnectionError", "TimeoutError")  # its client has its own classes with these names
RECENT_SECONDS = 10
POOL = "psycopg.pool"
POOL_NOTICES = ("discarding ", "reconnection attempt ")
BACKENDS = ("clustermgr.backends.", "clusters.contract.")


class LogHandler(logging.StreamHandler[TextIO]):
    """Every worker and request reports an outage in its own words. Only the level DEBUG keeps those messages."""

    def __init__(self) -> None:
        super().__init__()
        self._outage_at = -inf
        self._refusal, self._refusal_at = "", -inf

    def handle(self, record: logging.LogRecord) -> bool:
        if logging.root.isEnabledFor(logging.DEBUG):
            return super().handle(_with_cluster(record))
        if outage := _outage_in(record):
            return super().handle(self._outage_record(record, outage))
        if outage := _redis_outage_in(record):
            return super().handle(_one_line(record, REDIS_OUTAGE, str(outage)))
        if self._is_effect_of_outage(record):
            return False
        return super().handle(_with_cluster(record))

    def _outage_record(self, record: logging.LogRecord, outage: BaseException) -> logging.LogRecord:
        """Return the message for all. Only the pool learns why the server refuses; the others see a timeout."""
        self._outage_at = record.created
        cause = " ".join(str(outage).split())
        if record.name == POOL:
            self._refusal, self._refusal_at = cause, record.created
        elif record.created - self._refusal_at < RECENT_SECONDS:
            cause = self._refusal
        return _one_line(record, OUTAGE, cause)

    def _is_effect_of_outage(self, record: logging.LogRecord) -> bool:
        if record.name == POOL:
            return str(record.msg).startswith(POOL_NOTICES)
        is_unavailable = getattr(record, "status_code", None) == HTTPStatus.SERVICE_UNAVAILABLE
        return is_unavailable and record.created - self._outage_at < RECENT_SECONDS


def _one_line(record: logging.LogRecord, subject: str, cause: str) -> logging.LogRecord:
    made = logging.LogRecord(__package__, logging.ERROR, __file__, 0, "%s: %s", (subject, cause), None)
    made.created, made.subject = record.created, subject
    return made


def _redis_outage_in(record: logging.LogRecord) -> BaseException | None:
    """Return the lost connection that the channel layer reports with a traceback, or None."""
    if not record.name.startswith("channels_redis.") or not record.exc_info:
        return None
    error = record.exc_info[1]
    return error if type(error).__name__ in REDIS_ERRORS else None


def _outage_in(record: logging.LogRecord) -> BaseException | None:
    """Return the outage that has caused the message, or None."""
    arguments = record.args if isinstance(record.args, tuple) else ()
    errors = [one for one in (*(record.exc_info or ()), *arguments) if isinstance(one, BaseException)]
    if not errors:
        return None
    return next(filter(None, map(outage_behind, errors)), None)


def _with_cluster(record: logging.LogRecord) -> logging.LogRecord:
    cluster = CURRENT_CLUSTER.get()
    if not cluster or not record.name.startswith(BACKENDS) or str(record.msg).startswith("cluster "):
        return record
    named = copy(record)
    named.msg = f"cluster {cluster}: {record.msg}"
    return named
