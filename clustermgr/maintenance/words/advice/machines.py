"""Advice for the findings about virtual machines."""

from django.utils.translation import gettext_lazy as lazy

from clustermgr.maintenance.words.advice.definition import Advice

NO_MIGRATION_THERE = lazy("Virtual machines that need it cannot run on the node.")

ADVICE = {
    "found-other-switches": Advice(
        NO_MIGRATION_THERE, lazy("Create the virtual switch on the node, with the same name.")
    ),
    "found-other-firmware": Advice(NO_MIGRATION_THERE, lazy("Install the same firmware packages on all nodes.")),
    "found-other-machine-types": Advice(
        NO_MIGRATION_THERE, lazy("Install the same version of the virtualization software on all nodes.")
    ),
    "found-migration-not-tested": Advice(
        lazy("Live migrations, drains and patching may fail."),
        lazy("Test the connection on the Connection page. It says whether the account needs a permission."),
    ),
    "found-migration-fails": Advice(
        lazy("Virtual machines cannot leave these nodes without an interruption, so drains and patching fail."),
        lazy("Correct the cause. The console repeats the test every 10 minutes."),
    ),
    "found-no-shutdown-order": Advice(
        lazy("If the server is shut down without a drain, its virtual machines restart instead of migrating."),
        lazy("Run the script from the Connection page on the node. The console notices that within 5 minutes."),
    ),
    "found-switch-missing": Advice(
        lazy("These virtual machines cannot run on the node, so a drain or a failover can leave them offline."),
        lazy("Create the virtual switch on the node, with the same name."),
    ),
    "found-switch-not-external": Advice(
        lazy("A virtual machine that moves to this node loses its connection to the network."),
        lazy("Connect the virtual switch to a network adapter of the node."),
    ),
    "found-tpm-certificates-missing": Advice(
        lazy("These virtual machines cannot move or fail over to a node without their certificates."),
        lazy("Copy the certificates in Shielded VM Local Certificates to all nodes, with their private keys."),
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
    "found-untied-machines": Advice(
        lazy("A node that shuts down unmounts the volumes first, which turns these virtual machines off."),
        lazy("Repair them. They continue without a restart."),
        "repair-machine",
    ),
    "found-permanent-block": Advice(
        lazy("If a live migration fails while a node shuts down, the virtual machine is turned off and stays off."),
        lazy(
            "Run the script from the Connection page on every node. Then repair them; they continue without a restart."
        ),
        "repair-machine",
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
    "found-unmet-needs": Advice(
        lazy("The virtual machine cannot start on such a node."),
        lazy("Provide the same on every node, or move the files to a shared volume."),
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
