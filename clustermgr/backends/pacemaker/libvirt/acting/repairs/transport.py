"""Gives machines a transport for live migrations. Without one, libvirt uses TLS, which needs certificates."""

from functools import partial

from clustermgr.backends.pacemaker.acting.maintenance import forget_on_absent_nodes
from clustermgr.backends.pacemaker.acting.move_results import find_unit
from clustermgr.backends.pacemaker.libvirt.acting.monitoring_pause import MonitoringPause
from clustermgr.backends.pacemaker.libvirt.acting.repairs.correction import Correction, Repair, Situation
from clustermgr.backends.pacemaker.libvirt.acting.volume_ties import view_without_migrations
from clustermgr.backends.pacemaker.libvirt.definitions import TRANSPORT, used_transport
from clustermgr.backends.pacemaker.libvirt.managed_cluster import require
from clustermgr.backends.pacemaker.libvirt.offline import definition_of
from clustermgr.backends.pacemaker.parsing.node_views import View
from clustermgr.backends.pacemaker.state.instances import is_unprobed
from clusters.contract.backend import Refused
from clusters.domain.messages import say
from clusters.domain.operations import Phase, Task

# Not two programs of the console: if it stopped between them, Pacemaker would restart the machine after the pause.
SET_AND_FORGET = 'trap "" HUP PIPE; crm_resource "$@" && crm_resource "$1" --refresh'


def is_needed(seen: Situation) -> bool:
    """Return whether the resource leaves the transport to libvirt."""
    return "config" in seen.parameters and not any(seen.parameters.get(name) for name in (TRANSPORT, "remoteuri"))


async def set_transport(repair: Repair) -> None:
    """Set the parameter while Pacemaker ignores the machine, because it restarts machines whose parameters change.

    It then forgets with which parameters it had started the machine, and finds it running.
    """
    role = repair.machine.vm.id
    pacemaker = repair.cluster.pacemaker
    transport = used_transport(repair.cluster.view(), pacemaker.migration_transport)
    options = (f"--resource={role}", f"--set-parameter={TRANSPORT}", f"--parameter-value={transport}")
    was_running = _is_running(role, await view_without_migrations(repair.cluster, repair.job))
    async with MonitoringPause(role, repair.cluster, repair.job):
        forget = forget_on_absent_nodes(role, repair.cluster.view())
        programs = (*forget, ("sh", "-c", SET_AND_FORGET, "set-transport", *options))
        start = partial(pacemaker.start_operation, programs=programs, goal=partial(_is_set, role))
        await repair.job.in_cluster("transport", start)
        if was_running and not _is_running(role, repair.cluster.view()):
            raise Refused(say("guest-ended-during-repair", role=role))
    require(repair.job.failure)


def _is_running(role: str, view: View) -> bool:
    unit = find_unit(view, role)
    return unit is not None and any(member.nodes for member in unit.members)


def _is_set(role: str, view: View) -> Task:
    definition = definition_of(role, view)
    unit = find_unit(view, role)
    is_known = unit is not None and not any(is_unprobed(member, view) for member in unit.members)
    is_set = definition is not None and bool(definition.params.get(TRANSPORT))
    return Task(Phase.SUCCEEDED if is_set and is_known else Phase.RUNNING)


CORRECTIONS = (Correction("migration-transport", is_needed, set_transport),)
