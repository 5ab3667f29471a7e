"""Creates the items of nodes and of the cluster as a whole from one view. Pure.

Pacemaker has more states than FCM. An unclean node may still be running its roles, so its state is unknown until it is
fenced. A node in maintenance mode keeps its roles, but they are not monitored.
"""

from collections import Counter
from collections.abc import Callable, Collection, Iterator, Mapping
from dataclasses import replace
from datetime import datetime

from clustermgr.backends.pacemaker.parsing.document import parse_bool
from clustermgr.backends.pacemaker.parsing.monitor import MEMBERS, Monitor, ReportedNode
from clustermgr.backends.pacemaker.parsing.node_views import ChosenView, View, waits_for_all
from clustermgr.backends.pacemaker.parsing.quorum_policy import QuorumPolicy
from clustermgr.backends.pacemaker.parsing.votes import Votes
from clustermgr.backends.pacemaker.state import fencing
from clustermgr.backends.pacemaker.state.affinity_rules import SITE
from clustermgr.backends.pacemaker.state.failure_causes import common_cause
from clustermgr.backends.pacemaker.state.remarks import of_cluster, of_node
from clustermgr.backends.pacemaker.state.staying_roles import held_roles, really_on, roles_on, staying_roles
from clusters.domain.items import ClusterInfo, Node
from clusters.domain.messages import NOTHING, Message, say
from clusters.domain.states import DrainState, NodeState, QuorumModel
from clusters.domain.values.traits import Trait

Test = Callable[[ReportedNode], bool]

TRAITS = tuple(trait for trait in Trait if trait not in (Trait.SIMULATED, Trait.WINDOWS))

# The first match gives the state and the code of its message.
STATES: tuple[tuple[Test, NodeState, str], ...] = (
    (lambda node: node.online is None or node.unclean is None, NodeState.UNKNOWN, "node-facts-missing"),
    (lambda node: node.unclean is True and node.online is True, NodeState.UNKNOWN, "node-unclean-online"),
    (lambda node: node.unclean is True, NodeState.UNKNOWN, "node-unclean"),
    (lambda node: node.online is False and node.pending is True, NodeState.JOINING, "node-pending"),
    (lambda node: node.online is False, NodeState.DOWN, ""),
    (lambda node: _has_no_host(node), NodeState.UNKNOWN, "node-facts-missing"),
    (lambda node: node.pending is True, NodeState.JOINING, "node-pending"),
    (lambda node: node.shutdown is True or node.closed_for == "stop", NodeState.UP, "node-shutting-down"),
    # Before standby, which has no effect in maintenance mode.
    (lambda node: node.maintenance is True, NodeState.PAUSED, "node-maintenance"),
    (lambda node: node.standby_onfail is True, NodeState.PAUSED, "node-standby-after-failure"),
    (lambda node: node.is_paused, NodeState.PAUSED, ""),
    (lambda node: None in (node.pending, node.standby, node.maintenance), NodeState.UNKNOWN, "node-facts-missing"),
    (lambda node: True, NodeState.UP, ""),
)

QUORUM_PREFIX = "quorum."
"""Distinguishes the options of corosync from the properties of Pacemaker."""
QUORUM_FLAGS = {
    "2Node": "two_node",
    "WaitForAll": "wait_for_all",
    "LastManStanding": "last_man_standing",
    "AutoTieBreaker": "auto_tie_breaker",
    "AllowDownscale": "allow_downscale",
}
"""Flags in the output of `corosync-quorumtool`, with the options in corosync.conf that set them."""


def node_state(node: ReportedNode, view: View) -> tuple[NodeState, Message]:
    """Return the node's state and its message. That of a guest or remote node is unknown if its host is unreliable."""
    if unreliable := [identity for identity in unreliable_nodes(node, view) if identity != node.id]:
        names = {member.id: member.name for member in view.monitor.nodes}
        nodes = ", ".join(names.get(identity, identity) for identity in unreliable)
        return NodeState.UNKNOWN, say("node-path-uncertain", node=node.name, nodes=nodes)
    state, code = next((state, code) for test, state, code in STATES if test(node))
    return state, say(code, node=node.name) if code else NOTHING


def is_reliable(node: ReportedNode, view: View) -> bool:
    """Return whether the reported roles of the node can be trusted."""
    return not unreliable_nodes(node, view)


def unreliable_nodes(node: ReportedNode, view: View) -> tuple[str, ...]:
    """Return the ids of the nodes whose state makes the reported roles of this one unreliable: its hosts, or itself."""
    return _unreliable_nodes(node, {member.id: member for member in view.monitor.nodes} if node.hosts else {})


