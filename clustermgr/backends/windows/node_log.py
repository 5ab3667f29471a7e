"""Reads what the System log of a node says about its boots, shutdowns and Cluster service.

The read has a session of its own, so that no other waits for it. No step reads a message, which Windows translates.
"""

import math
import re
from collections.abc import Iterator
from dataclasses import replace
from datetime import datetime, timedelta

from clustermgr.backends.windows import clock
from clustermgr.backends.windows.history.records import SYSTEM, EventRecord, parse_records, parse_time
from clustermgr.backends.windows.options import Address
from clustermgr.backends.windows.remoting.account import Account
from clustermgr.backends.windows.remoting.causes import unreadable_reply
from clustermgr.backends.windows.remoting.errors import CallRefused, Unexpected
from clustermgr.backends.windows.remoting.session import Session, short_session
from clustermgr.backends.windows.tables import Row, Tables, parse_tables
from clusters.domain.incidents.node_logs import LONGEST_SHUTDOWN, NOT_IN_ENDPOINT, NodeEvent, NodeEventKind, NodeLog
from clusters.domain.log import Level
from clusters.domain.messages import NOTHING
from clusters.domain.values.legible import legible

FUNCTION = "Get-WsfcShutdown"
LIMIT_SECONDS = 20
MAX_HOURS = 100_000  # the limit of the function
MAX_RECORDS = 5000  # that of Get-WsfcLog
MAX_NAME = 255
KINDS = {
    12: NodeEventKind.BOOT,
    13: NodeEventKind.SHUTDOWN,
    41: NodeEventKind.UNEXPECTED_BOOT,
    1074: NodeEventKind.SHUTDOWN_REQUEST,
    7024: NodeEventKind.SERVICE_FAILURE,
    7031: NodeEventKind.SERVICE_FAILURE,
    7034: NodeEventKind.SERVICE_FAILURE,
}
CLUSTER_KINDS = {
    1000: NodeEventKind.SERVICE_FAILURE,  # a fatal error
    1006: NodeEventKind.NETWORK_HALT,  # incomplete connectivity with other nodes
    1073: NodeEventKind.SERVICE_FAILURE,  # a halt that prevents an inconsistency
    1135: NodeEventKind.PEER_LOSS,
    1177: NodeEventKind.QUORUM_LOSS,
    1553: NodeEventKind.NETWORK_HALT,  # no network connectivity
    1554: NodeEventKind.NETWORK_HALT,  # all network connectivity is lost
    1556: NodeEventKind.SERVICE_FAILURE,  # an unexpected problem
    4873: NodeEventKind.SERVICE_FAILURE,  # the cluster's virtual adapter has stopped
    5377: NodeEventKind.SERVICE_FAILURE,  # an internal operation took too long
    5396: NodeEventKind.SERVICE_FAILURE,  # other nodes have a forced quorum
}
"""From Microsoft's list "Failover Clustering system log events". Events 1146 and 1230 end only a host process of
resources, 1574 concerns a service that is already ending, and 4870 leaves the recovery open."""
ALSO_REFUSED_RESTORE = 1554  # as an error; the loss of the network is critical
KEPT_IF_EARLIER = (NodeEventKind.BOOT, NodeEventKind.SHUTDOWN_REQUEST)


async def read_node_log(address: Address, account: Account, since: datetime, lead: timedelta) -> NodeLog:
    """Return the log in the console's time. The node's clock is ahead of that by `lead`. Raises RemotingError."""
    async with short_session(address, account) as session:
        try:
            events = await _cluster_events(session, _hours_since(since))
            shutdowns = await _shutdowns(session, _hours_since(since - LONGEST_SHUTDOWN))
        except (KeyError, OverflowError, TypeError, ValueError) as error:
            raise Unexpected(unreadable_reply(address.name, error)) from error
    converted = [replace(event, at=event.at - lead) for event in (*events, *(shutdowns or ()))]
    kept = [event for event in converted if event.at >= since or event.kind in KEPT_IF_EARLIER]
    return NodeLog(
        tuple(sorted(kept, key=lambda event: event.at)), gap=NOT_IN_ENDPOINT if shutdowns is None else NOTHING
    )


def _hours_since(since: datetime) -> int:
    return min(max(math.ceil((clock.now() - since) / timedelta(hours=1)), 1), MAX_HOURS)


async def _cluster_events(session: Session, hours: int) -> list[NodeEvent]:
    """Every endpoint shows these."""
    step = "Get-WsfcLog", {"Log": SYSTEM, "Hours": hours, "Max": MAX_RECORDS}
    records = parse_records(parse_tables(await session.call(step, limit_s=LIMIT_SECONDS), "log"))
    return [_cluster_event(record) for record in records if _is_evidence(record)]


def _is_evidence(record: EventRecord) -> bool:
    if record.code == ALSO_REFUSED_RESTORE:
        return record.level is Level.CRITICAL
    return record.code in CLUSTER_KINDS


def _cluster_event(record: EventRecord) -> NodeEvent:
    kind = CLUSTER_KINDS[record.code]
    name = record.values[0].partition(".")[0] if kind is NodeEventKind.PEER_LOSS and record.values else ""
    return NodeEvent(record.time, kind, record.code, _text(name))


async def _shutdowns(session: Session, hours: int) -> list[NodeEvent] | None:
    """Return None if the endpoint was written without the function."""
    try:
        output = await session.call((FUNCTION, {"Hours": hours}), limit_s=LIMIT_SECONDS)
    except CallRefused as error:
        if error.error_id == "CommandNotFoundException" and FUNCTION in error.targets:
            return None
        raise
    return parse_shutdowns(parse_tables(output))


def parse_shutdowns(tables: Tables) -> list[NodeEvent]:
    """Return the events of a reply of `FUNCTION`. Raises KeyError, OverflowError, TypeError or ValueError."""
    return [event for row in tables["shutdowns"].rows() for event in _events(row)]


def _events(row: Row) -> Iterator[NodeEvent]:
    if row["LastBefore"]:
        yield NodeEvent(parse_time(row["LastBefore"]), NodeEventKind.LAST_ENTRY)
    code = int(row["Id"])
    # Without the stop code, event 41 would read as one that has none.
    stop_code = int(row["StopCode"]) if KINDS[code] is NodeEventKind.UNEXPECTED_BOOT else 0
    yield NodeEvent(parse_time(row["Time"]), KINDS[code], code, _program(row), _text(row["Account"]), stop_code)


def _program(row: Row) -> str:
    r"""Windows writes "C:\Windows\system32\shutdown.exe (HOST)", or only "Explorer.EXE"."""
    path = re.sub(r" \([^()\\]*\)$", "", str(row["Program"] or "").strip())
    return _text(path.rpartition("\\")[2])


def _text(value: object) -> str:
    return legible(str(value or "").strip())[:MAX_NAME]
