"""Sentences about creating, configuring, pausing and deleting virtual machines, and about checkpoints and storage."""

from django.utils.translation import gettext_lazy as lazy
from django.utils.translation import ngettext_lazy

from clusters.presenters.words.catalogue.refusals import exact_size
from clusters.presenters.words.sentences import Sentences, reasons

REFUSALS = {
    "name-missing": lazy("Enter a name for the virtual machine."),
    "name-in-use": lazy("The name %(name)s is already in use. %(free)s is free."),
    "memory-is-odd": lazy("Hyper-V needs memory in steps of 2 MB, so %(figure)s MB is not possible."),
    "processors-not-in-version": lazy("In %(version)s, this virtual machine can have at most %(most)s processors."),
    "memory-not-in-version": lazy("In %(version)s, this virtual machine can have at most %(most)s GB of memory."),
    "memory-outside-limits": lazy(
        "The memory (%(memory_mb)s) must be between the minimum (%(least_mb)s) and the maximum (%(most_mb)s)."
    ),
    "no-such-switch": lazy("No node has a virtual switch named %(switch)s."),
    "no-such-adapter": lazy("The virtual machine has no network adapter %(adapter)s."),
    "no-such-vlan": lazy("A VLAN has a number from 1 to %(most)s, not %(vlan)s."),
    "vlan-of-the-switch": lazy(
        "Only adapters with a port of Open vSwitch can have a VLAN of their own. Connect the adapter to the bridge of "
        "VLAN %(vlan)s."
    ),
    "secure-boot-needs-uefi": lazy(
        "Secure Boot needs UEFI, which only virtual machines of generation 2 have. This one has a BIOS."
    ),
    "generation-2-not-in-version": lazy("%(version)s has no virtual machines of generation 2, with UEFI."),
    "secure-boot-not-in-version": lazy("%(version)s has no Secure Boot for virtual machines."),
    "secure-boot-template-not-in-version": lazy("With Secure Boot, %(version)s can only start Windows."),
    "no-such-disk": lazy("The virtual machine has no disk %(disk)s."),
    "no-such-file": lazy(
        "%(file)s is not available on the shared volumes. It may have been deleted, or another virtual machine uses it."
    ),
    "disk-needs-size": lazy("Enter a size for the disk %(disk)s."),
    "disk-cannot-shrink": lazy("A disk can grow but not shrink. The size of %(disk)s is %(size_mb)s."),
    "machine-runs-from-disk": lazy(
        "The virtual machine starts from %(disk)s. Turn the virtual machine off before you detach this disk."
    ),
    "volume-not-online": lazy("%(disk)s is not a Cluster Shared Volume that is online."),
    "hardware-needs-off": lazy(
        "%(version)s can enlarge disks and add or remove network adapters only while the virtual machine is off."
    ),
    "adapters-need-off": lazy(
        "%(version)s can add and remove network adapters of a virtual machine only while it is off."
    ),
    "adapters-of-generation-1-need-off": lazy(
        "Network adapters of a generation 1 virtual machine can be added and removed only while it is off."
    ),
    "no-machines-outside": lazy("All virtual machines on the nodes are in the cluster already."),
    "checkpoint-of-saved-memory": lazy(
        "The virtual machine has a saved state. Start the virtual machine, or delete the saved state, and then create "
        "the checkpoint."
    ),
    "checkpoint-of-running-uefi": lazy(
        "The hypervisor cannot create a checkpoint of a running virtual machine with UEFI. Shut it down first."
    ),
    "storage-with-checkpoints": lazy(
        "The disks of a running virtual machine cannot be moved with its checkpoints. Delete the checkpoints, or shut "
        "down the virtual machine."
    ),
    "no-such-machine": lazy("The nodes have no virtual machine %(config)s outside the cluster."),
    "no-such-checkpoint": lazy("This checkpoint no longer exists."),
    "busy-creating": lazy("The virtual machine is still being created."),
    "busy-first-start": lazy("The virtual machine is starting for the first time."),
    "busy-moving-storage": lazy("The disks of the virtual machine are moving to another volume. Wait, or cancel that."),
    "busy-evacuating": lazy("The volume is already being evacuated."),
    "storage-move-not-in-version": lazy("%(version)s can move the disks of a virtual machine only while it is off."),
    "no-saved-state": lazy("The virtual machine has no saved state."),
    "turn-off-first": lazy("The virtual machine is running. Shut it down or turn it off first."),
    "no-checkpoints": lazy("The virtual machine has no checkpoints."),
    "machine-not-read": lazy("The details of the virtual machine have not been read from its node yet."),
    "no-other-volume": lazy("No other Cluster Shared Volume is online."),
    "no-machines-on-volume": lazy("No role has a virtual disk on this volume."),
}

PROGRESS = {
    "creation-copy": lazy("Creating the disk on %(disk)s"),
    "creation-define": lazy("Creating the virtual machine on %(node)s"),
    "creation-add": lazy("Adding the role to the cluster"),
    "creation-start": lazy("Starting the virtual machine"),
    "creating": lazy("Creating the virtual machine"),
    "moving-storage": lazy("Copying the disks to %(disk)s"),
    "evacuating": lazy("%(done)s of %(total)s virtual machines moved"),
}

