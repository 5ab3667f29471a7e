"""Repairs a virtual machine: applies the corrections that it needs, one after the other."""

from clustermgr.backends.pacemaker.libvirt.acting.definition_files import read_definition, read_running
from clustermgr.backends.pacemaker.libvirt.acting.jobs import Job
from clustermgr.backends.pacemaker.libvirt.acting.repairs.correction import Repair, Situation
from clustermgr.backends.pacemaker.libvirt.acting.repairs.table import CORRECTIONS
from clustermgr.backends.pacemaker.libvirt.managed_cluster import ManagedCluster
from clustermgr.backends.pacemaker.libvirt.offline import definition_of
from clustermgr.backends.pacemaker.libvirt.xml import definition_edits as edits
from clustermgr.backends.pacemaker.libvirt.xml.domain_xml import read_domain
from clusters.domain.messages import NOTHING, Message, say
from vms.domain.commands import RepairMachine


async def repair(command: RepairMachine, cluster: ManagedCluster, job: Job) -> Message:
    """Correct a machine, and say what was corrected. After an interruption, it continues with what is still wrong."""
    machine = cluster.machine(command.role)
    work = Repair(machine, cluster, job, await read_definition(machine, cluster), await read_running(machine))
    done = []
    for correction in CORRECTIONS:
        resource = definition_of(command.role, cluster.view())
        seen = Situation(read_domain(edits.write_definition(work.top)), resource.params if resource else {})
        if correction.is_needed(seen):
            await correction.apply(work)
            await work.store()
            done.append(correction.code)
    return say("repaired", what=",".join(done)) if done else NOTHING
