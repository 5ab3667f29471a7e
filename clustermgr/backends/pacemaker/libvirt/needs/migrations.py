"""What makes a live migration fail although the nodes can connect: equal host UUIDs, and a short timeout. Pure."""

from collections.abc import Iterator, Mapping
from math import ceil

from clustermgr.backends.pacemaker.libvirt.needs.present_runs import ObservedMachine
from clustermgr.backends.pacemaker.parsing.cib import Cib, Definition
from clustermgr.backends.pacemaker.parsing.default_timeouts import possible_seconds
from clustermgr.backends.pacemaker.parsing.document import parse_bool
from vms.domain.hardware import NeedKind, Shortfall, UnmetNeed

MIB_PER_SECOND = 10e9 / 8 / 1024**2  # 10 Gbit/s


def twin_hosts(machine: ObservedMachine, nodes: Mapping[str, str], uuids: Mapping[str, str]) -> Iterator[UnmetNeed]:
    """Yield the nodes that have the UUID of the machine's node. `nodes` has the names by id."""
    own = uuids.get(machine.owner)
    same = [node for node, uuid in uuids.items() if own and uuid == own]
    if own and (others := tuple(node for node in same if node != machine.owner)):
        names = ", ".join(sorted(nodes[node] for node in same))
        yield UnmetNeed(own, NeedKind.HOST_UUID, Shortfall.MISSING, others, names, is_live_only=True)


def short_timeout(machine: ObservedMachine, nodes: Mapping[str, str], cib: Cib) -> Iterator[UnmetNeed]:
    """Yield that a fast network could not copy the memory before the migration times out."""
    if machine.domain is None or not is_migratable(machine.resource, cib):
        return
    allowed = possible_timeouts_s(machine.resource, cib)
    if (needed := copy_seconds(machine.domain.memory_mb)) > min(allowed):
        others = tuple(node for node in nodes if node != machine.owner)
        name, detail = machine.domain.name, f"{min(allowed)}/{needed}"
        shortfall = Shortfall.MISSING if len(allowed) == 1 else Shortfall.UNREAD
        yield UnmetNeed(name, NeedKind.MIGRATION_TIME, shortfall, others, detail, is_live_only=True)


def is_migratable(resource: Definition, cib: Cib) -> bool:
    return parse_bool(cib.meta(resource.id, "allow-migrate")) is True


def possible_timeouts_s(resource: Definition, cib: Cib) -> set[int]:
    """Return the time that Pacemaker allows for a live migration, or each one that a rule may choose."""
    if resource.migration_timeout_s:
        return {resource.migration_timeout_s}
    return possible_seconds(cib.default_timeouts, resource.agent, "migrate_to")


def copy_seconds(memory_mb: int) -> int:
    return ceil(memory_mb / MIB_PER_SECOND)
