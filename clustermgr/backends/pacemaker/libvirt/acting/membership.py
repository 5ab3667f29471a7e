"""Removes virtual machines from a cluster, and refreshes their definitions. Running guests continue."""

from collections.abc import Mapping
from functools import partial
from itertools import chain, count

from clustermgr.backends.pacemaker.acting import maintenance, removals
from clustermgr.backends.pacemaker.acting.move_results import find_unit
from clustermgr.backends.pacemaker.libvirt import definitions, hosts
from clustermgr.backends.pacemaker.libvirt.managed_cluster import require, trusted_view
from clustermgr.backends.pacemaker.libvirt.offline import definition_of
from clustermgr.backends.pacemaker.libvirt.pacemaker_port import PacemakerPort
from clustermgr.backends.pacemaker.libvirt.xml import definition_edits
from clustermgr.backends.pacemaker.libvirt.xml.domain_xml import Domain, read_domain
from clustermgr.backends.pacemaker.libvirt.xml.tpm_edits import keep_keys
from clustermgr.backends.pacemaker.parsing.document import UnreadableOutput
from clustermgr.backends.pacemaker.parsing.monitor import Unit
from clustermgr.backends.pacemaker.parsing.node_views import View, find_node
from clustermgr.backends.pacemaker.state.instances import ACTIVE_STATES, MIGRATING
from clustermgr.backends.pacemaker.state.overrides import KEEP_PREFIX, Argv, labels
from clustermgr.backends.pacemaker.state.roles import is_virtual_machine
from clusters.contract.backend import Refused
from clusters.contract.ssh.transport import Transport
from clusters.domain.messages import NOTHING, Message, say
from clusters.domain.operations import Phase, Task
from vms.domain.commands import RefreshConfiguration, RemoveMachine

RUNNING = Task(Phase.RUNNING)
SUCCEEDED = Task(Phase.SUCCEEDED, progress=1.0)


async def remove(key: str, command: RemoveMachine, cluster: PacemakerPort) -> None:
    """Remove a machine from the cluster. It stays on its host, where libvirt keeps its definition.

    If the command is sent again because a response was lost, a machine that is already removed does not change. Raises
    Refused or Unreachable.
    """
    view = trusted_view(cluster)
    if _is_removed(command.role, view) is SUCCEEDED and f"{KEEP_PREFIX}{key}" in labels(view.cib):
        await cluster.start_operation(key, (), partial(_is_removed, command.role))
        return
    require(removal_refusal(command.role, cluster))
    unit = find_unit(view, command.role)
    definition = definition_of(command.role, view)
    owner = find_node(unit.members[0].nodes[0], view) if unit and unit.members[0].nodes else None
    if owner and definition and definition.params.get("config"):
        host = hosts.transport_of(owner.name, cluster.transports)
        await hosts.output_of(host, (*hosts.VIRSH, "define", definition.params["config"]))
    maintained = owner.id if owner and owner.maintenance is not True and removals.ignores_option(view) else ""
    if maintained and (migrating := next(filter(is_migrating, view.monitor.units), None)):
        raise Refused(say("role-is-moving", role=migrating.id))
    *protection, delete, forget = definitions.remove_commands(command.role, key, maintained)
    # If the console stopped between these steps, the next one would keep the protection of the machine for ever.
    programs = (*protection, _together(delete, forget, *maintenance.forget_on_absent_nodes(command.role, view)))
    await cluster.start_operation(key, programs, partial(_is_removed, command.role))


def _together(*programs: Argv) -> Argv:
    """Return one program that runs these in turn, also if the console stops. Their words stay arguments."""
    places = count(1)
    calls = []
    for argv in programs:
        words = [f'"${{{next(places)}}}"' for _word in argv]
        calls.append(" ".join(words))
    return ("sh", "-c", f"trap '' HUP PIPE; {' && '.join(calls)}", "together", *chain(*programs))


