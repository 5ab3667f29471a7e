"""Reports machines that were restored from their saved state. To Pacemaker, that is a start like any other."""

from collections.abc import Iterable, Iterator, Mapping
from datetime import datetime

from clustermgr.backends.pacemaker.libvirt.machines import Host, Subject
from clusters.domain.incidents.gaps import RESTORED
from clusters.domain.items import key_of
from clusters.domain.log import Level, LogEntry


class Restores:
    """Reports each restore once. The id of its event prevents a second one after a restart of the console."""

    def __init__(self) -> None:
        self._reported: dict[str, datetime] = {}  # by role

    def new_events(self, subjects: Iterable[Subject], hosts: Mapping[str, Host]) -> Iterator[LogEntry]:
        """`hosts` are those that responded, by node id."""
        for subject in subjects:
            role, at = subject.role, subject.started
            host = hosts.get(role.owner)
            stats = host.machines.get(subject.domain_name) if host else None
            if at and stats and stats.restored and self._reported.get(role.id) != at:
                self._reported[role.id] = at
                params = (("vm", subject.domain_name),)
                native_id = f"restored/{role.id}/{at.isoformat()}"
                yield LogEntry(at, Level.INFORMATION, RESTORED, key_of(role), params, role.owner, native_id)
