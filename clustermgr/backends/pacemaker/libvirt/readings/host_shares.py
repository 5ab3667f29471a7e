"""The memory that each host uses for itself: all that is in use, less what its machines occupy."""

from collections import defaultdict
from collections.abc import Mapping
from datetime import datetime

from clustermgr.backends.pacemaker.libvirt.machines import UP, Host
from clustermgr.backends.pacemaker.libvirt.readings.need_reports import NeedsReport
from clusters.domain.placement.host_memory import HostShare


class HostShares:
    """`mb` is by the name of the node."""

    def __init__(self) -> None:
        self.mb: dict[str, int] = {}
        self._shares = defaultdict[str, HostShare](HostShare)
        self._read_at: dict[str, datetime] = {}

    def take(self, hosts: Mapping[str, Host], reports: Mapping[str, NeedsReport]) -> None:
        """Huge pages and the cache of ZFS count as used, although machines can get them. Such a share is unknown."""
        news = {
            node: host.load for node, host in hosts.items() if host.load and host.load.at != self._read_at.get(node)
        }
        for node, load in news.items():
            self._read_at[node] = load.at
            host = hosts[node]
            occupied = [stats.occupied_mb for stats in host.machines.values() if stats.power in UP]
            if None in occupied:
                continue  # a machine is busy, as during its migration
            has_zfs = node in reports and any(mount.type == "zfs" for mount in reports[node].mounts.values())
            parts = (name for domain in host.running.values() for name, _tie in domain.hardware.host_parts)
            used_mb = None if has_zfs or "<hugepages>" in parts else load.used_mb
            self._shares[node].take(None if used_mb is None else used_mb - sum(filter(None, occupied)))
            self.mb[node] = self._shares[node].mb
