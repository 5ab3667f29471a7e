"""Raises the timeout that the console has chosen for live migrations, after a machine has got more memory."""

from functools import partial
from xml.etree.ElementTree import Element, tostring

from clustermgr.backends.pacemaker.libvirt.acting.repairs.correction import Correction, Repair, Situation
from clustermgr.backends.pacemaker.libvirt.acting.volume_ties import view_without_migrations
from clustermgr.backends.pacemaker.libvirt.definitions import CONVERGE, OPTIONS, migration_timeout_s
from clustermgr.backends.pacemaker.libvirt.offline import definition_of
from clustermgr.backends.pacemaker.libvirt.xml.hardware import total_kib
from clustermgr.backends.pacemaker.parsing.node_views import View
from clusters.contract.backend import Refused
from clusters.domain.messages import say
from clusters.domain.operations import RUNNING, SUCCEEDED, Task


def is_needed(seen: Situation) -> bool:
    """Return whether the timeout would not even suit half of the memory."""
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
    seconds = migration_timeout_s(total_kib(repair.top) // 1024)
    text = tostring(Element("op", id=resource.migration_id, timeout=f"{seconds}s"), encoding="unicode")
    program = ("cibadmin", "--modify", "--sync-call", "-o", "resources", "--xml-text", text)
    start = partial(repair.cluster.pacemaker.start_operation, programs=[program], goal=partial(_is_set, role, seconds))
    await repair.job.in_cluster("timeout", start)


def _is_set(role: str, seconds: int, view: View) -> Task:
    resource = definition_of(role, view)
    return SUCCEEDED if resource and resource.migration_timeout_s == seconds else RUNNING


CORRECTIONS = (Correction("migration-timeout", is_needed, raise_timeout),)
