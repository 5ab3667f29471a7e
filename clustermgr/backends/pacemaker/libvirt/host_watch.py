"""Asks all hosts at once, follows their events, and reports each of them as a source."""

import asyncio
from collections.abc import Callable, Collection, Mapping, Sequence
from dataclasses import replace
from datetime import datetime

from clustermgr.backends.pacemaker.libvirt.host_queries import EVENTS, HostQueries, with_present_machines
from clustermgr.backends.pacemaker.libvirt.machines import Host, Subject, hosts_by_id, source_name
from clustermgr.backends.pacemaker.libvirt.misplaced_machines import MisplacedMachine, find_misplaced
from clustermgr.backends.pacemaker.observing.fan_out import FanOut
from clustermgr.backends.pacemaker.observing.notifications import Notifications
from clustermgr.backends.pacemaker.observing.queries import query_monitor
from clustermgr.backends.pacemaker.parsing.node_views import View
from clusters.contract.backend import Source
from clusters.contract.ssh.errors import TransportError
from clusters.contract.ssh.transport import Transport
from clusters.domain.messages import NOTHING

DEADLINE_SECONDS = 8.0


class HostWatch:
    """Hosts are identified by name. `is_change` says whether an event of libvirt needs an observation."""

    def __init__(
        self, transports: Mapping[str, Transport], queries: HostQueries, is_change: Callable[[str], bool]
    ) -> None:
        self.notifications = Notifications(transports.values(), EVENTS, is_change)
        self.notifications.limit_to(transports)
        self._transports = transports
        self._at_once: FanOut[Host] = FanOut(transports.values(), queries.query)
        self._answered_at: dict[str, datetime] = {}

    async def gather(self, unreachable: Collection[str]) -> tuple[dict[str, Host], dict[str, TransportError]]:
        """Return the state of the hosts, and the errors of the others."""
        hosts, errors = await self._at_once.gather(unreachable)
        self._answered_at |= {node: host.at for node, host in hosts.items()}
        self.notifications.take_silent(errors)
        return hosts, errors

    async def misplaced(
        self,
        subjects: Sequence[Subject],
        hosts: Mapping[str, Host],
        view: View,
        ids: Mapping[str, str],
        *,
        since: datetime,
        known: Collection[str],
    ) -> dict[str, MisplacedMachine]:
        """Return by role the machines that run in the wrong place, according to answers since that time.

        If there seems to be one that is not `known` yet, cluster and hosts are queried again, because it may have been
        started or moved between the two queries.
        """
        found = find_misplaced(subjects, hosts_by_id(hosts, ids, since), view)
        if all(role in known for role in found):
            return found
        try:
            monitor = await query_monitor(self._transports[view.node], DEADLINE_SECONDS)
            queries = (with_present_machines(host, self._transports[name]) for name, host in hosts.items())
            queried = await asyncio.gather(*queries)
        except TransportError:
            return {role: misplaced for role, misplaced in found.items() if role in known}
        newest = hosts_by_id(dict(zip(hosts, queried, strict=True)), ids, since)
        return find_misplaced(subjects, newest, replace(view, monitor=monitor))

    def sources(self, errors: Mapping[str, TransportError]) -> tuple[Source, ...]:
        reasons = {node: error.message for node, error in errors.items()}
        pushed = self.notifications.is_connected
        return tuple(
            Source(source_name(node), self._answered_at.get(node), reasons.get(node, NOTHING), pushed=pushed(node))
            for node in self._transports
        )

    async def close(self) -> None:
        await self.notifications.close()
        await self._at_once.close()
