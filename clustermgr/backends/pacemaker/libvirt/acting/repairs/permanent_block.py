"""Removes `on-fail=block` from the live migrations of a machine. See `supervision.migration_block` for its danger."""

from functools import partial
from xml.etree.ElementTree import tostring

from clustermgr.backends.pacemaker.acting import start_stop
from clustermgr.backends.pacemaker.libvirt import hosts
from clustermgr.backends.pacemaker.libvirt.acting.repairs.correction import Correction, Repair, Situation
from clustermgr.backends.pacemaker.libvirt.acting.volume_ties import view_without_migrations
from clustermgr.backends.pacemaker.libvirt.definitions import AGENT_FILE
from clustermgr.backends.pacemaker.libvirt.managed_cluster import ManagedCluster
from clustermgr.backends.pacemaker.libvirt.offline import definition_of
from clustermgr.backends.pacemaker.parsing.cib import Definition
from clustermgr.backends.pacemaker.parsing.document import parse_xml
from clustermgr.backends.pacemaker.parsing.node_views import View
from clusters.contract.backend import Refused, Unreachable
from clusters.domain.messages import say
from clusters.domain.operations import RUNNING, SUCCEEDED, Task
from vms.domain.items import PERMANENT_BLOCK

AGENT_VERSION = (AGENT_FILE, "agent-version")  # fails with agents that get a node without libvirt fenced


def is_needed(seen: Situation) -> bool:
    return _has_block(seen.resource)


def _has_block(resource: Definition | None) -> bool:
    return resource is not None and resource.on_fail.get("migrate_to") == "block"


async def remove_block(repair: Repair) -> None:
    """Remove the setting, unless Pacemaker would stop the guest now, or fence a node after a later failure."""
    role, cluster = repair.machine.vm.id, repair.cluster
    resource = definition_of(role, cluster.view())
    if resource is None:
        raise Refused(say("role-unknown", role=role))
    if resource.agent.startswith("ocf:console:") and (outdated := await _nodes_without_new_agent(cluster)):
        raise Refused(say("agent-is-outdated", nodes=", ".join(outdated)))
    query = ("cibadmin", "--query", "--xpath", f"//resources//op[@id='{resource.migration_id}']")
    operation = parse_xml(await hosts.output_of(cluster.transports[cluster.view().node], query), "op")
    operation.attrib.pop("on-fail", None)
    view = await view_without_migrations(cluster, repair.job)
    for other in view.cib.definitions.values():  # the operation of a template belongs to several machines
        is_affected = other.migration_id == resource.migration_id
        if is_affected and any(member.blocked for member in start_stop.members(other.id, view)):
            raise Refused(say("resource-blocked-now", role=other.id))
    text = tostring(operation, encoding="unicode")
    program = ("cibadmin", "--replace", "--sync-call", "-o", "resources", "--xml-text", text)
    start = partial(cluster.pacemaker.start_operation, programs=[program], goal=partial(_is_removed, role))
    await repair.job.in_cluster("block", start)


async def _nodes_without_new_agent(cluster: ManagedCluster) -> list[str]:
    """Return the nodes that could run machines, and have not confirmed their agent."""
    outdated = []
    for name in sorted(node.name for node in cluster.view().monitor.nodes if not node.guest_resource):
        try:
            await hosts.output_of(hosts.transport_of(name, cluster.transports), AGENT_VERSION)
        except Refused, Unreachable:
            outdated.append(name)
    return outdated


def _is_removed(role: str, view: View) -> Task:
    return RUNNING if _has_block(definition_of(role, view)) else SUCCEEDED


CORRECTIONS = (Correction(PERMANENT_BLOCK, is_needed, remove_block),)
