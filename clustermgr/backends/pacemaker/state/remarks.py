"""Further messages about nodes (kind, health, attributes) and the cluster (work in progress, fencing, tickets,
important options). Pure.
"""

import shlex
from collections.abc import Iterator

from clustermgr.backends.pacemaker.parsing.attributes import CONSOLE_PREFIX
from clustermgr.backends.pacemaker.parsing.document import parse_bool, parse_number
from clustermgr.backends.pacemaker.parsing.monitor import MEMBERS, Attribute, Monitor, ReportedNode, TicketStatus
from clustermgr.backends.pacemaker.parsing.node_views import ChosenView, View
from clustermgr.backends.pacemaker.parsing.quorum_policy import QuorumPolicy
from clustermgr.backends.pacemaker.state import capacity, fencing, half_stopped, quorum_device
from clustermgr.backends.pacemaker.state.fencing_reach import fencing_refusal
from clusters.domain.messages import Message, say

CHANGING_STATES = frozenset({"Starting", "Stopping", "Migrating", "Promoting", "Demoting"})
SHOWN_ELSEWHERE = frozenset({"standby", "maintenance"})
HEALTHY = ("", "green")


def of_node(node: ReportedNode, view: View) -> tuple[Message, ...]:
    """Return the messages for the page of a node."""
    return tuple(_node(node, view))


def _node(node: ReportedNode, view: View) -> Iterator[Message]:
    if node.guest_resource:
        yield say("node-is-guest", role=node.guest_resource)
    elif node.type == "remote":
        yield say("node-is-remote")
    elif node.type not in MEMBERS:
        yield say("node-kind-unknown", kind=node.type)
    if node.health not in HEALTHY:
        yield say("node-health", health=node.health)
    if node.feature_set and view.monitor.mixed_versions:
        yield say("node-feature-set", version=node.feature_set)
    yield from _not_in_corosync(node, view)
    yield from failed_fencing(node, view)
    yield from _hidden_maintenance(node)
    yield from half_stopped.of_node(node, view)
    if fencing.is_awaited(node, view) and (busy := _busy_elsewhere(node, view.monitor)):
        yield say("fencing-waits", node=node.name, roles=",".join(busy))
    if node.online is True and (reach := fencing_refusal(node, view)):
        yield reach
    yield from capacity.of_node(node, view)
    yield from capacity.lack_of_room(node, view)
    yield from (copy.remark for mirror in view.mirrors for copy in mirror.copies if copy.node == node.id)
    for attribute in _attributes(node, view):
        value = parse_number(attribute.value)
        expected = parse_number(attribute.expected)
        is_low = value is not None and expected is not None and value < expected
        parameters = {"name": attribute.name, "value": attribute.value}
        if is_low:
            yield say("node-attribute-low", expected=attribute.expected, **parameters)
        else:
            yield say("node-attribute", **parameters)


def _not_in_corosync(node: ReportedNode, view: View) -> Iterator[Message]:
    """Pacemaker keeps a node that was renamed or removed in corosync.conf. That file need not contain ids."""
    if node.online is not False or node.type not in MEMBERS:
        return
    configured = {identity for _ring, identity in view.addresses}
    members = {other.id for other in view.monitor.nodes if other.online is True and other.type in MEMBERS}
    if members and members <= configured and node.id not in configured:
        yield say("node-not-in-corosync", name=node.name, argument=shlex.quote(node.name))


def _hidden_maintenance(node: ReportedNode) -> Iterator[Message]:
    """Only the state of a working member shows its maintenance mode."""
    if node.maintenance is True and (node.online is not True or node.pending or node.unclean):
        yield say("node-maintenance", node=node.name)


def failed_fencing(node: ReportedNode, view: View) -> Iterator[Message]:
    """Return a message if fencing of a lost node has failed. Its roles do not start elsewhere until it succeeds."""
    attempts = fencing.failed_attempts(node, view) if node.unclean is True else []
    if attempts and (last := attempts[0].completed):
        parameters = {"count": len(attempts), "at": last.isoformat(), "devices": ", ".join(fencing.devices(view))}
        yield say("node-fencing-failed", node=node.name, **parameters)


