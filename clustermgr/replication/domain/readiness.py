"""What a replica needs beyond `can_run`, which takes for granted that a machine has run on its owner node."""

from collections.abc import Iterator
from dataclasses import replace

from clustermgr.replication.domain.differences import differences
from clustermgr.replication.domain.pairs import Side
from clusters.domain.items import Disk
from clusters.domain.messages import say
from clusters.domain.placement.needs import Lack
from clusters.domain.state import State
from clusters.domain.states import RoleState
from clusters.domain.values.replication import ReplicationState
from clusters.domain.verdicts.verdict import Limit, Verdict, no, remark, unknown
from vms.domain.items import VirtualMachine
from vms.domain.needs.machines import MachineNeeds
from vms.domain.replicas.rules import INCOMPLETE
from vms.domain.volumes import volumes_of

MIN_FREE_MB = 2048  # a failover makes a checkpoint, which grows
BEING_REWRITTEN = frozenset({
    ReplicationState.RESYNCING, ReplicationState.RESYNC_PAUSED, ReplicationState.UPDATING_DISKS,
    ReplicationState.UPDATE_FAILED,
})  # fmt: skip


def readiness(state: State, replica: Side, primary: Side | None) -> Iterator[Verdict]:
    """Yield what speaks against the replica on every node."""
    own = replica.replication
    if own.state in INCOMPLETE:
        yield no(Limit.STORAGE, say("replica-is-incomplete"))
    elif own.state is ReplicationState.UNKNOWN:
        yield unknown(Limit.DATA, say("replication-not-read"))
    elif own.state in BEING_REWRITTEN or (primary and primary.replication.state in BEING_REWRITTEN):
        yield unknown(Limit.STORAGE, say("replica-disks-in-doubt"))
    if replica.role.state is not RoleState.OFFLINE:
        yield unknown(Limit.RECOVERY, say("replica-role-in-doubt"))
    if own.test:
        yield remark(say("replica-test-must-stop"))
    if replica.machine is None or not replica.machine.is_hardware_known:
        yield unknown(Limit.DATA, say("machine-hardware-unread"))
    else:
        yield from _of_hardware(state, replica.machine, primary.machine if primary else None)


def _of_hardware(state: State, replica: VirtualMachine, primary: VirtualMachine | None) -> Iterator[Verdict]:
    if primary:
        yield from differences(replica, primary)
    else:
        yield remark(say("replica-not-compared"))
    if _connections(replica) < _needed_connections(replica, primary):
        yield no(Limit.OWNERS, say("replica-not-connected"))
    for volume in sorted(volumes_of(replica)):
        disk = state.find(Disk, volume)
        if disk and disk.capacity_mb and disk.used_mb and disk.capacity_mb - disk.used_mb < MIN_FREE_MB:
            yield unknown(Limit.STORAGE, say("replica-volume-full", disk=volume))


def lacks_at_first_start(needs: MachineNeeds, machine: VirtualMachine) -> Iterator[Lack]:
    """Yield what nodes lack for the machine, with no exception for its owner node."""
    yield from needs.of_host(machine.cpus, machine.firmware, "")
    if machine.tpm_certificates != ():
        yield from needs.of_tpm(replace(machine, owner=""))
    for adapter in machine.adapters:
        if adapter.switch and (nodes := needs.without_switch(adapter.switch)):
            yield Lack(nodes, say("switch-missing-there", switch=adapter.switch))


def startup_mb(replica: Side) -> int | None:
    """Return the memory with which the replica boots; None if it is unknown."""
    machine = replica.machine
    return (max(machine.known_memory_mb, machine.startup_mb) or None) if machine else None


def _connections(machine: VirtualMachine) -> int:
    return sum(bool(adapter.switch) for adapter in machine.adapters)


def _needed_connections(replica: VirtualMachine, primary: VirtualMachine | None) -> int:
    return _connections(primary) if primary and primary.is_hardware_known else min(len(replica.adapters), 1)
