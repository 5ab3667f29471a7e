"""Builds the commands that add a virtual machine to a Pacemaker cluster, or remove it without stopping it. Pure."""

import re
from collections.abc import Mapping
from xml.etree.ElementTree import Element, SubElement, tostring

from clustermgr.backends.pacemaker.acting.maintenance import forget_on_absent_nodes
from clustermgr.backends.pacemaker.parsing.attributes import CONSOLE_PREFIX
from clustermgr.backends.pacemaker.parsing.cib import Cib, Definition
from clustermgr.backends.pacemaker.parsing.document import parse_bool
from clustermgr.backends.pacemaker.parsing.node_views import View
from clustermgr.backends.pacemaker.state.nodes import is_reliable
from clustermgr.backends.pacemaker.state.overrides import ADDING, Argv, keep_orphans
from clustermgr.backends.pacemaker.state.roles import is_virtual_machine
from clusters.domain.messages import NOTHING, Message, say
from clusters.domain.values.migration_transport import MigrationTransport

AGENTS = {True: ("console", "VirtualMachine"), False: ("heartbeat", "VirtualDomain")}
"""By whether the console's agent is installed."""
AGENT_FILE = "/usr/lib/ocf/resource.d/console/VirtualMachine"
OPERATIONS = (
    # A guest may take long to shut down, and a stop that fails gets the node fenced.
    ("start", "0", "180s"), ("stop", "0", "300s"), ("monitor", "10s", "30s"), ("migrate_from", "0", "120s"),
)  # fmt: skip
MIN_MIGRATION_SECONDS, MAX_MIGRATION_SECONDS = 180, 3600
MIGRATION_SECONDS_PER_GB = 45  # at 1 Gbit/s, the memory can be copied five times
OPTIONS = "migrate_options"
CONVERGE = "--auto-converge"  # slows a guest down that changes its memory faster than it can be copied
TRANSPORT = "migration_transport"
SHARED_PARAMETERS = (
    "hypervisor", TRANSPORT, OPTIONS, "migration_network_suffix", "migration_user", "migrateuri",
    "remoteuri", "autoset_utilization_cpu", "autoset_utilization_hv_memory", "autoset_utilization_host_memory",
    "state_dir",
)  # fmt: skip
"""Parameters about the hosts of the cluster. A new machine gets the values that all other machines have."""

NAME = re.compile(r"[A-Za-z_][A-Za-z0-9_.-]{0,127}")  # valid ids in Pacemaker's configuration


def join_refusal(name: str, path: str, view: View) -> Message:
    """Return why a machine of that name cannot become a resource, or NOTHING."""
    if not NAME.fullmatch(name):
        return say("name-not-valid-for-role", name=name)
    existing = view.cib.definitions.get(name)
    if existing is not None and existing.params.get("config") != path:
        return say("name-used-in-cluster", name=name)
    roles = (definition.id for definition in view.cib.definitions.values() if definition.params.get("config") == path)
    duplicate = next((role for role in roles if role != name), "")
    return say("machine-is-a-role", role=duplicate) if duplicate else NOTHING


def add_command(name: str, values: Mapping[str, str], has_own_agent: bool, is_running: bool, memory_mb: int) -> Argv:
    """Return the command that creates the resource with these parameters. A running machine is not managed yet, and a
    stopped one stays off."""
    provider, agent = AGENTS[has_own_agent]
    resource = Element("primitive", {"id": name, "class": "ocf", "provider": provider, "type": agent})
    _pairs(resource, "instance_attributes", values)
    held = {"target-role": "Started", "is-managed": "false", ADDING: "true"}
    state = held if is_running else {"target-role": "Stopped"}
    _pairs(resource, "meta_attributes", {"allow-migrate": "true", **state})
    operations = SubElement(resource, "operations")
    migration = ("migrate_to", "0", f"{migration_timeout_s(memory_mb)}s")
    for task, interval, timeout in (*OPERATIONS, migration):
        facts = {"id": f"{name}-{task}", "name": task, "interval": interval, "timeout": timeout}
        SubElement(operations, "op", facts)
    text = tostring(resource, encoding="unicode")
    return ("cibadmin", "--create", "--sync-call", "-o", "resources", "--xml-text", text)


