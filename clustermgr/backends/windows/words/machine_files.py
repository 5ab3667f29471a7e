"""Sentences about creating and deleting virtual machines on Windows clusters, and about moving their files."""

from django.utils.translation import gettext_lazy as lazy

from clusters.presenters.words.sentences import Sentences

NAMES = {
    "name-has-forbidden-character": lazy(
        "The name cannot contain the character %(character)s because the folder of the machine has the same name."
    ),
    "name-ends-with-dot": lazy("The name cannot end with a dot, because the name of a folder in Windows cannot."),
    "name-is-reserved": lazy(
        "%(name)s is reserved, and cannot be the folder of a virtual machine. Choose another name."
    ),
    "name-too-long-for-folder": lazy("Enter at most %(most)s characters. Windows limits the length of paths."),
}
REFUSALS = {
    "generation-2-needs-vhdx": lazy("A virtual machine of generation 2 cannot use a .vhd file. Select generation 1."),
    "memory-must-be-even": lazy("Hyper-V needs memory in multiples of 2 MB."),
    "hyperv-switch-not-on-node": lazy("The virtual switch %(switch)s does not exist on %(nodes)s."),
    "hyperv-machines-unread": lazy(
        "The disks of the virtual machines on %(nodes)s could not be read, so the console cannot tell which files are "
        "in use. Check these nodes and their Hyper-V."
    ),
    "hyperv-folders-not-searched": lazy(
        "Some folders are unreadable or more than five levels deep, and were not searched: %(folders)s."
    ),
    "hyperv-deep-folders-unknown": lazy(
        "The node did not report which folders it has left out. They may contain more unused files."
    ),
    "hyperv-files-unread": lazy(
        "The files on the shared volumes could not be listed. Check the volumes, and try again."
    ),
    "hyperv-checkpoint-files-unread": lazy(
        "The node does not list the files of the checkpoints, so the console cannot tell which files would move."
    ),
    "hyperv-file-in-use": lazy(
        "Another virtual machine uses %(file)s, possibly as the parent of a differencing disk, or on a node that is "
        "down."
    ),
    "hyperv-file-used-by": lazy("The virtual machine %(name)s uses %(file)s, so the console does not touch this file."),
    "hyperv-file-may-be-on-share": lazy(
        "The virtual machine %(name)s uses %(other)s, which can be the same file as %(file)s through a file share. "
        "Check the folder of the share. If the files differ, use Failover Cluster Manager or File Explorer instead."
    ),
    "hyperv-other-unfinished-machine": lazy(
        "%(folder)s contains an incomplete virtual machine %(name)s with another disk. Delete that virtual machine "
        "first, or choose another name."
    ),
    "hyperv-role-has-more-resources": lazy(
        "The role contains other resources besides the virtual machine and its configuration, for example a disk. "
        "Move the storage to a Cluster Shared Volume and remove the other resources first."
    ),
    "hyperv-machine-has-job": lazy(
        "Hyper-V is still moving, merging or exporting this virtual machine. Try again later."
    ),
    "hyperv-disk-is-no-file": lazy("%(name)s is a physical disk, and cannot be moved to a volume."),
    "hyperv-disk-is-shared": lazy(
        "%(file)s is a template or a shared disk. The console does not move it, because other virtual machines may "
        "need it."
    ),
    "hyperv-disk-is-differencing": lazy(
        "%(file)s is a differencing disk. The console does not move it, because other virtual machines may need its "
        "parent %(parent)s."
    ),
    "hyperv-disks-with-one-name": lazy(
        "Two disks of the virtual machine have the same file name, and cannot move into one folder. Rename one first."
    ),
}
ENDINGS = {
    "hyperv-creation-left-files": lazy(
        "%(name)s was not created. %(why)s Unfinished files are in %(folder)s. Try again, or delete them."
    ),
    "hyperv-creation-left-machine": lazy(
        "%(name)s is not complete, and is not in the cluster. %(why)s Its files are in %(folder)s. Try again, or "
        "delete the incomplete virtual machine."
    ),
    "hyperv-created": lazy("%(name)s was created."),
    "hyperv-created-incompletely": lazy(
        "%(name)s was created, but is not started. %(why)s Check its priority and its offline action."
    ),
    "hyperv-created-not-started": lazy("%(name)s was created, but did not start. %(why)s"),
    "hyperv-nothing-unfinished": lazy("The shared volumes have no unfinished files of %(name)s."),
    "hyperv-machine-not-deleted": lazy(
        "The role was removed, but %(name)s and its disks may still exist. %(why)s Add the virtual machine to the "
        "cluster to delete it again."
    ),
    "hyperv-files-not-deleted": lazy("The virtual machine was deleted, but not these files: %(files)s. %(why)s"),
    "hyperv-files-kept-in-doubt": lazy(
        "The virtual machine was deleted, but these files were kept: %(files)s. %(why)s"
    ),
    "hyperv-disks-of-machine-unread": lazy(
        "The disks of %(name)s could not be read, so the console cannot tell which files are in use. Check the disks "
        "of this virtual machine, and that its configuration is online."
    ),
    "hyperv-files-kept": lazy(
        "These disks were kept, because other virtual machines may need them, or they are not on a Cluster Shared "
        "Volume: %(files)s."
    ),
    "hyperv-copies-left": lazy("%(why)s Unfinished copies may be left: %(files)s."),
    "hyperv-evacuation-incomplete": lazy("These virtual machines could not leave the volume: %(roles)s. %(why)s"),
    "hyperv-volume-may-have-machines": lazy(
        "The volume may still contain disks of virtual machines that are outside the cluster, new, or not read yet, "
        "such as %(names)s."
    ),
}
CONSEQUENCES = {
    "deletes-unread-disks": lazy("Its disks are deleted with their data. They have not been read from its node yet."),
    "shared-disks-stay": lazy(
        "Templates, parents of differencing disks, disks of other virtual machines, and files that are not on a "
        "Cluster Shared Volume are kept."
    ),
    "configuration-moves-too": lazy(
        "The disks, the configuration and the checkpoints move into a folder with the name of the virtual machine."
    ),
}

SENTENCES = Sentences({**NAMES, **REFUSALS, **ENDINGS, **CONSEQUENCES})
