"""Measures a console that watches quiet Pacemaker clusters over SSH.

It has 20 clusters of 4 nodes and 100 machines, whose nodes return prepared output. The figures are its processor use,
its memory at the beginning and the end, and the response time of the page "Roles".

Or consoles watch the running lab, which needs the machine vm1 on node1. After a quiet minute,
something happens there, and each figure is the time until a console has stored it. Both versions watch the same events.
"""

import time
from collections.abc import Mapping
from contextlib import ExitStack, closing
from pathlib import Path
from statistics import median
from typing import Any

from benchmarks.support.pacemaker_nodes import pacemaker_nodes
from benchmarks.support.report import Figures
from benchmarks.support.server import Server, Visitor
from tests.lab.lab_cluster import LAB_SCRIPT, Lab

CLUSTERS = 20
NODES = 4
MACHINES = 100
IDLE_SECONDS = 90
SETTLE_SECONDS = 90
QUIET_SECONDS = 60
PAGES = 40
ADD_CLUSTERS = """
from clusters.operations import services
for number in range(1, {count} + 1):
    services.add_cluster(f"bench{{number:03}}", f"Cluster {{number}}", "pacemaker", options={options!r})
"""
VM1 = "SELECT count(*) FROM clusters_role WHERE key = 'vm1' AND "
ON_NODE1 = "exec", "node1"
ON_NODE2 = "exec", "node2"
SETTLE = *ON_NODE2, "crm_resource", "--wait", "-T", "60"  # on a node that never fails
EVENTS = (  # its name, the command for the lab, the query that finds it, and the command that undoes it
    ("migration by crm_resource", (*ON_NODE1, "crm_resource", "--move", "-r", "vm1", "-N", "node2"),
     f"{VM1} (status != 'running' OR owner != '1')", (*ON_NODE1, "crm_resource", "--move", "-r", "vm1", "-N", "node1")),
    ("crashed guest", (*ON_NODE1, "pkill", "-KILL", "qemu-system"),
     f"{VM1} status != 'running'", (*ON_NODE1, "crm_resource", "--cleanup", "-r", "vm1")),
    ("hanging libvirt", ("exec", "node3", "pkill", "-STOP", "-x", "libvirtd"),
     "SELECT count(*) FROM clusters_source WHERE failing_since IS NOT NULL",
     ("exec", "node3", "pkill", "-CONT", "-x", "libvirtd")),
    ("power cut", ("power-off", "node1"),
     "SELECT count(*) FROM clusters_node WHERE state != 'up'", ("power-on", "node1")),
)  # fmt: skip


def console(checkout: Path, count: int, options: Mapping[str, Any]) -> Server:
    return Server(checkout, count, 0, 0, add_clusters=ADD_CLUSTERS.format(count=count, options=options))


def measure_console(checkout: Path) -> Figures:
    with pacemaker_nodes(NODES, MACHINES) as nodes, console(checkout, CLUSTERS, nodes) as server:
        time.sleep(SETTLE_SECONDS)
        figures = {"memory at first, MB": server.process_status("VmRSS") / 1024}
        figures["idle, % of a core"] = server.processor_share(IDLE_SECONDS)
        figures["memory afterwards, MB"] = server.process_status("VmRSS") / 1024
        figures["failing sources"] = _count(server, "SELECT count(failing_since) FROM clusters_source")
        visitor = Visitor(server)
        loads = [_page_ms(visitor) for _ in range(PAGES + 1)][1:]
    return figures | {"roles page, median ms": median(loads), "roles page, longest ms": max(loads)}


def _page_ms(visitor: Visitor) -> float:
    time.sleep(0.5)
    began = time.monotonic()
    visitor.get("/clusters/bench001/roles/")
    return 1000 * (time.monotonic() - began)


def _count(server: Server, query: str) -> int:
    with closing(server.database()) as database:
        return int(database.execute(query).fetchone()[0])


def measure_lab(checkouts: Mapping[str, Path]) -> dict[str, dict[str, float]]:
    lab = Lab(str(LAB_SCRIPT))
    figures: dict[str, dict[str, float]] = {label: {} for label in checkouts}
    with ExitStack() as stack:
        options = {**lab.options(), "acts": False}
        servers = {label: stack.enter_context(console(folder, 1, options)) for label, folder in checkouts.items()}
        for name, cause, query, repair in EVENTS:
            time.sleep(QUIET_SECONDS)
            assert not any(_count(server, query) for server in servers.values()), f"{name} is shown already"
            began = time.monotonic()
            lab.run(*cause)
            for label, at in _times_of(query, servers).items():
                figures[label][f"{name}, s"] = at - began
            lab.run(*SETTLE)
            lab.run(*repair)
            lab.run(*SETTLE)
    lab.run(*ON_NODE2, "crm_resource", "--clear", "-r", "vm1")
    return figures


def _times_of(query: str, servers: Mapping[str, Server]) -> dict[str, float]:
    """Return when each console has a row for the query."""
    found: dict[str, float] = {}

    def have_all() -> bool:
        for label, server in servers.items():
            if label not in found and _count(server, query):
                found[label] = time.monotonic()
        return len(found) == len(servers)

    next(iter(servers.values())).wait_until(have_all, pause_seconds=0.05)
    return found
