"""Texts of values that are not states: types, priorities, causes, amounts of memory."""

from collections.abc import Mapping
from typing import Any

from django.utils.formats import number_format
from django.utils.functional import Promise
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy as lazy
from django.utils.translation import pgettext_lazy

Words = dict[str, Promise]

ROLE_TYPES: Words = {
    "virtual-machine": lazy("Virtual Machine"),
    "file-server": lazy("File Server"),
    "generic-application": lazy("Generic Application"),
    "generic-service": lazy("Generic Service"),
    "generic-script": lazy("Generic Script"),
    "core": lazy("Cluster Core"),
    "available-storage": lazy("Available Storage"),
    "shared-volume": lazy("Cluster Shared Volume"),
    "other": lazy("Other Server"),
    "print-server": lazy("Print Server"),
    "dhcp-server": lazy("DHCP Server"),
    "dtc": lazy("Distributed Transaction Coordinator"),
    "message-queuing": lazy("Message Queuing"),
    "wins-server": lazy("WINS Server"),
    "dfs-namespace-server": lazy("DFS Namespace Server"),
    "isns-server": lazy("iSNS Server"),
    "connection-broker": lazy("Remote Desktop Connection Broker"),
    "iscsi-target-server": lazy("iSCSI Target Server"),
    "scale-out-file-server": lazy("Scale-Out File Server"),
    "replica-broker": lazy("Hyper-V Replica Broker"),
    "task-scheduler": lazy("Task Scheduler"),
    "cluster-aware-updating": lazy("Cluster-Aware Updating"),
    "cluster-set": lazy("Cluster Set"),
    "storage-replica": lazy("Storage Replica"),
    "replica-coordinator": lazy("Hyper-V Replica Coordinator"),
    "infrastructure-file-server": lazy("Infrastructure File Server"),
    "sddc-management": lazy("SDDC Management"),
    "user-manager": lazy("User Manager"),
}
ROLE_ICONS = {
    "virtual-machine": "device-desktop",
    "file-server": "folder",
    "scale-out-file-server": "folder",
    "core": "topology-ring-3",
}

PRIORITIES: dict[int, Promise] = {
    3000: pgettext_lazy("priority", "High"),
    2000: pgettext_lazy("priority", "Medium"),
    1000: pgettext_lazy("priority", "Low"),
    0: lazy("No Auto Start"),
}

DISK_USES: Words = {
    "csv": lazy("Cluster Shared Volume"),
    "role": lazy("Role"),
    "witness": lazy("Disk witness in quorum"),
    "available": lazy("Available Storage"),
}
ACCESS_REASONS: Words = {
    "NodeDown": lazy("Node is down"),
    "NodeOutOfService": lazy("Node is paused or stopping"),
    "NoDiskConnectivity": lazy("No path to the disk"),
    "CoordinatorChange": lazy("The coordinator is changing"),
    "UserRequest": lazy("Requested by a user"),
    "Maintenance": lazy("Maintenance mode"),
    "Offline": lazy("The disk is offline"),
    "IncompatibleFileSystemFilter": lazy("Incompatible file system filter"),
    "IncompatibleVolumeFilter": lazy("Incompatible volume filter"),
    "FileSystemTiering": lazy("The volume has storage tiers"),
    "FileSystemReFs": lazy("Windows always redirects writes to ReFS"),
    "BitLockerInitializing": lazy("BitLocker is being initialized"),
    "StorageSpaceNotAttached": lazy("The storage space is not attached to this node"),
    "VolumeReplicationEnabled": lazy("The volume is replicated"),
}
"""Why a node does not use its direct path to a shared volume."""
NETWORK_USES: Words = {
    "none": pgettext_lazy("network use", "None"),
    "cluster": lazy("Cluster only"),
    "cluster-client": lazy("Cluster and client"),
}
WITNESSES: Words = {
    "none": lazy("No witness"),
    "disk": lazy("Disk witness"),
    "share": lazy("File share witness"),
    "cloud": lazy("Cloud witness"),
    "device": lazy("Quorum device"),
}
DRAINS: Words = {
    "none": lazy("No drain"),
    "draining": lazy("Draining"),
    "drained": lazy("Drained"),
    "failed": lazy("Drain stopped"),
}
TRIGGERS: Words = {"delay": lazy("after a delay"), "online": lazy("when its dependencies are online")}
QUORUM_MODELS: Words = {
    "node-majority": lazy("Node Majority"),
    "node-and-disk-majority": lazy("Node and Disk Majority"),
    "node-and-share-majority": lazy("Node and File Share Majority"),
    "disk-only": lazy("No Majority: Disk Only"),
    "majority": lazy("Majority"),
}
NOT_READ = lazy("Not read from Windows")
DYNAMIC_QUORUM = lazy("dynamic quorum")
CAUSES: dict[str, tuple[str, str, Promise]] = {
    "user": ("user", "", lazy("Manual")),
    "drain": ("door-exit", "work", lazy("Drain")),
    "failover": ("bolt", "bad", lazy("Failover")),
    "failback": ("home-move", "", lazy("Failback")),
    "restart": ("rotate-clockwise", "", lazy("Restart")),
    "priority": ("adjustments", "", lazy("Priority")),
    "balancer": ("scale", "", lazy("Load balancing")),
    "outside": ("external-link", "", lazy("Outside this console")),
    "cluster": ("topology-ring-3", "", lazy("Decided by the cluster")),
    "unknown": ("question-mark", "", lazy("Unknown")),
}
"""Icon, class and text of each cause."""

