"""Transcripts: what changed at which moment. They contain states instead of sentences, so that rewording breaks
none."""

from dataclasses import is_dataclass

from clustermgr.backends.simulator.engine.engine import Engine
from clusters.domain.items import ClusterInfo, Disk, Item, Network, Node, Resource, Role, VolumeAccess, Witness
from clusters.domain.keys import Key
from clusters.domain.log import Cause, Transition
from clusters.domain.messages import Message
from clusters.domain.pools.items import PoolVirtualDisk, StoragePool
from clusters.domain.state import State
from clusters.domain.states import DrainState, ResourceState
from clusters.domain.values.replication import Replication


class Transcript:
    """Reports what has changed in an engine since the last call of `changes`."""

    def __init__(self, engine: Engine) -> None:
        self.engine = engine
        self.before: State = engine.state()
        self.cursor = engine.journal.count
        engine.facts.dirty.clear()

    def changes(self) -> list[str]:
        """Return one line for each changed object, with the cause."""
        transitions, _ = self.engine.journal.since(self.cursor)
        causes = {transition.key: transition for transition in transitions}
        now = self.engine.state()
        # The cluster first, then its parts, so that a cause is read before its effects.
        keys = sorted(self.engine.facts.dirty, key=lambda key: (RANKS.get(key.kind, len(RANKS)), key))
        lines = [line for key in keys if (line := self._line(key, now, causes.get(key)))]
        self.before, self.cursor = now, self.engine.journal.count
        self.engine.facts.dirty.clear()
        return lines

    def _line(self, key: Key, now: State, transition: Transition | None) -> str:
        before = describe(self.before.get(key))
        after = describe(now.get(key))
        # A resource changes with its role, which has its own line; only failures are of interest.
        if before == after or (key.kind == "resource" and ResourceState.FAILED not in (before, after)):
            return ""
        cause = transition.cause if transition else Cause.UNKNOWN
        # Routine changes by the cluster itself are shown without a cause, so that others are noticed.
        why = "" if cause in (Cause.UNKNOWN, Cause.CLUSTER) else f"  ({cause})"
        return f"{self.engine.now / 1000:8.1f}  {key!s:<16} {before} -> {after}{why}".rstrip()


ORDER = ("cluster", "node", "witness", "network", "pool", "virtual-disk", "disk", "access", "role")
RANKS = {kind: rank for rank, kind in enumerate(ORDER)}


def describe(item: Item | None) -> str:
    """Return the text of an object in a transcript; "" if it is never shown."""
    if isinstance(item, Role):
        return f"{item.status} on {item.owner}"
    if isinstance(item, Node):
        return f"{item.state}" if item.drain is DrainState.NONE else f"{item.state}, {item.drain}"
    if isinstance(item, ClusterInfo):
        return f"{'quorum' if item.has_quorum else 'no quorum'} {item.votes_present}/{item.votes}"
    if isinstance(item, Disk):
        return f"{item.state} on {item.owner or 'none'}"
    if isinstance(item, Witness):
        return f"{item.state}, vote {item.vote}"
    if isinstance(item, StoragePool | PoolVirtualDisk):
        return text(item.status)
    if isinstance(item, Resource | Network | VolumeAccess):
        return str(item.state)
    if item is not None and item.kind == "guest-service":
        return f"{text(getattr(item, 'state', ''))} on {text(getattr(item, 'owner', ''))}"
    return ""


def text(value: object) -> str:
    """Return a field's value as scenarios write it."""
    if value is None:
        return "none"
    if isinstance(value, bool):
        return "yes" if value else "no"
    if isinstance(value, Message):
        return value.code or "none"
    if isinstance(value, tuple):
        return ",".join("=".join(part) if isinstance(part, tuple) else text(part) for part in value) or "none"
    if isinstance(value, Replication):
        return value.state
    if is_dataclass(value):  # a part of an object, such as a disk of a virtual machine
        return str(getattr(value, "name", getattr(value, "id", "")))
    return str(value) or "none"


def message_text(message: Message) -> str:
    """Return a message as code and parameters."""
    return " ".join([message.code, *(f"{name}={value}" for name, value in message.params)])


KINDS = (
    "node",
    "role",
    "vm",
    "disk",
    "witness",
    "network",
    "cluster",
    "guest-service",
    "resource",
    "interface",
    "access",
    "fault",
    "unclustered-vm",
    "file",
    "unclustered-disk",
    "pool",
    "virtual-disk",
    "physical-disk",
    "storage-job",
)


def find(state: State, name: str, field: str) -> Item | None:
    """Return the object that "kind/id" or an id names: the first kind that has such an object with that field."""
    kind, slash, identity = name.partition("/")
    if slash and kind in KINDS:
        return state.get(Key(kind, identity))
    if name in ("cluster", "witness"):
        return state.get(Key(name, "self" if name == "cluster" else "witness"))
    # The role has a sentence in this field, the virtual machine the settings that scenarios compare.
    kinds = ("vm", *KINDS) if field == "drift" else KINDS
    # The id of a file is its path.
    files = (item for item in state.kinds.get("file", {}).values() if item.name == name)
    items = (*(state.get(Key(kind, name)) for kind in kinds), *files)
    return next((item for item in items if item is not None and hasattr(item, field)), None)
