"""Decides whether the cluster is already as a command would make it, so that a program can ask for the same again.

An unknown value is never the goal. `vms` adds the goals of its commands.
"""

from collections.abc import Callable

from clusters.domain import commands
from clusters.domain.actions import upkeep
from clusters.domain.affinity import AffinityRule
from clusters.domain.commands import C, Command, WithTarget, for_command
from clusters.domain.commands.quorum import present_settings
from clusters.domain.editing import affinity_changes, quorum_settings, start_sets
from clusters.domain.editing.disk_changes import WORKING
from clusters.domain.faults import fault_id
from clusters.domain.items import ActiveFault, Disk, GroupSet, Node, Resource, Role
from clusters.domain.keys import Key
from clusters.domain.observing.lifecycle import RUNNING_OUTSIDE, RUNNING_TWICE
from clusters.domain.state import State, T
from clusters.domain.states import DiskState, DiskUse, DrainState, NodeState, ResourceState, RoleState
from clusters.domain.text.name_lists import split_names
from clusters.domain.unread import has_unread_dependencies, has_unread_maintenance, has_unread_owners
from clusters.domain.values.node_states import IN_SERVICE
from clusters.domain.values.tables import Table
from clusters.domain.values.traits import Trait

Goal = Callable[[State, Command], bool]
"""Return whether the command would change nothing."""

ModeCommand = commands.MaintainNode | commands.MaintainCluster | commands.ManageRole

WITHOUT_QUORUM = (commands.StopCluster, commands.InjectFault, commands.ClearFault, commands.SetClock, commands.SetLife)
"""Commands whose goal can be seen in a cluster without quorum. Otherwise, a role may be offline only until quorum
returns, and a node that seems down may run on the other side of a split."""


def is_reached(state: State, command: Command) -> bool:
    """Return whether the command would change nothing."""
    if not state.cluster.has_quorum and not isinstance(command, WITHOUT_QUORUM):
        return False
    return GOALS.get(type(command), _is_own_undo)(state, command)


def _is_own_undo(state: State, command: Command) -> bool:
    """The undo of a setting has the present values."""
    return command.undo(state) == command


def object_goal(kind: type[C], item_kind: type[T], is_done: Callable[[T, C], bool]) -> tuple[type, Goal]:
    """Return the row of a command whose goal is a function of its object."""

    def goal(state: State, command: C) -> bool:
        item = state.find(item_kind, command.subject.id)
        return item is not None and is_done(item, command)

    return for_command(kind, goal)


def _is_paused(node: Node, command: commands.PauseNode) -> bool:
    if node.state not in IN_SERVICE or not node.paused:
        return False
    return node.drain is DrainState.DRAINED if command.drain else node.drain is not DrainState.DRAINING


def _is_resumed(node: Node, command: Command) -> bool:
    return node.state is NodeState.UP and not node.paused and node.drain is not DrainState.DRAINING


def is_running(role: Role, command: Command) -> bool:
    return role.state is RoleState.ONLINE and role.status not in (RUNNING_TWICE, RUNNING_OUTSIDE)


def is_on_target(role: Role, command: WithTarget) -> bool:
    is_settled = not role.target and role.state not in (RoleState.PENDING, RoleState.UNKNOWN)
    return bool(command.target) and role.owner == command.target and is_settled


def _has_resource_settings(state: State, command: commands.SetResource) -> bool:
    resource = state.find(Resource, command.resource)
    values = dict(command.values)
    if resource is None or set(values) != {"possible_owners"}:
        return _is_own_undo(state, command)
    # Without a list, nodes that are added later are possible owners, too.
    is_known = resource.possible_owners is not None and not has_unread_owners(state, resource.role)
    return is_known and set(resource.possible_owners or ()) == set(split_names(values["possible_owners"]))


def _has_dependencies(state: State, command: commands.SetDependencies) -> bool:
    resource = state.find(Resource, command.resource)
    if resource is None or has_unread_dependencies(state, resource):
        return False
    present = {"depends_on": resource.depends_on, "depends_on_any": resource.depends_on_any}
    return all(set(present[name]) == set(split_names(text)) for name, text in command.values)


def _has_modes(state: State, command: commands.SetDisk) -> bool:
    disk = state.find(Disk, command.disk)
    if disk is None or disk.state not in (DiskState.ONLINE, DiskState.REDIRECTED, DiskState.MAINTENANCE):
        return False
    modes = {"shared": disk.use is DiskUse.SHARED_VOLUME, "redirected": disk.state is DiskState.REDIRECTED}
    if not has_unread_maintenance(state, disk.id):
        modes["maintenance"] = disk.state is DiskState.MAINTENANCE
    return all(modes.get(name) == (text == "on") for name, text in command.values)


