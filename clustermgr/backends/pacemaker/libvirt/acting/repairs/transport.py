"""Gives machines a transport for live migrations. Without one, libvirt uses TLS, which needs certificates.

Pacemaker restarts a machine when a parameter of its resource changes. So this one goes to the operation migrate_to, the
only one that uses it.
"""

from functools import partial
from xml.etree.ElementTree import Element, SubElement

from clustermgr.backends.pacemaker.libvirt.acting.repairs.correction import Correction, Repair, Situation
from clustermgr.backends.pacemaker.libvirt.acting.volume_ties import view_without_migrations
from clustermgr.backends.pacemaker.libvirt.definitions import TRANSPORT, used_transport
from clustermgr.backends.pacemaker.libvirt.offline import definition_of
from clustermgr.backends.pacemaker.parsing.cib import Cib, Definition
from clustermgr.backends.pacemaker.parsing.node_views import View
from clustermgr.backends.pacemaker.state.overrides import Argv, attribute_set, merge, resource_element
from clusters.contract.backend import Refused
from clusters.domain.messages import say
from clusters.domain.operations import RUNNING, SUCCEEDED, Task


def is_needed(seen: Situation) -> bool:
    """Return whether the resource leaves the transport to libvirt."""
    return "config" in seen.parameters and not any(seen.parameters.get(name) for name in (TRANSPORT, "remoteuri"))


async def set_transport(repair: Repair) -> None:
    role = repair.machine.vm.id
    pacemaker = repair.cluster.pacemaker
    view = await view_without_migrations(repair.cluster, repair.job)
    resource = definition_of(role, view)
    if resource is None:
        raise Refused(say("role-unknown", role=role))
    program = transport_command(resource, used_transport(view, pacemaker.migration_transport), view.cib)
    start = partial(pacemaker.start_operation, programs=[program], goal=partial(_is_set, role))
    await repair.job.in_cluster("transport", start)


def transport_command(resource: Definition, transport: str, cib: Cib) -> Argv:
    configuration = Element("configuration")
    primitive = resource_element(SubElement(configuration, "resources"), resource.id, cib)
    operation = SubElement(SubElement(primitive, "operations"), "op", _own_operation(resource, cib))
    operation.append(attribute_set(f"{resource.id}-transport", {TRANSPORT: transport}, None, "instance_attributes"))
    return merge(configuration)


def _own_operation(resource: Definition, cib: Cib) -> dict[str, str]:
    """Return the attributes of the resource's migrate_to. That of a template is copied: other machines use it too."""
    template = cib.definitions.get(resource.template)
    is_inherited = template is not None and template.migration_id == resource.migration_id
    if resource.migration_id and not is_inherited:
        return {"id": resource.migration_id}
    operation = {"id": f"{resource.id}-migrate_to", "name": "migrate_to", "interval": "0"}
    if resource.migration_timeout_s:
        operation["timeout"] = f"{resource.migration_timeout_s}s"
    if on_fail := resource.on_fail.get("migrate_to"):
        operation["on-fail"] = on_fail
    return operation


def _is_set(role: str, view: View) -> Task:
    resource = definition_of(role, view)
    return SUCCEEDED if resource and resource.params.get(TRANSPORT) else RUNNING


CORRECTIONS = (Correction("migration-transport", is_needed, set_transport),)
