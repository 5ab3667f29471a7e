"""Repairs a virtual machine: finds the corrections that it needs, and applies them one after the other."""

from dataclasses import replace

from clustermgr.backends.pacemaker.libvirt.acting.definition_files import read_definition, read_running
from clustermgr.backends.pacemaker.libvirt.acting.jobs import Job
from clustermgr.backends.pacemaker.libvirt.acting.repairs.correction import Repair, Situation
from clustermgr.backends.pacemaker.libvirt.acting.repairs.live_migration import would_work
from clustermgr.backends.pacemaker.libvirt.acting.repairs.table import CORRECTIONS, needed
from clustermgr.backends.pacemaker.libvirt.acting.volume_ties import files_of, missing_ties, volume_names
from clustermgr.backends.pacemaker.libvirt.machines import Subject
from clustermgr.backends.pacemaker.libvirt.managed_cluster import ManagedCluster, require
from clustermgr.backends.pacemaker.libvirt.needs.migrations import is_migratable, possible_timeouts_s
from clustermgr.backends.pacemaker.libvirt.offers import Offers
from clustermgr.backends.pacemaker.libvirt.offline import definition_of
from clustermgr.backends.pacemaker.libvirt.volume_constraints import Ties, machine_files
from clustermgr.backends.pacemaker.libvirt.xml import definition_edits as edits
from clustermgr.backends.pacemaker.libvirt.xml.domain_xml import Domain, read_domain
from clustermgr.backends.pacemaker.parsing.cib import Definition
from clustermgr.backends.pacemaker.parsing.node_views import View
from clusters.contract.backend import Refused
from clusters.domain.messages import NOTHING, Message, say
from vms.domain.commands import RepairMachine
from vms.domain.hardware import Shortfall
from vms.domain.items import VirtualMachine
from vms.domain.libvirt_rules import READ_ONLY
from vms.domain.needs.rule import as_lack


def with_repairs(
    vm: VirtualMachine, subject: Subject, running: Domain | None, ties: Ties | None, offers: Offers, view: View | None
) -> VirtualMachine:
    """Return the machine with the corrections that it needs, and with a warning if it lacks ties to its volumes."""
    if subject.domain is None or subject.definition is None or ties is None or view is None:
        return vm
    files = machine_files(subject.definition.params.get("config", ""), (subject.domain, running), offers)
    missing = ties.missing(vm.id, subject.definition.id, files)
    warnings = (say("not-tied-to-volumes", volumes=volume_names(missing)),) if missing else ()
    seen = _situation(vm, subject.domain, subject.definition, view, lacks_ties=bool(missing))
    untied = (need for need in vm.unmet_needs if need.shortfall is Shortfall.UNTIED)
    apart = {need.detail: as_lack(need).message for need in untied if view.providers.is_on_one_node(need.detail)}
    return replace(vm, repairs=needed(seen), warnings=(*warnings, *apart.values()))


def _situation(
    vm: VirtualMachine, domain: Domain, resource: Definition | None, view: View, *, lacks_ties: bool
) -> Situation:
    if resource is None:
        return Situation(domain, {}, lacks_ties)
    could_migrate = would_work(vm, view)
    migrates = could_migrate or is_migratable(resource, view.cib)
    timeout_s = min(possible_timeouts_s(resource, view.cib)) if migrates else None
    return Situation(domain, resource.params, lacks_ties, resource, could_migrate, timeout_s)


async def repair(command: RepairMachine, cluster: ManagedCluster, job: Job) -> Message:
    """Correct a machine, and say what was corrected. After an interruption, it continues with what is still wrong."""
    machine = cluster.machine(command.role)
    work = Repair(machine, cluster, job, await read_definition(machine, cluster), await read_running(machine))
    done = []
    obstacle = NOTHING
    for correction in CORRECTIONS:
        resource = definition_of(command.role, cluster.view())
        missing = missing_ties(command.role, files_of(machine.config, work.top, work.running, cluster), cluster.view())
        domain = read_domain(edits.write_definition(work.top))
        seen = _situation(machine.vm, domain, resource, cluster.view(), lacks_ties=bool(missing))
        if correction.is_needed(seen):
            try:
                await correction.apply(work)
                await work.store()
            except Refused as refused:
                if refused.message.code != READ_ONLY:
                    raise
                obstacle = refused.message  # the corrections in the cluster do not need the file
            done.append(correction.code)
    require(obstacle)
    return say("repaired", what=",".join(done)) if done else NOTHING
