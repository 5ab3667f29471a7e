"""Commands for nodes, maintenance, clean-up and fencing, as calls of programs. Pure."""

from collections.abc import Iterable, Iterator
from dataclasses import replace
from xml.etree.ElementTree import Element, SubElement, tostring

from clustermgr.backends.pacemaker.acting.move_results import find_unit
from clustermgr.backends.pacemaker.acting.stalls import Stalled
from clustermgr.backends.pacemaker.acting.waiting import work_in_progress
from clustermgr.backends.pacemaker.parsing.document import parse_bool, parse_seconds
from clustermgr.backends.pacemaker.parsing.monitor import Instance, ReportedNode
from clustermgr.backends.pacemaker.parsing.node_bans import Purpose
from clustermgr.backends.pacemaker.parsing.node_views import ChosenView, View, find_node, node_name
from clustermgr.backends.pacemaker.state import emptying, fencing, overrides
from clustermgr.backends.pacemaker.state.affinity_rules import SITE
from clustermgr.backends.pacemaker.state.half_stopped import is_set_unmanaged
from clustermgr.backends.pacemaker.state.instances import is_blocked_by_migration, real_owners
from clustermgr.backends.pacemaker.state.joins import awaited_on
from clustermgr.backends.pacemaker.state.nodes import blocked_on_target, drain_state, is_reliable, why_down
from clustermgr.backends.pacemaker.state.overrides import Argv
from clustermgr.backends.pacemaker.state.roles import instance_statuses, resource_type
from clustermgr.backends.pacemaker.state.staying_roles import endangered_roles, really_on
from clusters.domain import commands
from clusters.domain.messages import NOTHING, Message, say
from clusters.domain.operations import RUNNING, SUCCEEDED, Phase, Task
from clusters.domain.states import DrainState

SERVICES = ("pacemaker", "corosync")
QUORUM_DEVICE = "corosync-qdevice"
DEFAULT_FENCING_SECONDS = 60  # Pacemaker's default
MAX_FENCING_SECONDS = 590
FENCING_DEADLINE_SECONDS = 600.0
STOP_SERVICE = ("systemctl", "--no-block", "stop", *SERVICES)  # does not wait until Pacemaker has stopped
ONLY_OFF = frozenset({"off", "poweroff"})


def set_node_attribute(node: str, attribute: str, value: str, view: View) -> Iterator[Argv]:
    """Return the programs that set an attribute of a node, or delete it with "". A temporary attribute of that name is
    deleted too."""
    facts = find_node(node, view)
    program = ("crm_attribute", f"--node={facts.name if facts else node}", f"--name={attribute}")
    yield (*program, f"--update={value}" if value else "--delete")
    is_set = facts is not None and getattr(facts, attribute, None) is True
    if is_set and not value and not parse_bool(view.cib.attributes.get((node, attribute), "")):
        yield (*program, "--lifetime=reboot", "--delete")


def set_site(command: commands.SetSite, view: View) -> Iterator[Argv]:
    """Return the programs that store the site, which colocation constraints can refer to."""
    if command.site.isascii():
        yield from set_node_attribute(command.node, SITE, command.site, view)
        return
    # crm_attribute only accepts ASCII, so others are written as XML.
    yield from set_node_attribute(command.node, SITE, "", view)
    node = find_node(command.node, view)
    changed = Element("node", {"id": command.node, "uname": node.name if node else command.node})
    group = SubElement(changed, "instance_attributes", {"id": f"nodes-{command.node}"})
    SubElement(group, "nvpair", {"id": f"nodes-{command.node}-{SITE}", "name": SITE, "value": command.site})
    text = tostring(changed, encoding="unicode")
    yield ("cibadmin", "--modify", "--allow-create", "--sync-call", "-o", "nodes", "--xml-text", text)


def site_task(command: commands.SetSite, view: View) -> Task:
    return SUCCEEDED if view.cib.attributes.get((command.node, SITE), "") == command.site else RUNNING


def maintain_node(command: commands.MaintainNode, view: View) -> Iterable[Argv]:
    yield from set_node_attribute(command.node, "maintenance", "true" if command.on else "", view)


