"""How dialogs and plans say what a move of disks copies."""

from collections.abc import Sequence

from django.utils.translation import gettext as _

from clusters.domain.keys import Key
from clusters.domain.state import State
from clusters.domain.text.name_lists import listed
from clusters.presenters.words import values
from vms.domain.items import VirtualMachine
from vms.domain.storage_plans import CopySize, copy_size
from vms.domain.volumes import cluster_disks


def size_text(*sizes: CopySize) -> str:
    """Return the sum of the present sizes."""
    used_mb = sum(size.used_mb for size in sizes)
    if all(size.is_exact for size in sizes):
        return values.size(used_mb) if used_mb else values.free_memory(0)
    return _("at least %(size)s") % {"size": values.size(used_mb)} if used_mb else _("unknown")


def volume_question(state: State, keys: Sequence[Key]) -> str:
    """Return the question for the new volume, with the present volumes and the size of the disks."""
    machines = [machine for key in keys if (machine := state.find(VirtualMachine, key.id))]
    size = size_text(*(copy_size(state, machine, machine.disks) for machine in machines))
    volumes = {disk.id: disk for machine in machines for disk in cluster_disks(state, machine)}
    if not volumes:
        return _("Move the disks (size: %(size)s) to") % {"size": size}
    return _("Move the disks (size: %(size)s) from %(volumes)s to") % {
        "size": size,
        "volumes": listed(volumes.values()),
    }
