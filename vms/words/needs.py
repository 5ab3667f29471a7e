"""What a node lacks for a virtual machine."""

from django.utils.translation import gettext_lazy as lazy

from clusters.presenters.words.sentences import Sentences

SENTENCES = Sentences({
    "switch-missing-there": lazy("The virtual switch %(switch)s is missing."),
    "switch-unknown": lazy("No node lists the virtual switch %(switch)s."),
    "switch-not-external-there": lazy("The virtual switch %(switch)s is not external. Clients may be cut off."),
    "too-few-processors-there": lazy("The machine needs a node with at least %(cpus)s logical processors."),
    "processors-unread": lazy("The number of processors has not been read."),
    "processor-may-differ": lazy("The node is another model, so the machine may need processor compatibility."),
    "firmware-missing-there": lazy("The firmware %(firmware)s is missing."),
    "tpm-certificates-missing-there": lazy("The certificates of the machine's TPM are missing."),
    "tpm-certificates-unread": lazy("The TPM certificates of the node have not been read."),
    "tpm-unread": lazy(
        "The console has not read which TPM certificates the machine needs. An older endpoint must be installed again."
    ),
    "tpm-guardian-unknown": lazy("The machine's TPM may depend on a Host Guardian Service, which is not read."),
    "host-unread": lazy("The virtual switches and machines of the node have not been read."),
    "machine-hardware-unread": lazy("The disks and network adapters of the machine have not been read."),
    "disk-is-local": lazy("The disk %(path)s is on a local drive of the owner node."),
    "file-may-be-local": lazy("%(path)s is on no volume of the cluster, so other nodes may not have it."),
    "migration-test-failed": lazy("The last test of the connection to %(node)s failed: %(cause)s"),
})  # fmt: skip