def node_maintenance_task(command: commands.MaintainNode, view: View) -> Task:
    node = find_node(command.node, view)
    return SUCCEEDED if node and node.maintenance is command.on else RUNNING


def maintain_cluster(command: commands.MaintainCluster, view: View) -> Iterable[Argv]:
    yield ("crm_attribute", "--name=maintenance-mode", "--update=true" if command.on else "--delete")


def cluster_maintenance_task(command: commands.MaintainCluster, view: View) -> Task:
    on = parse_bool(view.cib.options.get("maintenance-mode", "")) is True
    return SUCCEEDED if on is command.on else RUNNING


def manage_role(command: commands.ManageRole, view: View) -> Iterable[Argv]:
    """Return the programs that turn management on or off. An inherited setting is overridden."""
    if command.on:
        yield from map(overrides.delete, overrides.pauses(command.role, view.cib))
    program = ("crm_resource", f"--resource={command.role}", "--meta")
    if command.on and not _inherits_unmanaged(command.role, view):
        yield (*program, "--delete-parameter=is-managed")
    else:
        yield (*program, "--set-parameter=is-managed", f"--parameter-value={'true' if command.on else 'false'}")
    resources = _resources_of(command.role, view)
    if command.on and any(parse_bool(view.cib.meta(resource, "maintenance")) for resource in resources):
        yield (*program, "--delete-parameter=maintenance")


def management_task(command: commands.ManageRole, view: View) -> Task:
    """Return the task, from the configuration, because maintenance mode of the cluster overrides the state."""
    are_unmanaged = [is_set_unmanaged(resource, view) for resource in _resources_of(command.role, view)]
    is_managed = not any(are_unmanaged) and not view.cib.pauses(command.role)
    is_reached = is_managed if command.on else all(are_unmanaged)
    return SUCCEEDED if is_reached else RUNNING


def manage_refusal(identity: str, view: View) -> Message:
    """Return that the role is unmanaged because of maintenance mode, which has its own action, or NOTHING."""
    unit = find_unit(view, identity)
    if unit is None:
        return say("role-unknown", role=identity)
    if view.cib.pauses(identity):
        return NOTHING
    has_own_setting = any(is_set_unmanaged(resource, view) for resource in _resources_of(identity, view))
    if not has_own_setting and any(member.blocked for member in unit.members):  # reported as unmanaged, too
        return say("resource-blocked-now", role=identity)
    is_inherited = any(member.managed is False for member in unit.members) and not has_own_setting
    return say("unmanaged-during-maintenance", role=identity) if is_inherited else NOTHING


def _resources_of(role: str, view: View) -> list[str]:
    """Return the ids of the resources of a role. Each may have its own settings."""
    unit = find_unit(view, role)
    return list(dict.fromkeys(member.id for member in unit.members)) if unit and unit.members else [role]


def _inherits_unmanaged(role: str, view: View) -> bool:
    """Return whether the role would be unmanaged without its own setting."""
    definition = view.cib.definitions.get(role)
    without_settings = {role: replace(definition, meta={})} if definition else {}
    cib = replace(view.cib, definitions=view.cib.definitions | without_settings)
    return parse_bool(cib.meta(role, "is-managed")) is False


def delete_failures(resource: str) -> Argv:
    """Return the program that deletes recorded failures."""
    return ("crm_resource", "--cleanup", f"--resource={resource}")