def _has_witness(state: State, command: commands.SetWitness) -> bool:
    has_other_votes = command.voters is not None or command.dynamic is not None
    if has_other_votes or command.disk_only != present_settings(state).disk_only:
        return _is_own_undo(state, command)
    return quorum_settings.keeps_witness(state, command)


def _has_rule(state: State, command: commands.AddAffinityRule | commands.SetAffinityRule) -> bool:
    rule = state.find(AffinityRule, command.rule)
    if rule is None or affinity_changes.refusal(state, command):
        return False
    wanted = affinity_changes.rule_of(command, state)
    return (rule.rule_type, rule.strength, {*rule.members}) == (wanted.rule_type, wanted.strength, {*wanted.members})


def _has_start_set(state: State, command: commands.AddStartSet | commands.ChangeStartSet) -> bool:
    group = state.find(GroupSet, command.start_set)
    return group is not None and not start_sets.refusal(state, command) and group == start_sets.set_of(command, state)


def _has_fault(state: State, command: commands.InjectFault) -> bool:
    active = state.find(ActiveFault, fault_id(command.fault))
    return active is not None and active.params == command.fault.params


def _simulated_goal(kind: type[C], goal: Callable[[State, C], bool]) -> tuple[type, Goal]:
    return for_command(kind, lambda state, command: Trait.SIMULATED in state.cluster.traits and goal(state, command))


def _mode_goal(kind: type[ModeCommand], is_on: Callable[[State, Key], bool]) -> tuple[type, Goal]:
    """Return the row of a command that turns maintenance on or off, in clusters that have it."""

    def goal(state: State, command: ModeCommand) -> bool:
        return Trait.MAINTENANCE in state.cluster.traits and is_on(state, command.subject) == command.on

    return for_command(kind, goal)


def _all_nodes(*states: NodeState) -> Goal:
    return lambda state, command: bool(state.all(Node)) and all(node.state in states for node in state.all(Node))


GOALS: Table[type, Goal] = Table(
    dict(
        [
            object_goal(commands.PauseNode, Node, _is_paused),
            object_goal(commands.ResumeNode, Node, _is_resumed),
            object_goal(commands.StartNode, Node, lambda node, command: node.state in IN_SERVICE),
            object_goal(commands.StopNode, Node, lambda node, command: node.state is NodeState.DOWN),
            object_goal(
                commands.SetNode,
                Node,
                lambda node, command: commands.present_values(node, command.values) == command.values,
            ),
            object_goal(commands.StartRole, Role, is_running),
            object_goal(commands.StopRole, Role, lambda role, command: role.state is RoleState.OFFLINE),
            object_goal(commands.MoveRole, Role, is_on_target),
            object_goal(
                commands.BringOnline, Resource, lambda resource, command: resource.state is ResourceState.ONLINE
            ),
            object_goal(
                commands.TakeOffline, Resource, lambda resource, command: resource.state is ResourceState.OFFLINE
            ),
            for_command(commands.SetResource, _has_resource_settings),
            for_command(commands.SetDependencies, _has_dependencies),
            for_command(commands.SetDisk, _has_modes),
            object_goal(
                commands.MoveDisk, Disk, lambda disk, command: bool(command.target) and disk.owner == command.target
            ),
            object_goal(commands.BringDiskOnline, Disk, lambda disk, command: disk.state in WORKING),
            object_goal(commands.TakeDiskOffline, Disk, lambda disk, command: disk.state is DiskState.OFFLINE),
            for_command(
                commands.MoveCore,
                lambda state, command: bool(command.target) and command.target == state.cluster.current_host,
            ),
            for_command(commands.StartCluster, _all_nodes(*IN_SERVICE)),
            for_command(commands.StopCluster, _all_nodes(NodeState.DOWN)),
            for_command(
                commands.SetCluster, lambda state, command: set(command.values) <= set(state.cluster.properties)
            ),
            for_command(commands.SetWitness, _has_witness),
            for_command(commands.AddAffinityRule, _has_rule),
            for_command(commands.SetAffinityRule, _has_rule),
            for_command(commands.AddStartSet, _has_start_set),
            for_command(commands.ChangeStartSet, _has_start_set),
            _mode_goal(commands.MaintainNode, upkeep.is_maintained),
            _mode_goal(commands.MaintainCluster, upkeep.is_cluster_maintained),
            _mode_goal(commands.ManageRole, lambda state, key: not upkeep.is_unmanaged(state, key)),
            for_command(commands.InjectFault, _has_fault),
            _simulated_goal(commands.ClearFault, lambda state, command: not state.all(ActiveFault)),
            _simulated_goal(commands.SetClock, lambda state, command: state.cluster.speed == command.speed),
            _simulated_goal(commands.SetLife, lambda state, command: state.cluster.alive == command.on),
        ]
    )
)
"""By class of the command. Other commands have reached their goal if they are their own undo."""
