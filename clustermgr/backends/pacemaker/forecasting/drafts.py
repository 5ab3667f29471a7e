"""Applies commands to a copy of the configuration, which is the input of Pacemaker's scheduler. Pure.

The copy is changed in the same way as the programs for the commands change the configuration.
"""

from collections.abc import Callable, Container, Iterable, Mapping
from dataclasses import dataclass, field, replace
from datetime import datetime
from functools import partial
from typing import Any
from xml.etree.ElementTree import SubElement, tostring

from clustermgr.backends.pacemaker.acting import (
    affinity_rules,
    commands,
    move_results,
    removals,
    settings,
    start_stop,
    targets,
)
from clustermgr.backends.pacemaker.forecasting import probed_history
from clustermgr.backends.pacemaker.forecasting.own_commands import Forget, MoveLive, Prefer
from clustermgr.backends.pacemaker.parsing.document import Element, UnreadableOutput, parse_xml
from clustermgr.backends.pacemaker.parsing.node_bans import Purpose
from clustermgr.backends.pacemaker.parsing.node_views import View, find_node
from clustermgr.backends.pacemaker.parsing.votes import Votes
from clustermgr.backends.pacemaker.state import emptying
from clustermgr.backends.pacemaker.state.instances import real_owners
from clustermgr.backends.pacemaker.state.moves import MoveConstraint, MoveKind, read_moves
from clustermgr.backends.pacemaker.state.nodes import votes_of
from clustermgr.backends.pacemaker.state.overrides import Argv
from clustermgr.backends.pacemaker.state.staying_roles import held_roles
from clusters.domain.commands import (
    AddAffinityRule,
    BringOnline,
    CleanUp,
    Command,
    ConfirmNodeOff,
    FenceNode,
    InjectFault,
    MaintainCluster,
    MaintainNode,
    ManageRole,
    MoveRole,
    OfRole,
    PauseNode,
    RemoveAffinityRule,
    ResumeNode,
    SetAffinityRule,
    SetResource,
    SetRole,
    ShutDownNode,
    StartRole,
    StopNode,
    StopRole,
    TakeOffline,
)
from clusters.domain.faults import FaultType
from clusters.domain.messages import Message, say

PROGRAM = ("crm_simulate", "--xml-pipe", "--simulate", "--output-as=xml")
ID_PREFIX = "console-forecast"  # of added elements
DELETED_TAGS = frozenset({"primitive", "rsc_location", "rsc_colocation", "rsc_order", "rsc_ticket", "lrm_resource"})


class NotPredictable(Exception):
    """The scheduler cannot predict the effect of a command. `message` says why."""

    def __init__(self, message: Message) -> None:
        super().__init__(message.code)
        self.message = message


@dataclass(frozen=True, slots=True)
class Draft:
    """The copy of the configuration. `lost_nodes` are the ids of nodes that would leave the cluster. `messages` are
    about effects that the scheduler does not report."""

    top: Element
    view: View
    at: datetime
    lost_nodes: list[str] = field(default_factory=list)
    messages: list[Message] = field(default_factory=list)
    only_bans: bool = False  # drains are at their first step, in which the storage of their nodes still runs

    @property
    def text(self) -> str:
        """Return the input of the scheduler, with the quorum. The program's option for the quorum is often ignored."""
        votes = remaining_votes(self.view, self.lost_nodes)
        if votes.present < votes.needed:
            self.top.set("have-quorum", "0")
        return tostring(self.top, encoding="unicode")


def draft_commands(cib: str, commands: Iterable[Command], view: View, at: datetime, only_bans: bool = False) -> Draft:
    """Return the configuration after these commands. Raises NotPredictable or UnreadableOutput."""
    draft = Draft(parse_xml(cib, "cib"), view, at, only_bans=only_bans)
    for command in commands:
        change = CHANGES.get(type(command))
        if change is None and isinstance(command, OfRole):
            raise NotPredictable(say("nothing-to-plan"))
        if change is None:
            raise NotPredictable(say("scheduler-cannot-simulate", command=getattr(command, "name", "")))
        change(command, draft)
    return draft


def steered(chosen: Mapping[str, str], view: View) -> list[Command]:
    """Return the commands that change a draft as the targets of a drain change the configuration."""
    return [MoveLive(role, target) for role, target in emptying.usable_targets(chosen, view).items()]


