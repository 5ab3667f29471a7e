"""Turns the records of a log into cluster events. No step reads the message, which Windows translates."""

from datetime import datetime

from clustermgr.backends.windows.history.cursor import NodeLog
from clustermgr.backends.windows.history.directory import MACHINE, Directory
from clustermgr.backends.windows.history.layouts import EARLIER_LAYOUTS, LAYOUTS, SUBJECTS_BY_NAME, Layout
from clustermgr.backends.windows.history.records import CLUSTER_LOGS, LOGS, EventRecord
from clusters.domain.items import Node, Resource, Role, Witness
from clusters.domain.keys import Key
from clusters.domain.log import LogEntry
from clusters.domain.state import State

MAX_TEXT = 4000
FIRST_MACHINE_EVENT = 12000  # lower IDs mean something else in the logs of Hyper-V


def to_entry(record: EventRecord, log: NodeLog, at: datetime, state: State, directory: Directory) -> LogEntry:
    """Return the event. Where the console describes it, the message of Windows is its parameter `text`."""
    node = directory.find(Node.kind, log[0])
    layout = _layout(record, log[1])
    params = {}
    if layout:
        params = _params(record, layout, state[node].name if node else log[0])
    is_ours = layout is not None and layout.is_ours and all(params.get(name) for name in layout.params if name != "_")
    text = (record.message or ", ".join(filter(None, record.values)))[:MAX_TEXT]
    if is_ours and record.message:
        params["text"] = text
    return LogEntry(
        at=at,
        level=record.level,
        code=record.code,
        subject=_subject(record, log[1], layout, params, state, directory),
        params=tuple(sorted(params.items())),
        node=node.id if node else "",
        # With the time, because the numbers begin again when somebody clears the log.
        native_id=f"{log[0]}:{LOGS.index(log[1])}:{record.number}:{record.time:%Y%m%dT%H%M%S.%f}",
        text="" if is_ours else text or str(record.code),
    )


def _layout(record: EventRecord, log: str) -> Layout | None:
    layout = LAYOUTS.get(record.code)
    if layout is None or (log in CLUSTER_LOGS) is not (record.code < FIRST_MACHINE_EVENT):
        return None
    return layout if len(record.values) >= len(layout.params) else EARLIER_LAYOUTS.get(record.code, layout)


def _params(record: EventRecord, layout: Layout, node: str) -> dict[str, str]:
    params = {name: value[:MAX_TEXT] for name, value in zip(layout.params, record.values, strict=False) if name != "_"}
    if "blackout_ms" in params:
        params["blackout_ms"] = _milliseconds(params["blackout_ms"])
    if layout.subject == Node.kind and Node.kind not in layout.params:
        params[Node.kind] = node
    return {name: value for name, value in params.items() if value}


def _milliseconds(seconds: str) -> str:
    try:
        return str(round(float(seconds.replace(",", ".")) * 1000))
    except OverflowError, ValueError:
        return ""


def _subject(
    record: EventRecord, log: str, layout: Layout | None, params: dict[str, str], state: State, directory: Directory
) -> Key | None:
    if layout and layout.subject == Witness.kind:
        return Key(Witness.kind, "witness")
    if layout and layout.subject != MACHINE:
        return directory.find(layout.subject, params.get(layout.subject, ""))
    data = dict(zip(record.names, record.values, strict=False))
    named = [(kind, data[name]) for name, kind in SUBJECTS_BY_NAME if name in data]
    if log not in CLUSTER_LOGS:
        # Hyper-V often calls its data Parameter0, Parameter1, and so on.
        named += [(kind, value) for kind in (MACHINE, Resource.kind) for value in record.values]
    key = next(filter(None, (directory.find(kind, name) for kind, name in named)), None)
    resource = state.get(key) if key and log not in CLUSTER_LOGS else None
    return Key(Role.kind, resource.role) if isinstance(resource, Resource) else key
