"""Finds old checkpoints, and the files of checkpoints that were never merged."""

from collections.abc import Iterator, Sequence
from datetime import datetime, timedelta

from clustermgr.housekeeping.domain.findings import FindingKind, Waste
from clusters.domain.messages import Message, say
from clusters.domain.state import State
from clusters.domain.values.traits import Trait
from vms.domain.actions import checkpoint_rules
from vms.domain.commands import DeleteCheckpoint
from vms.domain.hardware import Checkpoint, CheckpointType
from vms.domain.items import VirtualMachine
from vms.domain.replicas import guards
from vms.domain.windows.windows_paths import unmerged_disks

OLD = timedelta(days=7)


def old_checkpoints(state: State, machines: Sequence[VirtualMachine], now: datetime) -> Iterator[Waste]:
    """`now` is cluster time. Replication removes its recovery points itself, so they are left out."""
    for vm in machines:
        for checkpoint in vm.checkpoints:
            age = now - (checkpoint.created_at or now)
            if age > OLD and checkpoint.type is not CheckpointType.REPLICA:
                yield _finding(state, vm, checkpoint, age.days, now)


def unmerged_files(machines: Sequence[VirtualMachine], now: datetime) -> Iterator[Waste]:
    for vm in machines:
        for disk in unmerged_disks(vm):
            evidence = say("checkpoint-not-merged", name=disk.name)
            yield Waste(FindingKind.UNMERGED_DISK, disk.path, vm.name, evidence, None, now, None, vm.id, path=disk.path)


def checkpoint_gaps(machines: Sequence[VirtualMachine]) -> Iterator[Message]:
    if unread := sum(not vm.is_hardware_known for vm in machines):
        yield say("housekeeping-hardware-unread", count=unread)
    if undated := sum(checkpoint.created_at is None for vm in machines for checkpoint in vm.checkpoints):
        yield say("housekeeping-checkpoints-undated", count=undated)


def _finding(state: State, vm: VirtualMachine, checkpoint: Checkpoint, days: int, now: datetime) -> Waste:
    if checkpoint.type is CheckpointType.RECOVERY:
        evidence = say("housekeeping-left-by-backup", label=checkpoint.name, days=days)
    else:
        evidence = say("housekeeping-old-checkpoint", label=checkpoint.name, days=days)
    # Hyper-V reports only the size of the saved state, without the differencing disks.
    size_mb = None if Trait.WINDOWS in state.cluster.traits else checkpoint.size_mb or None
    command = DeleteCheckpoint(vm.id, checkpoint.id)
    return Waste(
        FindingKind.OLD_CHECKPOINT, f"{vm.id} {checkpoint.id} {checkpoint.created_at}", vm.name, evidence,
        checkpoint.created_at, now, size_mb, vm.id, checkpoint.id,
        caution=checkpoint_rules.refusal(state, command) or guards.refusal(state, DeleteCheckpoint, command.subject),
    )  # fmt: skip
