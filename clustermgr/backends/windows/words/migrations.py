"""Sentences about the migrations and the power of Hyper-V machines."""

from django.utils.translation import gettext_lazy as lazy

from clusters.presenters.words.catalogue.refusals import status
from clusters.presenters.words.sentences import Sentences
from vms.words.sentences import offline_action

STAGES = {
    "hyperv-migration-preparing": lazy("Preparing %(target)s."),
    "hyperv-migration-copying": lazy("Copying memory to %(target)s."),
    "hyperv-migration-switching": lazy("Switching to %(target)s."),
}
RESULTS = {
    "hyperv-migration-stayed": lazy(
        "The live migration failed. The virtual machine continues to run on %(node)s. %(why)s"
    ),
    "hyperv-migration-broken-off": lazy("The live migration failed. Check the state of the virtual machine. %(why)s"),
    "hyperv-migration-restarted": lazy(
        "The migration failed, and the cluster restarted the virtual machine on %(node)s. Its memory was lost. %(why)s"
    ),
    "hyperv-migration-unconfirmed": lazy(
        "The virtual machine runs on %(node)s, but the console cannot read whether it has restarted. Check its uptime."
    ),
    "hyperv-migration-cancelled-outside": lazy("The live migration was cancelled in the cluster."),
    "hyperv-cancelled-too-late": lazy("The request to cancel came too late. The virtual machine was migrated."),
    "hyperv-quick-migrated": lazy("The virtual machine was moved to %(node)s."),
    "hyperv-quick-migration-incomplete": lazy("The quick migration is incomplete. %(why)s"),
    "hyperv-offline-action-not-restored": lazy(
        "The console changed the offline action to Save, and could not change it back. Set it to: %(action)s."
    ),
    "hyperv-move-would-not-save": lazy(
        "The virtual machine was not moved, because its state or offline action has changed. Try again."
    ),
    "hyperv-power-unchanged": lazy(
        "Hyper-V accepted the request, but the state of the virtual machine is: %(power)s. Check its events."
    ),
}
CAUSES = {
    "hyperv-migration-switch-missing": lazy(
        "The target node could not set up the virtual machine. Check that its virtual switches have the same names."
    ),
    "hyperv-migration-processors-differ": lazy(
        "The processors of the target node lack features that the virtual machine uses. Shut it down, and enable "
        "processor compatibility."
    ),
    "hyperv-migration-not-connected": lazy(
        "The connection between the nodes failed. Check the networks for live migration, and TCP port 6600 in the "
        "firewalls."
    ),
    "hyperv-migration-no-network": lazy(
        "No network for live migration connects the nodes. Check the live migration settings."
    ),
    "hyperv-migration-not-authenticated": lazy(
        "The nodes could not authenticate each other. Check the authentication protocol for live migrations in Hyper-V."
    ),
    "hyperv-migration-access-denied": lazy(
        "A node denied access. Check the permissions of the virtual machine's files, and the authentication protocol "
        "for live migrations in Hyper-V."
    ),
    "hyperv-migration-file-unusable": lazy(
        "The target node cannot open a disk or an image of the virtual machine. Empty its DVD drive, and try again."
    ),
}

SENTENCES = Sentences({**STAGES, **RESULTS, **CAUSES}, {
    ("hyperv-offline-action-not-restored", "action"): offline_action,
    ("hyperv-power-unchanged", "power"): status,
})  # fmt: skip
