"""What `Get-WsfcShutdown` returns, from the System log that the simulator keeps for each node."""

from collections.abc import Iterator
from datetime import timedelta
from typing import TYPE_CHECKING

from clustermgr.backends.simulator.engine.records import Service
from clustermgr.backends.simulator.nodes import membership, power, system_log
from clusters.domain.incidents.node_logs import NodeEvent, NodeEventKind
from tests.winlab.tables.columns import ROW, Row, time_text

if TYPE_CHECKING:
    from tests.winlab.node import LabNode

OF_THE_CLUSTER = (NodeEventKind.PEER_LOSS, NodeEventKind.QUORUM_LOSS)


def shutdown_rows(node: LabNode, hours: int) -> Iterator[Row]:
    engine, offset = node.lab.engine, timedelta(seconds=node.clock_offset_s)
    last = None
    for event in system_log.read(engine, node.id, engine.moment() - timedelta(hours=hours)).events:
        at = time_text(event.at + offset)
        if event.kind not in (*OF_THE_CLUSTER, NodeEventKind.LAST_ENTRY):
            yield ROW["shutdowns"](
                Time=at,
                Id=event.event_id,
                Program=f"C:\\Windows\\system32\\{event.name} ({node.name.upper()})" if event.name else None,
                Account=event.account or None,
                StopCode=str(event.stop_code) if event.kind is NodeEventKind.UNEXPECTED_BOOT else None,
                LastBefore=last if event.kind is NodeEventKind.BOOT else None,
            )
        last = at


def restart(node: LabNode, program: str, account: str) -> None:
    """Restart the node as a person or a program does there, without a drain."""
    with node.lab.present():
        power.shut_down(node.lab.engine, node.id, restart=True, program=program, account=account)
        node.lab.publish()


def crash_service(node: LabNode) -> None:
    """End the Cluster service unexpectedly. It stays stopped until the line `start-node`."""
    with node.lab.present():
        engine = node.lab.engine
        system_log.write(engine, node.id, NodeEvent(engine.moment(), NodeEventKind.SERVICE_FAILURE, 7031))
        membership.leave(engine, node.id, Service.STOPPED)
        node.lab.publish()
