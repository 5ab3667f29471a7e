"""`Watch-WsfcCluster`: notifications as they happen, and beats by the clock of the console."""

from collections import deque
from collections.abc import Iterator, Mapping
from typing import TYPE_CHECKING, Any

from clustermgr.backends.simulator.engine.records import Service
from clustermgr.backends.windows import clock
from tests.winlab import errors
from tests.winlab.reads import obstacles
from tests.winlab.server.output import Pause
from tests.winlab.tables.columns import ROW, Row, texts_of, time_text
from tests.winlab.tables.notifications import GROUP, NODE

if TYPE_CHECKING:
    from tests.winlab.node import LabNode

WITHOUT_PROCESS = (Service.OFF, Service.STOPPED)
States = dict[tuple[int, str], tuple[int, str | None]]


def watch(node: LabNode, parameters: Mapping[str, Any]) -> Iterator[Any]:
    """Like the module, it notices the end of the Cluster service only when a beat is due."""
    waiting, key, next_beat = deque[Row](), object(), 0.0
    yield from obstacles(node, "Watch-WsfcCluster")
    with node.lab.lock:
        starts = node.service_starts
        _require_service(node, starts)
        if not node.is_member:
            raise errors.service_stopped(node.lab.is_german)
        if "cluster" in node.denied:
            raise errors.wmi_denied(node.lab.is_german)
        node.subscriptions[key] = waiting
        known, beats = _states(node), 0
    try:
        while True:
            if clock.monotonic() >= next_beat:
                yield from obstacles(node, "beat")
                _require_service(node, starts)
                next_beat = clock.monotonic() + int(parameters.get("HeartbeatSeconds", 10))
                yield from texts_of("beat", [ROW["beat"](time_text(node.now()))])
                beats += 1
                if beats % 2 and node.is_member and not node.loses_events:
                    before, known = known, _states(node)
                    yield from _differences(before, known)
            yield Pause(next_beat - clock.monotonic(), lambda: bool(waiting))
            if waiting:
                yield from texts_of("events", [waiting.popleft() for _ in range(len(waiting))])
    finally:
        del node.subscriptions[key]


def _states(node: LabNode) -> States:
    with node.lab.lock:
        database = node.lab.database
        nodes: States = {(NODE, row.Name): (row.State, None) for row in database.tables["nodes"] or ()}
        groups = (group.row for group in database.groups.values())
        return nodes | {(GROUP, row.Name): (row.State, row.OwnerNode) for row in groups}


def _differences(before: States, after: States) -> Iterator[str]:
    if changed := [key for key in before | after if before.get(key) != after.get(key)]:
        yield from texts_of("differences", [ROW["differences"](*key, *after.get(key, (None, None))) for key in changed])


def _require_service(node: LabNode, starts: int) -> None:
    if node.service in WITHOUT_PROCESS:
        raise errors.no_service_process(node.lab.is_german)
    if node.service_starts != starts:
        raise errors.of_module("WsfcServiceRestarted", "The Cluster service was started again.")
