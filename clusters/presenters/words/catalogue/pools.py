"""The health of storage pools, and what it means for an outage."""

from django.utils.translation import gettext_lazy as lazy

from clusters.presenters.words.catalogue.refusals import memory
from clusters.presenters.words.sentences import Sentences

TEXTS = {
    "no-storage-pool": lazy("The cluster does not use Storage Spaces Direct."),
    "storage-degraded": lazy(
        "The node cannot leave while a volume of the storage pool is degraded. Wait until it has been repaired."
    ),
    "storage-maintenance-starts": lazy(
        "The volumes do without the physical disks of the node. End the mode as soon as the node has restarted."
    ),
    "storage-maintenance-has-started": lazy("The physical disks of the node are already in storage maintenance mode."),
    "storage-maintenance-is-missing": lazy(
        "This action does not start storage maintenance mode, which this version of Windows needs. First drain the "
        "node and start the mode in its menu, or use a patching run."
    ),
    "pool-needs-node": lazy(
        "%(node)s keeps running, because roles would lose their storage. %(why)s Wait until the pool is healthy, or "
        "stop these roles first."
    ),
    "storage-maintenance-ends": lazy("The pool uses the physical disks of the node again, and repairs their copies."),
    "pool-unread": lazy("The health of the storage pool is unknown. %(why)s"),
    "verdict-pool-health-unknown": lazy("The health of the storage pool is unknown."),
    "pool-without-virtual-disks": lazy("The cluster lists no virtual disks, so their health is unknown."),
    "pool-volume-health-unknown": lazy("The health of the virtual disk %(name)s is unknown."),
    "pool-drives-unread": lazy("The health of the physical disks is unknown. %(why)s"),
    "pool-drives-unlisted": lazy("The cluster lists no physical disks of %(node)s, so their health is unknown."),
    "pool-drive-unknown": lazy("The health or the node of the physical disk %(name)s is unknown."),
    "pool-stopped": lazy("The storage pool %(name)s is offline, read-only or unhealthy."),
    "pool-drives-in-maintenance": lazy(
        "Physical disks of %(node)s are in storage maintenance mode, although the node is not paused."
    ),
    "pool-repairing": lazy("The storage pool is repairing or rebalancing its volumes."),
    "pool-repair-suspended": lazy("A repair of the storage pool is suspended."),
    "pool-volume-unhealthy": lazy("The virtual disk %(name)s is not healthy."),
    "verdict-pool-not-settled": lazy("%(why)s Do not drain or restart a node until the storage is ready."),
    "verdict-pool-one-node-at-a-time": lazy(
        "With Storage Spaces Direct, only one node at a time may be out of service."
    ),
    "verdict-pool-too-few-copies": lazy(
        "The volume %(name)s goes offline, because too few current copies of its data remain."
    ),
    "verdict-pool-last-copy": lazy(
        "The volume %(name)s can go offline, because some copies of its data have not been repaired."
    ),
    "verdict-pool-copies-unknown": lazy(
        "Some copies in the storage pool are outdated, and the cluster does not say on which nodes."
    ),
    "verdict-pool-layout-unknown": lazy("It is unknown whether the virtual disk %(name)s has copies on several nodes."),
    "verdict-pool-needs-maintenance-mode": lazy(
        "In this version of Windows, start storage maintenance mode just before the restart, and end it afterwards."
    ),
    "incident-drive-lost": lazy("The disk has failed or cannot be reached. Node: %(node)s. Serial number: %(serial)s."),
    "incident-drive-failing": lazy("The disk predicts its own failure. Node: %(node)s. Serial number: %(serial)s."),
    "incident-drive-warns": lazy("The disk works, but reports a problem. Node: %(node)s. Serial number: %(serial)s."),
    "verdict-pool-drive-warns": lazy("The physical disk %(name)s of %(node)s holds copies, but reports a problem."),
    "incident-pool-lacks-reserve": lazy(
        "The pool has %(free_mb)s free. To repair a lost disk, it needs %(needed_mb)s."
    ),
    "incident-copies-lost": lazy("Too many copies of its data are missing."),
    "incident-copies-not-repaired": lazy("Copies of its data are missing or outdated, and no repair is running."),
}

SENTENCES = Sentences(TEXTS, {("incident-pool-lacks-reserve", name): memory for name in ("free_mb", "needed_mb")})
