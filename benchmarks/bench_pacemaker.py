"""Measures how long it takes to observe a Pacemaker cluster of 16 nodes with 500 machines, and one of 64 with 2,000.

For the first, `crm_mon` and `cibadmin` read a generated configuration, and the console reads their output:
- first: after the start;
- calm: the median without changes, so that the console does not read the configuration again;
- changed: after the status of a resource has changed;
- pushed: the time from a change to its observation when the cluster notifies the console, with and without probes.

The second is read by its changes, from Pacemaker's own daemon, which only root can start:
- complete: the peer; `file_s` is the part of `crm_mon_s` in which it loads and validates the file;
- known: the time from a change to its observation.

If these programs are not installed, the benchmark says so and measures nothing.
"""

import asyncio
import contextlib
import os
import resource
import shutil
import subprocess
import sys
import tempfile
import time
from argparse import ArgumentParser
from collections.abc import Callable, Sequence
from dataclasses import dataclass
from pathlib import Path
from statistics import median
from typing import Any

sys.path.insert(0, os.environ.get("MEASURED_CHECKOUT", str(Path(__file__).resolve().parent.parent)))

from benchmarks.support.cib import cib
from benchmarks.support.cib_daemon import can_start_daemon
from benchmarks.support.large_cluster import measure_large_cluster
from benchmarks.support.notifications import measure_notifications
from benchmarks.support.report import add_json, flatten, show
from clustermgr.backends.pacemaker.backend import Pacemaker
from clustermgr.backends.pacemaker.observing.observer import Observer
from clustermgr.backends.pacemaker.observing.queries import CIB, MONITOR, STAMP, STATUS
from clusters.contract.backend import Unreachable
from clusters.contract.ssh.errors import NotReached
from clusters.contract.ssh.ports import PortStream
from clusters.contract.ssh.transport import Finished
from clusters.domain.items import Role

ORDINARY, LARGE = (16, 500), (64, 2000)
TARGETS = {"large, known, most s": 10.0}
TRIES = 5
PROGRAMS = ("crm_mon", "cibadmin")


@dataclass
class RecordedNode:
    """A node that returns recorded output, so that no time is spent on connections."""

    node: str
    output: dict[tuple[str, ...], Finished]

    async def run(self, argv: Sequence[str], deadline_s: float, stdin: str = "") -> Finished:
        return self.output.get(tuple(argv), Finished(1, "", "not measured"))

    async def follow(self, argv: Sequence[str], started: Callable[[], None], received: Callable[[str], None]) -> int:
        return 1

    async def stream(self, argv: Sequence[str], received: object, silence_s: float) -> Finished:
        return Finished(1, "", "not measured")

    async def open_port(self, port: int) -> PortStream:
        raise NotReached(self.node, reason="not measured")

    async def close(self) -> None:
        pass


def program(argv: Sequence[str], file: Path) -> tuple[float, Finished]:
    """Run a program of Pacemaker with a configuration from a file. Return the seconds that it took, and its output."""
    began = time.perf_counter()
    result = subprocess.run(
        list(argv), env={**os.environ, "CIB_file": str(file)}, capture_output=True, text=True, check=True, timeout=600
    )
    return round(time.perf_counter() - began, 2), Finished(0, result.stdout, "")


def recorded_output(nodes: int, machines: int) -> tuple[dict[str, Any], dict[tuple[str, ...], Finished]]:
    """Return the size of the cluster, and the same as `output_for`."""
    figures, output = output_for(cib(nodes, machines))
    return {"nodes": nodes, "machines": machines, **figures}, output


def output_for(text: str) -> tuple[dict[str, Any], dict[tuple[str, ...], Finished]]:
    """Return how long the programs take with this CIB, and the output for each command."""
    with tempfile.TemporaryDirectory() as folder:
        file = Path(folder) / "cib.xml"
        file.write_text(text)
        crm_mon_s, status = program(MONITOR, file)
        cibadmin_s, configuration = program(CIB, file)
    figures = {"cib_mb": round(len(configuration.out) / 1e6, 1)}
    output: dict[tuple[str, ...], Finished] = {MONITOR: status, CIB: configuration}
    output |= {STAMP: _stamp(configuration), STATUS: _status(configuration)}
    return {**figures, "crm_mon_s": crm_mon_s, "cibadmin_s": cibadmin_s}, output


