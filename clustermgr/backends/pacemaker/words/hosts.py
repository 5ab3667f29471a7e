"""Sentences about the steps with which the hosts of a Pacemaker cluster create, change and delete virtual machines."""

from django.utils.translation import gettext_lazy as lazy

from clusters.presenters.words.sentences import Sentences, reasons

STEPS = {
    "copying-disk": lazy("Copying to %(file)s."),
    "writing-definition": lazy("Writing the settings of the virtual machine."),
    "adding-role": lazy("Adding the virtual machine to the cluster."),
    "deleting-files": lazy("Deleting the files of the virtual machine."),
    "creating-checkpoint": lazy("Creating the checkpoint %(checkpoint)s."),
    "applying-checkpoint": lazy("Returning to the checkpoint %(checkpoint)s."),
    "deleting-checkpoint": lazy("Deleting the checkpoint %(checkpoint)s."),
    "starting-machine": lazy("Starting the virtual machine."),
}

DISK_CHECKS = {
    "check-no-volumes": lazy("No shared volume is mounted on this node."),
    "check-disks-read-only": lazy(
        "The account may only read libvirt, so the console could not try a disk. Add the account to the group libvirt."
    ),
    "check-disks-work": lazy("New virtual machines can have disks in %(folders)s."),
    "check-volume-not-writable": lazy(
        "The console cannot create virtual machines in %(folder)s, because %(user)s may not write there."
    ),
    "check-disk-not-created": lazy("The account cannot create a disk in %(folder)s. %(why)s"),
    "check-disk-not-used": lazy(
        "QEMU cannot use a disk that the account creates in %(folder)s. The script for a node adds the account "
        "to the group of QEMU. %(why)s"
    ),
    "check-disk-not-changed": lazy(
        "The account cannot change a disk in %(folder)s after QEMU has used it. The script for a node adds the "
        "account to the group of QEMU. %(why)s"
    ),
}

REFUSALS = {
    "machine-incomplete": lazy(
        "%(machine)s was not completed. %(why)s These parts exist: %(exists)s. Create the virtual machine again to "
        "continue, or discard it."
    ),
    "folder-exists": lazy(
        "The folder %(folder)s exists already and contains other files. Choose another name, or move these files."
    ),
    "file-exists": lazy("%(file)s exists already. Choose another name for the disk."),
    "device-in-use": lazy(
        "The operating system of %(role)s has not released %(device)s and still uses it. Stop using it there, or shut "
        "down the virtual machine. Then remove it again."
    ),
    "disk-not-shared": lazy(
        "%(file)s on %(node)s is not on a shared volume, so no other node could start the virtual machine. Move the "
        "disk to a shared volume first."
    ),
    "volumes-in-use": lazy(
        "These virtual machines run on %(node)s, but not in the cluster: %(machines)s. They use a shared volume, which "
        "Pacemaker would unmount. First add them to the cluster, or shut them down."
    ),
    "volume-not-mounted": lazy(
        "No node that responds has %(disk)s mounted. The operation continues when the volume is mounted again."
    ),
    "image-not-written": lazy("%(file)s could not be written on %(node)s: %(reason)s"),
    "image-incomplete": lazy(
        "%(file)s is not a complete disk image. Only images that need no other file can be templates."
    ),
    "migration-addresses": lazy(
        "Live migrations connect to these addresses: %(addresses)s. To use another network, set "
        "migration_network_suffix of the virtual machines in Pacemaker."
    ),
    "migration-addresses-unknown": lazy("The cluster has not reported its configuration yet."),
    "nothing-to-discard": lazy("%(machine)s is not an incomplete virtual machine."),
    "machine-runs-outside": lazy("%(machine)s is running on %(node)s. Shut it down there first."),
    "offers-unknown": lazy(
        "These nodes have not reported what their hypervisor supports: %(nodes)s. Check libvirt there, and that the "
        "account of the console may use it."
    ),
    "no-common-machine-type": lazy(
        "The hypervisors of the nodes have no machine type in common. Update the older ones."
    ),
    "no-uefi": lazy("Not all nodes support UEFI. Install the package ovmf on every node."),
    "switch-not-everywhere": lazy("The virtual switch %(switch)s does not exist on %(nodes)s."),
    "disks-unknown": lazy(
        "The console does not know yet which disks %(role)s uses. If this does not change, check the definition file "
        "of that virtual machine."
    ),
    "checkpoint-needs-qcow2": lazy("Checkpoints need disks in the qcow2 format. %(file)s has another one."),
    "started-meanwhile": lazy("%(role)s was started while its disk was copied. The disk is copied again."),
    "definitions-stay": lazy(
        "The disks have moved. The settings of these virtual machines are still on %(disk)s, which must stay online "
        "while they are running: %(roles)s."
    ),
    "text-with-control-characters": lazy("The text contains control characters. Leave them out."),
    "job-failed": lazy("The console could not complete the operation. Its log contains the reason."),
    "cancelled-in-cluster": lazy("The operation was cancelled in the cluster."),
}

