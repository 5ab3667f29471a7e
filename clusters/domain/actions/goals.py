"""The goals of commands: whether the cluster is already as a command would make it. An unknown value never is."""

from collections.abc import Callable

from clusters.domain import commands
from clusters.domain.actions.definition import is_own_undo
from clusters.domain.affinity import AffinityRule
from clusters.domain.commands import Command, WithTarget
from clusters.domain.commands.quorum import present_settings
from clusters.domain.editing import affinity_changes, quorum_settings, start_sets
from clusters.domain.faults import fault_id
from clusters.domain.items import ActiveFault, Disk, GroupSet, Item, Node, Resource, Role
from clusters.domain.keys import Key
from clusters.domain.state import State
from clusters.domain.states import DiskState, DiskUse, DrainState, NodeState, RoleState
from clusters.domain.text.name_lists import split_names
from clusters.domain.unread import has_unread_dependencies, has_unread_maintenance, has_unread_owners
from clusters.domain.values.node_states import IN_SERVICE
from clusters.domain.values.registries import ListRegistry
from clusters.domain.values.role_statuses import MISPLACED_STATUSES
from clusters.domain.values.traits import Trait

ModeCommand = commands.MaintainNode | commands.MaintainCluster | commands.ManageRole

HELD: ListRegistry[Callable[[State, str], bool]] = ListRegistry()
"""Functions that return whether the role with this id does no work, although it is online. `vms` adds one."""


def of_object[T: Item, C: Command](kind: type[T], is_done: Callable[[T, C], bool]) -> Callable[[State, C], bool]:
    """Return the goal that is a function of the command's object."""

    def goal(state: State, command: C) -> bool:
        item = state.find(kind, command.subject.id)
        return item is not None and is_done(item, command)

    return goal


def is_paused(node: Node, command: commands.PauseNode) -> bool:
    if node.state not in IN_SERVICE or not node.paused:
        return False
    return node.drain is DrainState.DRAINED if command.drain else node.drain is not DrainState.DRAINING


def is_resumed(node: Node, command: Command) -> bool:
    return node.state is NodeState.UP and not node.paused and node.drain is not DrainState.DRAINING


def is_started(state: State, command: commands.StartRole) -> bool:
    role = state.find(Role, command.role)
    if role is None or any(is_held(state, role.id) for is_held in HELD):
        return False
    return role.state is RoleState.ONLINE and role.status not in MISPLACED_STATUSES


def is_on_target(role: Role, command: WithTarget) -> bool:
    is_settled = not role.target and role.state not in (RoleState.PENDING, RoleState.UNKNOWN)
    return bool(command.target) and role.owner == command.target and is_settled


def has_resource_settings(state: State, command: commands.SetResource) -> bool:
    resource = state.find(Resource, command.resource)
    values = dict(command.values)
    if resource is None or set(values) != {"possible_owners"}:
        return is_own_undo(state, command)
    # Without a list, nodes that are added later are possible owners, too.
    is_known = resource.possible_owners is not None and not has_unread_owners(state, resource.role)
    return is_known and set(resource.possible_owners or ()) == set(split_names(values["possible_owners"]))


def has_dependencies(state: State, command: commands.SetDependencies) -> bool:
    resource = state.find(Resource, command.resource)
    if resource is None or has_unread_dependencies(state, resource):
        return False
    present = {"depends_on": resource.depends_on, "depends_on_any": resource.depends_on_any}
    return all(set(present[name]) == set(split_names(text)) for name, text in command.values)


def has_modes(state: State, command: commands.SetDisk) -> bool:
    disk = state.find(Disk, command.disk)
    if disk is None or disk.state not in (DiskState.ONLINE, DiskState.REDIRECTED, DiskState.MAINTENANCE):
        return False
    modes = {"shared": disk.use is DiskUse.SHARED_VOLUME, "redirected": disk.state is DiskState.REDIRECTED}
    if not has_unread_maintenance(state, disk.id):
        modes["maintenance"] = disk.state is DiskState.MAINTENANCE
    return all(modes.get(name) == (text == "on") for name, text in command.values)


def has_witness(state: State, command: commands.SetWitness) -> bool:
    has_other_votes = command.voters is not None or command.dynamic is not None
    if has_other_votes or command.disk_only != present_settings(state).disk_only:
        return is_own_undo(state, command)
    return quorum_settings.keeps_witness(state, command)


def has_rule(state: State, command: commands.AddAffinityRule | commands.SetAffinityRule) -> bool:
    rule = state.find(AffinityRule, command.rule)
    if rule is None or affinity_changes.refusal(state, command):
        return False
    wanted = affinity_changes.rule_of(command, state)
    return (rule.rule_type, rule.strength, {*rule.members}) == (wanted.rule_type, wanted.strength, {*wanted.members})


def has_start_set(state: State, command: commands.AddStartSet | commands.ChangeStartSet) -> bool:
    group = state.find(GroupSet, command.start_set)
    return group is not None and not start_sets.refusal(state, command) and group == start_sets.set_of(command, state)


def has_fault(state: State, command: commands.InjectFault) -> bool:
    active = state.find(ActiveFault, fault_id(command.fault))
    return active is not None and active.params == command.fault.params


def is_simulated(state: State) -> bool:
    return Trait.SIMULATED in state.cluster.traits


def of_mode(is_on: Callable[[State, Key], bool]) -> Callable[[State, ModeCommand], bool]:
    """Return the goal of a command that turns maintenance on or off, in clusters that have it."""
    return lambda state, command: (
        Trait.MAINTENANCE in state.cluster.traits and is_on(state, command.subject) == command.on
    )


def all_nodes(*states: NodeState) -> Callable[[State, Command], bool]:
    return lambda state, command: bool(state.all(Node)) and all(node.state in states for node in state.all(Node))
