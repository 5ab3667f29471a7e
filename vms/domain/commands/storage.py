"""Commands that move the disks of virtual machines to another volume. Running machines continue."""

from clusters.domain.commands import OfDisk, OfRole, Replay, WithTarget, as_command


@as_command("move-storage", Replay.ADOPT, time_limit_h=24)
class MoveStorage(OfRole):
    """Move the disks of a machine, or only those that are named. It can be cancelled until the last disk has moved."""

    volume: str
    disks: tuple[str, ...] = ()


@as_command("evacuate-volume", Replay.CONVERGE, scenario="evacuate <object>... [to=<disk>]", time_limit_h=168)
class EvacuateVolume(WithTarget, OfDisk):
    """Move the disks of all machines away from a volume, one machine after the other.

    `target` is the volume that receives them; "" chooses for each machine the volume with the most free space.
    """
