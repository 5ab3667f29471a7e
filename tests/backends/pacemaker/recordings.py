"""Recordings of a real cluster of three nodes, and a connection that replays them."""

import asyncio
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, field, replace
from pathlib import Path

from clustermgr.backends.pacemaker.acting.executor import PIPE
from clustermgr.backends.pacemaker.observing.queries import CIB, COROSYNC_CONF, LINKS, MONITOR, QUORUM, STAMP, STATUS
from clustermgr.backends.pacemaker.parsing.cib import Cib, read_cib
from clustermgr.backends.pacemaker.parsing.links import read_addresses, read_links
from clustermgr.backends.pacemaker.parsing.monitor import Monitor, read_monitor
from clustermgr.backends.pacemaker.parsing.node_views import ChosenView, View, choose_view
from clustermgr.backends.pacemaker.parsing.votes import read_votes
from clustermgr.backends.pacemaker.state.snapshot import build_state
from clusters.contract.ssh.transport import Finished
from clusters.domain.state import State

FOLDER = Path(__file__).parents[2] / "contract/recordings/pacemaker"
NAMES = sorted(path.name.removesuffix(".cib.xml") for path in FOLDER.glob("*.cib.xml"))
NODES = ("node1", "node2", "node3")
# The node whose output was recorded, if it was not node1.
RECORDED_ON = {"partitioned-minority": "node3", "partitioned-fenced": "node2"}
KEY = "5f0c9a5e6b6f4d0f8a8b2f1c3d4e5f60"  # operation in the recordings of a move


def text(name: str) -> str:
    """Return one recorded output; "" if it was not recorded."""
    path = FOLDER / name
    return path.read_text() if path.exists() else ""


def recorded_view(name: str, node: str = "") -> View:
    """Return the recorded view of a node."""
    monitor, cib = read_monitor(text(f"{name}.crm_mon.xml")), read_cib(text(f"{name}.cib.xml"))
    return _node_view(name, node or RECORDED_ON.get(name, "node1"), monitor, cib)


def _node_view(name: str, node: str, monitor: Monitor, cib: Cib) -> View:
    votes, links = read_votes(text(f"{name}.quorum.txt")), read_links(text(f"{name}.rings.txt"))
    return View(node, monitor, cib, votes, links, read_addresses(text("corosync.conf")))


def chosen_view(name: str, monitor: Callable[[str], str] = str, cib: Callable[[str], str] = str) -> ChosenView:
    """Return the view that the console chooses for a recording, which the functions change first."""
    changed = read_monitor(monitor(text(f"{name}.crm_mon.xml"))), read_cib(cib(text(f"{name}.cib.xml")))
    seen = _node_view(name, RECORDED_ON.get(name, "node1"), *changed)
    chosen = choose_view([seen], (0, 0), True)
    assert chosen
    return chosen


def state(name: str, monitor: Callable[[str], str] = str, cib: Callable[[str], str] = str) -> State:
    """Return the whole recorded cluster."""
    chosen = chosen_view(name, monitor, cib)
    return build_state(chosen, {chosen.view.node: chosen.view}, "", State())


def partial_answer(argv: Sequence[str], whole: Finished) -> Finished | None:
    """Return only the version or the operation history from the complete output of a node."""
    if tuple(argv) == STAMP:
        opening = whole.out[: whole.out.find(">") + 1].strip()
        return replace(whole, out=opening.removesuffix("/>").removesuffix(">") + "/>")
    if tuple(argv) == STATUS:
        return replace(whole, out=whole.out[whole.out.find("<status") : whole.out.find("</cib>")])
    return None


Script = Mapping[tuple[str, ...], Finished]


def script(name: str) -> dict[tuple[str, ...], Finished]:
    """Return a node's answers to the queries of an observation."""
    return {
        MONITOR: Finished(0, text(f"{name}.crm_mon.xml"), ""),
        CIB: Finished(0, text(f"{name}.cib.xml"), ""),
        QUORUM: Finished(0, text(f"{name}.quorum.txt"), ""),
        LINKS: Finished(0, text(f"{name}.rings.txt"), ""),
        COROSYNC_CONF: Finished(0, text("corosync.conf"), ""),
    }


@dataclass
class RecordedNode:
    """A node that answers from a script or raises its error, and records other programs that it runs."""

    node: str
    answers: Script = field(default_factory=dict)
    default: Finished = field(default_factory=lambda: Finished(0, "", ""))
    calls: list[tuple[str, ...]] = field(default_factory=list)
    error: Exception | None = None
    closed: bool = False
    lines: tuple[str, ...] = ()
    on_line: Callable[[str], None] | None = None

    async def run(self, argv: Sequence[str], deadline_s: float, stdin: str = "") -> Finished:
        if self.error:
            raise self.error
        if CIB in self.answers and (answer := partial_answer(argv, self.answers[CIB])):
            return answer
        if tuple(argv) in self.answers:
            return self.answers[tuple(argv)]
        # Input of a program is recorded as its last argument.
        self.calls.append((*argv, stdin) if argv[-1] == PIPE else tuple(argv))
        return self.default

    async def follow(self, argv: Sequence[str], started: Callable[[], None], received: Callable[[str], None]) -> int:
        """Report the lines in `lines`, and then wait."""
        if self.error:
            raise self.error
        started()
        self.on_line = received
        for line in self.lines:
            received(line)
        await asyncio.Event().wait()
        return 0

    async def close(self) -> None:
        self.closed = True

    def changes(self) -> list[tuple[str, ...]]:
        """Return the programs that change the cluster, without the block that precedes all moves."""
        changes = [argv for argv in self.calls if argv[0] in ("cibadmin", "crm_resource", "crm_attribute")]
        return [argv for argv in changes if "console-block-" not in argv[-1]]


def separately(argv: Sequence[str]) -> list[tuple[str, ...]]:
    """Return the programs that one program runs together, or else that program."""
    if "together" not in argv:
        return [tuple(argv)]
    words = iter(argv[4:])
    return [tuple(next(words) for _ in range(call.count("$"))) for call in argv[2].split("&&")]
