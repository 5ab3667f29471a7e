"""Ties a machine to the shared volumes that it uses, as a part of a job. No machine stops because of it."""

from contextlib import suppress
from functools import partial
from xml.etree.ElementTree import Element

from clustermgr.backends.pacemaker.acting.stalls import Stalled
from clustermgr.backends.pacemaker.acting.waiting import is_anything_migrating
from clustermgr.backends.pacemaker.libvirt.acting.definition_files import read_definition, read_running
from clustermgr.backends.pacemaker.libvirt.acting.jobs import Job
from clustermgr.backends.pacemaker.libvirt.managed_cluster import OFF, Machine, ManagedCluster
from clustermgr.backends.pacemaker.libvirt.offline import definition_of
from clustermgr.backends.pacemaker.libvirt.volume_constraints import MachineFiles, Tie, Ties, addition, machine_files
from clustermgr.backends.pacemaker.libvirt.xml.definition_edits import write_definition
from clustermgr.backends.pacemaker.libvirt.xml.domain_xml import read_domain
from clustermgr.backends.pacemaker.parsing.node_views import View
from clusters.contract.backend import Refused
from clusters.domain.messages import NOTHING, Message, say, to_parameter
from clusters.domain.operations import SUCCEEDED, Phase, Task


def files_of(config: str, stored: Element, running: Element | None, cluster: ManagedCluster) -> MachineFiles:
    """Return the files that these definitions of a machine name."""
    domains = (read_domain(write_definition(top)) for top in (stored, running) if top is not None)
    return machine_files(config, domains, cluster.offers)


def missing_ties(role: str, files: MachineFiles, view: View) -> list[Tie]:
    """Return the ties that the role lacks."""
    definition = definition_of(role, view)
    return Ties(view.cib).missing(role, definition.id if definition else role, files)


async def add_ties(role: str, files: MachineFiles, is_off: bool, cluster: ManagedCluster, job: Job) -> Message:
    """Add the missing ties. Return why that could stop a machine, or NOTHING. Raises Refused or Unreachable."""
    if not (ties := missing_ties(role, files, cluster.view())):
        return NOTHING
    program = addition(ties)
    if not is_off:
        view = await view_without_migrations(cluster, job)
        if reason := await cluster.pacemaker.harm_checks.programs_refusal([program], view):
            return say("not-tied", machine=role, volumes=volume_names(ties), why=to_parameter([reason]))
    start = partial(cluster.pacemaker.start_operation, programs=[program], goal=partial(_is_tied, role, files))
    await job.in_cluster(f"volumes-{role}", start)
    return NOTHING


async def update_ties(machine: Machine, cluster: ManagedCluster, job: Job) -> None:
    """Tie a machine to the volumes of its files, after these have changed, and to no others.

    If a new tie could stop a machine, it is left out. The machine then has a warning.
    """
    role = machine.vm.id
    running = None
    with suppress(Refused):  # it has just stopped or migrated
        running = await read_running(machine)
    files = files_of(machine.config, await read_definition(machine, cluster), running, cluster)
    await add_ties(role, files, machine.vm.power in OFF, cluster, job)
    if machine.host and running is None:  # it may still use the other volumes
        return
    if programs := tuple(Ties(cluster.view().cib).removals(role, files)):
        start = partial(cluster.pacemaker.start_operation, programs=programs, goal=lambda view: SUCCEEDED)
        await job.in_cluster(f"old-volumes-{role}", start)


async def view_without_migrations(cluster: ManagedCluster, job: Job) -> View:
    """Wait until no live migration is in progress: a change makes Pacemaker plan again, which can end a migration."""
    while is_anything_migrating(view := cluster.view()):
        await job.next_observation()
    return view


def volume_names(ties: list[Tie]) -> str:
    return ", ".join(sorted(tie.volume for tie in ties))


def _is_tied(role: str, files: MachineFiles, view: View) -> Task:
    ties = missing_ties(role, files, view)
    return Stalled(Phase.RUNNING, message=say("not-tied-to-volumes", volumes=volume_names(ties))) if ties else SUCCEEDED
