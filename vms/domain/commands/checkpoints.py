"""Commands for checkpoints. The machine can still be moved, and keeps its checkpoints."""

from clusters.domain.commands import Command, OfRole, Replay, as_command
from clusters.domain.state import State
from vms.domain.items import VirtualMachine


@as_command("create-checkpoint", Replay.CONVERGE)
class CreateCheckpoint(OfRole):
    """Store the present state: the disks and, if the machine is running and `memory` is set, its memory.

    On Hyper-V, that is a standard checkpoint, and one without memory a production checkpoint. If `memory` is None, the
    checkpoint type of the machine decides.

    The id of the checkpoint follows from the key of the operation, so that a repeated command creates no second one.
    """

    label: str = ""  # "" is the name of the machine with the time
    memory: bool | None = None


@as_command("apply-checkpoint", Replay.CONVERGE)
class ApplyCheckpoint(OfRole):
    """Return to a checkpoint. The present state is lost, unless `keep_as` is the label of a new checkpoint for it.

    A backend remembers the key of the last one that it applied: a repeated command must not undo later work.
    """

    checkpoint: str
    keep_as: str = ""


@as_command("delete-checkpoint", Replay.CONVERGE)
class DeleteCheckpoint(OfRole):
    """Delete a checkpoint; the present state does not change. Later checkpoints continue its parent, or are deleted too
    if `with_later` is set."""

    checkpoint: str
    with_later: bool = False


@as_command("rename-checkpoint", Replay.CONVERGE)
class RenameCheckpoint(OfRole):
    checkpoint: str
    label: str

    def undo(self, before: State) -> Command | None:
        machine = before.find(VirtualMachine, self.role)
        checkpoints = machine.checkpoints if machine else ()
        names = [checkpoint.name for checkpoint in checkpoints if checkpoint.id == self.checkpoint]
        return RenameCheckpoint(self.role, self.checkpoint, names[0]) if names else None
