"""What Pacemaker does when it manages roles again: after *Manage*, and at the end of a maintenance mode."""

from collections.abc import Iterable, Iterator

from clusters.domain import commands
from clusters.domain.commands import Command
from clusters.domain.items import Node, Role
from clusters.domain.messages import NOTHING, Message, say, to_parameter
from clusters.domain.placement import hypervisors
from clusters.domain.placement.leaving_nodes import is_shutting_down
from clusters.domain.state import State
from clusters.domain.states import RoleState, RoleType
from clusters.domain.values.role_statuses import RoleStatus
from clusters.domain.verdicts import recovery
from clusters.domain.verdicts.verdict import Limit, Verdict, join, no, unknown

FENCED_AFTER: dict[type, str] = {
    commands.ManageRole: "fenced-when-managed",
    commands.MaintainNode: "fenced-after-node-maintenance",
    commands.MaintainCluster: "fenced-after-cluster-maintenance",
}
"""Codes in `Node.remarks`: only the setting that this command ends keeps the cluster from fencing the node."""
NOT_FENCED = frozenset({"left-without-fencing", "left-and-silent"})
"""Codes in `Node.remarks`: roles that seem to be offline may still run there."""


def hands_back(command: Command) -> bool:
    if isinstance(command, commands.ManageRole):
        return command.on
    return isinstance(command, commands.MaintainNode | commands.MaintainCluster) and not command.on


def fencings(state: State, command: Command) -> Iterator[tuple[Node, Message]]:
    """Yield the nodes that the command gets fenced, each with the warning."""
    if not hands_back(command):
        return
    for node in _concerned_nodes(state, command):
        yield from ((node, remark) for remark in node.remarks if remark.code == FENCED_AFTER[type(command)])


def second_start_refusal(state: State, command: Command) -> Message:
    """Return that the cluster would start a machine which runs on a host where it does not look for it, or NOTHING."""
    wanted = (role for role in _released_roles(state, command) if role.persistent_online)
    role = next((role for role in wanted if role.status == RoleStatus.RUNNING_OUTSIDE), None)
    if role is None:
        return NOTHING
    if isinstance(command, commands.ManageRole):
        return role.information
    return say("about-objects", names=role.name, why=to_parameter([role.information]))


def verdict_on_handing_back(state: State, requested: Iterable[Command]) -> Verdict:
    """Return whether the cluster can manage these roles again without fencing a node or starting a role twice."""
    return join(verdict for command in requested if hands_back(command) for verdict in _verdicts(state, command))


def _verdicts(state: State, command: Command) -> Iterator[Verdict]:
    for node, warning in fencings(state, command):
        yield no(Limit.RECOVERY, warning, (role.id for role in state.roles_on(node.id)))
    if refusal := second_start_refusal(state, command):
        yield no(Limit.RECOVERY, refusal)
    if doubt := recovery.doubt_about_starts(state):
        yield unknown(Limit.RECOVERY, doubt)
    roles = _released_roles(state, command)
    machine_hosts = {role.owner for role in roles if role.type is RoleType.VIRTUAL_MACHINE}
    for node in _concerned_nodes(state, command):
        if is_shutting_down(node):  # it is fenced if it has left before the cluster has stopped its roles
            yield unknown(Limit.RECOVERY, node.information)
        if node.id in machine_hosts and hypervisors.is_down(node):  # a stop would fail there
            yield unknown(Limit.RECOVERY, hypervisors.remark_of(node))
    yield from _of_starts(state, [role for role in roles if role.state is RoleState.OFFLINE and role.persistent_online])


def _of_starts(state: State, starting: list[Role]) -> Iterator[Verdict]:
    if starting:
        remarks = (remark for node in state.nodes() for remark in node.remarks)
        yield from (unknown(Limit.RECOVERY, remark) for remark in remarks if remark.code in NOT_FENCED)
    if any(role.type is RoleType.VIRTUAL_MACHINE for role in starting):
        yield from (unknown(Limit.RECOVERY, risk) for risk in hypervisors.fencing_risks(state).values())


def _released_roles(state: State, command: Command) -> list[Role]:
    if isinstance(command, commands.MaintainCluster):
        return list(state.all(Role))
    if isinstance(command, commands.MaintainNode):
        return list(state.roles_on(command.node))
    role = state.find(Role, command.subject.id)
    return [role] if role else []


def _concerned_nodes(state: State, command: Command) -> list[Node]:
    """Return the nodes on which the command hands something back. A clone has a resource on each of its nodes."""
    if isinstance(command, commands.MaintainCluster):
        return list(state.nodes())
    if isinstance(command, commands.MaintainNode):
        concerned = {command.node}
    else:
        concerned = {role.owner for role in _released_roles(state, command)}
        concerned |= {resource.owner for resource in state.resources_of(command.subject.id)}
    return [node for node in state.nodes() if node.id in concerned]
