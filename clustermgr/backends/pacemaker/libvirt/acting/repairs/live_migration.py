"""Allows live migrations of a machine whose resource says nothing about them. Pacemaker restarts nothing for that."""

from functools import partial

from clustermgr.backends.pacemaker.libvirt.acting.repairs.correction import Correction, Repair
from clustermgr.backends.pacemaker.libvirt.acting.volume_ties import view_without_migrations
from clustermgr.backends.pacemaker.parsing.node_views import View
from clusters.domain.operations import Phase, Task
from vms.domain.hardware import HostTie, NeedKind
from vms.domain.items import VirtualMachine
from vms.domain.needs.rule import MIGRATED

ATTRIBUTE = "allow-migrate"
NO_OBSTACLES = MIGRATED | {NeedKind.CONNECTION, NeedKind.NO_SNAPSHOTS, NeedKind.MIGRATION_TIME}


def would_work(vm: VirtualMachine, view: View) -> bool:
    """Return whether only the missing attribute keeps the machine from migrating."""
    resource = view.cib.definitions.get(vm.id)
    if resource is None or resource.kind != "primitive" or view.cib.meta(vm.id, ATTRIBUTE):
        return False
    is_tied = any(tie not in (HostTie.PROCESSOR, HostTie.LAYOUT, HostTie.TPM) for _name, tie in vm.host_parts or ())
    lacks = any(need.type not in NO_OBSTACLES for need in vm.unmet_needs)
    return not (is_tied or lacks or view.providers.on_one_node_with(vm.id))


async def allow(repair: Repair) -> None:
    role = repair.machine.vm.id
    await view_without_migrations(repair.cluster, repair.job)
    program = ("crm_resource", f"--resource={role}", "--meta", f"--set-parameter={ATTRIBUTE}", "--parameter-value=true")
    start = partial(repair.cluster.pacemaker.start_operation, programs=[program], goal=partial(_is_set, role))
    await repair.job.in_cluster(ATTRIBUTE, start)


def _is_set(role: str, view: View) -> Task:
    return Task(Phase.SUCCEEDED if view.cib.meta(role, ATTRIBUTE) else Phase.RUNNING)


CORRECTIONS = (Correction("live-migration", lambda seen: seen.could_migrate, allow),)
