"""Errors of resource agents that exclude nodes until they are cleaned up. Pure."""

from collections.abc import Iterator
from datetime import timedelta

from clustermgr.backends.pacemaker.parsing.cib import NOT_INSTALLED, ResourceOperation
from clustermgr.backends.pacemaker.parsing.monitor import Unit
from clustermgr.backends.pacemaker.parsing.node_views import View
from clustermgr.backends.pacemaker.state import failure_policy
from clusters.domain.messages import Message, say

NOT_IMPLEMENTED = 3
NO_PERMISSION = 4
MISSING = 5
NOT_CONFIGURED = 6
"""Exit codes of agents."""


def excluded_nodes(unit: Unit, view: View) -> Iterator[tuple[str, Message]]:
    """Return the names of the nodes that cannot run the role, each with the error."""
    online = [node.name for node in view.monitor.nodes if node.online is True]
    for member in unit.members if view.cib.excluding else ():
        for error in view.cib.excluding.get(member.id, ()):
            if error.node not in online or _is_ignored(error, view):
                continue
            if error.rc == NOT_CONFIGURED and error.status != NOT_INSTALLED:
                for node in online:
                    yield node, say("why-misconfigured", node=node, resource=member.id, where=error.node)
            else:
                yield error.node, _reason(error, member.id)


def _reason(error: ResourceOperation, resource: str) -> Message:
    if error.status == NOT_INSTALLED or error.rc == MISSING:
        return say("why-agent-missing", node=error.node, resource=resource)
    if error.rc == NO_PERMISSION:
        return say("why-agent-without-permission", node=error.node, resource=resource)
    if error.rc == NOT_IMPLEMENTED:
        return say("why-agent-unsuitable", node=error.node, resource=resource)
    return say("why-agent-refuses-values", node=error.node, resource=resource)


def _is_ignored(error: ResourceOperation, view: View) -> bool:
    """Return whether Pacemaker ignores the error: by configuration, or because it has expired."""
    if error.status == NOT_INSTALLED:
        return False
    resource = error.resource.partition(":")[0]
    timeout_s = failure_policy.limits(resource, view.cib).failure_timeout_s
    now = view.monitor.reference_time
    if timeout_s and error.at and now and error.at + timedelta(seconds=timeout_s) < now:
        return True
    if error.rc == NOT_IMPLEMENTED and error.is_recurring:
        return True
    is_probe = error.task == "monitor" and not error.is_recurring
    return not is_probe and failure_policy.on_fail(resource, error.task, view.cib) == "ignore"
