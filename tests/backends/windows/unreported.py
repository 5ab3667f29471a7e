"""The only differences between a simulated cluster and the same cluster read through the lab.

Each has a reason, and most a condition. It gets the difference and the simulator's state.
"""

from collections.abc import Callable
from typing import NamedTuple

from clustermgr.backends.windows.hyperv.summaries import TOLERANCE
from clusters.domain.items import Disk, Node, Resource, Role, Witness
from clusters.domain.observing import move_steps
from clusters.domain.pools.items import PhysicalDisk
from clusters.domain.pools.states import StorageStatus
from clusters.domain.states import AccessState, DiskState, DiskUse, DrainState, RoleState
from clusters.domain.values.node_states import IN_SERVICE
from tests.backends.windows.lab_comparison import ABSENT, differences
from vms.domain.items import Heartbeat, Power, UnclusteredMachine


class Allowed(NamedTuple):
    reason: str
    applies: Callable = lambda difference, state: True


def is_empty(difference, state):
    return not difference.read or difference.read == ABSENT


def is_added(difference, state):
    return not difference.simulated or difference.simulated == ABSENT


def _named(state, kind, name):
    return next((item for item in state.all(kind) if item.name == name), None)


def _is_off(name, state):
    if role := _named(state, Role, name):
        return role.status in ("off", "saved")
    return _named(state, UnclusteredMachine, name).machine.power is Power.OFF


def _node_is_out(difference, state):
    return _named(state, Node, difference.name.rpartition("@")[2]).state not in IN_SERVICE


def _owner_is_out(difference, state):
    role = _named(state, Role, difference.name)
    return role is None or state.find(Node, role.owner).state not in IN_SERVICE


def _is_target(difference, state):
    return any(role.target == _named(state, Node, difference.name).id for role in state.all(Role))


def _has_only_configuration_online(role):
    return role.state is RoleState.PARTIAL and role.status in ("off", "saved")


def _has_other_memory(difference, state):
    node = _named(state, Node, difference.name)
    idle = (role for role in state.all(Role) if role.owner == node.id and _has_only_configuration_online(role))
    return _is_target(difference, state) or difference.simulated - difference.read == sum(r.memory_mb for r in idle)


def _counts_another_drain(difference, state):
    is_repeated = not difference.simulated and _named(state, Node, difference.name).drain is DrainState.DRAINED
    is_shared = sum(node.drain is not DrainState.NONE for node in state.all(Node)) > 1
    return is_repeated or is_shared or _is_target(difference, state)


def _is_unread_node(difference, state):
    return is_empty(difference, state) and _node_is_out(difference, state)


def _is_unread_machine(difference, state):
    return is_empty(difference, state) and _named(state, UnclusteredMachine, difference.name) is not None


def _has_uncertain_start(difference, state):
    if difference.read is None:
        return _is_unread_machine(difference, state)
    return abs(difference.simulated - difference.read) < TOLERANCE


def _witness_differs_from_its_disk(difference, state):
    witness = state.find(Witness, "witness")
    return bool(witness and witness.disk) and state.find(Disk, witness.disk).state != witness.state


def _has_another_disk_state(difference, state):
    disk = _named(state, Disk, difference.name)
    if disk.state is DiskState.MAINTENANCE:
        return disk.use is not DiskUse.SHARED_VOLUME
    return (
        disk.use is DiskUse.ROLE
        and difference.read is DiskState.OFFLINE
        and state.find(Resource, disk.id).state != "online"
    )


def _has_less_detail(difference, state):
    """The simulator knows why something happened. Windows gives at most a number, or a flag."""
    return difference.read.code in GENERAL_CODES or (not difference.read and difference.simulated.code in WITHOUT_FLAG)


def _is_unreadable_disk(difference, state):
    return _named(state, Disk, difference.name).state in ("offline", "failed")


