"""Measures how soon the console observes a change when a Pacemaker cluster notifies it through its log.

The configuration of the cluster is a file, which `crm_mon` and `cibadmin` read for each observation. A real `tail`
follows the log. Only the version is read without `cibadmin`: it would parse the whole file for that, while a running
cluster answers immediately.
"""

import asyncio
import contextlib
import random
import time
from collections.abc import Callable, Sequence
from pathlib import Path
from statistics import median
from typing import Any

from clustermgr.backends.pacemaker.backend import Pacemaker
from clustermgr.backends.pacemaker.observing.notifications import FOLLOW_LOG
from clustermgr.backends.pacemaker.observing.queries import STAMP
from clusters.contract.backend import Unreachable
from clusters.contract.ssh.transport import Finished, Local
from clusters.domain.items import Node
from clusters.domain.state import State

CHANGES = 8
SEED = 7
PAUSES_SECONDS = (4.0, 9.0)  # between changes
MAX_DELAY_SECONDS = 120
LOG_LINE = "pacemaker-based (cib_perform_op) info: Diff: +++ 0.%d.0 (null)\n"


class FileNode(Local):
    """A node whose programs run on this computer and read the configuration file."""

    def __init__(self, node: str, file: Path, log: Path) -> None:
        super().__init__(node)
        self._file, self._log = file, log

    async def run(self, argv: Sequence[str], deadline_s: float, stdin: str = "") -> Finished:
        if tuple(argv) == STAMP:
            text = self._file.read_text()
            return Finished(0, text[: text.index(">")] + "/>", "")
        if argv[0] not in ("crm_mon", "cibadmin"):
            return Finished(1, "", "not measured")
        return await super().run(("env", f"CIB_file={self._file}", *argv), deadline_s, stdin)

    async def follow(self, argv: Sequence[str], started: Callable[[], None], received: Callable[[str], None]) -> int:
        return await super().follow((*FOLLOW_LOG[:-1], str(self._log)), started, received)


class Watcher:
    """Observes the cluster like a controller: at each notification, and at the interval that the backend requests."""

    def __init__(self, backend: Pacemaker) -> None:
        self._backend = backend
        self._notified = asyncio.Event()
        self.pause_s = 1.0
        self._state = State()
        self._observed = asyncio.Event()
        backend.watch(self._notified.set)

    async def wait_until(self, is_known: Callable[[State], bool]) -> None:
        while not is_known(self._state):
            self._observed.clear()
            await self._observed.wait()

    async def observe_repeatedly(self) -> None:
        while True:
            with contextlib.suppress(TimeoutError):
                async with asyncio.timeout(self.pause_s):
                    await self._notified.wait()
            self._notified.clear()
            with contextlib.suppress(Unreachable):
                observation = await self._backend.observe("")
                self.pause_s, self._state = observation.interval_s, observation.state
            self._observed.set()


async def measure_notifications(nodes: int, text: str, folder: Path) -> dict[str, Any]:
    """Measure the seconds from changes at random times to their observation."""
    file, log = folder / "cib.xml", folder / "pacemaker.log"
    file.write_text(text)
    log.touch()
    backend = Pacemaker([FileNode(f"node{number}", file, log) for number in range(1, nodes + 1)])
    watcher, random_times = Watcher(backend), random.Random(SEED)
    observing = asyncio.create_task(watcher.observe_repeatedly())
    try:
        took = []
        for number in range(1, CHANGES + 1):
            await asyncio.sleep(random_times.uniform(*PAUSES_SECONDS))
            took.append(await _pause_node(watcher, number, text, file, log))
    finally:
        observing.cancel()
        await asyncio.gather(observing, return_exceptions=True)
        await backend.close()
    return {"pushed_s": round(median(took), 2), "pushed_most_s": round(max(took), 2)}


async def _pause_node(watcher: Watcher, number: int, text: str, file: Path, log: Path) -> float:
    """Set another node to standby. Return the seconds until only this node is shown as paused."""
    name = f"node{number}"
    pair = '<instance_attributes id="n"><nvpair id="s" name="standby" value="on"/></instance_attributes>'
    node = f'<node id="{number}" uname="{name}"'
    changed = text.replace(f"{node}/>", f"{node}>{pair}</node>").replace('epoch="12"', f'epoch="{12 + number}"', 1)
    new = file.with_suffix(".new")
    new.write_text(changed)
    began = time.perf_counter()
    new.replace(file)
    with log.open("a") as lines:
        lines.write(LOG_LINE % number)
    async with asyncio.timeout(MAX_DELAY_SECONDS):
        await watcher.wait_until(lambda state: [node.name for node in state.all(Node) if node.paused] == [name])
    return time.perf_counter() - began
