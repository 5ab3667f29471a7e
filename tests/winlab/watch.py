"""`Watch-WsfcCluster`: notifications as they happen, and beats in real time."""

import time
from collections import deque
from collections.abc import Iterator, Mapping
from typing import TYPE_CHECKING, Any

from clustermgr.backends.simulator.engine.records import Service
from tests.winlab import errors
from tests.winlab.reads import obstacles
from tests.winlab.server.output import Pause
from tests.winlab.tables.columns import ROW, Row, texts_of, time_text

if TYPE_CHECKING:
    from tests.winlab.node import LabNode

WITHOUT_PROCESS = (Service.OFF, Service.STOPPED)


def watch(node: "LabNode", parameters: Mapping[str, Any]) -> Iterator[Any]:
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
    try:
        while True:
            if time.monotonic() >= next_beat:
                yield from obstacles(node, "beat")
                _require_service(node, starts)
                next_beat = time.monotonic() + int(parameters.get("HeartbeatSeconds", 10))
                yield from texts_of("beat", [ROW["beat"](time_text(node.now()))])
            yield Pause(next_beat - time.monotonic(), lambda: bool(waiting))
            if waiting:
                yield from texts_of("events", [waiting.popleft() for _ in range(len(waiting))])
    finally:
        del node.subscriptions[key]


def _require_service(node: "LabNode", starts: int) -> None:
    if node.service in WITHOUT_PROCESS:
        raise errors.no_service_process(node.lab.is_german)
    if node.service_starts != starts:
        raise errors.of_module("WsfcServiceRestarted", "The Cluster service was started again.")