def _unreliable_nodes(node: ReportedNode, members: Mapping[str, ReportedNode]) -> tuple[str, ...]:
    # Leave the node out, so that circular references end.
    others = {identity: member for identity, member in members.items() if identity != node.id}
    unreliable = tuple(host for host in node.hosts if host not in others or _unreliable_nodes(others[host], others))
    # For a joining node, Pacemaker reports old information.
    is_available = node.online is True and node.unclean is False and node.pending is not True
    return unreliable or (() if is_available and not _has_no_host(node) else (node.id,))


def lost_nodes(view: View) -> list[str]:
    """Return the names of nodes that may run roles unknown to this view: it continues without quorum, and the lost
    nodes may have it."""
    if view.quorate is not False or not view.is_in_service:
        return []
    members = (node for node in view.monitor.nodes if node.type in MEMBERS and node.online is False)
    return [node.name for node in members if node.unclean is not False or node.expected_up is not False]


def _has_no_host(node: ReportedNode) -> bool:
    return node.type == "remote" and set(node.hosts) <= {node.id}


def node_items(chosen: ChosenView, answers: Mapping[str, View]) -> tuple[Node, ...]:
    """Return all nodes. `answers` are the views of those that respond, by name.

    Without a trusted view, nodes that answer are isolated, or joining if they wait for all nodes. The others are
    unknown. While a coordinator is being elected, all are unknown.
    """
    monitor = chosen.view.monitor
    names = frozenset(answers)
    if chosen.trusted:
        return tuple(_node(node, chosen.view, answers.get(node.name)) for node in _without_containers(monitor))
    responding = NodeState.JOINING if waits_for_all(chosen.view) else NodeState.ISOLATED
    states = dict.fromkeys(names if chosen.view.quorate is not None else (), responding)
    return tuple(
        _untrusted_node(resource, states.get(resource.name, NodeState.UNKNOWN), chosen.reason)
        for resource in _without_containers(monitor)
    )


def _without_containers(monitor: Monitor) -> Iterator[ReportedNode]:
    """Return the nodes without the containers of bundles."""
    parts = {member.id for unit in monitor.units if unit.kind == "bundle" for member in unit.members}
    return (node for node in monitor.nodes if node.guest_resource not in parts)


def _node(node: ReportedNode, view: View, own_view: View | None) -> Node:
    state, information = node_state(node, view)
    if state is NodeState.DOWN:
        information = why_down(node, view)
    if state in (NodeState.DOWN, NodeState.UNKNOWN) and own_view and node.online is False:
        state = NodeState.ISOLATED
        information = say("node-unreachable-for-nodes", node=node.name)
        # A node that has just been started looks for the others. Only if it finds none, it reports a lost quorum.
        if node.unclean is False and node.expected_up is False and own_view.quorate is not False:
            state = NodeState.JOINING
            information = say("node-pending", node=node.name)
    if is_only_in_corosync(node) and own_view is None and node.id not in view.cib.newcomers:
        state, information = NodeState.DOWN, say("cluster-service-stopped", node=node.name)
    drain, drain_message = drain_state(node, view)
    paused = node.is_paused and node.pending is not True  # a joining node is briefly reported as paused
    return Node(
        id=node.id,
        name=node.name,
        state=state,
        paused=paused,
        drain=drain,
        assigned_vote=_votes(node, view),
        current_vote=_votes(node, view) if node.online is True else 0,
        site=view.cib.attributes.get((node.id, SITE), ""),
        information=information or drain_message,
        remarks=of_node(node, view),
    )


def is_only_in_corosync(node: ReportedNode) -> bool:
    """Pacemaker reports a node on which it was stopped as pending, for as long as Corosync runs there."""
    return node.online is True and node.pending is True and node.unclean is False and node.expected_up is False


def _votes(node: ReportedNode, view: View) -> int:
    """Return the votes from corosync. For absent nodes they are unknown, so 1 is assumed."""
    if node.type not in ("member", ""):
        return 0
    return (view.votes.by_node if view.votes else {}).get(node.id, 1)


def drain_state(node: ReportedNode, view: View) -> tuple[DrainState, Message]:
    """Return the state of a drain, and which roles stay because they are not managed."""
    is_leaving = node.standby or node.shutdown
    if not (is_leaving or node.closed_for) or node.online is not True or node.pending:
        return DrainState.NONE, NOTHING
    if not is_leaving:
        return _drain_before_standby(node, view)
    if node.resources_running == 0:  # None means unknown
        return DrainState.DRAINED, NOTHING
    present = [(unit.id, member) for unit in view.monitor.units for member in unit.members if node.id in member.nodes]
    unmanaged = {role for role, member in present if member.managed is False or member.blocked is True}
    if not present or unmanaged != {role for role, _ in present}:
        return DrainState.DRAINING, NOTHING
    return DrainState.FAILED, _drain_held(node, unmanaged, view)


def _drain_before_standby(node: ReportedNode, view: View) -> tuple[DrainState, Message]:
    """Return the same while the roles leave. Clones stay until the node is empty."""
    present = {unit.id for unit in roles_on(node.id, view)}
    if not present or present - staying_roles(node.id, view):
        return DrainState.DRAINING, NOTHING
    return DrainState.FAILED, _drain_held(node, held_roles(node.id, view), view)


