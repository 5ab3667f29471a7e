"""Which reads of a Windows cluster fail, and what is outdated because of that."""

from collections.abc import Collection, Iterator
from datetime import datetime

from clustermgr.backends.windows.reads import Part, Read
from clustermgr.backends.windows.remoting.causes import shortened
from clustermgr.backends.windows.tables import Tables, incomplete_tables
from clusters.contract.backend import Source
from clusters.domain.messages import NOTHING, Message, say, to_parameter

SOURCES = {Part.STORAGE: "storage", Part.MACHINES: "machines", Part.ROLES: "roles", Part.CLUSTER: "settings"}
OF_NODES = (Part.HOST, Part.LOCAL_MACHINES, Part.LOG)
"""Other reads of a node fail in normal operation, for example when a machine has just moved away."""


class SourceStatus:
    """The sources beside the main one: parts of the cluster that are read separately, and what each node knows."""

    def __init__(self) -> None:
        self._seen_at: dict[str, datetime | None] = {}
        self._errors: dict[str, dict[tuple[Part, str], Message]] = {}

    def record_reply(self, read: Read, tables: Tables, node: str) -> bool:
        """Note a reply of this node, and return whether an error has begun or ended."""
        # A machine can leave its node during the read.
        problems = {} if read.node else incomplete_tables(tables)
        reason = shortened(next(iter(problems.values()), ""))
        return self.record(read, say("windows-read-incomplete", node=node, reason=reason) if problems else NOTHING)

    def record(self, read: Read, error: Message) -> bool:
        """Note the end of a read, and return whether an error has begun or ended."""
        name = _node_source(read.node) if read.node and read.part in OF_NODES else SOURCES.get(read.part)
        if name is None:
            return False
        errors = self._errors.setdefault(name, {})
        before = errors.get((read.part, read.log), NOTHING)
        errors[read.part, read.log] = error
        return before != error

    def keep_nodes(self, nodes: Collection[str]) -> None:
        """Forget all other nodes. The state itself shows that they are down."""
        for name in self._errors.keys() - {*SOURCES.values(), *map(_node_source, nodes)}:
            del self._errors[name]
            self._seen_at.pop(name, None)

    def sources(self, seen_at: datetime | None) -> Iterator[Source]:
        """Return the parts, and the nodes that fail. Pages show the age of the oldest source that has no error, so a
        part that is read as planned has the time of the whole cluster, `seen_at`."""
        for name, errors in sorted(self._errors.items()):
            if error := next(filter(None, errors.values()), NOTHING):
                yield Source(name, self._seen_at.get(name), _with_consequence(name, error))
                continue
            self._seen_at[name] = seen_at
            if name in SOURCES.values():
                yield Source(name, seen_at)


def _node_source(node: str) -> str:
    return f"node {node}"


def _with_consequence(source: str, error: Message) -> Message:
    why = to_parameter([error])
    match source.partition(" "):
        case "node", _, node:
            return say("windows-node-outdated", node=node, why=why)
        case "storage", _, _:
            return say("windows-storage-outdated", why=why)
        case "machines", _, _:
            return say("windows-machines-outdated", why=why)
    return say("windows-settings-outdated", why=why)