ENDINGS = {
    "creation-left-nothing": lazy("%(machine)s was not created: %(reason)s"),
    "creation-left-disk": lazy(
        "%(machine)s was not created: %(reason)s Its disk on %(disk)s may be incomplete. Try again, or delete it."
    ),
    "creation-left-machine": lazy(
        "%(machine)s is not complete: %(reason)s Its disk exists on %(disk)s and its settings on %(node)s. Try again, "
        "or delete them."
    ),
    "created-not-started": lazy("%(machine)s was created, but did not start: %(reason)s"),
}

INTERRUPTED = {
    "storage-move-interrupted": lazy(
        "The virtual machine failed or changed its node. Its disks stay on their current volume."
    ),
    "evacuation-incomplete": lazy("These virtual machines could not leave the volume: %(roles)s."),
}

CONSEQUENCES = {
    "machine-stops-responding": lazy(
        "The virtual machine stops responding until you resume it, and its memory stays in use. Clients may lose the "
        "connection."
    ),
    "machine-continues": lazy("The virtual machine continues where it was paused."),
    "restarts-without-shutdown": lazy("The virtual machine restarts immediately, without a shutdown."),
    "deletes-saved-memory": lazy(
        "The saved memory is deleted. The virtual machine is then off, and starts as after a power failure. Unsaved "
        "work is lost."
    ),
    "switch-is-local": lazy(
        "The network %(switch)s is separate on each node, as with NAT. Other computers usually cannot reach the "
        "virtual machine there, and its connections break when it moves to another node."
    ),
    "machine-is-created": lazy("The virtual machine gets its own disk and becomes a role of the cluster."),
    "leftovers-are-deleted": lazy(
        "The new disk and the settings that an incomplete creation left are deleted. Existing disk files stay."
    ),
    "machine-is-monitored": lazy("The cluster monitors the virtual machine and restarts it after a failure."),
    "machine-stays-on-node": lazy(
        "The virtual machine does not change and stays on %(node)s, with its disks. It does not restart on another "
        "node if that node fails."
    ),
    "machine-is-deleted": lazy("The virtual machine is deleted. You cannot undo this."),
    "deletes-disks": lazy("These disks are deleted with their data: %(disks)s."),
    "deletes-checkpoints": ngettext_lazy(
        "%(count)s checkpoint is deleted.", "%(count)s checkpoints are deleted.", "count"
    ),
    "checkpoint-takes-space": lazy(
        "You can return to the current state later. The checkpoint takes more space on the volume as the virtual "
        "machine changes its disks."
    ),
    "present-state-is-lost": lazy(
        "The virtual machine returns to the state of the checkpoint. Later changes are lost, unless you first create a "
        "checkpoint of the current state."
    ),
    "checkpoint-is-deleted": lazy("The virtual machine does not change, but can no longer return to this checkpoint."),
    "storage-moves-in-use": lazy("Running virtual machines keep running while their disks are copied."),
    "disks-on-share": lazy(
        "On an SMB share: %(disks)s. Windows may refuse to inspect, change or move such disks, because the node needs "
        "a second hop. That requires delegation, or a JEA endpoint whose account has access to the share."
    ),
    "machines-stay-on-volume": lazy("The disks of these virtual machines cannot leave the volume: %(machines)s."),
    "no-machines-outside-known": lazy(
        "No virtual machine outside the cluster is known. Some nodes have not listed their machines."
    ),
    "machines-may-be-on-volume": lazy(
        "The disks of these virtual machines are unknown, and may be on any volume: %(machines)s."
    ),
    "outside-machines-unread": lazy(
        "The virtual machines outside the cluster on %(names)s have not been read. They may have files on any volume."
    ),
    "outside-machines-need-volume": lazy(
        "These virtual machines outside the cluster have files on %(disk)s, and cannot run without it: %(machines)s."
    ),
    "stopped-machines-need-volume": lazy(
        "These stopped virtual machines have files on %(disk)s, and cannot start without it: %(machines)s."
    ),
    "outside-machines-stay": lazy(
        "The files of these virtual machines stay on this volume, because they are outside the cluster: %(machines)s."
    ),
    "machine-is-outside": lazy("The virtual machine is outside the cluster."),
    "definitions-do-not-move": lazy(
        "Only disks move. A virtual machine whose definition file is on this volume still needs the volume afterwards."
    ),
    "other-files-stay": lazy(
        "Files such as definitions, ISO files and parent disks do not move. These virtual machines still need this "
        "volume afterwards: %(machines)s."
    ),
    "machines-change-volume": ngettext_lazy(
        "The disks of %(count)s virtual machine move to another volume.",
        "The disks of %(count)s virtual machines move to other volumes, one machine after the other.",
        "count",
    ),
}


SENTENCES = Sentences({**REFUSALS, **PROGRESS, **ENDINGS, **INTERRUPTED, **CONSEQUENCES}, {
    **{(code, "reason"): reasons for code in ENDINGS},
    **{("memory-outside-limits", name): exact_size for name in ("memory_mb", "least_mb", "most_mb")},
    ("disk-cannot-shrink", "size_mb"): exact_size,
})  # fmt: skip
