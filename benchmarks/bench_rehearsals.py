"""Runs all ready-made rehearsals on a large cluster with two sites, in their own process, as the console does.

It also measures how late a timer of the calling process is meanwhile, because that process controls the real clusters.
"""

import asyncio
import os
import resource
import sys
import time
from argparse import ArgumentParser
from dataclasses import replace
from datetime import UTC, datetime
from pathlib import Path

sys.path.insert(0, str(Path(__file__).resolve().parent.parent))
os.environ.setdefault("DJANGO_SETTINGS_MODULE", "clustermgr.settings")

import django

django.setup()

# ruff: noqa: E402 (Django is set up before the models are imported)
from benchmarks.support.report import Figures, add_json, show
from clustermgr.backends.simulator.machines import samples
from clustermgr.rehearsals.domain.results import RehearsalVerdict
from clustermgr.rehearsals.services.low_priority import call_with_low_priority
from clustermgr.server.backend_table.rehearsals import run_rehearsals
from clusters.domain.items import key_of
from clusters.domain.state import State

AT = datetime(2026, 1, 1, tzinfo=UTC)
TICK_SECONDS = 0.05
TARGET_SECONDS = 600
TIMEOUT_SECONDS = 7200


def with_sites(state: State) -> State:
    nodes = (replace(node, site=("East", "West")[number % 2]) for number, node in enumerate(state.nodes()))
    return state.with_changes((key_of(node), node) for node in nodes)


async def measure(state: State) -> Figures:
    """Run the rehearsals, and a timer beside them."""
    began, used, delays = time.monotonic(), time.process_time(), []
    run = asyncio.create_task(call_with_low_priority(run_rehearsals, state, AT, "UTC", timeout_s=TIMEOUT_SECONDS))
    while not run.done():
        asleep = time.monotonic()
        await asyncio.sleep(TICK_SECONDS)
        delays.append(time.monotonic() - asleep - TICK_SECONDS)
    report, child = run.result(), resource.getrusage(resource.RUSAGE_CHILDREN)
    return {
        "time, s": time.monotonic() - began,
        "processor time of the rehearsals, s": child.ru_utime + child.ru_stime,
        "memory of the rehearsals, MB": child.ru_maxrss / 1024,
        "processor time of the caller, s": time.process_time() - used,
        "delay of the caller, 99th percentile, ms": 1000 * sorted(delays)[len(delays) * 99 // 100],
        "delay of the caller, longest, ms": 1000 * max(delays),
        "rows": len(report.outcomes),
        "rows without a result": sum(outcome.verdict is RehearsalVerdict.UNKNOWN for outcome in report.outcomes),
        "findings": len(report.findings),
    }


def main() -> None:
    parser = ArgumentParser(description=__doc__)
    parser.add_argument("--nodes", type=int, default=64)
    parser.add_argument("--machines", type=int, default=8000)
    add_json(parser)
    arguments = parser.parse_args()
    state = with_sites(samples.large(AT, arguments.nodes, arguments.machines).state())
    title = f"rehearsals with {arguments.nodes} nodes and {arguments.machines} machines"
    show(title, {"this version": asyncio.run(measure(state))}, {"time, s": TARGET_SECONDS}, arguments.json)


if __name__ == "__main__":
    main()
