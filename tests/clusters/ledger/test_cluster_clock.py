"""Pages show the time of the cluster, and how fast it passes.

The time of a simulated cluster stops while the server is stopped. A page that continued to count would show all
data as too old."""

from datetime import datetime

import pytest
from asgiref.sync import async_to_sync

from clustermgr.backends.simulator.backend import Simulator
from clustermgr.backends.simulator.machines import VIRTUAL_MACHINES
from clusters.contract.backend import Observation, Source
from clusters.domain.items import ClusterInfo
from clusters.domain.messages import say
from clusters.domain.state import State
from clusters.ledger import changes_since
from clusters.models import Ledger
from clusters.presenters.lists.summary import contact_of
from tests.backends.simulator.memory_store import MemoryStore, WallClock
from tests.backends.simulator.random_commands import cluster as build
from tests.fixtures.ledger import N1, NOON, LedgerWriter, after

STOPPED_SECONDS = 47 * 60


class Server:
    """Observes one simulated cluster, and is stopped and started again."""

    def __init__(self, books: LedgerWriter) -> None:
        self.books, self.store, self.clock = books, MemoryStore(), WallClock()
        self.start()

    def start(self) -> None:
        self.store.at = Ledger.objects.get().at
        self.simulator = Simulator(build, VIRTUAL_MACHINES, self.store, self.clock)

    def observe(self, seconds: float = 0.0) -> datetime:
        self.clock.seconds += seconds
        seen = async_to_sync(self.simulator.observe)("")
        self.books.commit(seen, now=self.now)
        return seen.at

    @property
    def now(self) -> datetime:
        return after(self.clock.seconds)


def shown(books: LedgerWriter, now: datetime, speed: float = 1.0) -> datetime:
    """Return the cluster time that a page shows."""
    contact = contact_of(books.cluster)
    assert contact.cluster_at
    assert contact.wall_at
    return contact.cluster_at + (now - contact.wall_at) * speed


def test_after_a_long_stop_pages_show_the_current_cluster_time(books: LedgerWriter) -> None:
    server = Server(books)
    server.observe()
    server.observe(20)
    server.clock.seconds += STOPPED_SECONDS
    server.start()
    resumed = server.observe()
    assert shown(books, server.now) == resumed


def test_an_open_page_gets_the_corrected_time(books: LedgerWriter) -> None:
    books.see(N1)
    assert books.commit(Observation(after(1), State.of([N1])), now=after(STOPPED_SECONDS)) == 2
    assert changes_since.changes_since(books.cluster.pk, 1) == {changes_since.SOURCE: {"engine": False}}


@pytest.mark.parametrize("speed", [0.0, 1.0, 60.0])
def test_an_expected_time_is_not_stored_again(books: LedgerWriter, speed: float) -> None:
    info = ClusterInfo("self", "Lab", speed=speed)
    books.see(info)
    later = Observation(after(100 * speed), State.of([info]))
    assert books.commit(later, now=after(100)) is None
    assert shown(books, after(100), speed) == later.at


def test_the_time_of_an_unreachable_cluster_continues(books: LedgerWriter) -> None:
    books.see(N1)
    unreachable = Observation(NOON, State.of([N1]), sources=(Source("engine", None, say("timeout")),))
    assert books.commit(unreachable, now=after(600)) == 2
    assert shown(books, after(600)) == after(600)
