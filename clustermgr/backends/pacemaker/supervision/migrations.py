"""The live migrations that are in progress or have failed, from Pacemaker's records. Pure."""

from collections.abc import Iterator
from dataclasses import dataclass
from datetime import datetime

from clustermgr.backends.pacemaker.parsing.monitor import Instance
from clustermgr.backends.pacemaker.parsing.node_views import View
from clustermgr.backends.pacemaker.state.departures import last_migration
from clustermgr.backends.pacemaker.state.instances import MIGRATING, is_blocked_by_migration


@dataclass(frozen=True, slots=True)
class Migration:
    """A live migration of a resource of a role, between two nodes by name."""

    role: str
    resource: str
    source: str
    target: str
    began: datetime


def in_progress(view: View) -> Iterator[Migration]:
    for unit in view.monitor.units:
        for member in unit.members:
            if member.role == MIGRATING:
                yield from _recorded(unit.id, member, view)


def blocked(view: View) -> Iterator[Migration]:
    """Yield the failed migrations after which Pacemaker no longer manages the resource."""
    for unit in view.monitor.units:
        for member in unit.members:
            if is_blocked_by_migration(member, view):
                yield from _recorded(unit.id, member, view)


def _recorded(role: str, member: Instance, view: View) -> Iterator[Migration]:
    record = last_migration(member, view)
    if record and record.at and record.target:
        yield Migration(role, member.id, record.source, record.target, record.at)
