"""Live migrations off a node, with their targets from Pacemaker's records. Pure."""

from clustermgr.backends.pacemaker.parsing.cib import ResourceOperation
from clustermgr.backends.pacemaker.parsing.monitor import Instance
from clustermgr.backends.pacemaker.parsing.node_views import View, find_node
from clustermgr.backends.pacemaker.state.instances import MIGRATING


def outgoing_migrations(node: str, view: View) -> dict[str, str]:
    """Return the name of the target node by role; "" if unknown."""
    reported = find_node(node, view)
    source = reported.name if reported else node
    return {
        unit.id: _target(member, source, view)
        for unit in view.monitor.units
        for member in unit.members
        if member.role == MIGRATING and node in member.nodes and _target(member, source, view) != source
    }


def last_migration(member: Instance, view: View) -> ResourceOperation | None:
    operations = view.cib.operations.get(member.id, ())
    migrations = [operation for operation in operations if operation.task == "migrate_to" and operation.at]
    return max(migrations, key=lambda operation: operation.at.timestamp() if operation.at else 0.0, default=None)


def _target(member: Instance, source: str, view: View) -> str:
    last = last_migration(member, view)
    if last is None:
        return ""
    return last.target if last.source == source else source
