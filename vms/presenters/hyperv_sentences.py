"""Sentences about what Hyper-V reports: migrations, jobs and replication.

Importing this module adds them to the catalogue of `clusters`.
"""

from django.utils.translation import gettext_lazy as lazy

from clusters.presenters.words.sentences import add

MIGRATIONS = {
    "hyperv-another-migration": lazy("Another migration was in progress."),
    "hyperv-migration-reason-in-logs": lazy("The events of both nodes name the cause."),
}
JOBS = {
    "hyperv-job-merging": lazy("Merging disks (%(percent)s%%)"),
    "hyperv-job-moving-disks": lazy("Moving disks (%(percent)s%%)"),
    "hyperv-job-exporting": lazy("Exporting (%(percent)s%%)"),
    "hyperv-job-merge-failed": lazy("Hyper-V could not merge the disks: %(reason)s"),
    "hyperv-job-disk-move-failed": lazy("Hyper-V could not move the disks: %(reason)s"),
    "hyperv-job-export-failed": lazy("Hyper-V could not export the virtual machine: %(reason)s"),
}
PROTECTION = {
    "hyperv-replica-primary": lazy("Hyper-V Replica copies this virtual machine to another server."),
    "hyperv-replica-copy": lazy("This virtual machine is a replica of one on another server."),
    "hyperv-replica-warning": lazy("Replication is delayed or paused. Check its health in Hyper-V Manager."),
    "hyperv-replica-critical": lazy("Replication does not work. Check its health in Hyper-V Manager."),
    "hyperv-shielded": lazy("This virtual machine is shielded. Windows refuses most changes of its settings."),
}

add({**MIGRATIONS, **JOBS, **PROTECTION})
