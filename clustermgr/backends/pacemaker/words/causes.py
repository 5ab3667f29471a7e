"""Causes of failed actions on Pacemaker clusters, and what to do. Messages of other programs are not translated."""

from django.utils.functional import Promise
from django.utils.translation import gettext_lazy as lazy

from clusters.presenters.words.sentences import Sentences

CAUSES: dict[str, Promise] = {
    "cause-broken-off": lazy("The migration was cancelled."),
    "cause-host-key": lazy(
        "The host key of the other node does not match known_hosts. Compare the key on that node itself, then "
        "correct known_hosts."
    ),
    "cause-login": lazy("The other node refused the login. Check the SSH keys and permissions that migrations use."),
    "cause-disk-full": lazy("The storage is full. Free some space, then try again."),
    "cause-locked": lazy(
        "Another process has locked the disk. Check which machine uses the disk before you start the virtual "
        "machine on another node."
    ),
    "cause-cpu": lazy(
        "The processor of the other node lacks features that the guest uses. Choose another node, or a CPU model "
        "that both nodes support."
    ),
    "cause-memory": lazy(
        "The node does not have enough free memory. Choose another node, or move other roles away first."
    ),
    "cause-there-already": lazy(
        "The other node already has a virtual machine with this name. Remove or rename that machine first."
    ),
    "cause-same-host": lazy(
        "libvirt takes both nodes for the same host. Give each its own host_uuid in libvirtd.conf or virtqemud.conf, "
        "and restart libvirt."
    ),
    "cause-unsafe": lazy(
        "libvirt considers the cache mode of the disks unsafe for migration. Set cache='none' for the disks, and "
        "restart the machine."
    ),
    "cause-storage-not-shared": lazy(
        "libvirt does not recognize the disks as shared storage. Move them to a shared volume. If all nodes certainly"
        " use the same files, add --unsafe to the resource's parameter migrate_options. That restarts a running "
        "machine, unless the console's current agent has started it. With other files, the guest would lose its data."
    ),
    "cause-libvirt": lazy("libvirt does not respond on the node. Start it there."),
    "cause-network": lazy("The other node cannot be reached for the migration. Check its network and firewall."),
    "cause-certificate": lazy(
        "The nodes have no valid certificates for live migrations over TLS. Install certificates on every node, or use "
        "SSH: choose it on the Connection page, and then repair the virtual machines."
    ),
    "cause-refused": lazy(
        "The other node refused the connection for the migration. Check there that the SSH server is running or, for "
        "TLS and TCP, that libvirt accepts connections from other nodes."
    ),
    "cause-storage": lazy("A required file is missing on the node. Check that its storage is mounted there."),
    "cause-timeout": lazy("The operation timed out. Check the load of the node, or increase the timeout."),
    "cause-stopped-outside": lazy(
        "The guest was no longer running. It was shut down from inside or by another program."
    ),
}
WITH_CAUSE = (
    "check-migration-fails", "found-migration-fails", "migration-test-failed", "drain-held",
    "live-migration-failed-blocked", "live-migration-failed-recovered", "move-failed", "resource-failed-because",
    "resource-blocked", "migration-blocked", "role-failed-there", "role-cannot-fail-over",
)  # fmt: skip


def cause(value: str) -> str:
    """Return the cause as a sentence. An unknown cause is the original message of a program."""
    known = CAUSES.get(value)
    if known:
        return str(known)
    if value.endswith(".") or not value:
        return value
    return f"{value}."


SENTENCES = Sentences({}, {(code, "cause"): cause for code in WITH_CAUSE})
