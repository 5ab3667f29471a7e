"""Raises a timeout of live migrations that is too short for the memory of the machine."""

from functools import partial
from xml.etree.ElementTree import Element, SubElement, tostring

from clustermgr.backends.pacemaker.libvirt.acting.repairs.correction import Correction, Repair, Situation
from clustermgr.backends.pacemaker.libvirt.acting.volume_ties import view_without_migrations
from clustermgr.backends.pacemaker.libvirt.definitions import CONVERGE, OPTIONS, migration_timeout_s
from clustermgr.backends.pacemaker.libvirt.needs.migrations import copy_seconds
from clustermgr.backends.pacemaker.libvirt.offline import definition_of
from clustermgr.backends.pacemaker.libvirt.xml.hardware import total_kib
from clustermgr.backends.pacemaker.parsing.cib import Cib, Definition
from clustermgr.backends.pacemaker.parsing.node_views import View
from clustermgr.backends.pacemaker.state.overrides import Argv, merge, resource_element
from clusters.contract.backend import Refused
from clusters.domain.messages import say
from clusters.domain.operations import RUNNING, SUCCEEDED, Task


def is_needed(seen: Situation) -> bool:
    """Return whether the timeout is too short for a fast network, or is the console's and for half of the memory."""
    if seen.migration_timeout_s and seen.migration_timeout_s < copy_seconds(seen.domain.memory_mb):
        return True
    resource = seen.resource
    if resource is None or resource.migration_timeout_s is None:
        return False
    is_ours = resource.migration_id == f"{resource.id}-migrate_to" and CONVERGE in resource.params.get(OPTIONS, "")
    return is_ours and resource.migration_timeout_s < migration_timeout_s(seen.domain.memory_mb // 2)


async def raise_timeout(repair: Repair) -> None:
    role = repair.machine.vm.id
    resource = definition_of(role, await view_without_migrations(repair.cluster, repair.job))
    if resource is None:
        raise Refused(say("role-unknown", role=role))
    memory_mb = total_kib(repair.top) // 1024
    seconds = max(migration_timeout_s(memory_mb), copy_seconds(memory_mb))
    program = timeout_command(resource, seconds, repair.cluster.view().cib)
    start = partial(repair.cluster.pacemaker.start_operation, programs=[program], goal=partial(_is_set, role, seconds))
    await repair.job.in_cluster("timeout", start)


def timeout_command(resource: Definition, seconds: int, cib: Cib) -> Argv:
    """Return the command that changes the operation of the resource or of its template, or else adds one."""
    if resource.migration_id:
        text = tostring(Element("op", id=resource.migration_id, timeout=f"{seconds}s"), encoding="unicode")
        return ("cibadmin", "--modify", "--sync-call", "-o", "resources", "--xml-text", text)
    configuration = Element("configuration")
    primitive = resource_element(SubElement(configuration, "resources"), resource.id, cib)
    facts = {"id": f"{resource.id}-migrate_to", "name": "migrate_to", "interval": "0", "timeout": f"{seconds}s"}
    SubElement(SubElement(primitive, "operations"), "op", facts)
    return merge(configuration)


def _is_set(role: str, seconds: int, view: View) -> Task:
    resource = definition_of(role, view)
    return SUCCEEDED if resource and resource.migration_timeout_s == seconds else RUNNING


CORRECTIONS = (Correction("migration-timeout", is_needed, raise_timeout),)
