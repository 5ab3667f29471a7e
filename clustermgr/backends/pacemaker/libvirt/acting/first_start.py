"""Starts a machine that a job has just created or cloned."""

from functools import partial

from clustermgr.backends.pacemaker.libvirt.acting.jobs import Job
from clustermgr.backends.pacemaker.libvirt.managed_cluster import ManagedCluster
from clusters.domain.items import Role
from clusters.domain.messages import say
from clusters.domain.placement import choice
from clusters.domain.verdicts.steering import Arrival

MAX_OBSERVATIONS = 20


async def start_new(name: str, cluster: ManagedCluster, job: Job, *, node: str, shown: str = "") -> None:
    """Start it on the `node` that the user has chosen, or else on the shown or the best one. Raises Refused."""
    job.report(say("starting-machine"))
    if node:
        arrival = Arrival(name, node=node, is_fixed=True)
    else:
        await _wait_for_memory(name, cluster, job)
        arrival = Arrival(name, node=shown or choice.rank(cluster.state(), name).best)
    await job.in_cluster("start", partial(cluster.pacemaker.start_role, arrival=arrival))


async def _wait_for_memory(name: str, cluster: ManagedCluster, job: Job) -> None:
    """Wait until the new definition was read. Until then, the machine would seem to fit everywhere."""
    for _ in range(MAX_OBSERVATIONS):
        role = cluster.state().find(Role, name)
        if role and role.memory_mb:
            return
        await job.next_observation()
