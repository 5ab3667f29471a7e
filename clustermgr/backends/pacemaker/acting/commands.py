"""The console's commands as calls of Pacemaker's programs, and the conditions for their success. Pure.

Commands that are not in the table are refused.
"""

from collections.abc import Callable, Iterable, Sequence
from dataclasses import replace
from functools import cache
from typing import Any, NamedTuple

from clustermgr.backends.pacemaker.acting import (
    affinity_rules,
    maintenance,
    other_tools,
    settings,
    start_sets,
    start_stop,
    waiting,
)
from clustermgr.backends.pacemaker.acting.move_results import find_unit, is_settled
from clustermgr.backends.pacemaker.acting.stalls import Stalled
from clustermgr.backends.pacemaker.observing.queries import DEADLINE_SECONDS
from clustermgr.backends.pacemaker.parsing.cib import Cib
from clustermgr.backends.pacemaker.parsing.document import parse_bool
from clustermgr.backends.pacemaker.parsing.monitor import ReportedNode, Unit
from clustermgr.backends.pacemaker.parsing.node_bans import Purpose
from clustermgr.backends.pacemaker.parsing.node_views import View, find_node
from clustermgr.backends.pacemaker.state import drained_roles, emptying, nodes, overrides
from clustermgr.backends.pacemaker.state.departures import outgoing_migrations
from clustermgr.backends.pacemaker.state.instances import MIGRATING
from clustermgr.backends.pacemaker.state.moves import MoveConstraint
from clustermgr.backends.pacemaker.state.overrides import Argv, Override
from clustermgr.backends.pacemaker.state.placement_reasons import without_quorum
from clustermgr.backends.pacemaker.state.roles import is_wanted
from clusters.domain import commands
from clusters.domain.commands import Command
from clusters.domain.keys import Key
from clusters.domain.messages import NOTHING, Message, say
from clusters.domain.operations import RUNNING, SUCCEEDED, Phase, Task
from clusters.domain.states import DrainState, NodeState

LOST = frozenset({NodeState.DOWN, NodeState.UNKNOWN})


def create_moves(planned: Sequence[tuple[MoveConstraint, Sequence[Override]]], cib: Cib) -> Argv:
    """Return the program that writes moves and their overrides in one change. A single move without overrides fails if
    its key exists already."""
    (move, stop_overrides), *more = planned
    if not more and not stop_overrides:
        return ("cibadmin", "--create", "--sync-call", "-o", "constraints", "--xml-text", move.xml())
    return overrides.create([(move.id, changes, move.expiry, move.constraint()) for move, changes in planned], cib)


def withdraw_move(move: MoveConstraint) -> Argv:
    """Return the program that makes a move's constraint ineffective. It stays as a record of the withdrawal."""
    withdrawn = replace(move, withdrawn=True)
    return ("cibadmin", "--modify", "--sync-call", "-o", "constraints", "--xml-text", withdrawn.xml())


class CommandHandler(NamedTuple):
    """The programs for one kind of command, the task that reports its result, and the reason against it."""

    programs: Callable[[Any, View], Iterable[Argv]]
    task: Callable[[Any, View], Task]
    refusal: Callable[[str, View], Message]
    node: Callable[[Any, View], str] = lambda command, view: ""  # id of the node that runs the programs; "": any
    deadline_s: float = DEADLINE_SECONDS


def _setting_refusal(identity: str, view: View) -> Message:
    return NOTHING if start_stop.members(identity, view) else say("role-unknown", role=identity)


def _resume(command: commands.ResumeNode, view: View) -> Iterable[Argv]:
    """Return the programs that let roles return to a node, also if it is not in standby yet (`emptying`)."""
    yield from maintenance.set_node_attribute(command.node, "standby", "", view)
    yield from (emptying.delete(ban) for ban in emptying.bans_of(command.node, view) if ban.purpose is Purpose.PAUSE)


