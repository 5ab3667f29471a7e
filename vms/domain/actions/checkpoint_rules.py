"""Protects the checkpoints of backups and replicas, and the disks of a machine while it is being backed up."""

from collections.abc import Iterable
from datetime import datetime, timedelta

from clusters.domain.commands import Command
from clusters.domain.messages import NOTHING, Message, say
from clusters.domain.placement import backups
from clusters.domain.state import State
from clusters.domain.values.traits import Trait
from clusters.domain.versions.windows_versions import windows_version
from vms.domain import libvirt_rules
from vms.domain.actions.writes import space_warnings
from vms.domain.commands import ApplyCheckpoint, CreateCheckpoint, DeleteCheckpoint, DeleteMachine, RenameCheckpoint
from vms.domain.hardware import Checkpoint, CheckpointType
from vms.domain.items import VirtualMachine

LONGEST_BACKUP = timedelta(hours=12)
"""An older recovery checkpoint counts as left over."""
OF_PROGRAMS = frozenset({CheckpointType.RECOVERY, CheckpointType.REPLICA, CheckpointType.OTHER})
UNREAD_WARNINGS = frozenset({"checkpoint-type-not-read", "volume-space-unknown"})


def suggest_backup(checkpoints: Iterable[Checkpoint], now: datetime) -> bool:
    """Return whether a recovery checkpoint is so young that its backup may still run. An unknown age counts."""
    times = (one.created_at for one in checkpoints if one.type is CheckpointType.RECOVERY)
    return any(at is None or now - at < LONGEST_BACKUP for at in times)


def affected(state: State, command: Command) -> list[Checkpoint]:
    """Return the checkpoints that the command applies, renames or deletes."""
    if not isinstance(command, ApplyCheckpoint | DeleteCheckpoint | RenameCheckpoint):
        return []
    machine = state.find(VirtualMachine, command.role)
    checkpoints = machine.checkpoints if machine else ()
    found = {command.checkpoint}
    with_later = isinstance(command, DeleteCheckpoint) and command.with_later
    while with_later and (later := {one.id for one in checkpoints if one.parent in found} - found):
        found |= later
    return [one for one in checkpoints if one.id in found]


def refusal(state: State, command: Command) -> Message:
    """Return why a backup, the hypervisor or the type of a checkpoint forbids the command, or NOTHING."""
    for checkpoint in affected(state, command):
        if checkpoint.type is CheckpointType.REPLICA:
            return say("checkpoint-of-replica", checkpoint=checkpoint.name)
        if checkpoint.type in OF_PROGRAMS and not isinstance(command, DeleteCheckpoint):
            return say("checkpoint-of-program", checkpoint=checkpoint.name)
    keeps_state = isinstance(command, ApplyCheckpoint) and command.keep_as
    if keeps_state and (reason := libvirt_rules.checkpoint_refusal(state, command.subject.id)):
        return reason
    # Each of these changes the chain of files that the backup reads.
    if isinstance(command, ApplyCheckpoint | CreateCheckpoint | DeleteCheckpoint | DeleteMachine):
        return backups.refusal(backups.of_role(state, command.role))
    return NOTHING


def has_production_checkpoints(state: State) -> bool:
    """Return whether a running machine can get a checkpoint without its memory."""
    version = windows_version(state.cluster)
    return version is not None and version.production_checkpoints


def restores_settings(state: State, checkpoint: Checkpoint) -> bool:
    """Return whether the checkpoint contains the machine's settings. libvirt stores them only with the memory."""
    return Trait.MACHINE_FILES not in state.cluster.traits or bool(checkpoint.has_memory)


def warnings(state: State, command: Command) -> tuple[Message, ...]:
    """Return which of the command's checkpoints a program may still need, and whether a volume may become full."""
    return *filter(None, map(_warning, affected(state, command))), *space_warnings(state, command)


def _warning(checkpoint: Checkpoint) -> Message:
    match checkpoint.type:
        case CheckpointType.RECOVERY:
            return say("backup-may-need-checkpoint", checkpoint=checkpoint.name)
        case CheckpointType.OTHER:
            return say("program-may-need-checkpoint", checkpoint=checkpoint.name)
        case CheckpointType.UNKNOWN:
            return say("checkpoint-type-not-read")
    return NOTHING