LOST_DISK = StorageStatus.LOST_COMMUNICATION
GENERAL_CODES = frozenset({
    "resource-failed", "windows-resource-error", "windows-role-lacks-resources", "windows-role-preempted",
    "windows-drain-failed", "windows-drain-error", "windows-node-quarantined", "live-migration-failed",
    "hyperv-migration-reason-in-logs", "hyperv-job-moving-disks",
})  # fmt: skip
WITHOUT_FLAG = frozenset({
    "node-without-heartbeats", "node-isolated-too-long", "migration-limit", "creating", "no-node-can-host",
    "no-possible-owner", "quorum-in-other-partition", "guest-crashed", "application-critical",
    "not-enough-memory-anywhere", "being-backed-up", "cloning", "node-shutting-down",
    *(step.code for step in move_steps.STEPS),
})  # fmt: skip
STEPS = {
    **dict.fromkeys(("moving", "quick-migrating"), ("saving", "stopping", "starting", "restoring")),
    "off": ("starting",),
}
"""For statuses of the simulator, those that Windows may show instead."""
UNASSIGNED = (DiskUse.AVAILABLE, DiskUse.WITNESS)
FROM_LOGS = Allowed("the history adds it, from the logs of the nodes", is_empty)
OF_SIMULATOR = Allowed("only simulated clusters have it", is_empty)
OF_COMMANDS = "only the sender of a command knows it"
WITH_LESS_DETAIL = Allowed("Windows names no cause, or only a general one", _has_less_detail)
WITHOUT_SOURCE = Allowed("no table has it", is_empty)
UNREADABLE_DISK = Allowed("Windows cannot read a disk that is offline or has failed", _is_unreadable_disk)

UNREAD_NODE = Allowed("a new node is read when it has joined", _is_unread_node)
UNREAD_MACHINE = Allowed("details are read only for the pages of roles", _is_unread_machine)
OTHER_DRAIN = Allowed("Windows shows neither arriving roles nor a repeated drain", _counts_another_drain)
DISK_WITNESS = Allowed("in Windows, a disk witness and its disk are one resource", _witness_differs_from_its_disk)

UNREPORTED = {
    "virtual-disk.outdated_on": WITHOUT_SOURCE,
    **dict.fromkeys(("host-offer", "node.cpus", "node.hardware", "node.memory_mb"), UNREAD_NODE),
    **dict.fromkeys(("vm.boot_order", "vm.checkpoints.has_memory", "vm.disks.size_mb"), UNREAD_MACHINE),
    **dict.fromkeys(("vm.disks.used_mb", "vm.secure_boot"), UNREAD_MACHINE),
    **dict.fromkeys(("cluster.survives", "cluster.votes_present", "witness.checked_at", "witness.state"), DISK_WITNESS),
    "access.reason": Allowed(
        "Windows gives reasons only for redirected access",
        lambda found, state: not found.read or _node_is_out(found, state),
    ),
    "access.state": Allowed(
        "a node outside the cluster reports nothing",
        lambda found, state: found.read is AccessState.UNAVAILABLE and _node_is_out(found, state),
    ),
    "cluster.alive": OF_SIMULATOR,
    "cluster.properties.RootMemoryReserved": WITHOUT_SOURCE,
    "cluster.traits": Allowed("one is simulated, the other is not"),
    "disk.capacity_mb": UNREADABLE_DISK,
    "disk.owner": Allowed(
        "Windows keeps all available disks on one node, and the witness with the core resources",
        lambda found, state: not found.simulated or _named(state, Disk, found.name).use in UNASSIGNED,
    ),
    "disk.state": Allowed(
        "only shared volumes report their maintenance mode, and the disk of a role is offline with its resource",
        _has_another_disk_state,
    ),
    "fault": OF_SIMULATOR,
    "file": Allowed("files are listed only if actions are allowed", is_empty),
    "guest-service": Allowed("clusters inside guests are not read", is_empty),
    "host-offer.has_tpm": WITHOUT_SOURCE,
    "network.speed_mbit": WITHOUT_SOURCE,
    "node.drain_done": OTHER_DRAIN,
    "node.drain_total": OTHER_DRAIN,
    "node.host_memory_mb": Allowed("the console rounds it up"),
    "node.processor": Allowed("a simulated node names none by default", is_added),
    "node.information": WITH_LESS_DETAIL,
    "node.memory_used_mb": Allowed(
        "roles on their way to a node are not reported, and the simulator reserves memory for each partial role",
        _has_other_memory,
    ),
    "node.until": FROM_LOGS,
    "physical-disk.node": Allowed(
        "a lost disk is connected to no node, and the one that it had may have been evicted",
        lambda found, state: not found.read and LOST_DISK in _named(state, PhysicalDisk, found.name).status,
    ),
    "pool.information": WITH_LESS_DETAIL,
    "resource.information": WITH_LESS_DETAIL,
    "resource.restarts": FROM_LOGS,
    "resource.type": Allowed(
        "a type that the console cannot create keeps its name in Windows",
        lambda found, state: found.read == "Virtual Machine Replication Broker",
    ),
    "role.drift": WITHOUT_SOURCE,
    "role.failovers": FROM_LOGS,
    "role.home": FROM_LOGS,
    "role.information": WITH_LESS_DETAIL,
    "role.persistent_online": Allowed(
        "on Windows, a machine is off on purpose if only its configuration is online",
        lambda found, state: not found.read and _has_only_configuration_online(_named(state, Role, found.name)),
    ),
    "role.severity": Allowed("as for the status", lambda found, state: _named(state, Role, found.name).status == "off"),
    "role.state": Allowed(
        "on Windows, a machine counts as offline if only its configuration is online",
        lambda found, state: (
            found.read is RoleState.OFFLINE and _has_only_configuration_online(_named(state, Role, found.name))
        ),
    ),
    "role.status": Allowed(
        f"why a role stops, and which of its resources are to start: {OF_COMMANDS}",
        lambda found, state: found.read in STEPS.get(found.simulated, ()),
    ),
    "role.tags": WITHOUT_SOURCE,
    "role.target": Allowed(OF_COMMANDS, is_empty),
    "unclustered-disk.file_system": WITHOUT_SOURCE,
    "unclustered-disk.name": Allowed("Windows names a disk when it is added"),
    "unclustered-disk.used_mb": WITHOUT_SOURCE,
    "unclustered-vm.config": Allowed("Windows adds a machine by its id, and the simulator by its name"),
    "vm.blackout_ms": WITHOUT_SOURCE,
    "vm.checkpoints.size_mb": Allowed("Windows counts the saved memory, not the changes of disks", is_empty),
    "vm.dirty_mb_s": OF_SIMULATOR,
    "vm.disks.name": Allowed("a disk has the name of its file"),
    "vm.drift": WITHOUT_SOURCE,
    "vm.guest_os": Allowed(
        "only a running guest reports it",
        lambda found, state: not found.read and _is_off(found.name, state),
    ),
    "vm.guest_shutdown": Allowed(
        "only a running guest that responds shows whether its shutdown service works",
        lambda found, state: found.simulated is True,
    ),
    "vm.heartbeat": Allowed(
        "a node outside the cluster reports nothing",
        lambda found, state: found.read is Heartbeat.NONE and _owner_is_out(found, state),
    ),
    "vm.migration_failure": WITH_LESS_DETAIL,
    "vm.migration_left_mb": WITHOUT_SOURCE,
    "vm.migration_round": WITHOUT_SOURCE,
    "vm.pending": Allowed("Windows stores no settings for the next start", is_empty),
    "vm.power": Allowed(
        "a node outside the cluster reports nothing",
        lambda found, state: found.read is Power.UNKNOWN and _owner_is_out(found, state),
    ),
    "vm.protected_network": Allowed("Windows names the virtual switch, and the simulator a network of the cluster"),
    "vm.started_at": Allowed("a new start within 10 s of the last one is not noticed", _has_uncertain_start),
    "vm.tags": WITHOUT_SOURCE,
}  # fmt: skip
"""What the simulator has, and Windows does not report."""

