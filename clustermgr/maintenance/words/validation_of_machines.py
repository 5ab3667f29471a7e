"""Texts of the validation tests for virtual machines: names, findings and advice. Importing this module adds them."""

from django.utils.translation import gettext_lazy as lazy
from django.utils.translation import ngettext_lazy

from clustermgr.maintenance.words.advice import ADVICE, Advice
from clustermgr.maintenance.words.test_names import TESTS
from clusters.presenters.words.sentences import add

NO_MIGRATION_THERE = lazy("Virtual machines that need it cannot run on the node.")

TESTS |= {
    "node-offers": lazy("Equal settings for virtual machines"),
    "machine-configuration": lazy("Settings are the same as in the cluster"),
    "machine-repairs": lazy("Virtual machines need no repair"),
    "machine-migrations": lazy("Live migrations can connect to other nodes"),
    "machine-switches": lazy("Virtual switches exist on all nodes"),
    "machine-switch-types": lazy("Virtual switches have the same type on all nodes"),
    "machine-macs": lazy("Duplicate MAC addresses"),
    "machine-processors": lazy("Every node has enough processors for each virtual machine"),
    "machine-witness": lazy("No virtual machine of the cluster contains the witness"),
    "machine-files": lazy("Files on disks of the cluster"),
    "machine-checkpoints": lazy("Old checkpoints"),
    "machine-offline-actions": lazy("The offline action can be carried out"),
    "machine-heartbeats": lazy("Guests and applications respond"),
    "machine-roles": lazy("All virtual machines are roles"),
}

add({
    "found-other-switches": ngettext_lazy(
        "%(nodes)s lacks a virtual switch that other nodes have.",
        "%(nodes)s lack a virtual switch that other nodes have.",
        "count",
    ),
    "found-other-firmware": ngettext_lazy(
        "%(nodes)s does not offer all types of firmware that other nodes offer.",
        "%(nodes)s do not offer all types of firmware that other nodes offer.",
        "count",
    ),
    "found-other-machine-types": ngettext_lazy(
        "%(nodes)s does not offer all machine types that other nodes offer.",
        "%(nodes)s do not offer all machine types that other nodes offer.",
        "count",
    ),
    "found-no-switches": lazy("The nodes do not report their virtual switches."),
    "found-migration-not-tested": lazy(
        "The connections for live migrations were not tested from these nodes: %(nodes)s."
    ),
    "found-migration-fails": lazy("Live migrations from %(nodes)s cannot connect to other nodes. %(cause)s"),
    "found-switch-missing": lazy("The virtual switch %(switch)s is missing on %(nodes)s. It is used by %(roles)s."),
    "found-switch-not-external": lazy(
        "The virtual switch %(switch)s is internal or private on %(nodes)s, but external on other nodes."
    ),
    "found-mac-twice": lazy("These running virtual machines share a MAC address with another one: %(roles)s."),
    "found-too-many-processors": lazy(
        "These virtual machines have more processors than the %(cpus)s of %(nodes)s: %(roles)s."
    ),
    "found-drift-unknown": lazy("Windows does not report whether the cluster has read the current settings."),
    "found-files-elsewhere": lazy(
        "The console cannot tell whether all nodes reach the storage of %(roles)s, such as a file share."
    ),
    "found-media-not-read": lazy(
        "A DVD drive is read when somebody opens the page of its virtual machine. Not read yet: %(roles)s."
    ),
    "found-drift": ngettext_lazy(
        "The settings of %(count)s virtual machine were changed outside the cluster: %(roles)s.",
        "The settings of %(count)s virtual machines were changed outside the cluster: %(roles)s.",
        "count",
    ),
    "found-repairs": ngettext_lazy(
        "%(count)s virtual machine needs a repair: %(roles)s.",
        "%(count)s virtual machines need a repair: %(roles)s.",
        "count",
    ),
    "found-local-disks": ngettext_lazy(
        "%(count)s virtual machine has a disk file that is on no disk of the cluster: %(roles)s.",
        "%(count)s virtual machines have disk files that are on no disk of the cluster: %(roles)s.",
        "count",
    ),
    "found-local-media": ngettext_lazy(
        "The DVD drive of %(count)s virtual machine contains a file that is on no shared volume: %(roles)s.",
        "The DVD drives of %(count)s virtual machines contain files that are on no shared volume: %(roles)s.",
        "count",
    ),
    "found-machines-not-read": lazy("This has not been read from the nodes yet for %(roles)s."),
    "found-no-disk-files": lazy("The nodes do not report the disk files of the virtual machines."),
    "found-old-checkpoints": ngettext_lazy(
        "%(count)s virtual machine has a checkpoint that is older than %(days)s days: %(roles)s.",
        "%(count)s virtual machines have checkpoints that are older than %(days)s days: %(roles)s.",
        "count",
    ),
    "found-no-shutdown": ngettext_lazy(
        "The offline action of %(count)s virtual machine is to shut down, but its guest cannot be asked to do so: "
        "%(roles)s.",
        "The offline action of %(count)s virtual machines is to shut down, but their guests cannot be asked to do so: "
        "%(roles)s.",
        "count",
    ),
    "found-guests-without-heartbeat": ngettext_lazy(
        "The guest of %(count)s virtual machine sends no heartbeat: %(roles)s.",
        "The guests of %(count)s virtual machines send no heartbeat: %(roles)s.",
        "count",
    ),
    "found-critical-applications": ngettext_lazy(
        "An application in %(count)s virtual machine is in a critical state: %(roles)s.",
        "Applications in %(count)s virtual machines are in a critical state: %(roles)s.",
        "count",
    ),
    "found-unclustered-machines": ngettext_lazy(
        "%(count)s virtual machine is not a role of the cluster: %(machines)s.",
        "%(count)s virtual machines are not roles of the cluster: %(machines)s.",
        "count",
    ),
})  # fmt: skip

