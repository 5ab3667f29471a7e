"""Measures how soon the console knows a change in a large Pacemaker cluster, beside the complete reading.

Pacemaker's daemon answers the queries. For each change, another daemon starts with the changed CIB. The time begins
when it takes over and the log gets a line, and ends when an observation of the console contains the change.
"""

import asyncio
import contextlib
import re
import time
from collections.abc import Callable, Iterator
from pathlib import Path
from statistics import median
from typing import Any

from benchmarks.support.cib import with_operation
from benchmarks.support.cib_daemon import DEADLINE_SECONDS, Daemon, DaemonNode, cib_daemon
from benchmarks.support.notifications import LOG_LINE, MAX_DELAY_SECONDS, Watcher
from clustermgr.backends.pacemaker.backend import Pacemaker
from clustermgr.backends.pacemaker.observing.queries import CIB
from clustermgr.backends.pacemaker.parsing.cib import read_cib
from clusters.domain.items import Node, Role
from clusters.domain.state import State

Change = tuple[str, str, Callable[[State], bool]]  # name, the CIB after it, whether it is known


def _role(name: str, status: str, owner: int | None = None) -> Callable[[State], bool]:
    def is_known(state: State) -> bool:
        roles = (role for role in state.all(Role) if role.id == name)
        return any((role.status, role.owner) == (status, str(owner or "")) for role in roles)

    return is_known


def _changes(text: str) -> Iterator[Change]:
    """At the start, vm0 is running on node 1, vm1 on node 2, and so on."""
    text = with_operation(text, "vm0", 1, "stop", 1)
    yield "stop", text, _role("vm0", "off")
    text = with_operation(text, "vm1", 7, "migrate_from", 2, 'migrate_source="node2" migrate_target="node7"')
    text = with_operation(text, "vm1", 2, "stop", 3)
    yield "live_migration", text, _role("vm1", "running", 7)
    text = with_operation(text, "vm0", 5, "start", 4)
    yield "start", text, _role("vm0", "running", 5)
    pair = '<instance_attributes id="n"><nvpair id="s" name="standby" value="on"/></instance_attributes>'
    text = text.replace('uname="node8"/>', f'uname="node8">{pair}</node>', 1).replace(' epoch="12"', ' epoch="13"', 1)
    yield "standby", text, lambda state: any(node.paused for node in state.all(Node))
    yield "clean_up", re.sub('<lrm_resource id="vm2" .*?</lrm_resource>', "", text), _role("vm2", "unknown")


async def measure_large_cluster(nodes: int, text: str, log: Path) -> tuple[dict[str, Any], dict[str, Any]]:
    """Return the figures of the complete reading, and those of reading the changes."""
    await asyncio.to_thread(log.touch)
    with contextlib.ExitStack() as running:
        daemons = [running.enter_context(cib_daemon(text))]
        complete = await _measure_complete_reading(daemons[0])
        backend = Pacemaker([DaemonNode(f"node{number}", daemons, log) for number in range(1, nodes + 1)])
        watcher, took = Watcher(backend), {}
        observing = asyncio.create_task(watcher.observe_repeatedly())
        try:
            first_s = await _seconds_until(watcher, _role("vm0", "running", 1))
            for number, (name, changed, is_known) in enumerate(_changes(text), start=5):
                with running.pop_all():  # stops the previous daemon
                    numbered = changed.replace('num_updates="4"', f'num_updates="{number}"', 1)
                    daemons.append(await asyncio.to_thread(running.enter_context, cib_daemon(numbered)))
                    with log.open("a") as lines:
                        lines.write(LOG_LINE % number)
                    took[f"{name}_s"] = await _seconds_until(watcher, is_known)
        finally:
            observing.cancel()
            await asyncio.gather(observing, return_exceptions=True)
            await backend.close()
    known = {**took, "median_s": median(took.values()), "most_s": max(took.values())}
    return complete, {"first_s": first_s, "known": known, "every_s": watcher.pause_s}


async def _measure_complete_reading(daemon: Daemon) -> dict[str, Any]:
    """Return the seconds that the daemon needs to send the whole CIB, and the console to read it."""
    began = time.perf_counter()
    finished = await daemon.run((*CIB, f"--timeout={DEADLINE_SECONDS}"))
    sent = time.perf_counter()
    read_cib(finished.out)
    return {"cibadmin_s": round(sent - began, 2), "console_s": round(time.perf_counter() - sent, 2)}


async def _seconds_until(watcher: Watcher, is_known: Callable[[State], bool]) -> float:
    began = time.perf_counter()
    async with asyncio.timeout(MAX_DELAY_SECONDS):
        await watcher.wait_until(is_known)
    return round(time.perf_counter() - began, 2)
