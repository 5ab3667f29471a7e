"""Whether a change of the state can change the margin, so that it is only calculated again then.

Every kind and field counts unless it is listed here. A field that is forgotten costs time, but gives no wrong answer.
"""

from dataclasses import fields
from functools import cache

from clusters.domain.items import ActiveFault, ClusterInfo, Disk, Limits, Node, Resource, Role, Witness
from clusters.domain.observing.changes import ItemChange, between
from clusters.domain.pools.items import PoolVirtualDisk, StorageJob, StoragePool
from clusters.domain.protections import Protection
from clusters.domain.state import State
from clusters.domain.values.registries import Registry, SetRegistry

IGNORED_KINDS = SetRegistry({ActiveFault.kind, Limits.kind, Protection.kind})
IGNORED_FIELDS = Registry({
    ClusterInfo.kind: "speed alive updating current_host",
    Node.kind: "drain_done drain_total until",
    Disk.kind: "used_mb owner information backup",
    StoragePool.kind: "owner allocated_mb faults",
    PoolVirtualDisk.kind: "footprint_mb",
    StorageJob.kind: "bytes_done bytes_total",
    Witness.kind: "checked_at",
    Role.kind: "status severity progress information failovers failing home ip_addresses replication_health backup",
    Resource.kind: "state restarts information failing",
})  # fmt: skip


def may_change_margin(before: State, after: State) -> bool:
    kinds = (before.kinds.keys() | after.kinds.keys()) - IGNORED_KINDS
    return any(_matters(change) for kind in kinds for change in between(before.kinds.get(kind, {}), after, kind))


def _matters(change: ItemChange) -> bool:
    if change.before is None or change.after is None:
        return True
    names = _counted_fields(type(change.after), change.key.kind)
    return any(getattr(change.before, name) != getattr(change.after, name) for name in names)


@cache
def _counted_fields(cls: type, kind: str) -> tuple[str, ...]:
    ignored = IGNORED_FIELDS.get(kind, "").split()
    return tuple(field.name for field in fields(cls) if field.name not in ignored)
