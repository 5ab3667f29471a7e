"""Each connection is checked every two seconds, but not all at once: a check may send a ping."""

from collections import Counter

import pytest
from twisted.internet.task import Clock

from clustermgr.server.web_server.daphne_internals import CHECKED_TOGETHER, TIMEOUT_CHECK_SECONDS, LeanServer


class Connection:
    """Records when it is checked."""

    def __init__(self, clock):
        self.clock, self.checked_at = clock, []

    def check_timeouts(self):
        self.checked_at.append(self.clock.seconds())


@pytest.fixture
def clock(monkeypatch):
    clock = Clock()
    monkeypatch.setattr("clustermgr.server.web_server.daphne_internals.reactor", clock)
    return clock


def checking_server(connections):
    server = LeanServer(application=None, endpoints=["tcp:port=0"])
    server.connections = {connection: {} for connection in connections}
    server.timeout_checker()
    return server


def run_until(clock, seconds):
    while (due := min(call.getTime() for call in clock.getDelayedCalls())) < seconds:
        clock.advance(due - clock.seconds())


@pytest.mark.parametrize("count", [0, 1, CHECKED_TOGETHER + 1, 1000])
def test_all_connections_are_checked_in_turns(clock, count):
    connections = [Connection(clock) for _ in range(count)]
    checking_server(connections)
    run_until(clock, 3 * TIMEOUT_CHECK_SECONDS)
    assert [len(connection.checked_at) for connection in connections] == [3] * count
    together = Counter(at for connection in connections for at in connection.checked_at)
    assert max(together.values(), default=0) <= CHECKED_TOGETHER


def test_a_connection_that_has_ended_before_its_turn_is_not_checked(clock):
    ended, remaining = Connection(clock), Connection(clock)
    del checking_server([ended, remaining]).connections[ended]
    run_until(clock, TIMEOUT_CHECK_SECONDS)
    assert (ended.checked_at, remaining.checked_at) == ([], [0])