async def refresh(key: str, command: RefreshConfiguration, cluster: PacemakerPort) -> str:
    """Replace the definition on shared storage with libvirt's one for the next start. Return its path.

    Raises Refused or Unreachable.
    """
    view = trusted_view(cluster)
    require(refresh_refusal(command.role, cluster))
    unit = find_unit(view, command.role)
    definition = definition_of(command.role, view)
    assert unit
    assert definition
    owner = find_node(unit.members[0].nodes[0], view)
    path = definition.params["config"]
    host = hosts.transport_of(owner.name if owner else "", cluster.transports)
    old = domain_in(await hosts.output_of(host, ("cat", "--", path)), path)
    text = await hosts.output_of(host, (*hosts.VIRSH, "dumpxml", "--inactive", "--security-info", "--domain", old.name))
    require_same_machine(old, domain_in(text, old.name), host.node)
    if old.tpm and old.tpm.persistent:  # the present run may be older than that correction
        top = definition_edits.read_definition(text)
        keep_keys(top)
        text = definition_edits.write_definition(top)
    await write_definition(path, text, host, cluster.transports)
    await cluster.start_operation(key, (), lambda view: SUCCEEDED)
    return path


def removal_refusal(role: str, cluster: PacemakerPort) -> Message:
    """Return why the machine cannot be removed now, or NOTHING. An incomplete removal can always continue."""
    view = cluster.view
    unit = find_unit(view, role) if view else None
    if unit is None:
        return say("role-unknown", role=role)
    if unit.kind != "resource" or not is_virtual_machine(unit.members[0].agent):
        machine = next((member.id for member in unit.members if is_virtual_machine(member.agent)), role)
        return say("machine-in-a-group", role=role, machine=machine)
    if any(member.orphaned for member in unit.members):
        return NOTHING
    assert view
    if unit.members[0].blocked and not _is_settled(unit):
        return say("resource-blocked-now", role=role)
    if not _is_settled(unit):
        return say("role-is-moving", role=role)
    return removals.refusal(role, view.cib)


def refresh_refusal(role: str, cluster: PacemakerPort) -> Message:
    """Return why the definition cannot be refreshed, or NOTHING.

    The machine must be running, because only libvirt on its host has the new definition.
    """
    view = cluster.view
    unit = find_unit(view, role) if view else None
    if view is None or unit is None:
        return say("role-unknown", role=role)
    definition = definition_of(role, view)
    if definition is None or not definition.params.get("config"):
        return say("role-unknown", role=role)
    is_running = _is_settled(unit) and all(member.nodes for member in unit.members)
    return NOTHING if is_running else say("role-not-running", role=role)


async def write_definition(path: str, text: str, host: Transport, nodes: Mapping[str, Transport]) -> None:
    """Replace a definition file, also on nodes that have their own copy instead of a shared file, as far as they
    respond."""
    await hosts.replace_file(host, path, text)
    other_nodes = {node: member for node, member in nodes.items() if node != host.node}
    for node, existing in (await hosts.read_file(other_nodes, path, strict=False)).items():
        if existing is not None and existing != text:
            await hosts.replace_file(other_nodes[node], path, text)


def is_migrating(unit: Unit) -> bool:
    """Return whether a live migration is in progress. Pacemaker could not complete it on a node in maintenance."""
    return any(member.role == MIGRATING for member in unit.members)


def _is_settled(unit: Unit) -> bool:
    return all(
        member.role == "Stopped" or (member.role in ACTIVE_STATES and len(member.nodes) == 1) for member in unit.members
    )


def _is_removed(role: str, view: View) -> Task:
    return SUCCEEDED if find_unit(view, role) is None and role not in view.cib.definitions else RUNNING


def domain_in(text: str, source: str) -> Domain:
    """Read a definition. Raises Refused if it is none."""
    try:
        domain = read_domain(text)
    except UnreadableOutput as unreadable:
        raise Refused(say("no-domain-there", file=source, reason=unreadable)) from unreadable
    if not domain.name:
        raise Refused(say("no-domain-there", file=source, reason="<name>"))
    return domain


def require_same_machine(one: Domain, other: Domain, node: str) -> None:
    """Raise Refused if the definitions are those of two machines."""
    if (one.name, one.uuid) != (other.name, other.uuid):
        raise Refused(say("another-machine-there", name=one.name, node=node))