ADDED = Allowed("the simulator leaves it out", is_added)
ONLY_IN_WINDOWS = {
    **dict.fromkeys(
        (
            "cluster.properties.Description", "cluster.properties.Domain", "cluster.properties.RecentEventsResetTime",
            "cluster.read_only_properties", "cluster.remarks",
            "disk.number", "disk.path", "pool.faults", "resource.setting", "vm.adapters.mac",
            "vm.created_at", "vm.disks.path", "vm.firmware", "vm.has_tpm", "vm.integration_services",
            "vm.condition", "vm.disks.type", "vm.folder",
            "vm.processor_compatibility", "vm.remarks", "vm.start_delay_s", "vm.uuid", "vm.warnings",
        ),
        ADDED,
    ),
    "witness.name": Allowed(
        "a simulated share needs no path", lambda found, state: found.simulated == "File share witness"
    ),
}  # fmt: skip
"""What Windows always has, and the simulator need not."""

ALLOWED = UNREPORTED | ONLY_IN_WINDOWS


def _is_kept_during_shutdown(difference, lab):
    """Windows keeps the persistent state of a role while the cluster shuts down. The simulator only remembers it."""
    return difference.field == "role.persistent_online" and difference.read and "stopping" in lab.engine.memo


def unexplained(lab, reader):
    """Return the differences that the lists do not allow, and the fields in which they allow some. While no node
    answers for the cluster, nothing is compared."""
    state = lab.engine.state()
    found = differences(state, reader.state) if reader.members() else []
    found = [part for part in found if not _is_kept_during_shutdown(part, lab)]
    allowed = [part for part in found if part.field in ALLOWED and ALLOWED[part.field].applies(part, state)]
    return [part for part in found if part not in allowed], {part.field for part in allowed}