def delete_old_migrations(role: str, view: View) -> Iterator[Argv]:
    """Return the programs that delete records of earlier migrations on other nodes. They must run first, or Pacemaker
    2.1.5 assumes an unfinished migration and restarts the virtual machine.

    After a failed migration, all other nodes look for the machine again. It may have arrived on one nevertheless, and
    Pacemaker would start a second copy on the source.
    """
    unit = find_unit(view, role)
    # A node with Corosync but without Pacemaker is reported as online. A refresh would wait for its answer in vain.
    active = {node.name for node in view.monitor.nodes if is_reliable(node, view)}
    for member in unit.members if unit else ():
        # After a failed migration, Pacemaker reports the machine on its target, too.
        owners = {view.cib.node_names.get(node, node) for node in real_owners(member, view)}
        other_nodes = active - owners
        old = {done.node for done in view.cib.operations.get(member.id, ()) if done.task == "migrate_to"}
        refreshed = other_nodes & old
        if is_blocked_by_migration(member, view):
            refreshed |= other_nodes - {node.name for node in view.monitor.nodes if node.guest_resource}
        for node in sorted(refreshed):
            yield ("crm_resource", "--refresh", f"--resource={member.id}", f"--node={node}")
        # Without its record on a node where it was left running, Pacemaker would start the resource a second time.
        if old - active and active.issuperset(owners):
            yield from forget_on_absent_nodes(member.id, view)


def forget_on_absent_nodes(name: str, view: View) -> tuple[Argv, ...]:
    """Return the commands that delete the records of a resource on nodes where Pacemaker is not running.

    A clean-up does not reach these nodes. Pacemaker would take what is left of a live migration from there for one that
    has failed, and restart the machine.
    """
    recorded = {operation.node for operation in view.cib.operations.get(name, ())}
    absent = (node for node in view.monitor.nodes if node.unclean is False and not is_reliable(node, view))
    paths = [f"//node_state[@id='{node.id}']//lrm_resource[@id='{name}']" for node in absent if node.name in recorded]
    return tuple(("cibadmin", "--delete-all", "--force", "--sync-call", "--xpath", path) for path in paths)


def clean_up(command: commands.CleanUp, view: View) -> Iterable[Argv]:
    yield from delete_old_migrations(command.role, view)
    yield delete_failures(command.role)


def cleanup_task(command: commands.CleanUp, view: View) -> Task:
    """Return the task, which ends when no failure is recorded and the role is not blocked."""
    unit = find_unit(view, command.role)
    ids = {member.id for member in unit.members} if unit else set()
    is_blocked = unit is not None and any(member.blocked for member in unit.members)
    return RUNNING if is_blocked or any(failure.resource in ids for failure in view.monitor.failures) else SUCCEEDED


def fence(command: commands.FenceNode, view: View) -> Iterable[Argv]:
    """Return the program that fences a node like the cluster would (off or restart), with its timeout."""
    timeout = max(DEFAULT_FENCING_SECONDS, parse_seconds(fencing.option(view.cib.options, "timeout")) or 0)
    option = "--fence" if fencing.option(view.cib.options, "action").lower() in ONLY_OFF else "--reboot"
    yield (
        "stonith_admin",
        f"{option}={node_name(command.node, view)}",
        f"--timeout={min(timeout, MAX_FENCING_SECONDS)}",
    )


def confirm_off(command: commands.ConfirmNodeOff, view: View) -> Iterable[Argv]:
    """Return the program that confirms that the node is off."""
    yield ("stonith_admin", f"--confirm={node_name(command.node, view)}")


def confirmation_refusal(identity: str, view: View) -> Message:
    """Return why this cannot be confirmed, or NOTHING. A wrong confirmation can destroy data."""
    node = find_node(identity, view)
    if node is None:
        return say("no-such-node", node=identity)
    if node.unclean is not True or node.online is not False:
        return say("node-not-lost", node=node.name)
    failed = fencing.failed_attempts(node, view) or fencing.lacks_device(view)
    return NOTHING if failed else say("fencing-not-failed", node=node.name)


def other_node(command: commands.FenceNode | commands.ConfirmNodeOff, view: View) -> str:
    """Return the id of a node that runs the program. It must not be the node to fence."""
    online = [node for node in view.monitor.nodes if is_reliable(node, view) and node.id != command.node]
    return min(online, key=lambda node: (node.name != view.node, node.name)).id if online else ""


def node_down_task(command: commands.FenceNode | commands.ConfirmNodeOff | commands.StopNode, view: View) -> Task:
    """Return the task, which ends when the node has certainly left the cluster."""
    node = find_node(command.node, view)
    return SUCCEEDED if node and node.online is False and node.unclean is False else RUNNING


