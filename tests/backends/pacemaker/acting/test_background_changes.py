"""Changes to the cluster that take long or hang: they delay no observation, and run one at a time."""

import asyncio
from collections.abc import Sequence

import pytest

from clustermgr.backends.pacemaker.acting import background as module
from clustermgr.backends.pacemaker.acting.background import SingleTask
from clustermgr.backends.pacemaker.backend import Pacemaker
from clustermgr.backends.pacemaker.observing.queries import CIB
from clustermgr.backends.pacemaker.state.moves import MoveKind
from clusters.contract.backend import Observation
from clusters.contract.ssh.errors import TimedOut
from clusters.contract.ssh.transport import Finished
from clusters.domain.operations import Phase
from tests.backends.pacemaker.recordings import KEY, NODES, RecordedNode, script, text

pytestmark = pytest.mark.usefixtures("idle_clock")
OTHERS = [f"{KEY[:-1]}{end}" for end in "abc"]
CREATE, DELETE = "--create", "--delete-all"


class HangingNode(RecordedNode):
    """A node on which one change hangs until the test sets `gate`, and then times out."""

    def __init__(self, node: str, name: str, hangs_on: str) -> None:
        super().__init__(node, script(name))
        self.hangs_on = hangs_on
        self.attempts = 0
        self.gate = asyncio.Event()

    async def run(self, argv: Sequence[str], deadline_s: float, stdin: str = "") -> Finished:
        if self.hangs_on and self.hangs_on in argv:
            self.attempts += 1
            await self.gate.wait()
            raise TimedOut(self.node, program=argv[0], seconds="10.0")
        return await super().run(argv, deadline_s, stdin)


def cluster(name: str, hangs_on: str) -> tuple[Pacemaker, HangingNode]:
    """Return a cluster whose first node is used for observations and changes."""
    nodes = [HangingNode(node, name, hangs_on) for node in NODES]
    return Pacemaker(nodes), nodes[0]


async def observe_quickly(backend: Pacemaker) -> Observation:
    """Observe within a moment: nothing may delay it."""
    async with asyncio.timeout(1):
        return await backend.observe("")


@pytest.fixture(autouse=True)
def short_timeouts(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(module, "PATIENCE_SECONDS", 0.05)
    monkeypatch.setattr("clustermgr.backends.pacemaker.backend.KEEP_ENDED_SECONDS", 0.0)


def cluster_with_finished_moves() -> tuple[Pacemaker, HangingNode]:
    """Return a cluster with four finished moves whose constraints cannot be removed."""
    backend, node = cluster("move-arrived", DELETE)
    cib = text("move-arrived.cib.xml")
    begin = cib.index(f'<rsc_location id="console-live-to-{KEY}"')
    end = cib.index("</rsc_location>", begin) + len("</rsc_location>")
    more = "".join(cib[begin:end].replace(KEY, key) for key in OTHERS)
    for transport in backend.transports.values():
        assert isinstance(transport, HangingNode)
        transport.answers = {**transport.answers, CIB: Finished(0, cib[:end] + more + cib[end:], "")}
    return backend, node


async def test_finished_moves_are_reported_although_their_constraints_cannot_be_removed() -> None:
    backend, node = cluster_with_finished_moves()
    for _ in range(3):
        tasks = (await observe_quickly(backend)).tasks
        assert {tasks[key].phase for key in (KEY, *OTHERS)} == {Phase.SUCCEEDED}
    assert node.attempts == 1
    await backend.close()


async def test_a_node_that_hangs_gets_the_next_change_after_a_later_observation() -> None:
    backend, node = cluster_with_finished_moves()
    await observe_quickly(backend)
    node.gate.set()
    await observe_quickly(backend)
    assert node.attempts == 2
    await backend.close()


async def test_a_move_is_waiting_while_it_is_sent_and_is_sent_once() -> None:
    backend, node = await cluster_with_waiting_move(CREATE)
    for _ in range(3):
        assert (await observe_quickly(backend)).tasks["second"].phase is Phase.WAITING
    assert node.attempts == 1
    await backend.close()


async def test_a_move_is_sent_again_if_the_node_was_unreachable() -> None:
    backend, node = await cluster_with_waiting_move(CREATE)
    await observe_quickly(backend)
    node.hangs_on = ""
    node.gate.set()
    backend._queue._now = lambda: float("inf")  # the failed change no longer delays others
    await observe_quickly(backend)
    assert count_additions(node) == 1


async def test_a_move_that_is_cancelled_while_sending_fails_never_begins() -> None:
    backend, node = await cluster_with_waiting_move(CREATE)
    await observe_quickly(backend)
    await backend.cancel("second")
    node.hangs_on = ""
    node.gate.set()
    backend._queue._now = lambda: float("inf")
    await observe_quickly(backend)
    assert (await observe_quickly(backend)).tasks["second"].phase is Phase.CANCELLED
    assert count_additions(node) == 0


def count_additions(node: HangingNode) -> int:
    """Return how many changes that add something were made."""
    return sum(CREATE in argv for argv in node.changes())


async def cluster_with_waiting_move(hangs_on: str) -> tuple[Pacemaker, HangingNode]:
    """Return a cluster with a move that waited for a migration, which has now ended."""
    backend, node = cluster("move-under-way", hangs_on)
    await observe_quickly(backend)
    await backend.move_role("second", "vm2", "1", MoveKind.LIVE)
    for transport in backend.transports.values():
        assert isinstance(transport, HangingNode)
        transport.answers = script("move-arrived")
    return backend, node


async def test_closing_the_backend_does_not_wait_for_a_change_that_hangs() -> None:
    backend, node = await cluster_with_waiting_move(CREATE)
    await observe_quickly(backend)
    async with asyncio.timeout(1):
        await backend.close()
    assert node.closed


async def test_an_unexpected_error_is_raised_at_the_next_change() -> None:
    single_task, gate = SingleTask(), asyncio.Event()

    async def fail() -> None:
        await gate.wait()
        raise ZeroDivisionError

    await single_task.begin(fail)
    gate.set()
    await asyncio.sleep(0)
    with pytest.raises(ZeroDivisionError):
        await single_task.begin(fail)