def migration_timeout_s(memory_mb: int) -> int:
    """Return the time for a live migration. Pacemaker fences no node meanwhile, so it is no longer than needed."""
    return min(MIN_MIGRATION_SECONDS + memory_mb // 1024 * MIGRATION_SECONDS_PER_GB, MAX_MIGRATION_SECONDS)


def is_being_added(name: str, cib: Cib) -> bool:
    """Return whether the console has added the machine unmanaged, and it is still unmanaged."""
    meta = cib.definitions[name].meta if name in cib.definitions else {}
    return ADDING in meta and parse_bool(meta.get("is-managed", "")) is False


def manage_commands(name: str, is_running: bool, cib: Cib) -> tuple[Argv, ...]:
    """Return the remaining commands that let Pacemaker manage a machine that is being added. One that is off stays
    off."""
    meta = ("crm_resource", f"--resource={name}", "--meta")
    unmark = ((*meta, f"--delete-parameter={ADDING}"),) if cib.meta(name, ADDING) else ()
    if not is_being_added(name, cib):
        return unmark
    stop = () if is_running else ((*meta, "--set-parameter=target-role", "--parameter-value=Stopped"),)
    return (*stop, (*meta, "--delete-parameter=is-managed"), *unmark)


def forget_commands(name: str, view: View) -> tuple[Argv, ...]:
    """Return the commands that delete what Pacemaker has recorded of an earlier resource with that name."""
    active = {node.name for node in view.monitor.nodes if is_reliable(node, view)}
    is_recorded = any(operation.node in active for operation in view.cib.operations.get(name, ()))
    return (*([_refresh(name)] if is_recorded else ()), *forget_on_absent_nodes(name, view))


def parameters(path: str, view: View, transport: MigrationTransport | None = None) -> dict[str, str]:
    """Return the parameters of a new machine. `transport` is the setting of the cluster for live migrations."""
    shared = dict(_shared(view))
    shared[OPTIONS] = f"{shared.get(OPTIONS, '')} {CONVERGE}".strip()
    return {"config": path, "hypervisor": "qemu:///system", **shared, TRANSPORT: used_transport(view, transport)}


def used_transport(view: View, chosen: MigrationTransport | None) -> str:
    """Return how new machines migrate: as the cluster's setting says, like all other machines, or over SSH.

    Without a transport, libvirt would use TLS, which needs certificates on every node.
    """
    return chosen or _shared(view).get(TRANSPORT) or MigrationTransport.SSH


def remove_commands(role: str, key: str, maintained: str = "") -> tuple[Argv, ...]:
    """Return the commands that remove the machine, in this order.

    Pacemaker stops resources without a configuration. The first command prevents that until the last one has deleted
    the resource's history. `maintained`: see `keep_orphans`.
    """
    # Only constraints of this role alone. The command fails if another constraint was added in the meantime.
    own = f"//rsc_location[@rsc='{role}'] | //rsc_ticket[@rsc='{role}']"
    sets = f"//constraints/*[resource_set/resource_ref/@id='{role}' and not(resource_set/resource_ref/@id!='{role}')]"
    pairs = f"//rsc_colocation[starts-with(@id,'{CONSOLE_PREFIX}') and (@rsc='{role}' or @with-rsc='{role}')]"
    orders = f"//rsc_order[starts-with(@id,'{CONSOLE_PREFIX}') and (@then='{role}' or @first='{role}')]"
    path = f"//primitive[@id='{role}'] | {own} | {sets} | {pairs} | {orders}"
    protection = [keep_orphans(key, role)]
    if maintained:  # a step of its own, because Pacemaker's controller overlooks the options of a new set
        protection.append(keep_orphans(key, role, maintained))
    return (*protection, ("cibadmin", "--delete-all", "--force", "--sync-call", "--xpath", path), _refresh(role))


def machines_of(view: View) -> list[Definition]:
    """Return the resources that are virtual machines."""
    resources = (definition for definition in view.cib.definitions.values() if definition.kind != "template")
    return [definition for definition in resources if is_virtual_machine(definition.agent)]


def _refresh(role: str) -> Argv:
    return ("crm_resource", "--refresh", "--force", f"--resource={role}")


def _shared(view: View) -> Mapping[str, str]:
    machines = machines_of(view)
    shared = {}
    for name in SHARED_PARAMETERS:
        values = {machine.params.get(name, "") for machine in machines}
        if name == OPTIONS:  # only newer machines have this option
            values = {" ".join(word for word in value.split() if word != CONVERGE) for value in values}
        if len(values) == 1 and (value := values.pop()):
            shared[name] = value
    return shared


def _pairs(resource: Element, tag: str, values: Mapping[str, str]) -> None:
    identity = f"{resource.get('id')}-{tag}"
    attributes = SubElement(resource, tag, {"id": identity})
    for name, value in values.items():
        SubElement(attributes, "nvpair", {"id": f"{identity}-{name}", "name": name, "value": value})
