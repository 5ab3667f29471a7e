"""Measures a console that watches quiet Pacemaker clusters over SSH.

It has 20 clusters of 4 nodes and 100 machines, whose nodes return prepared output. The figures are its processor use,
its memory at the beginning and the end, the response time of the page "Roles", and the SSH sessions and programs that
it starts on each node.
"""

import time
from collections.abc import Mapping
from contextlib import closing
from pathlib import Path
from statistics import median
from typing import Any

from benchmarks.support.pacemaker_nodes import pacemaker_nodes
from benchmarks.support.report import Figures
from benchmarks.support.server import Server, Visitor

CLUSTERS = 20
NODES = 4
MACHINES = 100
IDLE_SECONDS = 120
SETTLE_SECONDS = 170  # the search for unused files, which runs every few hours, begins after two minutes
PAGES = 40
FAILING_SOURCES = "SELECT count(failing_since) FROM clusters_source"
RUNNING_MACHINES = "SELECT count(*) FROM clusters_role WHERE status = 'running' AND key LIKE 'vm%'"
ADD_CLUSTERS = """
from clusters.operations import services
for number in range(1, {count} + 1):
    services.add_cluster(f"bench{{number:03}}", f"Cluster {{number}}", "pacemaker", options={options!r})
"""


def console(checkout: Path, clusters: int, options: Mapping[str, Any]) -> Server:
    return Server(checkout, clusters, 0, 0, add_clusters=ADD_CLUSTERS.format(count=clusters, options=options))


def measure_console(checkout: Path) -> Figures:
    with pacemaker_nodes(NODES, MACHINES) as nodes, console(checkout, CLUSTERS, nodes.options) as server:
        time.sleep(SETTLE_SECONDS)
        figures = {"memory at first, MB": server.process_status("VmRSS") / 1024}
        before = nodes.counts()
        figures["idle, % of a core"] = server.processor_share(IDLE_SECONDS)
        after = nodes.counts()
        for name in ("sessions", "programs"):
            figures[f"{name} a minute on a node"] = (after[name] - before[name]) * 60 / IDLE_SECONDS / CLUSTERS / NODES
        figures["memory afterwards, MB"] = server.process_status("VmRSS") / 1024
        assert not after["unanswered"], after["unanswered"]
        assert not count(server, FAILING_SOURCES), "The console sees a fault."
        assert count(server, RUNNING_MACHINES) == CLUSTERS * MACHINES
        visitor = Visitor(server)
        loads = [_page_ms(visitor) for _ in range(PAGES + 1)][1:]
    return figures | {"roles page, median ms": median(loads), "roles page, longest ms": max(loads)}


def _page_ms(visitor: Visitor) -> float:
    time.sleep(0.5)
    began = time.monotonic()
    visitor.get("/clusters/bench001/roles/")
    return 1000 * (time.monotonic() - began)


def count(server: Server, query: str) -> int:
    with closing(server.database()) as database:
        return int(database.execute(query).fetchone()[0])