def fencing_task(command: commands.FenceNode, before: View, view: View) -> Task:
    """Return the task of a fencing. A node that had left `before` may still have power, so only the history tells."""
    if node_down_task(command, before) is not SUCCEEDED:
        return node_down_task(command, view)
    new = (attempt for attempt in view.monitor.fencings if attempt not in before.monitor.fencings)
    fenced = {attempt.target for attempt in new if attempt.status == "success"}
    return SUCCEEDED if node_name(command.node, before) in fenced else RUNNING


def node_stop_task(command: commands.StopNode, view: View) -> Task:
    """Return the task of stopping a node, which fails if a role cannot leave. If a clone cannot be stopped, the node is
    fenced."""
    node = find_node(command.node, view)
    task = node_down_task(command, view)
    reason = why_down(node, view) if node and task is SUCCEEDED else NOTHING
    if reason.code == "node-fenced":
        return Task(Phase.FAILED, message=reason)
    is_waiting = any(ban.purpose is Purpose.STOP for ban in emptying.bans_of(command.node, view))
    if node is None or not is_waiting or node.shutdown or drain_state(node, view)[0] is not DrainState.FAILED:
        return task
    roles = endangered_roles(node.id, view)
    if present := really_on(node.id, roles, view):
        return Task(Phase.FAILED, message=say("service-not-stopped", node=node.name, roles=present))
    return Task(Phase.FAILED, message=blocked_on_target(node, roles)) if roles else task


def stop_refusal(identity: str, view: View) -> Message:
    """Return which roles cannot leave the node and would be harmed by the stop of its Cluster service, or NOTHING."""
    node = find_node(identity, view)
    roles = endangered_roles(identity, view)
    if node is None or node.online is not True:
        return say("node-not-online", node=node.name if node else identity)
    if present := really_on(node.id, roles, view):
        return say("service-needed", node=node.name, roles=present)
    return blocked_on_target(node, roles) if roles else NOTHING


def fencing_refusal(identity: str, view: View) -> Message:
    if find_node(identity, view) is None:
        return say("no-such-node", node=identity)
    return NOTHING if fencing.is_enabled(view) else say("fencing-disabled")


def start_node(command: commands.StartNode, view: View) -> Iterable[Argv]:
    """Return the programs that start the Cluster service, and the quorum device, which systemd does not start."""
    device = (QUORUM_DEVICE,) if view.device else ()
    yield ("systemctl", "--no-block", "start", "corosync", *device, "pacemaker")


def node_start_task(command: commands.StartNode, view: View) -> Task:
    """Return the task, which ends when the node accepts roles. The constraint of its stop can outlast a quick start."""
    node = find_node(command.node, view)
    if node is None or not _has_joined(node) or node.closed_for == Purpose.STOP:
        return RUNNING
    return mounting_task(node, view)


def mounting_task(node: ReportedNode, view: View) -> Task:
    """Return a task that ends when the node has mounted its volumes, or when Pacemaker does not begin with that."""
    if mounts := list(_awaited_mounts(node, view)):
        return work_in_progress(mounts, view) or Stalled(Phase.RUNNING, ending=Phase.SUCCEEDED)
    return SUCCEEDED


def _awaited_mounts(node: ReportedNode, view: View) -> Iterator[Instance]:
    """Yield the instances of cloned volumes that are starting on the node, or are about to."""
    for unit in view.monitor.units:
        if unit.kind == "clone" and any(resource_type(member.agent) == "disk" for member in unit.members):
            yield from (member for member in unit.members if member.role == "Starting" and node.id in member.nodes)
            yield from awaited_on(node, unit, instance_statuses(unit, ChosenView(view, trusted=True)), view)


def _has_joined(node: ReportedNode) -> bool:
    """A node on which only Corosync runs is reported as online: pending after a stop, and unclean after a crash."""
    return node.online is True and node.pending is False and node.unclean is not True


def start_refusal(identity: str, view: View) -> Message:
    node = find_node(identity, view)
    if node is None:
        return say("no-such-node", node=identity)
    may_be_stopped = node.online is False or node.pending or node.unclean
    return NOTHING if may_be_stopped else say("node-runs-already", node=node.name)
