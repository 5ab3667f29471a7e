"""Whether a device can cut the power of a node that has failed. Until it has, the roles start nowhere else. Pure."""

import re

from clustermgr.backends.pacemaker.parsing.document import parse_bool
from clustermgr.backends.pacemaker.parsing.monitor import ReportedNode
from clustermgr.backends.pacemaker.parsing.node_views import View
from clustermgr.backends.pacemaker.state import allowed_nodes, fencing
from clusters.domain.messages import NOTHING, Message, say

SEPARATORS = re.compile(r"[\s;,]+")
LISTS_OF_AGENTS = ("hostlist", "hostname")
"""Parameters with the nodes that the agents of Linux-HA report when Pacemaker asks them."""
SBD_AGENTS = ("fence_sbd", "external/sbd")
WATCHDOG = "watchdog"
"""The id of the device that limits the watchdog to some nodes."""
ONLY_LISTENS = "fence_kdump"
"""It succeeds only if the node writes a crash dump, and so never after a loss of power."""
NO_TIMEOUT = ("", "0", "0s")


def fencing_refusal(node: ReportedNode, view: View) -> Message:
    """Return that no device can fence the node, or that this is unknown; otherwise NOTHING.

    A cluster without any device says so itself. A guest node is fenced by a restart of its machine.
    """
    if not fencing.is_enabled(view) or fencing.lacks_device(view) or node.guest_resource or _has_watchdog(node, view):
        return NOTHING
    levels = [
        level.devices for level in view.cib.fencing_levels if level.applies_to(node.name, view.attributes[node.id])
    ]
    ways = levels or [(device,) for device in fencing.devices(view)]
    answers = [{_can_fence(device, node, view) for device in devices} for devices in ways]
    if sure := [devices for devices, answer in zip(ways, answers, strict=True) if answer == {True}]:
        is_broken = all(any(_has_failed(device, view) for device in devices) for devices in sure)
        return say("node-fencing-device-failed", node=node.name) if is_broken else NOTHING
    if all(False in answer for answer in answers):
        return say("node-not-fenceable", node=node.name)
    was_fenced = any(attempt.target == node.name and attempt.status == "success" for attempt in view.monitor.fencings)
    return NOTHING if was_fenced else say("node-fencing-unknown", node=node.name)


def _has_failed(device: str, view: View) -> bool:
    """Pacemaker still tries a device that it could start nowhere."""
    unit = view.unit_of(device)
    return bool(unit and not unit.nodes and any(failure.resource == device for failure in view.monitor.failures))


def _has_watchdog(node: ReportedNode, view: View) -> bool:
    """Return whether the node restarts itself when it is cut off, within a time that the others wait for."""
    limiting = view.cib.definitions.get(WATCHDOG)
    if limiting and (hosts := limiting.params.get("pcmk_host_list")) and not _names(hosts, node):
        return False
    options = view.cib.options
    timeout = fencing.option(options, "watchdog-timeout").strip()
    return parse_bool(options.get("have-watchdog", "")) is True and timeout not in NO_TIMEOUT


def _can_fence(device: str, node: ReportedNode, view: View) -> bool | None:
    """Return whether another node can use the device against this one; None if only the device can say."""
    definition = view.cib.definitions.get(device)
    if definition is None or view.cib.meta(device, "target-role").lower() == "stopped":
        return False
    if definition.agent.endswith(ONLY_LISTENS):
        return False
    owners = allowed_nodes.possible_owners(device, view)
    others = (other for other in view.monitor.nodes if other.id != node.id and other.online is True)
    if owners is not None and not any(other.id in owners for other in others):
        return False
    parameters = definition.params
    check = parameters.get("pcmk_host_check", "")
    if check == "none":
        return True
    lists = [parameters.get("pcmk_host_list", ""), parameters.get("pcmk_host_map", "")]
    if check == "static-list" or (not check and any(lists)):
        return any(_names(text, node) for text in lists)
    if own_list := next(filter(None, map(parameters.get, LISTS_OF_AGENTS)), ""):
        return _names(own_list, node) or None
    has_sbd = definition.agent.endswith(SBD_AGENTS) and parse_bool(view.cib.options.get("have-watchdog", ""))
    return True if has_sbd else None


def _names(text: str, node: ReportedNode) -> bool:
    """Return whether the node is in a list such as "node1 node2" or "node1:1;node2:2,3"."""
    entries = (re.split("[:=]", entry)[0] for entry in SEPARATORS.split(text))
    return node.name.casefold() in map(str.casefold, entries)
