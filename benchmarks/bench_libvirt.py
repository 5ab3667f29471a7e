"""Measures a Pacemaker cluster with libvirt at the backend's own pace: the processor time of an observation with and
without a change, the longest time for which it blocks the event loop, and the calls to the nodes.

The nodes return prepared output, and pauses are skipped. The benchmark fails unless the backend has understood all of
it, and sees a healthy cluster. Its last figures are from a cluster in which one node has been off for five minutes.

`--checkout` measures another version in the same run, in turns with this one. `--console` and `--lab` measure whole
consoles instead, with their cost for each node (`support/quiet_consoles.py`, `support/lab_watchers.py`).
"""

import asyncio
import json
import os
import subprocess
import sys
import time
from argparse import SUPPRESS, ArgumentParser
from collections import Counter
from collections.abc import Callable, Sequence
from datetime import UTC, datetime, timedelta
from pathlib import Path
from statistics import mean, median
from typing import Any
from unittest.mock import patch

ROOT = Path(__file__).resolve().parent.parent
sys.path.insert(0, str(ROOT))
import benchmarks.support  # noqa: F401  (from this checkout, whichever version is measured)

sys.path.insert(0, os.environ.get("MEASURED_CHECKOUT", str(ROOT)))
os.environ["DJANGO_SETTINGS_MODULE"] = "clustermgr.settings"

import django

django.setup()

# ruff: noqa: E402 (Django is set up before the models are imported)
from benchmarks.bench_pacemaker import RecordedNode
from benchmarks.support.lab_watchers import measure_lab
from benchmarks.support.prepared_cluster import PreparedCluster
from benchmarks.support.quiet_consoles import measure_console
from benchmarks.support.report import add_json, show
from clustermgr.backends.pacemaker.backend import Pacemaker
from clustermgr.backends.pacemaker.libvirt.backend import Libvirt
from clusters.contract.backend import Answer, Question
from clusters.contract.ssh.errors import NotReached
from clusters.contract.ssh.transport import Finished
from clusters.domain.items import Network
from clusters.domain.values.unused_files import UNUSED_FILES
from vms.domain.items import Power, VirtualMachine

NODES = 4
SETTLE_SECONDS = 90
IDLE_SECONDS = 600  # includes all that is read only every few minutes
FAULT_SECONDS = 310
CHANGES = 8
TURNS = 2
TARGETS = {"100 machines, calls a minute": 320.0, "20 machines, one node off, calls a minute to each other": 100.0}


class SkippingLoop(asyncio.SelectorEventLoop):
    """Its time, and the wall time that belongs to it, can be advanced."""

    skipped_s = 0.0

    def time(self) -> float:
        return super().time() + self.skipped_s

    def now(self) -> datetime:
        return datetime.now(UTC) + timedelta(seconds=self.skipped_s)


class Host(RecordedNode):
    def __init__(self, node: str, cluster: PreparedCluster) -> None:
        super().__init__(node, {})
        self._cluster = cluster
        self.calls = Counter[str]()  # by program
        self.is_off = False

    async def run(self, argv: Sequence[str], deadline_s: float, stdin: str = "") -> Finished:
        await asyncio.sleep(0)
        if self.is_off:
            raise NotReached(self.node, reason="off")
        self.calls[argv[0]] += 1
        return self._cluster.answer(self.node, argv, stdin)

    async def follow(self, argv: Sequence[str], started: Callable[[], None], received: Callable[[str], None]) -> int:
        started()
        return await asyncio.Future[int]()


async def observe(backend: Libvirt, loop: SkippingLoop) -> tuple[float, float]:
    """Observe, and skip the pause. Return the processor time and the longest callback, in milliseconds."""
    blocks = [0.0]
    run = asyncio.Handle._run

    def timed(handle: asyncio.Handle) -> None:
        began = time.thread_time()
        run(handle)
        blocks.append(time.thread_time() - began)

    began = time.process_time()
    with patch.object(asyncio.Handle, "_run", timed):
        observation: Any = await asyncio.create_task(backend.observe(""))
    took = time.process_time() - began
    loop.skipped_s += getattr(observation, "quiet_interval_s", None) or observation.interval_s
    return 1000 * took, 1000 * max(blocks)


async def observe_for(seconds: float, backend: Libvirt, loop: SkippingLoop) -> list[float]:
    """Return the processor time of each observation. Only pauses count as time."""
    until = loop.skipped_s + seconds
    times = []
    while loop.skipped_s < until:
        times.append((await observe(backend, loop))[0])
    return times


