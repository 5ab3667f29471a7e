"""Reads the plan that Pacemaker's scheduler (`crm_simulate`) makes for a changed copy of the configuration. Pure.

The copy is sent through standard input, so nothing is written on the node. The program does not simulate Corosync: the
console computes the quorum from the votes.
"""

from collections.abc import Iterator, Mapping
from dataclasses import dataclass, replace
from datetime import datetime

from clustermgr.backends.pacemaker.forecasting.drafts import Draft, remaining_votes
from clustermgr.backends.pacemaker.parsing.document import UnreadableOutput, parse_xml
from clustermgr.backends.pacemaker.parsing.monitor import ReportedNode, Unit, read_nodes, read_units
from clustermgr.backends.pacemaker.parsing.node_bans import read_node_bans
from clustermgr.backends.pacemaker.parsing.node_views import ChosenView, View
from clustermgr.backends.pacemaker.state.exclusions import SPREAD
from clustermgr.backends.pacemaker.state.snapshot import build_state
from clusters.domain.commands import CLUSTER
from clusters.domain.keys import Key
from clusters.domain.log import Transition
from clusters.domain.messages import Message, say
from clusters.domain.state import State
from clusters.domain.values.role_statuses import RoleStatus

DEADLINE_SECONDS = 20.0
OPERATIONS = frozenset({"migrate_to", "migrate_from", "start", "stop", "promote", "demote"})
FENCE_TASK = "fence"


@dataclass(frozen=True, slots=True)
class Plan:
    """The scheduler's plan. `operations` are (resource, operation) in order, `fencings` are (node name, reason), and
    `stops` are (configured resource, node name)."""

    nodes: tuple[ReportedNode, ...]
    units: tuple[Unit, ...]
    operations: tuple[tuple[str, str], ...]
    fencings: tuple[tuple[str, str], ...]
    stops: tuple[tuple[str, str], ...] = ()


def read_plan(text: str) -> Plan:
    """Read the output of `crm_simulate`. Raises UnreadableOutput if it is incomplete."""
    result = parse_xml(text, "pacemaker-result")
    status = result.find("status")
    nodes = result.find("revised_cluster_status/nodes")
    if status is None or status.get("code") != "0" or nodes is None:
        raise UnreadableOutput(str(status.get("message") if status is not None else "cut off"))
    units = read_units(result.find("revised_cluster_status/resources"))
    actions = result.iterfind("transition/rsc_action")
    operations = [(action.get("resource", ""), action.get("op", "")) for action in actions]
    fencings = [
        (action.get("node", ""), action.get("reason", ""))
        for action in result.iterfind("actions/node_action")
        if action.get("task", "").lower().startswith(FENCE_TASK)
    ]
    planned = tuple(operation for operation in operations if operation[1] in OPERATIONS)
    stops = tuple(
        (action.get("resource", "").partition(":")[0], action.get("node", ""))
        for action in result.iterfind("transition/*[@op='stop']")
    )
    return Plan(read_nodes(nodes, units), units, planned, tuple(fencings), stops)


def predicted_state(plan: Plan, draft: Draft, chosen: ChosenView, answers: Mapping[str, View], before: State) -> State:
    """Return the state after the plan. Recorded failures are left out, because they are from before it."""
    nodes = tuple(replace(node, online=False) if node.id in draft.lost_nodes else node for node in plan.nodes)
    votes = remaining_votes(chosen.view, draft.lost_nodes)
    has_quorum = votes.present >= votes.needed
    monitor = replace(chosen.view.monitor, nodes=nodes, units=plan.units, failures=(), with_quorum=has_quorum)
    offline = {node.name for node in nodes if node.online is not True}
    remaining_answers = {name: view for name, view in answers.items() if name not in offline}
    node_bans = tuple(read_node_bans(draft.top.find("configuration/constraints")))
    view = replace(chosen.view, monitor=monitor, votes=votes, cib=replace(chosen.view.cib, node_bans=node_bans))
    state = build_state(replace(chosen, view=view), remaining_answers, before.cluster.name, before)
    if has_quorum or view.is_in_service:
        return state
    return State({**state, CLUSTER: replace(state.cluster, has_quorum=False, survives=0)})


def predicted_transitions(plan: Plan, view: View, at: datetime) -> Iterator[Transition]:
    """Return the transitions of each role: migrated, stopped and started, or restarted after a failure."""
    role_ids = {member.id: unit.id for unit in view.monitor.units for member in unit.members}
    names = {node.id: node.name for node in view.monitor.nodes}
    fenced = {node for node, _ in plan.fencings}
    lost = {unit.id for unit in view.monitor.units if any(names.get(node) in fenced for node in unit.nodes)}
    migrating = {role_ids.get(resource, resource) for resource, task in plan.operations if task.startswith("migrate")}
    # A clone continues on the other nodes. Its clients notice only if another instance is promoted.
    clones = {unit.id for unit in view.monitor.units if unit.kind in SPREAD}
    tasks = ((role_ids.get(name) or role_ids.get(name.partition(":")[0], name), task) for name, task in plan.operations)
    for role in dict.fromkeys(role for role, task in tasks if role not in clones or task in ("promote", "demote")):
        if role in migrating:
            word = RoleStatus.LIVE_MIGRATING
        elif role in lost:
            word = RoleStatus.STARTING
        else:
            word = RoleStatus.MOVING
        yield Transition(at, Key("role", role), "status", "running", word)


def findings(plan: Plan, draft: Draft) -> Iterator[Message]:
    """Return messages about effects that the states do not show."""
    yield from draft.messages
    for node, reason in plan.fencings:
        yield say("forecast-fences", node=node, reason=reason)
    votes = remaining_votes(draft.view, draft.lost_nodes)
    device_votes = votes.device.votes if votes.device and draft.lost_nodes else 0
    if votes.present - device_votes < votes.needed <= votes.present:
        yield say("forecast-needs-quorum-device")
