"""The one change of the CIB that precedes a shutdown. Pure.

`pcs cluster stop --all` only stops Pacemaker on all nodes at once. But the first request is always a moment ahead, and
Pacemaker then migrates the machines of that node. So all nodes are put into standby first, in one change.

This standby is in the status section, which ends with Pacemaker. If Pacemaker is never stopped, it expires, and the
roles start again. The configuration only gets expiring options that keep no role from starting. They also tell a
restarted console that this shutdown has begun, so that it does not stop a cluster that was started since.
"""

from datetime import datetime
from typing import NamedTuple
from xml.etree.ElementTree import Element, SubElement, tostring

from clustermgr.backends.pacemaker.parsing.document import parse_seconds
from clustermgr.backends.pacemaker.parsing.monitor import MEMBERS, ReportedNode
from clustermgr.backends.pacemaker.parsing.node_views import SHUTDOWN_MARK, View
from clustermgr.backends.pacemaker.state import overrides
from clustermgr.backends.pacemaker.state.moves import lease_end
from clusters.domain.messages import Message

ESCALATION_SECONDS = 1200  # Pacemaker's default for `shutdown-escalation`


class StopPace(NamedTuple):
    """How the machines stop together. `limit` is how many may stop at once, or 0 for all. `longest_s` is how long they
    may take, one after the other. `warnings` are for the dialog."""

    limit: int = 0
    longest_s: int = 0
    warnings: tuple[Message, ...] = ()


def members(view: View) -> list[ReportedNode]:
    """Return the nodes on which Pacemaker runs as a part of the cluster."""
    return [node for node in view.monitor.nodes if node.type in MEMBERS and node.online is True and not node.pending]


def write(key: str, pace: StopPace, view: View, now: datetime) -> overrides.Argv:
    label = overrides.stop_label(key)
    until = lease_end(now)
    top = Element("cib")
    options = SubElement(SubElement(top, "configuration"), "crm_config")
    options.append(overrides.attribute_set(_options_id(key), _options(key, pace, view), until, "cluster_property_set"))
    status = SubElement(top, "status")
    for node in members(view):
        sets = SubElement(SubElement(status, "node_state", id=node.id), "transient_attributes", id=node.id)
        sets.append(
            overrides.attribute_set(f"{label}--node-{node.id}", {"standby": "on"}, until, "instance_attributes")
        )
        mark = SubElement(sets, "instance_attributes", id=f"status-{node.id}-console")
        SubElement(mark, "nvpair", id=f"status-{node.id}-{SHUTDOWN_MARK}", name=SHUTDOWN_MARK, value=key)
    return ("cibadmin", "--modify", "--allow-create", "--sync-call", "--xml-text", tostring(top, encoding="unicode"))


def is_written(key: str, view: View) -> bool:
    return _options_id(key) in view.cib.temporary


def marked_members(key: str, view: View) -> list[ReportedNode]:
    """Return the members on which Pacemaker has been running since the change was written."""
    return [node for node in members(view) if view.cib.transient.get((node.id, SHUTDOWN_MARK)) == key]


def _options_id(key: str) -> str:
    return f"{overrides.stop_label(key)}--options-0"


def _options(key: str, pace: StopPace, view: View) -> dict[str, str]:
    options = {SHUTDOWN_MARK: key}
    configured = view.cib.options.get("batch-limit", "")
    is_limited = configured.isdecimal() and 0 < int(configured) <= pace.limit
    if pace.limit and not is_limited:
        options["batch-limit"] = str(pace.limit)
    # After this time, Pacemaker ends although machines still run, and their node is fenced.
    escalation_s = parse_seconds(view.cib.options.get("shutdown-escalation")) or ESCALATION_SECONDS
    if pace.longest_s > escalation_s / 2:
        options["shutdown-escalation"] = f"{pace.longest_s + escalation_s}s"
    return options