def _stamp(configuration: Finished) -> Finished:
    return Finished(0, configuration.out[: configuration.out.index(">")] + "/>", "")


def _status(configuration: Finished) -> Finished:
    return Finished(0, configuration.out[configuration.out.index("<status") : configuration.out.index("</cib>")], "")


async def measure_observations(nodes: int, output: dict[tuple[str, ...], Finished]) -> dict[str, Any]:
    """Measure observations by the console: the first one, without changes, and after a change."""
    transports = [RecordedNode(f"node{number}", output) for number in range(1, nodes + 1)]
    backend = Pacemaker(transports)
    figures: dict[str, Any] = {"first_s": await _observation_seconds(backend)}
    figures["calm_s"] = median([await _observation_seconds(backend) for _ in range(TRIES)])
    output[STAMP] = Finished(0, output[STAMP].out.replace('num_updates="', 'num_updates="9'), "")
    figures["changed_s"] = await _observation_seconds(backend)
    seen = await backend.observe("")
    figures["running"] = sum(role.status == "running" for role in seen.state.all(Role))
    await backend.close()
    return figures


async def _observation_seconds(backend: Pacemaker) -> float:
    """Return the seconds until an observation succeeds. On a busy computer, the first ones may time out."""
    began = time.perf_counter()
    for _ in range(TRIES):
        with contextlib.suppress(Unreachable):
            await backend.observe("")
            break
    return round(time.perf_counter() - began, 2)


def measure_ordinary() -> dict[str, Any]:
    """Measure the cluster that is read completely."""
    ordinary, output = recorded_output(*ORDINARY)
    ordinary |= asyncio.run(measure_observations(ORDINARY[0], output))
    figures = {"ordinary": {**ordinary, "every_s": observation_interval(ordinary)}}
    for name, probes in (("ordinary", True), ("ordinary_without_probes", False)):
        with tempfile.TemporaryDirectory() as folder:
            notified = asyncio.run(measure_notifications(ORDINARY[0], cib(*ORDINARY, probes), Path(folder)))
        figures[name] = figures.get(name, {}) | notified
    return figures


def measure_large() -> dict[str, Any]:
    """Measure the cluster that is read by its changes, and its complete reading."""
    text = cib(*LARGE)
    with tempfile.TemporaryDirectory() as folder:
        file = Path(folder) / "cib.xml"
        file.write_text(text)
        complete = {"crm_mon_s": program(MONITOR, file)[0], "file_s": program(STAMP, file)[0]}
    figures = {"nodes": LARGE[0], "machines": LARGE[1], "complete": complete}
    if not can_start_daemon():
        print("Not measured: changes in the large cluster. They need root and pacemaker-based.", file=sys.stderr)
        return {"large": figures}
    with tempfile.TemporaryDirectory() as folder:
        peer, changes = asyncio.run(measure_large_cluster(LARGE[0], text, Path(folder) / "pacemaker.log"))
    return {"large": {**figures, "complete": complete | peer, **changes}}


def measure(only: str | None) -> dict[str, Any]:
    """Measure each size in turn."""
    figures = ({} if only == "large" else measure_ordinary()) | ({} if only == "ordinary" else measure_large())
    return {**figures, "memory_mb": resource.getrusage(resource.RUSAGE_SELF).ru_maxrss // 1024}


def observation_interval(figures: dict[str, Any]) -> float:
    """Return the interval at which the console would observe this cluster. Both programs run at the same time."""
    observer = Observer(())
    observer.duration_s = max(figures["crm_mon_s"], figures["cibadmin_s"]) + figures["changed_s"]
    return observer.pause_s(busy=False)


def main() -> None:
    """Measure, if the programs of Pacemaker are installed."""
    parser = ArgumentParser(description=__doc__)
    parser.add_argument("--only", choices=("ordinary", "large"), help="measure only this size")
    add_json(parser)
    options, name = parser.parse_args(), "reading a Pacemaker cluster"
    if missing := [program for program in PROGRAMS if not shutil.which(program)]:
        print(f"Not measured: {name}. Not installed: {', '.join(missing)}.", file=sys.stderr)
    else:
        show(name, {"this version": flatten(measure(options.only))}, TARGETS, options.json)


if __name__ == "__main__":
    main()
