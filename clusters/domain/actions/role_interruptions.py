"""Finds the running roles that a command stops or moves, although its action does not always do so."""

from collections.abc import Callable, Iterable, Iterator
from dataclasses import replace
from ipaddress import ip_address, ip_network

from clusters.domain import affinity, commands
from clusters.domain.actions.conditions import is_maintained
from clusters.domain.actions.definition import CommandEffect, Risk
from clusters.domain.affinity import AffinityRule, RuleType, Strength
from clusters.domain.bookings import may_run
from clusters.domain.editing import affinity_changes
from clusters.domain.editing.dependencies import dependents
from clusters.domain.impacts import stopped_roles
from clusters.domain.impacts.grades import Treatment, grade_of
from clusters.domain.items import Disk, Network, Node, Resource, Role, key_of
from clusters.domain.messages import NOTHING, Message, say
from clusters.domain.placement.needs import ArrivalMethod
from clusters.domain.placement.role_needs import way_of_drain
from clusters.domain.state import State
from clusters.domain.states import DiskUse, NetworkUse, ResourceState
from clusters.domain.text.name_lists import split_names
from clusters.domain.values.impact import Down
from clusters.domain.values.registries import ListRegistry
from clusters.domain.values.traits import Trait
from clusters.domain.verdicts.handing_back import fencings

TAKEN_OFFLINE: ListRegistry[Callable[[State, str], Iterable[CommandEffect]]] = ListRegistry()
"""Functions that return what else happens to the role with this id when it is taken offline. `vms` adds one."""
BROUGHT_ONLINE: ListRegistry[Callable[[State, str], Iterable[CommandEffect]]] = ListRegistry()
"""The same for a role that is brought online."""

MACHINE_RESOURCE = "virtual-machine"


def brought_online(command: commands.StartRole | commands.BringOnline, state: State) -> Iterator[CommandEffect]:
    """A resource brings along those that it depends on, so each counts as its role."""
    if isinstance(command, commands.StartRole):
        role = command.role
    else:
        resource = state.find(Resource, command.resource)
        role = resource.role if resource else ""
    return (effect for find in BROUGHT_ONLINE for effect in find(state, role))


def taken_offline(command: commands.StopRole | commands.MoveRole, state: State) -> Iterator[CommandEffect]:
    return _taken_offline(state, [command.role])


def machine_taken_offline(command: commands.TakeOffline, state: State) -> Iterator[CommandEffect]:
    """A machine also goes offline with a resource that it depends on."""
    if resource := state.find(Resource, command.resource):
        stopping = (resource, *dependents(resource.id, state.resources_of(resource.role)))
        yield from _taken_offline(state, {one.role for one in stopping if one.type == MACHINE_RESOURCE})


def offline_with_disk(command: commands.TakeDiskOffline | commands.SetDisk, state: State) -> Iterator[CommandEffect]:
    return _taken_offline(state, (role.id for role in stopped_roles.with_disk(state, command)))


def offline_with_node(command: commands.StopNode, state: State) -> Iterator[CommandEffect]:
    return _taken_offline(state, (role.id for role in stopped_roles.with_node(state, command)))


def failed_machine(command: commands.SimulateFailure, state: State) -> Iterator[CommandEffect]:
    resource = state.find(Resource, command.resource)
    role = state.find(Role, resource.role) if resource and resource.type == MACHINE_RESOURCE else None
    if role and may_run(role):
        yield CommandEffect(Risk.DESTROYS, say("failure-turns-off", names=role.name), role=role.id)


def drained_anyway(command: commands.PauseNode, state: State) -> Iterator[CommandEffect]:
    """The undo of *Resume* is a pause without a drain, which Pacemaker does not have."""
    if not command.drain and Trait.ALWAYS_DRAINS in state.cluster.traits:
        yield from _moved(state, state.roles_on(command.node))


def failed_back(command: commands.ResumeNode, state: State) -> Iterator[CommandEffect]:
    if command.failback is not commands.Failback.NONE:
        yield from _moved(state, (role for role in state.all(Role) if role.home == command.node != role.owner))


def moved_with_disk(command: commands.MoveDisk, state: State) -> Iterator[CommandEffect]:
    if (role := _role_of_disk(state, command.disk)) and may_run(role):
        yield _interrupting(state, role, Treatment.TAKEN_OFFLINE, say("roles-restart-elsewhere", names=role.name))


def disk_taken_away(command: commands.AssignDisk, state: State) -> Iterator[CommandEffect]:
    if (role := _role_of_disk(state, command.disk)) and may_run(role) and role.id != command.assigned_role:
        yield CommandEffect(
            Risk.INTERRUPTS, say("running-role-loses-disk", names=role.name), role=role.id, down=Down.UNKNOWN
        )


def addresses_lost(command: commands.SetNetwork, state: State) -> Iterator[CommandEffect]:
    """Roles can have addresses only on a network for clients."""
    network = state.find(Network, command.network)
    for_clients = NetworkUse.CLUSTER_AND_CLIENT
    if network and network.use is for_clients and dict(command.values)["use"] != for_clients:
        addresses = (one for one in state.all(Resource) if one.type == "ip-address")
        used = (one for one in addresses if one.state is not ResourceState.OFFLINE and _may_be_in(one.setting, network))
        for role in _running(state, (address.role for address in used)):
            yield CommandEffect(
                Risk.INTERRUPTS, say("roles-lose-address", names=role.name), role=role.id, down=Down.UNKNOWN
            )


