"""Finds the virtual machines and the storage that the scheduler's plan would stop. Pure."""

from collections import defaultdict
from collections.abc import Mapping
from dataclasses import dataclass, field

from clustermgr.backends.pacemaker.acting import affinity_rules, settings, start_stop
from clustermgr.backends.pacemaker.forecasting.scheduler import Plan
from clustermgr.backends.pacemaker.parsing.monitor import Instance, Unit
from clustermgr.backends.pacemaker.parsing.node_views import View
from clustermgr.backends.pacemaker.state.clones import configured_id
from clustermgr.backends.pacemaker.state.exclusions import exclusions
from clustermgr.backends.pacemaker.state.half_stopped import is_without_pacemaker
from clustermgr.backends.pacemaker.state.mounts import folders_of
from clustermgr.backends.pacemaker.state.nodes import is_only_in_corosync
from clustermgr.backends.pacemaker.state.roles import is_virtual_machine, is_wanted
from clustermgr.backends.pacemaker.state.staying_roles import is_movable
from clusters.domain import commands
from clusters.domain.commands import Command
from clusters.domain.verdicts.handing_back import hands_back

DRAINS = (commands.PauseNode, commands.StopNode)
STOPS = (commands.StopRole, commands.TakeOffline)
STARTS = (commands.StartRole, commands.BringOnline)
RULES = (commands.AddAffinityRule, commands.SetAffinityRule)
SETTINGS = (commands.SetRole, commands.SetResource, commands.RemoveAffinityRule, *RULES)


@dataclass(frozen=True, slots=True)
class SideEffects:
    """`off` and `restarted` have the node (by name) of each machine, by role. `leaving` are all machines that stop or
    migrate. `unmounted` are folders, by node. `fenced` are nodes that lose their power, although none has failed, and
    `fenced_unclean` are those that have."""

    off: Mapping[str, str] = field(default_factory=dict)
    restarted: Mapping[str, str] = field(default_factory=dict)
    leaving: frozenset[str] = frozenset()
    unmounted: Mapping[str, frozenset[str]] = field(default_factory=dict)
    fenced: frozenset[str] = frozenset()
    fenced_unclean: frozenset[str] = frozenset()

    def __bool__(self) -> bool:
        return bool(self.off or self.restarted or self.unmounted or self.fenced or self.fenced_unclean)

    def without(self, anyway: SideEffects) -> SideEffects:
        """Return the effects without those that Pacemaker has planned already."""
        unmounted = {node: folders - anyway.unmounted.get(node, set()) for node, folders in self.unmounted.items()}
        return SideEffects(
            {role: node for role, node in self.off.items() if role not in anyway.off},
            {role: node for role, node in self.restarted.items() if role not in {*anyway.restarted, *anyway.off}},
            self.leaving,
            {node: folders for node, folders in unmounted.items() if folders},
            self.fenced - anyway.fenced,
            self.fenced_unclean - anyway.fenced_unclean,
        )


def can_have_side_effects(command: Command, view: View) -> bool:
    """Return whether the command can make Pacemaker stop a machine, or its storage, that the command does not name."""
    resources = start_stop.members(command.subject.id, view)
    if isinstance(command, STOPS):
        return bool(folders_of(resources, view.cib))
    if isinstance(command, STARTS):  # a start also cleans up failures
        return any(resource.nodes for resource in resources) or can_displace(view)
    return isinstance(command, (*DRAINS, *SETTINGS, commands.ResumeNode, commands.CleanUp)) or hands_back(command)


def can_displace(view: View) -> bool:
    """Return whether a role that starts or moves can take the place of another one, or pull it along."""
    pairs = (pair for pairs in view.cib.constraints.colocations.values() for pair in pairs)
    leaders = ((pair.score, view.unit_of(pair.leader)) for pair in pairs)
    # A role can pull its leader to another node. Clones, such as shared volumes, stay where they are.
    are_tied = any(score < 0 or leader is None or is_movable(leader) for score, leader in leaders)
    return are_tied or view.cib.options.get("placement-strategy", "default") != "default"