ADVICE |= {
    "found-other-switches": Advice(
        NO_MIGRATION_THERE, lazy("Create the virtual switch on the node, with the same name.")
    ),
    "found-other-firmware": Advice(NO_MIGRATION_THERE, lazy("Install the same firmware packages on all nodes.")),
    "found-other-machine-types": Advice(
        NO_MIGRATION_THERE, lazy("Install the same version of the virtualization software on all nodes.")
    ),
    "found-migration-not-tested": Advice(
        lazy("Live migrations, drains and patching may fail."),
        lazy("Test the connection on the page Connection. It says whether the account needs a permission."),
    ),
    "found-migration-fails": Advice(
        lazy("Virtual machines cannot leave these nodes without an interruption, so drains and patching fail."),
        lazy("Correct the cause. The console repeats the test every 10 minutes."),
    ),
    "found-switch-missing": Advice(
        lazy("These virtual machines cannot run on the node, so a drain or a failover can leave them offline."),
        lazy("Create the virtual switch on the node, with the same name."),
    ),
    "found-switch-not-external": Advice(
        lazy("A virtual machine that moves to this node loses its connection to the network."),
        lazy("Connect the virtual switch to a network adapter of the node."),
    ),
    "found-mac-twice": Advice(
        lazy("Their network connections fail at random."),
        lazy("Give one of them another MAC address. Check that each node has its own range of MAC addresses."),
        "configure-machine",
    ),
    "found-too-many-processors": Advice(
        lazy("These virtual machines cannot run on the node, so a drain or a failover can leave them offline."),
        lazy("Give the virtual machines fewer processors."),
        "configure-machine",
    ),
    "found-drift": Advice(
        lazy("After a failover, the virtual machine starts with the settings that the cluster knows."),
        lazy("Refresh the configuration, so that the cluster takes over the changes."),
        "refresh-configuration",
    ),
    "found-repairs": Advice(
        lazy("After a restart, a failover or a live migration, the guest may lose its network or not start."),
        lazy("Repair them. They continue without a restart."),
        "repair-machine",
    ),
    "found-local-disks": Advice(
        lazy("Other nodes may be unable to read the file. The virtual machine then cannot run there."),
        lazy("Move the disk to a shared volume."),
        "move-storage",
    ),
    "found-local-media": Advice(
        lazy("Other nodes may be unable to read the file, so a live migration fails and a drain stops."),
        lazy("Eject the file in the settings of the virtual machine, or use a copy on a shared volume."),
        "configure-machine",
    ),
    "found-old-checkpoints": Advice(
        lazy("Old checkpoints grow, make the disk slower and can fill the volume."),
        lazy("Delete the checkpoints that are no longer needed."),
    ),
    "found-no-shutdown": Advice(
        lazy("The virtual machine is turned off instead, and unsaved data may be lost."),
        lazy("Install the integration services or the guest agent in the guest, or select another offline action."),
        "set-offline-action",
    ),
    "found-guests-without-heartbeat": Advice(
        lazy("The guest may have crashed, and the cluster may restart it."),
        lazy("Check the screen of the virtual machine."),
    ),
    "found-critical-applications": Advice(
        lazy("The cluster restarts the guest or moves the virtual machine if the application does not recover."),
        lazy("Check the application in the guest, then reset the monitored state."),
        "reset-monitored",
    ),
    "found-unclustered-machines": Advice(
        lazy("If their node fails or is drained, they stay off."),
        lazy("Add them to the cluster."),
        "add-machine",
    ),
}