RESOURCE_TYPES: Words = {
    "virtual-machine": lazy("Virtual Machine"),
    "virtual-machine-configuration": lazy("Virtual Machine Configuration"),
    "physical-disk": lazy("Physical Disk"),
    "ip-address": lazy("IP Address"),
    "network-name": lazy("Network Name"),
    "file-server": lazy("File Server"),
    "generic-service": lazy("Generic Service"),
    "generic-application": lazy("Generic Application"),
    "generic-script": lazy("Generic Script"),
    "virtual-machine-replication-broker": lazy("Hyper-V Replica Broker"),
}


def word(table: Mapping[Any, Promise], value: str | int) -> str:
    """Return the text of a value. An unknown value is shown as it is."""
    found = table.get(value)
    return str(value) if found is None else str(found)


def memory(megabytes: int | None) -> str:
    """Return an amount of memory with its unit, in whole gigabytes from 1 GB."""
    if megabytes is None:
        return _("unknown")
    if not megabytes:
        return "–"
    if megabytes < 1024:
        return _("%(figure)s MB") % {"figure": megabytes}
    return _("%(figure)s GB") % {"figure": f"{megabytes / 1024:.0f}"}


def free_memory(megabytes: int | None) -> str:
    """Like `memory`, but a full node has "0 GB"."""
    return memory(megabytes) if megabytes != 0 else exact_memory(0)


def exact_memory(megabytes: int) -> str:
    """Return an amount of memory with one decimal, where it decides whether something fits."""
    if 0 < megabytes < 100:
        return memory(megabytes)
    return _("%(figure)s GB") % {"figure": number_format(megabytes / 1024, 0 if megabytes % 1024 == 0 else 1)}


def exact_size(megabytes: int | None) -> str:
    """Return a configured amount of memory or disk space, never rounded: "2.5 GB", "2000 MB" or "1.5 TB"."""
    if not megabytes or megabytes < 1024:
        return memory(megabytes)
    if megabytes % 256:
        return _("%(figure)s MB") % {"figure": megabytes}
    if megabytes >= 1024 * 1024 and megabytes % (256 * 1024) == 0:
        return _("%(figure)s TB") % {"figure": gigabytes(megabytes // 1024)}
    return _("%(figure)s GB") % {"figure": gigabytes(megabytes)}


def gigabytes(megabytes: int) -> str:
    """Return an amount for a field in GB, never rounded: "8", "1.5", or "2000 MB" if two decimals are not exact."""
    if megabytes % 256:
        return f"{megabytes} MB"
    if megabytes % 1024 == 0:
        decimals = 0
    elif megabytes % 512 == 0:
        decimals = 1
    else:
        decimals = 2
    return number_format(megabytes / 1024, decimals)


def memory_in_use(used_mb: int | None, all_mb: int | None) -> str:
    """Return the memory in use of a node, and all of it."""
    if not all_mb:
        return memory(all_mb)
    if used_mb is None:
        return _("%(all)s, use unknown") % {"all": memory(all_mb)}
    return _("%(used)s of %(all)s") % {"used": memory(used_mb) if used_mb else exact_memory(0), "all": memory(all_mb)}


def percentage(figure: float) -> str:
    """Return a figure in percent, without decimals."""
    return _("%(percent)s %%") % {"percent": round(figure)}


def speed(megabits: int) -> str:
    """Return the speed of a network."""
    if megabits < 1000:
        return _("%(figure)s Mbit/s") % {"figure": megabits}
    return _("%(figure)s Gbit/s") % {"figure": number_format(megabits / 1000, 0 if megabits % 1000 == 0 else 1)}


def size(megabytes: int | None) -> str:
    """Return the size of a volume."""
    if megabytes and megabytes >= 1024 * 1024:
        return _("%(figure)s TB") % {"figure": number_format(megabytes / 1024 / 1024, 1)}
    return memory(megabytes)