def _drain_task(command: commands.PauseNode, view: View) -> Task:
    node = find_node(command.node, view)
    if node is None or node.online is not True:
        return Task(Phase.FAILED, message=say("node-left", node=node.name if node else command.node))
    state, failure = nodes.drain_state(node, view)
    if failure:
        return Task(Phase.FAILED, message=failure)
    if node.standby and state is DrainState.DRAINED:
        return _finished_drain_task(node, view)
    return Task(Phase.RUNNING, message=waiting.roles_to_leave(node.id, view))


def _finished_drain_task(node: ReportedNode, view: View) -> Task:
    """Return the result of a finished drain. It has failed if a role does not run anywhere."""
    drained = [unit for role in drained_roles.roles_to_fail_back(node.id, view) if (unit := find_unit(view, role))]
    wanted = [unit for unit in drained if all(is_wanted(unit, view.cib, member) for member in unit.members)]
    stopped = {unit.id: [member for member in unit.members if not member.nodes] for unit in wanted}
    missing = [member for members in stopped.values() for member in members]
    if not missing:
        if restarted := ",".join(unit.id for unit in wanted if _has_missed_its_migration(unit, view)):
            return replace(SUCCEEDED, message=say("drain-interrupted-roles", node=node.name, roles=restarted))
        return SUCCEEDED
    roles = ",".join(role for role, members in stopped.items() if members)
    message = say("drain-stopped-roles", node=node.name, roles=roles)
    return waiting.work_in_progress(missing, view) or Stalled(Phase.RUNNING, message=message)


def _has_missed_its_migration(unit: Unit, view: View) -> bool:
    """Return whether a role that may live migrate came to its node by a start. The console may not have seen that."""
    if _kind_refusal(unit, view, live=True):
        return False
    for member in unit.members:
        owners = {view.cib.node_names.get(node, node) for node in member.nodes}
        records = view.cib.operations.get(member.id, ())
        arrivals = [one for one in records if one.node in owners and one.task in ("start", "migrate_from")]
        if arrivals and max(arrivals, key=lambda one: one.call or 0).task == "start":
            return True
    return False


def _resume_task(command: commands.ResumeNode, view: View) -> Task:
    node = find_node(command.node, view)
    if node is None or node.standby is not False or node.is_paused:
        return RUNNING
    return maintenance.mounting_task(node, view)


def _node_refusal(identity: str, view: View) -> Message:
    node = find_node(identity, view)
    if node and node.online is True:
        return NOTHING
    return say("node-not-online", node=node.name if node else identity)


def _resume_refusal(identity: str, view: View) -> Message:
    """Return why a node cannot be resumed now. During a migration, Pacemaker would cancel it and restart the virtual
    machine."""
    if reason := _node_refusal(identity, view):
        return reason
    node = find_node(identity, view)
    if node and node.standby_onfail is True:
        return say("node-standby-after-failure", node=node.name)
    lost = [role for role, target in outgoing_migrations(identity, view).items() if not target]
    return say("role-is-leaving", role=lost[0]) if lost else NOTHING


def _always(identity: str, view: View) -> Message:
    return NOTHING


