"""Whether a cluster can fence its nodes, by its options and devices. Pure.

The names and the spelling of the options depend on the version. If fencing is enabled without a device, no resource
starts.
"""

from collections.abc import Mapping
from datetime import datetime

from clustermgr.backends.pacemaker.parsing.document import parse_bool
from clustermgr.backends.pacemaker.parsing.monitor import Fencing, ReportedNode
from clustermgr.backends.pacemaker.parsing.node_views import View

# Since Pacemaker 3.0.2 the new name takes precedence.
PREFIX = "fencing-"
FORMER_PREFIX = "stonith-"


def option(options: Mapping[str, str], name: str) -> str:
    """Return the option `fencing-NAME`, else `stonith-NAME`, else ""."""
    return options.get(f"{PREFIX}{name}") or options.get(f"{FORMER_PREFIX}{name}", "")


def is_enabled(view: View) -> bool:
    """Return whether fencing is enabled. Both sources count, because only the scheduler knows the result of rules."""
    sources = (view.cib.options, dict(view.monitor.options))
    return all(parse_bool(option(options, "enabled").strip()) is not False for options in sources)


def devices(view: View) -> tuple[str, ...]:
    """Return the configured fencing devices."""
    resources = (definition for definition in view.cib.definitions.values() if definition.kind == "primitive")
    return tuple(sorted(resource.id for resource in resources if resource.agent.startswith("stonith:")))


def lacks_device(view: View) -> bool:
    """Return whether nothing can start because there is no fencing device. A watchdog counts as one."""
    return is_enabled(view) and not devices(view) and not parse_bool(view.cib.options.get("have-watchdog", ""))


def failed_attempts(node: ReportedNode, view: View) -> list[Fencing]:
    """Return failed attempts to fence a node since the last successful one, newest first."""
    attempts = [fencing for fencing in view.monitor.fencings if fencing.target == node.name and fencing.completed]
    attempts.sort(key=lambda attempt: attempt.completed.timestamp() if attempt.completed else 0.0, reverse=True)
    last_success = next((place for place, attempt in enumerate(attempts) if attempt.status == "success"), len(attempts))
    return [attempt for attempt in attempts[:last_success] if attempt.status == "failed"]


def is_due(node: ReportedNode, view: View) -> bool:
    """Return whether the node has to be fenced, and nothing shows that this cannot work."""
    return node.unclean is True and is_enabled(view) and not lacks_device(view) and not failed_attempts(node, view)


def is_awaited(node: ReportedNode, view: View) -> bool:
    """Return whether fencing is due, and Pacemaker has not begun it."""
    has_begun = any(attempt.target == node.name and attempt.status == "pending" for attempt in view.monitor.fencings)
    return is_due(node, view) and not has_begun


def lost_since(moment: datetime, view: View) -> list[str]:
    """Return the names of the nodes whose fencing is due, or has succeeded since that moment."""
    lost = {node.name for node in view.monitor.nodes if is_due(node, view)}
    for attempt in view.monitor.fencings:
        if attempt.status == "success" and attempt.completed and attempt.completed >= moment:
            lost.add(attempt.target)
    return sorted(lost)
