"""Removing a role from the configuration: the constraints to delete, the conditions, and the effects. Pure.

Constraints that only name this role are deleted with it, as are the console's own anti-affinity constraints. Others
must be deleted by an administrator first, because other roles depend on them.
"""

from collections.abc import Iterator

from clustermgr.backends.pacemaker.acting.move_results import find_unit
from clustermgr.backends.pacemaker.parsing.attributes import CONSOLE_PREFIX
from clustermgr.backends.pacemaker.parsing.cib import Cib
from clustermgr.backends.pacemaker.parsing.constraints import Reference
from clustermgr.backends.pacemaker.parsing.document import parse_bool
from clustermgr.backends.pacemaker.parsing.node_views import View, find_node
from clusters.domain.messages import NOTHING, Message, say

CONSTRAINT = "rsc_"  # prefix of the names of their elements
STOP_ORPHANS = frozenset({"stop-orphan-resources", "stop-removed-resources"})  # the second since Pacemaker 3


def constraints(role: str, cib: Cib) -> tuple[str, ...]:
    """Return the ids of constraints to delete."""
    return tuple(reference.id for reference in cib.constraints.references.get(role, ()) if _is_deleted(reference, role))


def refusal(role: str, cib: Cib) -> Message:
    """Return which constraints an administrator must delete first, or NOTHING."""
    for reference in cib.constraints.references.get(role, ()):
        if not reference.kind.startswith(CONSTRAINT):
            return say("role-is-referenced", role=role, by=reference.id)
        if not _is_deleted(reference, role):
            others = ", ".join(dict.fromkeys(other for other in reference.resources if other != role))
            return say("role-has-constraint", role=role, roles=others, constraint=reference.id)
    return NOTHING


def ignores_option(view: View) -> bool:
    """Return whether Pacemaker may stop resources without a configuration, although the console sets the option against
    it. The cluster's own set of options takes precedence, and Pacemaker 3 has renamed and deprecated the option."""
    # Pacemaker replaces an invalid value by the default, which is to stop them.
    stops = any(parse_bool(view.cib.options.get(name, "false")) is not False for name in STOP_ORPHANS)
    major = view.monitor.version.partition(".")[0]
    return stops or bool(view.cib.options_by_rule & STOP_ORPHANS) or not (major.isdecimal() and int(major) < 3)


def consequences(role: str, view: View) -> Iterator[Message]:
    """Return the effects on the role, and what is lost."""
    unit = find_unit(view, role)
    node = find_node(unit.nodes[0], view) if unit and unit.nodes else None
    if node:
        yield say("forecast-runs-outside-cluster", role=role, node=node.name)
    else:
        yield say("forecast-stays-off", role=role)
    if deleted := constraints(role, view.cib):
        yield say("forecast-constraints-removed", constraints=", ".join(deleted))


def _is_deleted(mention: Reference, role: str) -> bool:
    is_only_role = set(mention.resources) == {role}
    return mention.kind.startswith(CONSTRAINT) and (is_only_role or mention.id.startswith(CONSOLE_PREFIX))
