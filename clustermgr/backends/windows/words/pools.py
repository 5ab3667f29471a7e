"""Storage pools that cannot be read, and storage maintenance mode."""

from django.utils.translation import gettext_lazy as lazy

from clusters.presenters.words.sentences import Sentences

SENTENCES = Sentences(
    {
        "windows-pool-being-read": lazy("The console is reading the current state of the pool."),
        "windows-pool-not-listed": lazy(
            "Windows does not list the pool, or not all its virtual disks. Check them with Get-VirtualDisk."
        ),
        "windows-pool-cluster-stopped": lazy("The pool cannot be read while the cluster is stopped."),
        "windows-pool-read-too-slow": lazy("No node has returned the state of the pool in time."),
        "windows-pool-needs-endpoint": lazy(
            "The JEA endpoint is too old to read storage pools. Write it again, and install it on every node."
        ),
        "windows-pools-outdated": lazy("The data of storage pools may be outdated. %(why)s"),
        "windows-pool-fault": lazy("The Health Service reports: %(text)s"),
        "windows-no-scale-unit": lazy(
            "Windows has no storage scale unit with the name of this node. Check Get-StorageFaultDomain."
        ),
        "windows-storage-mode-needs-pause": lazy(
            "Pause and drain %(node)s before its drives enter storage maintenance mode."
        ),
        "windows-storage-mode-not-started": lazy("Storage maintenance mode did not start on %(node)s. %(why)s"),
        "windows-storage-mode-undone": lazy(
            "Storage maintenance mode did not start on %(node)s, and no drive is left in it. %(why)s"
        ),
        "windows-storage-mode-not-ended": lazy(
            "Drives of %(node)s may still be in storage maintenance mode. %(why)s End the mode on that node."
        ),
        "self-test-pools-linked": lazy(
            "The physical disks name their nodes, and the virtual disks their cluster disks."
        ),
        "self-test-scale-units": lazy("Storage maintenance mode can find the drives of each node."),
        "self-test-scale-units-not-asked": lazy("The console could not ask for the scale units. %(why)s"),
        "self-test-scale-units-fail": lazy(
            "Get-StorageFaultDomain fails, so a patching run cannot start storage maintenance mode: %(reason)s"
        ),
        "self-test-scale-units-missing": lazy(
            "A patching run cannot start storage maintenance mode on %(names)s. Get-StorageFaultDomain must list "
            "exactly one scale unit with the name of each node."
        ),
        "self-test-pools-unlinked": lazy("A physical disk names no node, or no virtual disk names its cluster disk."),
        "self-test-pool-status-unknown": lazy("A pool or disk has a status that the console does not know."),
    }
)
