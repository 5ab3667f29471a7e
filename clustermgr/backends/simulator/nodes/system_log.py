"""The System log of each node: what Windows writes about boots, shutdowns and the Cluster service.

A node writes only while it runs, and only what it can know. The console draws its own conclusions.
"""

from collections.abc import Iterable
from datetime import datetime

from clustermgr.backends.simulator.engine.engine import Engine
from clusters.domain.incidents.node_logs import NodeEvent, NodeEventKind, NodeLog

MAX_EVENTS = 256  # of one node; then the oldest are overwritten
SHUTDOWN_PROGRAM = "shutdown.exe"


def write(engine: Engine, node: str, event: NodeEvent) -> None:
    if node in engine.world.powered:
        log = engine.world.system_logs.setdefault(node, [])
        log.append(event)
        del log[:-MAX_EVENTS]


def shutting_down(engine: Engine, node: str, program: str = SHUTDOWN_PROGRAM, account: str = "") -> None:
    write(engine, node, NodeEvent(engine.moment(), NodeEventKind.SHUTDOWN_REQUEST, 1074, program, account))
    write(engine, node, NodeEvent(engine.moment(), NodeEventKind.SHUTDOWN, 13))


def halting(engine: Engine, node: str, stop_code: int) -> None:
    """Note that the node stops now. Unless it has shut down, its next boot finds that, with the stop code."""
    if node not in engine.world.powered:
        return
    log = engine.world.system_logs.get(node, [])
    if not log or log[-1].kind is not NodeEventKind.SHUTDOWN:
        engine.world.stop_codes[node] = stop_code
    write(engine, node, NodeEvent(engine.moment(), NodeEventKind.LAST_ENTRY))


def booted(engine: Engine, node: str) -> None:
    write(engine, node, NodeEvent(engine.moment(), NodeEventKind.BOOT, 12))
    if (stop_code := engine.world.stop_codes.pop(node, None)) is not None:
        write(engine, node, NodeEvent(engine.moment(), NodeEventKind.UNEXPECTED_BOOT, 41, stop_code=stop_code))


def add_earlier_boot(engine: Engine, node: str, at: datetime) -> None:
    """Let a node of a new cluster have been running since that time."""
    write(engine, node, NodeEvent(at, NodeEventKind.BOOT, 12))


def lost_quorum(engine: Engine, node: str, members: Iterable[str]) -> None:
    """Let a node log the members that it no longer reaches, and the end of its service."""
    for other in members:
        if not engine.world.connected(node, other):
            name = engine.facts.node(other).name
            write(engine, node, NodeEvent(engine.moment(), NodeEventKind.PEER_LOSS, 1135, name))
    write(engine, node, NodeEvent(engine.moment(), NodeEventKind.QUORUM_LOSS, 1177))


def read(engine: Engine, node: str, since: datetime) -> NodeLog:
    """Return the events since that time, and the last boot before. Unless the log is older than the cluster, the first
    boot was when the cluster was created."""
    log = engine.world.system_logs.get(node, [])
    is_older = bool(log) and log[0].at < engine.origin
    first = [] if is_older or len(log) >= MAX_EVENTS else [NodeEvent(engine.origin, NodeEventKind.BOOT, 12)]
    boots = [event for event in (*first, *log) if event.kind is NodeEventKind.BOOT and event.at < since]
    return NodeLog((*boots[-1:], *(event for event in log if event.at >= since)))
