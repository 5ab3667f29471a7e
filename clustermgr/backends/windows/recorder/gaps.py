"""Finds the facts that a recording lacks. A simulated cluster would put hopeful defaults in their place."""

from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence

from clustermgr.backends.windows.reads import Part, Reply
from clustermgr.backends.windows.state.records import host_name
from clustermgr.backends.windows.tables import incomplete_tables
from clusters.domain.bookings import INACTIVE
from clusters.domain.items import Disk, Role
from clusters.domain.messages import Message, say
from clusters.domain.pools.items import StoragePool
from clusters.domain.state import State
from clusters.domain.text.name_lists import listed
from clusters.domain.unread import has_unread_owners
from clusters.domain.values.node_states import IN_SERVICE
from clusters.domain.verdicts.storage import Storage
from vms.domain.items import VirtualMachine

OF_CLUSTER = {
    say("recording-lacks-quorum"): {"quorum"},
    say("recording-lacks-networks"): {"networks", "interfaces", "migration"},
    say("recording-lacks-rules"): {"sites", "sets", "rules"},
    say("recording-lacks-dependencies"): {"preferred", "dependencies"},
}
OF_STORAGE = frozenset({"disks", "volumes", "access"})
OF_HOST = frozenset({"host", "computer", "switches", "hardware", "drives", "adapters", "machines"})
NEVER_EMPTY = frozenset({"quorum", "networks", "interfaces", "dependencies", "host", "disks"})


def gaps_in(state: State, replies: Sequence[Reply]) -> Iterator[Message]:
    """Yield what is missing, and could change what the cluster survives."""
    complete = _complete_tables(replies)
    yield from (gap for gap, tables in OF_CLUSTER.items() if tables - complete[""])
    lacks_disks = state.all(Disk) and (OF_STORAGE - complete[""] or any(Storage(state).unread.values()))
    if lacks_disks or any(pool.unread or pool.drives_unread for pool in state.all(StoragePool)):
        yield say("recording-lacks-storage")
    if state.all(VirtualMachine):
        yield from _of_machines(state, complete)


def _of_machines(state: State, complete: Mapping[str, set[str]]) -> Iterator[Message]:
    serving = (node for node in state.nodes() if node.state in IN_SERVICE)
    if nodes := [node for node in serving if OF_HOST - complete[host_name(node.name)]]:
        yield say("recording-lacks-nodes", names=listed(nodes))
    running = [role for role in state.all(Role) if role.state not in INACTIVE]
    if unread := [role for role in running if _is_unread(role, state.find(VirtualMachine, role.id))]:
        yield say("recording-lacks-machines", names=listed(unread))
    if unread := [role for role in state.all(Role) if has_unread_owners(state, role.id)]:
        yield say("recording-lacks-owners", names=listed(unread))


def _is_unread(role: Role, machine: VirtualMachine | None) -> bool:
    return machine is not None and (None in (role.memory_mb, machine.tpm_certificates) or not machine.is_hardware_known)


def _complete_tables(replies: Sequence[Reply]) -> Mapping[str, set[str]]:
    """Return the tables that were read without an error, by node. "" has those of the whole cluster."""
    complete = defaultdict[str, set[str]](set)
    for reply in replies:
        if reply.read.part in (Part.CLUSTER, Part.ROLES, Part.STORAGE, Part.HOST):
            plausible = {name for name, table in reply.tables.items() if table.values or name not in NEVER_EMPTY}
            complete[host_name(reply.read.node)] |= plausible.difference(incomplete_tables(reply.tables))
    return complete
