"""Ties a machine to the shared volumes that it uses, as a part of a job."""

from collections.abc import Iterable
from functools import partial

from clustermgr.backends.pacemaker.libvirt import volume_constraints
from clustermgr.backends.pacemaker.libvirt.acting.definition_files import read_definition, read_disks
from clustermgr.backends.pacemaker.libvirt.acting.jobs import Job
from clustermgr.backends.pacemaker.libvirt.managed_cluster import Machine, ManagedCluster
from clustermgr.backends.pacemaker.libvirt.offered_items import volume_of
from clusters.domain.operations import Phase, Task


async def tie_to_volumes(role: str, volumes: Iterable[str], cluster: ManagedCluster, job: Job) -> None:
    """Let the cluster run the machine only where these volumes are mounted. Raises Refused or Unreachable."""
    changes = tuple(volume_constraints.programs(role, volumes, cluster.view().cib))
    if changes:
        start = partial(cluster.pacemaker.start_operation, programs=changes, goal=lambda view: Task(Phase.SUCCEEDED))
        await job.in_cluster(f"volumes-{role}", start)


async def update_ties(machine: Machine, cluster: ManagedCluster, job: Job) -> None:
    """Do the same after disks were added or moved. Machines that an administrator added have no such constraints."""
    if volume_constraints.are_written(machine.vm.id, cluster.view().cib):
        hardware = await read_disks(await read_definition(machine, cluster), cluster)
        paths = (machine.config, *(disk.path for disk in hardware.disks), *hardware.files)
        await tie_to_volumes(machine.vm.id, {volume_of(path, cluster.volumes) for path in paths}, cluster, job)
