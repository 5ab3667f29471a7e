"""Measures an idle Pacemaker cluster with libvirt: the processor time of an observation, and the calls to its nodes.

The nodes return prepared output. No resource provides the files of the machines, so every node is asked about all of
them. `--checkout` measures another version in the same run, in turns with this one.
"""

import asyncio
import json
import os
import subprocess
import sys
import time
from argparse import SUPPRESS, ArgumentParser
from collections import Counter
from collections.abc import Sequence
from dataclasses import dataclass, field
from datetime import UTC, datetime, timedelta
from pathlib import Path

ROOT = Path(__file__).resolve().parent.parent
sys.path.insert(0, os.environ.get("MEASURED_CHECKOUT", str(ROOT)))
os.environ["DJANGO_SETTINGS_MODULE"] = "clustermgr.settings"

import django

django.setup()

# ruff: noqa: E402 (Django is set up before the models are imported)
from benchmarks.bench_pacemaker import RecordedNode, recorded_output
from benchmarks.support.report import add_json, show
from clustermgr.backends.pacemaker.backend import Pacemaker
from clustermgr.backends.pacemaker.libvirt.backend import Libvirt
from clusters.contract.ssh.transport import Finished

NODES = 4
SIZES = (20, 100)
INTERVAL = timedelta(seconds=5)
OBSERVATIONS = 24
TURNS = 2
DEFINITION = (
    "<domain><name>{0}</name><memory>1048576</memory><devices><disk><source file='/srv/{0}/disk.qcow2'/>"
    "<target dev='vda'/></disk></devices></domain>"
)


@dataclass
class Host(RecordedNode):
    machines: list[str] = field(default_factory=list)
    calls: Counter[str] = field(default_factory=Counter)

    async def run(self, argv: Sequence[str], deadline_s: float, stdin: str = "") -> Finished:
        self.calls["about needs" if argv[-1] == "needs" else "other"] += 1
        if argv[-1] == "needs":
            paths = "\n".join(line.removeprefix("path ") for line in stdin.splitlines() if line.startswith("path "))
            parts = self.node, paths, *[""] * 5, "1 1 0:50 / /srv rw - nfs4 files:/vms rw", *[""] * 5
            return Finished(0, "".join(f"{part}\0" + "0\0" for part in parts), "")
        if "domstats" in argv:
            return Finished(0, "".join(f"Domain: '{name}'\n  state.state=1\n\n" for name in self.machines), "")
        if "dumpxml" in argv or argv[-1].endswith(".xml"):
            return Finished(0, DEFINITION.format(Path(argv[-1]).stem), "")
        if "as-root" in argv or argv[0] in ("df", "find", "mountpoint"):
            return Finished(0, "9000 900" if "--output=size,used" in argv else "", "")
        return await super().run(argv, deadline_s, stdin)


async def measure(machines: int) -> dict[str, float]:
    _figures, output = recorded_output(NODES, machines)
    hosts = [Host(f"node{number}", output) for number in range(1, NODES + 1)]
    now = datetime.now(UTC)
    backend = Libvirt(Pacemaker(hosts), lambda: now)

    async def observe(count: int) -> None:
        nonlocal now
        for _ in range(count):
            state = (await backend.observe("")).state
            now += INTERVAL
            for host, node in zip(hosts, state.nodes(), strict=True):
                host.machines = [role.id for role in state.roles_on(node.id)]

    await observe(OBSERVATIONS // 2)  # until all definitions are read
    for host in hosts:
        host.calls.clear()
    began = time.process_time()
    await observe(OBSERVATIONS)
    figures = {"observation, ms": 1000 * (time.process_time() - began) / OBSERVATIONS}
    await backend.close()
    minutes = OBSERVATIONS * INTERVAL / timedelta(minutes=1)
    for kind in ("about needs", "other"):
        figures[f"calls a minute, {kind}"] = sum(host.calls[kind] for host in hosts) / minutes
    return {f"{machines} machines, {name}": figure for name, figure in figures.items()}


def in_own_process(checkout: Path) -> dict[str, float]:
    environment = {**os.environ, "MEASURED_CHECKOUT": str(checkout)}
    output = subprocess.check_output([sys.executable, __file__, "--once"], env=environment, timeout=1800)
    return dict(json.loads(output))


def main() -> None:
    """Read the options, and measure."""
    parser = ArgumentParser(description=__doc__)
    parser.add_argument("--checkout", type=Path, metavar="FOLDER", help="also measure this other version")
    parser.add_argument("--once", action="store_true", help=SUPPRESS)
    add_json(parser)
    options = parser.parse_args()
    if options.once:
        print(json.dumps({name: figure for size in SIZES for name, figure in asyncio.run(measure(size)).items()}))
        return
    checkouts = {"this version": ROOT} | ({"other version": options.checkout} if options.checkout else {})
    best: dict[str, dict[str, float]] = {version: {} for version in checkouts}
    for _ in range(TURNS):
        for version, checkout in checkouts.items():
            for name, figure in in_own_process(checkout).items():
                best[version][name] = min(figure, best[version].get(name, figure))
    show("libvirt", best, {}, options.json)


if __name__ == "__main__":
    main()