def of_plan(plan: Plan, view: View) -> SideEffects:
    """Return the effects of the plan. Machines that an administrator has stopped, or whose node is lost, only leave."""
    migrating = {resource for resource, task in plan.operations if task == "migrate_to"}
    running_after = {member.id for unit in plan.units for member in unit.members if member.nodes}
    lost = {node.name for node in view.monitor.nodes if node.unclean is True}
    guests = guest_nodes(view)
    resources = {configured_id(member): (unit, member) for unit in view.monitor.units for member in unit.members}
    off = dict[str, str]()
    restarted = dict[str, str]()
    leaving = set[str]()
    stopping: defaultdict[str, list[Instance]] = defaultdict(list)
    for identity, node in plan.stops:
        if identity not in resources or node in lost:
            continue
        unit, resource = resources[identity]
        if node not in guests:  # they have no hypervisor whose machines could use their storage
            stopping[node].append(resource)
        if is_virtual_machine(resource.agent):
            leaving.add(unit.id)
            if identity not in migrating and is_wanted(unit, view.cib, resource):
                (restarted if identity in running_after else off)[unit.id] = node
    unmounted = {node: folders for node, stopped in stopping.items() if (folders := folders_of(stopped, view.cib))}
    fenced = frozenset(node for node, _ in plan.fencings).union(_fenced_with_corosync(plan)) - guests
    return SideEffects(off, restarted, frozenset(leaving), unmounted, fenced - lost, fenced & lost)


def _fenced_with_corosync(plan: Plan) -> set[str]:
    """Return the names of nodes with a managed resource on which only Corosync runs. They are fenced when it stops."""
    managed = (member for unit in plan.units for member in unit.members if member.managed is not False)
    hosts = {node for member in managed for node in member.nodes}
    return {node.name for node in plan.nodes if is_only_in_corosync(node) and node.id in hosts}


def guest_nodes(view: View) -> set[str]:
    """Return their names, which are also their ids. One that hosts machines of the cluster counts as a host."""
    machines = (member for unit in view.monitor.units for member in unit.members if is_virtual_machine(member.agent))
    hosts = {node for machine in machines for node in machine.nodes}
    return {node.name for node in view.monitor.nodes if node.guest_resource} - hosts


def without_plan(command: Command, view: View) -> SideEffects:
    """Return the worst that the command may do if the scheduler gave no plan. Drains have a check of their own."""
    names = view.cib.node_names
    if isinstance(command, STOPS):
        resources = start_stop.members(command.subject.id, view)
        nodes = {node for resource in resources for node in resource.nodes} - guest_nodes(view)
        return SideEffects(unmounted={names.get(node, node): folders_of(resources, view.cib) for node in nodes})
    machines = (unit for unit in view.monitor.units if any(is_virtual_machine(one.agent) for one in unit.members))
    endangered = (unit for unit in machines if unit.nodes and _may_lose_its_node(unit, command, view))
    off = {unit.id: names.get(unit.nodes[0], unit.nodes[0]) for unit in endangered}
    if not hands_back(command):
        return SideEffects(off=off)
    unclean = frozenset(node.name for node in view.monitor.nodes if node.unclean is True) - guest_nodes(view)
    return SideEffects(off=off, fenced=_may_be_fenced(command, view), fenced_unclean=unclean)


def _may_be_fenced(command: Command, view: View) -> frozenset[str]:
    """Return the names of stopped nodes on which a resource was left that the command lets Pacemaker manage again."""
    resources = [member for unit in view.monitor.units for member in unit.members]
    if isinstance(command, commands.ManageRole):
        resources = list(start_stop.members(command.subject.id, view))
    active = {node for resource in resources for node in resource.nodes}
    stopped = filter(is_without_pacemaker, view.monitor.nodes)
    return frozenset(node.name for node in stopped if node.id in active) - guest_nodes(view)


def _may_lose_its_node(unit: Unit, command: Command, view: View) -> bool:
    """Return whether the command forbids the node of the machine, or releases the machine on a node that it must
    leave. Only constraints that are mandatory can leave it without any node."""
    values = dict(command.values) if isinstance(command, (commands.SetRole, commands.SetResource, *RULES)) else {}
    if isinstance(command, RULES):
        return unit.id in affinity_rules.enforced_members(command, view)
    is_named = unit.id == settings.role_of(command.subject.id, view)
    if "possible_owners" in values:
        return is_named and unit.nodes[0] not in settings.owners_in(values["possible_owners"], view.cib)
    if values:
        return is_named and bool(values.get("apart_always"))
    is_held = any(member.managed is False or member.blocked for member in unit.members)
    is_released = is_named or isinstance(command, commands.MaintainNode | commands.MaintainCluster)
    is_closed = any(node.standby for node in view.monitor.nodes if node.id == unit.nodes[0])
    must_leave = is_closed or view.cib.node_names.get(unit.nodes[0]) in exclusions(unit, view)
    return is_held and is_released and must_leave
