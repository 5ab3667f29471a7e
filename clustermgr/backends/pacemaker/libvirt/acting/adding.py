"""Makes a virtual machine a role, with ties to its volumes. A machine that is running continues.

Such a machine is first added unmanaged and with a mark. Pacemaker manages it only when its scheduler would stop
nothing. After an interruption, the mark shows that this last step is still to be taken.
"""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from functools import partial

from clustermgr.backends.pacemaker.acting import commands
from clustermgr.backends.pacemaker.acting.move_results import find_unit
from clustermgr.backends.pacemaker.acting.stalls import Stalled
from clustermgr.backends.pacemaker.libvirt import definitions, hosts, obstacles, offline
from clustermgr.backends.pacemaker.libvirt.acting.adopting import shared_definition
from clustermgr.backends.pacemaker.libvirt.acting.jobs import Job, Work
from clustermgr.backends.pacemaker.libvirt.acting.membership import domain_in, require_same_machine
from clustermgr.backends.pacemaker.libvirt.acting.repairs.correction import Situation
from clustermgr.backends.pacemaker.libvirt.acting.repairs.table import needed
from clustermgr.backends.pacemaker.libvirt.acting.volume_ties import add_ties, view_without_migrations
from clustermgr.backends.pacemaker.libvirt.managed_cluster import ManagedCluster, require
from clustermgr.backends.pacemaker.libvirt.mounted_volumes import nodes_with_file
from clustermgr.backends.pacemaker.libvirt.volume_constraints import machine_files
from clustermgr.backends.pacemaker.libvirt.xml.domain_xml import Domain
from clustermgr.backends.pacemaker.parsing.node_views import View
from clustermgr.backends.pacemaker.state import overrides
from clustermgr.backends.pacemaker.state.instances import is_unprobed
from clustermgr.backends.pacemaker.state.nodes import is_reliable
from clustermgr.backends.pacemaker.state.overrides import Argv
from clusters.contract.backend import Refused
from clusters.contract.ssh.transport import Transport
from clusters.domain.commands import StartRole, StopRole
from clusters.domain.messages import NOTHING, Message, say, to_parameter
from clusters.domain.operations import RUNNING, SUCCEEDED, Phase, Task
from vms.domain.commands import AddMachine


@dataclass(frozen=True, slots=True)
class Candidate:
    """A machine that can become a role. `host` runs it, or is "". `defining_nodes` have a definition of their own.

    `creation` is the program that creates its resource.
    """

    config: str
    domain: Domain
    host: str
    defining_nodes: Sequence[str]
    creation: Argv


async def prepare(command: AddMachine, cluster: ManagedCluster) -> Work:
    """Return the job for the command. Raises Refused or Unreachable if it cannot begin."""
    config = await shared_definition(command.config, cluster)
    if not _role_of(config, cluster.view()):
        await _examine(config, cluster)
    return partial(add, config, cluster)


async def add(config: str, cluster: ManagedCluster, job: Job) -> Message:
    """Add the machine that a file defines, and say what it still needs. Raises Refused or Unreachable."""
    try:
        machine = await _examine(config, cluster)
        await _add(machine, cluster, job)
    except Refused as refused:
        role = _role_of(config, cluster.view())
        if not definitions.is_being_added(role, cluster.view().cib):
            raise
        raise Refused(say("added-unmanaged", machine=role, why=to_parameter([refused.message]))) from None
    finally:
        cluster.offers.expire()
    repairs = needed(Situation(machine.domain, {}))
    return say("added-needs-repair", what=",".join(repairs)) if repairs else NOTHING


def _role_of(config: str, view: View) -> str:
    """Return the resource with that definition file, or ""."""
    return next((machine.id for machine in definitions.machines_of(view) if machine.params.get("config") == config), "")


async def _examine(config: str, cluster: ManagedCluster) -> Candidate:
    """Check a machine, and change nothing. All hosts must respond, because any of them might be running it.

    Raises Refused or Unreachable.
    """
    view = cluster.view()
    nodes = cluster.transports
    require(_unknown_hosts_refusal(view, nodes))
    readers = nodes_with_file(config, nodes, view)
    reader = readers.get(view.node) or next(iter(readers.values()), nodes[view.node])
    text = await hosts.output_of(reader, ("cat", "--", config))
    domain = domain_in(text, config)
    require(definitions.join_refusal(domain.name, config, view))
    require(_copies_refusal(config, text, await hosts.read_file(readers, config)))
    running_on = await hosts.nodes_running(nodes, domain.name)
    defining_nodes = await hosts.nodes_defining(nodes, domain.name)
    require(_hosts_refusal(domain.name, running_on, view))
    for node in dict.fromkeys((*running_on, *defining_nodes)):
        await _require_same(domain, nodes[node])
    # `undefine` on a host deletes the files in the host's own definition, which may differ from the shared one.
    dump = (*hosts.VIRSH_READ, "dumpxml", "--inactive", domain.name)
    host_definitions = [await hosts.output_of(nodes[node], dump) for node in defining_nodes]
    for defined in (domain, *(domain_in(definition, domain.name) for definition in host_definitions)):
        require(await obstacles.tpm_loss_refusal(defined, nodes))
    require(await obstacles.forget_refusal(domain.name, {node: nodes[node] for node in defining_nodes}))
    has_own_agent = len(await hosts.nodes_where(nodes.values(), ("test", "-x", definitions.AGENT_FILE))) == len(nodes)
    values = definitions.parameters(config, view, cluster.pacemaker.migration_transport)
    if has_own_agent and not running_on and domain.name not in view.cib.definitions:
        folder = offline.state_folder(values)
        require(await obstacles.old_memory_refusal(domain.name, f"{folder}/{domain.name}.state", nodes))
    creation = definitions.add_command(domain.name, values, has_own_agent, bool(running_on), domain.memory_mb)
    return Candidate(config, domain, next(iter(running_on), ""), defining_nodes, creation)