def _attributes(node: ReportedNode, view: View) -> Iterator[Attribute]:
    """Return the present attributes, and permanent ones that crm_mon does not report."""
    reported = {attribute.name: attribute for attribute in view.monitor.attributes if attribute.node == node.name}
    values = {name: value for (identity, name), value in view.cib.attributes.items() if identity == node.id}
    permanent = {name: Attribute(node.name, name, value) for name, value in values.items()}
    for name, attribute in sorted({**permanent, **reported}.items()):
        if name not in SHOWN_ELSEWHERE and not name.startswith((CONSOLE_PREFIX, "#")):
            yield attribute


def of_cluster(chosen: ChosenView) -> tuple[Message, ...]:
    """Return the messages for the page of the cluster. Without a trusted view, nodes speak only for themselves."""
    if chosen.trusted:
        return tuple(_cluster(chosen.view))
    return tuple(_without_quorum(chosen.view))


def _without_quorum(view: View) -> Iterator[Message]:
    """Yield what runs on the members of a part that has to stop its roles. The missing nodes may run the others."""
    members = {node.id: node.name for node in view.monitor.nodes if node.online is True and node.type in MEMBERS}
    if view.quorate is not False or view.is_in_service or not members:
        return
    nodes = ", ".join(sorted(members.values()))
    units = (unit for unit in view.monitor.units if not any(one.agent.startswith("stonith:") for one in unit.members))
    if roles := sorted(unit.id for unit in units if members.keys() & set(unit.nodes)):
        yield say("no-quorum-still-runs", nodes=nodes, roles=", ".join(roles))
    else:
        yield say("no-quorum-runs-nothing", nodes=nodes)


def _cluster(view: View) -> Iterator[Message]:
    monitor = view.monitor
    members = [node for node in monitor.nodes if node.type in MEMBERS and node.online is True and not node.pending]
    if members and all(node.shutdown for node in members):
        yield say("all-nodes-shutting-down")
    for attempt in monitor.fencings:
        if attempt.status == "pending":
            yield say("fencing-in-progress", node=attempt.target, action=attempt.action)
    for node in monitor.nodes:
        yield from failed_fencing(node, view)
    if busy := busy_roles(monitor):
        yield say("cluster-is-working", roles=", ".join(busy))
    yield from _options({**dict(monitor.options), **view.cib.options})
    if view.quorum_policy is QuorumPolicy.IGNORE:
        yield say("quorum-ignored")
    elif view.quorate is False and view.quorum_policy is QuorumPolicy.FREEZE:
        yield say("quorum-frozen")
    yield from quorum_device.remarks(view)
    yield from capacity.of_cluster(view)
    if monitor.mixed_versions:
        yield from _version_messages(monitor)
    for ticket in monitor.tickets:
        yield _ticket_message(ticket)


def _version_messages(monitor: Monitor) -> Iterator[Message]:
    """Yield that versions differ or are unknown. Pacemaker reports both in the same way, also for a pending node."""
    members = [node for node in monitor.nodes if node.online is True and node.type in MEMBERS]
    online = [node for node in members if not node.pending]
    without_version = [node.name for node in online if not node.feature_set]
    versions = {node.feature_set for node in online if node.feature_set}
    if without_version and len(versions) == 1:
        yield say("node-version-unknown", nodes=", ".join(without_version))
    elif len(versions) > 1 or online == members:
        yield say("cluster-versions-differ")


def _ticket_message(ticket: TicketStatus) -> Message:
    if ticket.granted is None:
        return say("ticket-unknown", ticket=ticket.id)
    if not ticket.granted:
        return say("ticket-revoked", ticket=ticket.id)
    return say("ticket-granted" if ticket.standby is False else "ticket-standby", ticket=ticket.id)


def _busy_elsewhere(node: ReportedNode, monitor: Monitor) -> list[str]:
    """Return the busy roles, except those whose work has ended with this node."""
    return [role for role in busy_roles(monitor) if set(monitor.by_id[role].nodes) != {node.id}]


def busy_roles(monitor: Monitor) -> list[str]:
    """Return the roles that Pacemaker is working on."""
    return sorted(
        {
            unit.id
            for unit in monitor.units
            for member in unit.members
            if member.role in CHANGING_STATES or (member.pending and not member.pending.startswith("Monitor"))
        }
    )


def _options(options: dict[str, str]) -> Iterator[Message]:
    if parse_bool(options.get("stop-all-resources", "")):
        yield say("why-all-stopped")
    if parse_bool(options.get("symmetric-cluster", "true")) is False:
        yield say("cluster-opt-in")