def _drain_held(node: ReportedNode, roles: Collection[str], view: View) -> Message:
    present = really_on(node.id, roles, view)
    if not present:
        return blocked_on_target(node, roles)
    blocked = {member.id for role in roles for member in view.monitor.by_id[role].members if member.blocked}
    cause = common_cause(failure for failure in view.monitor.failures if failure.resource in blocked)
    return say("drain-held", node=node.name, roles=present, cause=cause)


def blocked_on_target(node: ReportedNode, roles: Collection[str]) -> Message:
    """Return that Pacemaker counts these roles on the node only because their live migration to it has failed."""
    return say("blocked-on-target", node=node.name, roles=", ".join(sorted(roles)))


def why_down(node: ReportedNode, view: View) -> Message:
    """Return why a node is down: it was stopped or fenced, it failed, or its virtual machine is off."""
    if node.guest_resource:
        return say("node-guest-off", node=node.name, role=node.guest_resource)
    attempts = (attempt for attempt in view.monitor.fencings if attempt.target == node.name)
    completed = (attempt.completed for attempt in attempts if attempt.status == "success")
    fenced_at = max((end for end in completed if end), default=None)
    operations = (operation for group in view.cib.operations.values() for operation in group)
    seen_at = max((done.at for done in operations if done.node == node.name and done.at), default=None)
    if fenced_at and not (seen_at and seen_at > fenced_at) and node.expected_up is False:
        return say("node-fenced", node=node.name, at=fenced_at.isoformat())
    # A node that was stopped or fenced is not expected to be up. This one failed, and is not fenced because fencing is
    # disabled: otherwise it would be unclean.
    return say("node-lost-unfenced" if node.expected_up is True else "node-left", node=node.name)


def _untrusted_node(node: ReportedNode, state: NodeState, reason: Message) -> Node:
    return Node(id=node.id, name=node.name, state=state, paused=node.is_paused, current_vote=0, information=reason)


def cluster_item(chosen: ChosenView, fallback_name: str) -> ClusterInfo:
    """Return the item of the cluster."""
    view = chosen.view
    votes = votes_of(view)
    options = dict(view.monitor.options)
    return ClusterInfo(
        id="self",
        name=view.cib.name or fallback_name,
        profile=f"Pacemaker {view.monitor.version}".strip(),
        quorum_model=QuorumModel.MAJORITY,
        dynamic_quorum="LastManStanding" in votes.flags,
        has_quorum=_has_quorum(chosen),
        votes=votes.expected,
        votes_needed=votes.needed,
        votes_present=votes.present,
        survives=votes.tolerated_failures() if chosen.trusted else 0,
        current_host=view.monitor.dc,
        properties=tuple(sorted({**options, **view.cib.options, **_quorum_properties(view)}.items())),
        hint=_hint(view),
        remarks=of_cluster(chosen),
        traits=TRAITS,
    )


def _has_quorum(chosen: ChosenView) -> bool | None:
    """Return whether the cluster has quorum; None if nodes contradict each other or have no coordinator."""
    if chosen.trusted:
        return True
    return False if chosen.view.quorate is False else None


def votes_of(view: View) -> Votes:
    """Return the votes, with the number that the cluster needs to run roles.

    That is one if the cluster ignores quorum, and all while it waits for all nodes. If corosync does not report votes,
    each full member is assumed to have one."""
    votes = view.votes or _assumed_votes(view)
    if view.quorum_policy is QuorumPolicy.IGNORE:
        return replace(votes, needed=min(1, votes.needed))
    return replace(votes, needed=votes.expected) if waits_for_all(view) else votes


def _assumed_votes(view: View) -> Votes:
    members = Counter(node.online is True for node in view.monitor.nodes if node.type in ("member", ""))
    expected = members.total()
    return Votes(expected, members[True], expected // 2 + 1)


def _hint(view: View) -> Message:
    if parse_bool(dict(view.monitor.options).get("maintenance-mode", "")):
        return say("cluster-maintenance-mode")
    if fencing.lacks_device(view):
        return say("no-fencing-device")
    return NOTHING if fencing.is_enabled(view) else say("fencing-disabled")


def cluster_time(monitor: Monitor, otherwise: datetime) -> datetime:
    """Return the cluster's time."""
    return monitor.at or otherwise


def _quorum_properties(view: View) -> dict[str, str]:
    """Return all known options of votequorum. Without permission for both sources there are none.

    The running program is queried first, because some options switch on others.
    """
    active = {option: str(int(flag in view.votes.flags)) for flag, option in QUORUM_FLAGS.items()} if view.votes else {}
    return {f"{QUORUM_PREFIX}{name}": value for name, value in {**view.quorum_options, **active}.items()}