def draft_programs(cib: str, programs: Iterable[Argv], view: View, at: datetime) -> Draft:
    """Return the configuration after programs that change attributes or add constraints. Raises the same as
    `draft_commands`."""
    draft = draft_commands(cib, (), view, at)
    for argv in programs:
        _apply_program(argv, draft)
    return draft


def draft_moves(
    cib: str,
    planned: Iterable[MoveConstraint],
    ended: Container[str],
    view: View,
    at: datetime,
    commands: Iterable[Command] = (),
) -> Draft:
    """Return the configuration after the commands, with these moves, and without `ended` ones. Raises the same as
    `draft_commands`."""
    draft = draft_commands(cib, commands, view, at)
    for move in planned:
        _add_move(move, ended, draft)
    return draft


def remaining_votes(view: View, lost_nodes: Iterable[str]) -> Votes:
    """Return the votes without these nodes. The quorum device is assumed to vote for the others."""
    votes = votes_of(view)
    lost_online = {node.id for node in view.monitor.nodes if node.online is True} & set(lost_nodes)
    by_node = {node: count for node, count in votes.by_node.items() if node not in lost_online}
    lost_votes = sum(votes.by_node.get(node, 1) for node in lost_online)
    return replace(votes, present=votes.present - lost_votes, by_node=by_node)


def _set_node_attribute(draft: Draft, node: str, name: str, value: str | None) -> None:
    """Set a permanent attribute of a node, or delete it."""
    elements = draft.top.iterfind("configuration/nodes/node")
    element = next((element for element in elements if element.get("id") == node), None)
    if element is None:
        raise NotPredictable(say("no-such-node", node=node))
    _set_pair(element, "instance_attributes", name, value)


def _set_pair(parent: Element, tag: str, name: str, value: str | None) -> None:
    """Add an attribute in a new set, because an existing set may have a rule or be a reference."""
    for group in parent.findall(tag):
        for pair in [pair for pair in group.findall("nvpair") if pair.get("name") == name]:
            group.remove(pair)
    if value is not None:
        _add_pair(parent, tag, f"{ID_PREFIX}-{parent.get('id')}", name, value, {"score": "INFINITY"})


def _add_pair(owner: Element, tag: str, identity: str, name: str, value: str, attributes: Mapping[str, str]) -> None:
    """Add an attribute to the set with that id, which is created if necessary."""
    existing = next((element for element in owner.findall(tag) if element.get("id") == identity), None)
    group = SubElement(owner, tag, {"id": identity, **attributes}) if existing is None else existing
    SubElement(group, "nvpair", {"id": f"{identity}-{name}", "name": name, "value": value})


def _set_meta(resource: str, name: str, value: str | None, draft: Draft) -> None:
    """Set a meta attribute like `crm_resource --meta`: it changes the existing value, even in an expired rule, and
    fails if there are two."""
    resource_element = _resource(resource, draft)
    groups = resource_element.findall("meta_attributes")
    pairs = [(group, pair) for group in groups for pair in group.findall("nvpair") if pair.get("name") == name]
    if not pairs and value is not None:
        _add_pair(resource_element, "meta_attributes", f"{resource}-meta_attributes", name, value, {})
    for group, pair in pairs if len(pairs) == 1 else ():
        if value is None:
            group.remove(pair)
        else:
            pair.set("value", value)


def _pause(command: PauseNode, draft: Draft) -> None:
    """Pause a node. If roles cannot leave, it does not go into standby.

    Nor does it here while a role on another node is blocked: the scheduler has no plan for unmounting its volumes.
    """
    is_any_blocked = any(member.blocked for unit in draft.view.monitor.units for member in unit.members)
    if draft.only_bans or is_any_blocked or held_roles(command.node, draft.view):
        ban = emptying.plan_ban(f"{ID_PREFIX}-{command.node}", command.node, Purpose.PAUSE, draft.view)
        _constraints(draft).append(emptying.constraint(ban))
    else:
        _set_node_attribute(draft, command.node, "standby", "on")