async def _add(machine: Candidate, cluster: ManagedCluster, job: Job) -> None:
    name = machine.domain.name
    dump = (*hosts.VIRSH_READ, "dumpxml", "--domain", name)
    running = domain_in(await hosts.output_of(cluster.transports[machine.host], dump), name) if machine.host else None
    await _create(machine, cluster, job)
    # Otherwise these hosts may start the machine. This follows the resource, so that there is always a definition.
    for node in machine.defining_nodes:
        await hosts.output_of(cluster.transports[node], (*hosts.VIRSH, "undefine", "--keep-nvram", "--domain", name))
    files = machine_files(machine.config, (machine.domain, running), cluster.offers)
    require(await add_ties(name, files, not machine.host, cluster, job))
    if cluster.view().cib.meta(name, overrides.ADDING):
        await _manage(machine, cluster, job)


async def _create(machine: Candidate, cluster: ManagedCluster, job: Job) -> None:
    """Create the resource unless it exists, and wait until Pacemaker has looked for the machine on every node."""
    name = machine.domain.name
    view = await view_without_migrations(cluster, job) if machine.host else cluster.view()
    is_new = name not in view.cib.definitions
    programs = (*definitions.forget_commands(name, view), machine.creation) if is_new else ()
    start = partial(cluster.pacemaker.start_operation, goal=partial(_is_found, name, bool(machine.host)))
    try:
        await job.in_cluster("add", partial(start, programs=programs))
    except Refused:
        # An earlier attempt, whose answer was lost, may have created it. The first observation may be older than that.
        await job.next_observation()
        await job.next_observation()
        if not is_new or _role_of(machine.config, cluster.view()) != name:
            raise
        await job.in_cluster("add", partial(start, programs=()))


async def _manage(machine: Candidate, cluster: ManagedCluster, job: Job) -> None:
    """Let Pacemaker manage the machine. One that was shut down in the meantime stays off."""
    name = machine.domain.name
    view = await view_without_migrations(cluster, job)
    programs = definitions.manage_commands(name, bool(machine.host), view.cib)
    if definitions.is_being_added(name, view.cib):
        require(await cluster.pacemaker.harm_checks.programs_refusal(programs, view))
    start = partial(cluster.pacemaker.start_operation, programs=programs, goal=partial(_is_managed, name))
    await job.in_cluster("manage", start)


def _is_found(name: str, is_running: bool, view: View) -> Task:
    """Return the progress of the search for the machine. One that is off is added as stopped."""
    unit = find_unit(view, name)
    if unit is None or any(member.orphaned or is_unprobed(member, view) for member in unit.members):
        return RUNNING
    command = StartRole(name) if is_running else StopRole(name)
    return commands.HANDLERS[type(command)].task(command, view)


def _is_managed(name: str, view: View) -> Task:
    is_held = definitions.is_being_added(name, view.cib)
    return Stalled(Phase.RUNNING, message=say("resource-unmanaged")) if is_held else SUCCEEDED


def _unknown_hosts_refusal(view: View, nodes: Mapping[str, Transport]) -> Message:
    """Return an error if the console cannot reach a member, which might be running the machine."""
    members = (node.name for node in view.monitor.nodes if node.type == "member")
    unreachable = next((name for name in members if name not in nodes), "")
    return say("node-address-missing", node=unreachable) if unreachable else NOTHING


def _hosts_refusal(name: str, running_on: Sequence[str], view: View) -> Message:
    """Return an error unless Pacemaker will find the running machine once. Otherwise it would start a second copy."""
    if len(running_on) > 1:
        return say("several-owners", nodes=", ".join(running_on))
    members = {node.name for node in view.monitor.nodes if is_reliable(node, view)}
    absent = next((node for node in running_on if node not in members), "")
    return say("host-without-pacemaker", machine=name, node=absent) if absent else NOTHING


def _copies_refusal(path: str, text: str, texts: Mapping[str, str | None]) -> Message:
    """Return an error if the nodes do not all have the same file."""
    if missing := [node for node, content in texts.items() if content is None]:
        return say("file-not-everywhere", file=path, nodes=", ".join(sorted(missing)))
    different = [node for node, content in texts.items() if content != text]
    return say("file-differs", file=path, nodes=", ".join(sorted(different))) if different else NOTHING


async def _require_same(domain: Domain, host: Transport) -> None:
    """Raise Refused if another machine has the same name on that node."""
    uuid = await hosts.output_of(host, (*hosts.VIRSH_READ, "domuuid", "--domain", domain.name))
    require_same_machine(domain, Domain(domain.name, uuid.strip().lower()), host.node)