KEPT_FILES = {
    "needed-files-stay": lazy(
        "Files that another virtual machine needs are kept. While a node does not respond, all files are kept."
    ),
    "file-is-needed": lazy("%(file)s was not deleted, because it is needed by: %(machines)s."),
    "volume-not-listed": lazy("The files on %(disk)s have not been read. Check that a node has mounted this volume."),
    "file-users-unread": lazy("These nodes or virtual machines did not report which files they use: %(names)s."),
    "files-kept-for-nodes": lazy(
        "These files were not deleted: %(files)s. Other virtual machines may need them, and these nodes did not "
        "report theirs in time: %(hosts)s. Check that no virtual machine there needs the files, and then delete them "
        "manually."
    ),
    "files-kept-for-machines": lazy(
        "These files were not deleted: %(files)s. The console could not read the definitions or disks of these "
        "virtual machines, which may need them: %(names)s. Check that, and then delete the files manually."
    ),
    "files-kept-for-search": lazy(
        "These files were not deleted: %(files)s. Other virtual machines may need them, and the console could not "
        "search the shared volumes completely. %(why)s Check that nothing needs the files, and then delete them "
        "manually."
    ),
    "unchanged-for-search": lazy(
        "These files were not changed: %(files)s. Other virtual machines may need them, and the console could not "
        "search the shared volumes completely. %(why)s Fix the cause, and then try again."
    ),
    "path-unreadable": lazy("The console's account cannot read %(path)s."),
    "definition-damaged": lazy("The definition in %(file)s is damaged."),
    "disks-taken-for-templates": lazy(
        "Disks in folders named images count as templates and are not listed. No machine names %(count)s of them, "
        "such as %(file)s."
    ),
    "check-service-needs-right": lazy(
        "These actions fail unless a polkit rule lets the account start and stop corosync and pacemaker."
    ),
    "image-unread": lazy("The console could not read which base the disk %(file)s has."),
    "volume-search-failed": lazy("The search of %(disk)s failed: %(reason)s."),
    "volume-search-unanswered": lazy("The search of %(disk)s did not finish. %(why)s"),
    "disks-too-deep": lazy(
        "Disk files without a virtual machine that are more than one folder deep: %(count)s. One of them is %(file)s."
    ),
    "unchanged-for-nodes": lazy(
        "These files were not changed: %(files)s. Other virtual machines may need them, and these nodes did not "
        "report theirs in time: %(hosts)s. Check the connection to these nodes and libvirt on them, and then try again."
    ),
    "unchanged-for-machines": lazy(
        "These files were not changed: %(files)s. The console could not read the definitions or disks of these "
        "virtual machines, which may need them: %(names)s. Make sure that their volumes and storage pools are online "
        "and that the console's account can read their files, and then try again."
    ),
    "disks-kept": lazy(
        "These disks were not deleted: %(files)s. The console does not delete templates, shared or read-only disks, "
        "links, devices, or disks on a server, in an unknown pool or on another node's own drive."
    ),
    "remarks": lazy("%(why)s"),
}

FOREIGN_PARTS = {
    "disk-without-path": lazy(
        "The console cannot open the disk %(disk)s. The disk is on a server, or in a storage pool that is missing or "
        "differs between the nodes."
    ),
    "disk-cannot-move": lazy(
        "The disk %(disk)s cannot be moved. The console moves only files that are not shared, read-only or encrypted, "
        "and whose storage pool is the same on all nodes."
    ),
    "disk-with-base-and-checkpoints": lazy(
        "%(file)s is based on another file, and cannot be moved with its checkpoints. Delete the checkpoints first."
    ),
    "checkpoint-of-needed-disk": lazy(
        "The checkpoint was not applied, because that would also change %(file)s for: %(machines)s. Give these "
        "virtual machines disks of their own first."
    ),
    "definition-refused": lazy(
        "The settings were not stored, because libvirt would not start the virtual machine with them: %(reason)s"
    ),
    "fewer-processors-than-cells": lazy(
        "The virtual machine has %(cells)s NUMA nodes, and each needs a processor. Choose more processors."
    ),
    "memory-above-hard-limit": lazy(
        "The definition limits the virtual machine to %(limit_mb)s MB on its node, and QEMU needs 1 GB of that. "
        "Choose less memory, or raise hard_limit in the definition."
    ),
    "memory-below-parts": lazy(
        "The NUMA nodes, memory modules and huge pages of the virtual machine need at least %(least_mb)s MB. Choose "
        "more memory."
    ),
    "memory-not-in-pages": lazy(
        "The virtual machine uses huge pages. Choose a multiple of %(page_mb)s MB for its memory."
    ),
    "adapter-of-the-host": lazy(
        "The network adapter %(adapter)s is a device of the node, and has no virtual switch. Add another network "
        "adapter instead."
    ),
    "vlans-removed": lazy(
        "These network adapters have no VLAN any more, because their new virtual switch does not use Open vSwitch: "
        "%(adapters)s."
    ),
}
"""About parts of definitions that other tools have written."""

PARTS = {"folder": lazy("folder"), "disk": lazy("disk"), "definition": lazy("settings"), "role": lazy("role")}


def parts(names: str) -> str:
    """Return the parts of an incomplete machine that exist."""
    return ", ".join(str(PARTS.get(name, name)) for name in names.split(","))


SENTENCES = Sentences({**STEPS, **DISK_CHECKS, **REFUSALS, **KEPT_FILES, **FOREIGN_PARTS}, {
    **{(code, "why"): reasons for code in DISK_CHECKS if code.startswith("check-disk-not")},
    ("machine-incomplete", "why"): reasons,
    ("machine-incomplete", "exists"): parts,
})  # fmt: skip