def owner_excluded(command: commands.SetResource, state: State) -> Iterator[CommandEffect]:
    resource = state.find(Resource, command.resource)
    allowed = split_names(dict(command.values)["possible_owners"])
    if resource and _places_continuously(state) and allowed != ("all",):
        yield from _forced_away(state, (role for role in _running(state, [resource.role]) if role.owner not in allowed))


def other_owner_preferred(command: commands.SetRole, state: State) -> Iterator[CommandEffect]:
    first = split_names(dict(command.values)["preferred_owners"])[:1]
    if first and _places_continuously(state):
        yield from _moved(state, (role for role in _running(state, [command.role]) if role.owner != first[0]))


def separated(command: commands.SetRole, state: State) -> Iterator[CommandEffect]:
    """Roles that get the same name of anti-affinity leave their common node."""
    role = state.find(Role, command.role)
    if role and _places_continuously(state):
        added = {*split_names(dict(command.values)["anti_affinity"])} - {*role.anti_affinity}
        for name in sorted(added):
            members = (role.id, *(other.id for other in state.roles_on(role.owner) if name in other.anti_affinity))
            yield from _moved_by_rule(state, AffinityRule(name, name, RuleType.DIFFERENT_NODES, members=members))


def moved_by_rule(
    command: commands.AddAffinityRule | commands.SetAffinityRule, state: State
) -> Iterator[CommandEffect]:
    if _places_continuously(state):
        yield from _moved_by_rule(state, affinity_changes.rule_of(command, state))


def moved_by_site(command: commands.SetSite, state: State) -> Iterator[CommandEffect]:
    node = state.find(Node, command.node)
    if node and node.site != command.site and _places_continuously(state):
        after = state.with_changes([(key_of(node), replace(node, site=command.site))])
        for rule in state.all(AffinityRule):
            if affinity.places_of(rule, after) != affinity.places_of(rule, state):
                yield from _moved_by_rule(after, rule)


def cluster_managed_again(command: commands.MaintainCluster, state: State) -> Iterator[CommandEffect]:
    yield from _fenced(state, command)
    yield from _overdue(state, () if command.on else state.all(Role))


def node_managed_again(command: commands.MaintainNode, state: State) -> Iterator[CommandEffect]:
    yield from _fenced(state, command)
    yield from _overdue(state, () if command.on else state.roles_on(command.node))


def role_managed_again(command: commands.ManageRole, state: State) -> Iterator[CommandEffect]:
    yield from _fenced(state, command)
    yield from _overdue(state, _running(state, [command.role]) if command.on else ())


def tried_again(command: commands.CleanUp, state: State) -> Iterator[CommandEffect]:
    return _overdue(state, _running(state, [command.role]))


def _fenced(state: State, command: commands.Command) -> Iterator[CommandEffect]:
    for node, warning in fencings(state, command):
        yield CommandEffect(Risk.DESTROYS, warning, parts=(node.id,))
        for role in filter(may_run, state.roles_on(node.id)):
            yield CommandEffect(Risk.DESTROYS, warning, role=role.id, down=Down.POWER_CUT)


def _overdue(state: State, roles: Iterable[Role]) -> Iterator[CommandEffect]:
    """The cluster does what it was kept from: it stops roles that should be offline, and empties paused nodes."""
    drained = {node.id for node in state.all(Node) if node.paused and not is_maintained(state, key_of(node))}
    for role in filter(may_run, roles):
        if not role.persistent_online:
            yield from _forced_away(state, [role], Treatment.TAKEN_OFFLINE)
        elif role.owner in drained:
            yield from _forced_away(state, [role])


def _places_continuously(state: State) -> bool:
    return Trait.PLACES_CONTINUOUSLY in state.cluster.traits


def _running(state: State, identities: Iterable[str]) -> list[Role]:
    roles = (state.find(Role, identity) for identity in dict.fromkeys(identities))
    return [role for role in roles if role and may_run(role)]


def _role_of_disk(state: State, identity: str) -> Role | None:
    disk = state.find(Disk, identity)
    return state.find(Role, disk.role) if disk and disk.use is DiskUse.ROLE else None


def _may_be_in(address: str, network: Network) -> bool:
    try:
        return ip_address(address) in ip_network(network.subnet, strict=False)
    except ValueError:  # not read, or from DHCP
        return True


def _taken_offline(state: State, roles: Iterable[str]) -> Iterator[CommandEffect]:
    return (effect for role in roles for find in TAKEN_OFFLINE for effect in find(state, role))


def _moved(state: State, roles: Iterable[Role]) -> Iterator[CommandEffect]:
    for role in filter(may_run, roles):
        if way_of_drain(state, role) is not ArrivalMethod.LIVE:
            yield _interrupting(state, role, Treatment.DRAINED, say("roles-restart-elsewhere", names=role.name))


def _forced_away(
    state: State, roles: Iterable[Role], treatment: Treatment = Treatment.DRAINED
) -> Iterator[CommandEffect]:
    """Even a machine that can migrate stops if no other node can take it."""
    for role in roles:
        yield _interrupting(state, role, treatment, say("roles-must-leave", names=role.name))


def _interrupting(state: State, role: Role, treatment: Treatment, message: Message) -> CommandEffect:
    down, cause = grade_of(state, role, treatment) or (None, NOTHING)
    return CommandEffect(Risk.INTERRUPTS, message, role=role.id, down=down, cause=cause)


def _moved_by_rule(state: State, rule: AffinityRule) -> Iterator[CommandEffect]:
    if not affinity.is_kept(rule, affinity.places_of(rule, state)):
        roles = _running(state, rule.members)
        yield from _forced_away(state, roles) if rule.strength is Strength.ENFORCED else _moved(state, roles)
