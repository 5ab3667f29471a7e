"""Findings of the validation tests for virtual machines."""

from django.utils.translation import gettext_lazy as lazy
from django.utils.translation import ngettext_lazy

from clusters.presenters.words.sentences import Sentences

SENTENCES = Sentences({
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
    "found-no-shutdown-order": lazy("On %(nodes)s, systemd does not stop Pacemaker before libvirt."),
    "found-switch-missing": lazy("The virtual switch %(switch)s is missing on %(nodes)s. It is used by %(roles)s."),
    "found-switch-not-external": lazy(
        "The virtual switch %(switch)s is internal or private on %(nodes)s, but external on other nodes."
    ),
    "found-tpm-certificates-missing": lazy("TPM certificates of %(roles)s are missing on %(nodes)s."),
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
    "found-permanent-block": ngettext_lazy(
        "%(count)s virtual machine has the permanent setting on-fail=block: %(roles)s.",
        "%(count)s virtual machines have the permanent setting on-fail=block: %(roles)s.",
        "count",
    ),
    "found-untied-machines": ngettext_lazy(
        "%(count)s virtual machine lacks order or colocation constraints for its shared volumes: %(roles)s.",
        "%(count)s virtual machines lack order or colocation constraints for their shared volumes: %(roles)s.",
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