HANDLERS: dict[type, CommandHandler] = {
    commands.StartRole: CommandHandler(
        lambda c, v: start_stop.start(c.role, v),
        lambda c, v: start_stop.start_task(c.role, v),
        start_stop.start_refusal,
    ),
    commands.StopRole: CommandHandler(
        lambda c, v: start_stop.stop(c.role, v),
        lambda c, v: start_stop.stop_task(c.role, v),
        start_stop.stop_refusal,
    ),
    commands.BringOnline: CommandHandler(
        lambda c, v: start_stop.start(c.resource, v),
        lambda c, v: start_stop.start_task(c.resource, v),
        start_stop.start_refusal,
    ),
    commands.TakeOffline: CommandHandler(
        lambda c, v: start_stop.stop(c.resource, v),
        lambda c, v: start_stop.stop_task(c.resource, v),
        start_stop.stop_refusal,
    ),
    # The next steps of a pause, and those of a stopped node, are in `acting.emptying`.
    commands.PauseNode: CommandHandler(
        lambda c, v: (drained_roles.store_roles(c.node, v),), _drain_task, _node_refusal
    ),
    commands.ResumeNode: CommandHandler(_resume, _resume_task, _resume_refusal),
    commands.MaintainNode: CommandHandler(maintenance.maintain_node, maintenance.node_maintenance_task, _node_refusal),
    commands.MaintainCluster: CommandHandler(
        maintenance.maintain_cluster, maintenance.cluster_maintenance_task, _always
    ),
    commands.ManageRole: CommandHandler(
        maintenance.manage_role, maintenance.management_task, maintenance.manage_refusal
    ),
    commands.CleanUp: CommandHandler(maintenance.clean_up, maintenance.cleanup_task, _setting_refusal),
    commands.FenceNode: CommandHandler(
        maintenance.fence,
        maintenance.node_down_task,
        maintenance.fencing_refusal,
        maintenance.other_node,
        maintenance.FENCING_DEADLINE_SECONDS,
    ),
    commands.ConfirmNodeOff: CommandHandler(
        maintenance.confirm_off, maintenance.node_down_task, maintenance.confirmation_refusal, maintenance.other_node
    ),
    commands.StopNode: CommandHandler(lambda c, v: (), maintenance.node_stop_task, maintenance.stop_refusal),
    commands.StartNode: CommandHandler(
        maintenance.start_node, maintenance.node_start_task, maintenance.start_refusal, lambda c, v: c.node
    ),
    commands.SetRole: CommandHandler(settings.role_settings, settings.role_settings_task, _setting_refusal),
    commands.SetResource: CommandHandler(settings.resource_settings, settings.resource_settings_task, _setting_refusal),
    commands.AddAffinityRule: CommandHandler(affinity_rules.write_rule, affinity_rules.rule_task, _always),
    commands.SetAffinityRule: CommandHandler(affinity_rules.write_rule, affinity_rules.rule_task, _always),
    commands.RemoveAffinityRule: CommandHandler(affinity_rules.remove_rule, affinity_rules.removal_task, _always),
    commands.SetSite: CommandHandler(maintenance.set_site, maintenance.site_task, _node_refusal),
    **dict.fromkeys(
        (commands.AddStartSet, commands.ChangeStartSet, commands.RemoveStartSet),
        CommandHandler(start_sets.write_sets, start_sets.set_task, _always),
    ),
}


def refusal(kind: type, key: Key, view: View) -> Message:
    """Return why that kind of command is not possible on an object, or NOTHING."""
    if kind is commands.MoveRole:
        return move_refusal(key.id, view, live=False)
    if kind is commands.MoveDisk:
        return disk_move_refusal(key.id, view)
    return unsupported_refusal(kind) or HANDLERS[kind].refusal(key.id, view)


WITHOUT_HANDLER = (commands.MoveRole, commands.MoveDisk, commands.StopCluster, commands.StartCluster)
OWN_TOOLS: dict[type, Message] = {
    **dict.fromkeys(
        (commands.CreateRole, commands.RemoveRole, commands.AddResource, commands.RemoveResource),
        say("roles-created-with-own-tools"),
    ),
    commands.SetDependencies: say("order-set-in-pacemaker"),
    **dict.fromkeys((commands.AddShare, commands.RemoveShare), say("shares-set-on-nodes")),
}
"""Commands for which administrators use the tools of the cluster."""


