"""Ties a machine to the shared volumes of its files, so that it leaves a node before they are unmounted there."""

from clustermgr.backends.pacemaker.libvirt.acting.repairs.correction import Correction, Repair
from clustermgr.backends.pacemaker.libvirt.acting.volume_ties import add_ties, files_of
from clustermgr.backends.pacemaker.libvirt.managed_cluster import OFF, require
from vms.domain.items import VOLUME_TIES


async def tie_to_volumes(repair: Repair) -> None:
    """Add the missing constraints, unless Pacemaker would then stop a machine."""
    vm = repair.machine.vm
    files = files_of(repair.machine.config, repair.top, repair.running, repair.cluster)
    require(await add_ties(vm.id, files, vm.power in OFF, repair.cluster, repair.job))


CORRECTIONS = (Correction(VOLUME_TIES, lambda seen: seen.lacks_ties, tie_to_volumes),)
