"""How each node reaches a shared volume."""

from clustermgr.backends.windows.reads import Part, Read
from clustermgr.backends.windows.state.facts import Facts
from clustermgr.backends.windows.state.records import Record
from clusters.domain.items import Disk, Node, VolumeAccess
from clusters.domain.placement.role_needs import NO_PATH
from clusters.domain.states import BECAUSE_OF_REFS, REDIRECTED_BY_DESIGN, AccessState, DiskState, NodeState
from clusters.domain.values.item_copies import updated
from clusters.domain.values.node_states import IN_SERVICE

STATES = {
    0: AccessState.UNAVAILABLE, 1: AccessState.PAUSED, 2: AccessState.DIRECT, 3: AccessState.FILE_SYSTEM_REDIRECTED,
    4: AccessState.BLOCK_REDIRECTED,
}  # fmt: skip
REASONS = {
    "FileSystemRedirectedIOReason": {
        1: "UserRequest", 2: "IncompatibleFileSystemFilter", 4: "IncompatibleVolumeFilter", 8: "FileSystemTiering",
        16: "BitLockerInitializing",
    },
    "BlockRedirectedIOReason": {1: "NoDiskConnectivity", 2: "StorageSpaceNotAttached", 4: "VolumeReplicationEnabled"},
}  # fmt: skip
REFS = 32
PAUSE_SECONDS = 2.0
"""A paused volume is read again after so long, because the end of a pause may come without a notification."""


def accesses_of(facts: Facts, disk: Disk, name: str) -> list[VolumeAccess]:
    """Return the access of each node. A node without a row keeps what was seen; if nothing was, it is left out."""
    rows = {facts.node_id(row.text("Node")): row for row in facts.rows_with("access", "Name", name)}
    accesses = []
    for node in facts.draft.all(Node):
        identity = f"{disk.id}@{node.id}"
        old = facts.draft.find(VolumeAccess, identity)
        if found := _certain(disk, node) or (_reported(rows[node.id]) if node.id in rows else None):
            accesses.append(VolumeAccess(identity, disk.name, disk.id, node.id, *found))
            if found[0] is AccessState.PAUSED:
                facts.plans.add(Read(Part.STORAGE), PAUSE_SECONDS)
        elif node.state not in IN_SERVICE and ("access" in facts.tables or old is None):
            accesses.append(VolumeAccess(identity, disk.name, disk.id, node.id, AccessState.UNAVAILABLE, "NodeDown"))
        elif old is not None:
            accesses.append(updated(old, name=disk.name))
    return accesses


def _certain(disk: Disk, node: Node) -> tuple[AccessState, str] | None:
    """Return the access that follows from the states of node and disk, which are read more often."""
    if node.state not in IN_SERVICE and node.state is not NodeState.ISOLATED:
        return AccessState.UNAVAILABLE, "NodeDown"
    if disk.state is DiskState.MAINTENANCE:
        return AccessState.MAINTENANCE, "Maintenance"
    return (AccessState.UNAVAILABLE, "Offline") if disk.state is DiskState.OFFLINE else None


def _reported(row: Record) -> tuple[AccessState, str] | None:
    state = STATES.get(row.code("StateInfo"))
    columns = reversed(REASONS) if state is AccessState.BLOCK_REDIRECTED else REASONS
    reasons = [name for column in columns for flag, name in REASONS[column].items() if row.flags(column) & flag]
    # A redirection by design must not hide another reason, and no reason may hide a lost disk.
    reasons.sort(key=lambda name: name in REDIRECTED_BY_DESIGN)
    reason = NO_PATH if NO_PATH in reasons else next(iter(reasons), "")
    # Windows always redirects ReFS, which Storage Spaces Direct uses: that is no fault.
    if state is AccessState.FILE_SYSTEM_REDIRECTED and not reason and row.flags("FileSystemRedirectedIOReason") & REFS:
        return state, BECAUSE_OF_REFS
    return None if state is None else (state, reason)
