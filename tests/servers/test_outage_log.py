"""While PostgreSQL is away, the log has one line about it, however many workers and requests notice."""

from urllib.error import HTTPError

import pytest

from clustermgr.server.log_handler import OUTAGE
from tests.processes.services import services
from tests.processes.waiting import wait_until
from tests.support.console_process import Console, Visitor

pytestmark = [pytest.mark.servers, pytest.mark.thorough]

BACK = "The database can be used again."
NODES = "/clusters/amsterdam/nodes/"
PATHS = (NODES, "/", "/health/", "/incidents/", "/clusters/amsterdam/roles/", "/admin/")


def status(visitor, path):
    try:
        visitor.get(path)
    except HTTPError as refusal:
        with refusal:
            return refusal.code
    return 200


def test_an_outage_takes_one_line_a_minute(tmp_path):
    with services() as (postgresql, redis), Console(tmp_path, DATABASE_URL=postgresql.url, REDIS_URL=redis.url) as one:
        admin = Visitor(one.prepare().serve(), "admin", one.password)
        wait_until(lambda: "AMS-HV01" in admin.get(NODES), "the cluster is read")
        before = len(one.errors)
        with admin.follow(NODES):
            postgresql.stop()
            statuses = [status(admin, path) for path in PATHS]  # each waits for the database
        postgresql.start()
        wait_until(lambda: status(admin, NODES) == 200, "the console is back")
        wait_until(lambda: BACK in one.errors, "the log says that the database is back")
        lines = [line for line in one.errors[before:].splitlines() if BACK not in line]
    assert statuses.count(503) >= 4
    assert [line for line in lines if OUTAGE not in line] == []
    assert 1 <= len(lines) <= 3  # more than one only on a very slow computer