async def require_health(backend: Libvirt, cluster: PreparedCluster, machines: int) -> None:
    """Raise AssertionError unless the backend has understood the answers of all nodes."""
    observation = await backend.observe("")
    state = observation.state
    found = state.all(VirtualMachine)
    search = await backend.ask(Question(UNUSED_FILES, files=("/srv/vm0/disk.qcow2",)))
    assert not cluster.unanswered, cluster.unanswered
    assert search == Answer(), search
    assert not any(source.error for source in observation.sources), observation.sources
    assert [machine.power for machine in found] == [Power.RUNNING] * machines
    assert all(machine.disks and not machine.unmet_needs for machine in found), found[0]
    assert all(node.current_vote == 1 for node in state.nodes())
    assert state.all(Network)
    readings = observation.readings.values()
    assert sum(None not in (one.cpu, one.read_mb_s) for one in readings) == NODES + machines, readings
    reports = backend._offers.survey.reports
    assert all(node in reports and reports[node].sightings for node in cluster.nodes), reports


def take_calls(hosts: Sequence[Host]) -> Counter[str]:
    """Return the calls since the last time, by program."""
    calls = sum((host.calls for host in hosts), Counter[str]())
    for host in hosts:
        host.calls.clear()
    return calls


async def measure(machines: int, loop: SkippingLoop) -> dict[str, float]:
    cluster = PreparedCluster(NODES, machines, loop.now)
    hosts = [Host(node, cluster) for node in cluster.nodes]
    backend = Libvirt(Pacemaker(hosts, now=loop.now), loop.now)
    backend.watch(lambda: None)
    await observe_for(SETTLE_SECONDS, backend, loop)
    await require_health(backend, cluster, machines)
    take_calls(hosts)
    idle = await observe_for(IDLE_SECONDS, backend, loop)
    calls = take_calls(hosts)
    figures = {
        "idle observation, ms": mean(idle),
        "idle, % of a core": sum(idle) / IDLE_SECONDS / 10,
        "calls a minute": calls.total() * 60 / IDLE_SECONDS,
        "of which virsh": calls["virsh"] * 60 / IDLE_SECONDS,
    }
    changed = []
    for _ in range(CHANGES):
        cluster.change()
        changed.append(await observe(backend, loop))
    figures["after a change, ms"] = median(took for took, _block in changed)
    figures["its longest block, ms"] = median(block for _took, block in changed)
    hosts[-1].is_off = True
    await observe_for(FAULT_SECONDS, backend, loop)
    take_calls(hosts)
    await observe_for(IDLE_SECONDS, backend, loop)
    figures["one node off, calls a minute to each other"] = take_calls(hosts).total() * 60 / IDLE_SECONDS / (NODES - 1)
    await backend.close()
    return {f"{machines} machines, {name}": figure for name, figure in figures.items()}


def measure_sizes(sizes: Sequence[int]) -> dict[str, float]:
    figures: dict[str, float] = {}
    for size in sizes:
        loop = SkippingLoop()
        with asyncio.Runner(loop_factory=lambda: loop) as runner:  # noqa: B023  (called at once)
            figures |= runner.run(measure(size, loop))
    return figures


def in_own_process(checkout: Path, sizes: Sequence[int]) -> dict[str, float]:
    environment = {**os.environ, "MEASURED_CHECKOUT": str(checkout)}
    command = [sys.executable, __file__, "--once", "--machines", *map(str, sizes)]
    return dict(json.loads(subprocess.check_output(command, env=environment, timeout=1800)))


def main() -> None:
    """Read the options, and measure."""
    parser = ArgumentParser(description=__doc__)
    parser.add_argument("--checkout", type=Path, metavar="FOLDER", help="also measure this other version")
    parser.add_argument("--machines", type=int, nargs="+", default=(20, 100), help="the sizes of the cluster")
    parser.add_argument("--console", action="store_true", help="measure a console with 20 quiet clusters over SSH")
    parser.add_argument("--lab", action="store_true", help="measure the cost for the lab's nodes, and delays")
    parser.add_argument("--node-off", action="store_true", help="with --lab: while one node has been off for long")
    parser.add_argument("--once", action="store_true", help=SUPPRESS)
    add_json(parser)
    options = parser.parse_args()
    if options.once:
        print(json.dumps(measure_sizes(options.machines)))
        return
    checkouts = {"this version": ROOT} | ({"other version": options.checkout} if options.checkout else {})
    if options.lab:
        show("the lab", measure_lab(checkouts, has_node_off=options.node_off), {}, options.json)
        return
    if options.console:
        figures = {version: measure_console(checkout) for version, checkout in checkouts.items()}
        show("20 quiet clusters", figures, {}, options.json)
        return
    best: dict[str, dict[str, float]] = {version: {} for version in checkouts}
    for _ in range(TURNS):
        for version, checkout in checkouts.items():
            for name, figure in in_own_process(checkout, options.machines).items():
                best[version][name] = min(figure, best[version].get(name, figure))
    show("libvirt", best, TARGETS, options.json)


if __name__ == "__main__":
    main()