def _resume(command: ResumeNode, draft: Draft) -> None:
    _set_node_attribute(draft, command.node, "standby", None)
    constraints = _constraints(draft)
    ended = {ban.id for ban in emptying.bans_of(command.node, draft.view)}
    for constraint in [constraint for constraint in constraints if constraint.get("id") in ended]:
        constraints.remove(constraint)


def _maintain_node(command: MaintainNode, draft: Draft) -> None:
    _set_node_attribute(draft, command.node, "maintenance", "true" if command.on else None)


def _maintain_cluster(command: MaintainCluster, draft: Draft) -> None:
    options = draft.top.find("configuration/crm_config")
    if options is None:
        raise UnreadableOutput("no <crm_config>")
    _set_pair(options, "cluster_property_set", "maintenance-mode", "true" if command.on else None)


def _manage(command: ManageRole, draft: Draft) -> None:
    _set_meta(command.role, "is-managed", None if command.on else "false", draft)
    if command.on:
        _set_pair(_resource(command.role, draft), "meta_attributes", "maintenance", None)


def _clean_up(identity: str, draft: Draft) -> None:
    """Replace the history of resources with failures by what the probes after a clean-up find."""
    failed = {failure.resource for failure in draft.view.monitor.failures}
    for resource in start_stop.members(identity, draft.view):
        if resource.id in failed:
            probed_history.replace_history(draft.top, resource.id, real_owners(resource, draft.view))


def _start_or_stop(programs: Callable[[str, View], Iterable[Argv]], command: Command, draft: Draft) -> None:
    identity = command.subject.id
    _resource(identity, draft)
    if programs is start_stop.start and any(member.blocked for member in start_stop.members(identity, draft.view)):
        _clean_up(identity, draft)
    for argv in programs(identity, draft.view):
        _apply_program(argv, draft)


def _constraints(draft: Draft) -> Element:
    constraints = draft.top.find("configuration/constraints")
    if constraints is None:
        raise UnreadableOutput("no <constraints>")
    return constraints


def _resource(identity: str, draft: Draft) -> Element:
    elements = draft.top.iterfind("configuration/resources//*")
    resource = next((element for element in elements if element.get("id") == identity), None)
    if resource is None:
        raise NotPredictable(say("role-unknown", role=identity))
    return resource


def _move(command: MoveRole | MoveLive, draft: Draft, kind: MoveKind) -> None:
    unit = move_results.find_unit(draft.view, command.role)
    if unit is None or not unit.members or not unit.members[0].nodes:
        raise NotPredictable(say("role-not-running", role=command.role))
    move = targets.plan_move(f"{ID_PREFIX}-{command.role}", unit, command.target, kind, draft.view, draft.at)
    _add_move(move, (), draft)


def _prefer(command: Prefer, draft: Draft) -> None:
    key = f"{ID_PREFIX}-{command.role}"
    _constraints(draft).extend(emptying.steering(key, {command.role: command.node}, draft.view, until=None))


def _add_move(move: MoveConstraint, ended: Container[str], draft: Draft) -> None:
    unit = move_results.find_unit(draft.view, move.role)
    constraints = _constraints(draft)
    if unit is None:
        raise NotPredictable(say("role-not-running", role=move.role))
    moves = read_moves(draft.view.cib)
    old_ids = {earlier.id for earlier in moves if earlier.role == move.role and earlier.key in ended}
    for constraint in [constraint for constraint in constraints if constraint.get("id") in old_ids]:
        constraints.remove(constraint)
    constraints.append(move.constraint())
    for member in unit.members if not move.live else ():
        _set_pair(_resource(member.id, draft), "meta_attributes", "allow-migrate", "false")


def _stop_node(node: str, draft: Draft) -> None:
    """Stop a node, whose roles leave first."""
    _set_node_attribute(draft, node, "standby", "on")
    draft.lost_nodes.append(node)


def _inject_fault(command: InjectFault, draft: Draft) -> None:
    if command.fault.type not in (FaultType.POWER, FaultType.ISOLATE):
        raise NotPredictable(say("scheduler-cannot-simulate", command=command.name))
    _fail_node(command.fault.target, draft)


