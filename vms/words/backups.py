"""The checkpoints of backups and replicas."""

from django.utils.translation import gettext_lazy as lazy

from clusters.presenters.words.sentences import Sentences

OF_CHECKPOINTS = {
    "checkpoint-of-replica": lazy(
        "%(checkpoint)s is a recovery point of Hyper-V Replica. Only the replication may use or delete it."
    ),
    "checkpoint-of-program": lazy(
        "%(checkpoint)s belongs to a backup or another program, so it cannot be applied or renamed."
    ),
    "backup-may-need-checkpoint": lazy(
        "%(checkpoint)s belongs to a backup that may still be running. Check in the backup program that it has ended."
    ),
    "program-may-need-checkpoint": lazy("%(checkpoint)s is not a standard checkpoint. A program may still need it."),
    "checkpoint-type-not-read": lazy(
        "The node does not report the types of checkpoints, so a backup or replica may need this one. Check that first."
    ),
}
SENTENCES = Sentences(OF_CHECKPOINTS)

CHECKPOINT_TYPES = {
    "recovery": lazy("Belongs to a backup"),
    "replica": lazy("Belongs to a replica"),
    "other": lazy("Belongs to a program"),
    "unknown": lazy("Type unknown"),
}
BACKUP_NOTES = {
    "reported": lazy("Drains and storage moves wait for the backup. Until it ends, the virtual machine cannot move."),
    "presumed": lazy(
        "Hyper-V shows signs of a backup, such as a recent recovery checkpoint. Drains and storage moves wait. If the"
        " backup has failed, delete its checkpoint with Remove-VMSnapshot."
    ),
}