@cache  # asked for each command and object, in every observation
def unsupported_refusal(kind: type) -> Message:
    """Return that the command is not available with Pacemaker, or NOTHING."""
    if kind in OWN_TOOLS:
        return OWN_TOOLS[kind]
    if kind is commands.SetNetwork:
        return say("links-set-in-corosync")
    if kind is commands.AddNode:
        return say("nodes-join-with-own-tools")
    if kind in other_tools.REASONS:
        return other_tools.REASONS[kind]
    if kind in (commands.SetWitness, commands.SetNode):
        return say("quorum-set-in-corosync")
    is_supported = kind in WITHOUT_HANDLER or kind in HANDLERS
    return NOTHING if is_supported else say("not-with-pacemaker", command=getattr(kind, "name", kind.__name__))


def values_refusal(command: Command, view: View) -> Message:
    """Return why the command is not possible with its values, or NOTHING."""
    if isinstance(command, commands.SetRole | commands.SetResource):
        return settings.values_refusal(command, view)
    if isinstance(command, commands.AddAffinityRule | commands.SetAffinityRule | commands.RemoveAffinityRule):
        return affinity_rules.values_refusal(command, view)
    if isinstance(command, commands.AddStartSet | commands.ChangeStartSet | commands.RemoveStartSet):
        return start_sets.values_refusal(command, view)
    if isinstance(command, commands.StartNode) and (
        command.force_quorum or command.prevent_quorum or command.clear_quarantine
    ):
        return say("only-normal-start")
    if isinstance(command, commands.PauseNode) and not command.drain:
        return say("pause-always-drains")
    if isinstance(command, commands.PauseNode) and command.target:
        return say("drain-target-not-chosen")
    return NOTHING


def move_refusal(role: str, view: View, live: bool) -> Message:
    """Return why a role cannot be moved now, or NOTHING."""
    unit = find_unit(view, role)
    if unit is None:
        return say("role-unknown", role=role)
    return (
        _kind_refusal(unit, view, live)
        or _state_refusal(unit)
        or _owner_refusal(unit, view)
        or without_quorum(view)  # a move would only stop the role
    )


def disk_move_refusal(disk: str, view: View) -> Message:
    """Return why a disk cannot be moved, or NOTHING. Shared volumes have no owner."""
    unit = find_unit(view, settings.role_of(disk, view))
    if unit is None:
        return say("role-unknown", role=disk)
    if unit.kind in ("clone", "bundle"):
        return say("volume-has-no-owner", disk=disk)
    return move_refusal(unit.id, view, live=False)


def _kind_refusal(unit: Unit, view: View, live: bool) -> Message:
    if unit.kind in ("clone", "bundle"):
        return say("runs-on-many-nodes", role=unit.id)
    if any(member.agent.startswith("stonith:") for member in unit.members):
        return say("fencing-device-stays", role=unit.id)
    if live and (storage := view.providers.on_one_node_with(unit.id)):
        return say("storage-on-one-node", role=unit.id, provider=storage)
    migratable = [member for member in unit.members if parse_bool(view.cib.meta(member.id, "allow-migrate"))]
    return say("migration-not-allowed", role=unit.id) if live and len(migratable) < len(unit.members) else NOTHING


def _owner_refusal(unit: Unit, view: View) -> Message:
    """Return that the owner node was lost, or NOTHING. Its roles start on other nodes after it is fenced (F04, F09)."""
    owners = [find_node(node, view) for node in unit.nodes]
    lost = next((node for node in owners if node and nodes.node_state(node, view)[0] in LOST), None)
    return say("owner-unclean", node=lost.name) if lost else NOTHING


def _state_refusal(unit: Unit) -> Message:
    if any(member.orphaned for member in unit.members):
        return say("resource-orphaned")
    if any(member.blocked for member in unit.members):
        return say("resource-blocked-now", role=unit.id)
    if any(member.managed is not True for member in unit.members):
        return say("resource-unmanaged")
    if any(member.role == MIGRATING for member in unit.members):
        return say("role-is-moving", role=unit.id)
    return NOTHING if is_settled(unit) else say("role-not-running", role=unit.id)