def _fail_node(identity: str, draft: Draft) -> None:
    """Let a node fail. The option --node-fail is not used, because with it the output is incomplete since Pacemaker
    2.1.8."""
    node = find_node(identity, draft.view)
    if node is None:
        raise NotPredictable(say("no-such-node", node=identity))
    draft.lost_nodes.append(node.id)
    for state in draft.top.iterfind("status/node_state"):
        if state.get("id") == node.id:
            state.set("in_ccm", "false")


def _confirm_off(command: ConfirmNodeOff, draft: Draft) -> None:
    """Record that a node was fenced, like Pacemaker."""
    _fail_node(command.node, draft)
    for state in draft.top.iterfind("status/node_state"):
        if state.get("id") == command.node:
            state.attrib.update(crmd="offline", join="down", expected="down")
            for history in state.findall("lrm"):
                state.remove(history)


def _forget(command: Forget, draft: Draft) -> None:
    """Remove a role and its recorded operations. With these, the scheduler would stop it."""
    if reason := removals.refusal(command.role, draft.view.cib):
        raise NotPredictable(reason)
    _resource(command.role, draft)
    deleted = {command.role, *removals.constraints(command.role, draft.view.cib)}
    for parent in list(draft.top.iter()):
        for element in [element for element in parent if element.tag in DELETED_TAGS and element.get("id") in deleted]:
            parent.remove(element)
    draft.messages.extend(removals.consequences(command.role, draft.view))


def _apply_settings(programs: Callable[[Any, View], Iterable[Argv]], command: Command, draft: Draft) -> None:
    if reason := commands.values_refusal(command, draft.view):
        raise NotPredictable(reason)
    for argv in programs(command, draft.view):
        _apply_program(argv, draft)


def _apply_program(argv: Argv, draft: Draft) -> None:
    """Change the configuration like that program."""
    if not {"--cleanup", "--refresh"}.isdisjoint(argv) or argv[-1].startswith("//node_state"):
        return  # a forecast of a start has the recorded failures, which may happen again
    if argv[0] == "crm_resource":
        options = {name: value for name, _, value in (argument.partition("=") for argument in argv)}
        name = options.get("--set-parameter") or options["--delete-parameter"]
        if "--meta" in options:
            _set_meta(options["--resource"], name, options.get("--parameter-value"), draft)
        else:
            resource = _resource(options["--resource"], draft)
            _set_pair(resource, "instance_attributes", name, options["--parameter-value"])
        return
    if "resources" in argv:
        return  # only display names of this console
    constraints = _constraints(draft)
    text = argv[-1]
    elements = parse_xml(text, "constraints") if "--modify" in argv else parse_xml(f"<gone>{text}</gone>", "gone")
    existing = {constraint.get("id"): constraint for constraint in constraints}
    for element in elements:
        if (replaced := existing.get(element.get("id"))) is not None:
            constraints.remove(replaced)
    constraints.extend(elements if "--modify" in argv else ())


CHANGES: dict[type, Callable[[Any, Draft], None]] = {
    PauseNode: _pause,
    ResumeNode: _resume,
    MoveRole: partial(_move, kind=MoveKind.MOVE),
    Prefer: _prefer,
    MoveLive: partial(_move, kind=MoveKind.LIVE),
    StartRole: partial(_start_or_stop, start_stop.start),
    StopRole: partial(_start_or_stop, start_stop.stop),
    BringOnline: partial(_start_or_stop, start_stop.start),
    TakeOffline: partial(_start_or_stop, start_stop.stop),
    StopNode: lambda command, draft: _stop_node(command.node, draft),
    ShutDownNode: lambda command, draft: _stop_node(command.node, draft),
    InjectFault: _inject_fault,
    FenceNode: lambda command, draft: _fail_node(command.node, draft),
    ConfirmNodeOff: _confirm_off,
    MaintainNode: _maintain_node,
    MaintainCluster: _maintain_cluster,
    ManageRole: _manage,
    CleanUp: lambda command, draft: _clean_up(command.role, draft),
    Forget: _forget,
    SetRole: partial(_apply_settings, settings.role_settings),
    SetResource: partial(_apply_settings, settings.resource_settings),
    AddAffinityRule: partial(_apply_settings, affinity_rules.write_rule),
    SetAffinityRule: partial(_apply_settings, affinity_rules.write_rule),
    RemoveAffinityRule: partial(_apply_settings, affinity_rules.remove_rule),
}
