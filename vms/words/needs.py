"""What a node or a volume lacks for a virtual machine."""

from django.utils.translation import gettext_lazy as lazy

from clusters.presenters.words.catalogue.refusals import memory
from clusters.presenters.words.catalogue.remedies import CHECK_CONNECTION
from clusters.presenters.words.sentences import Sentences
from vms.domain.hardware import NeedKind

TEXTS = {
    "switch-missing-there": lazy("The virtual switch %(switch)s is missing."),
    "switch-unknown": lazy("No node lists the virtual switch %(switch)s."),
    "switch-not-external-there": lazy("The virtual switch %(switch)s is not external. Clients may be cut off."),
    "too-few-processors-there": lazy("The machine needs a node with at least %(cpus)s logical processors."),
    "processors-unread": lazy("The number of processors has not been read."),
    "processor-may-differ": lazy("The node may have another version of the processor."),
    "processor-of-other-vendor": lazy(
        "The machine uses the processor of its host, and the node has a processor of another vendor. Shut the "
        "machine down before you move it there."
    ),
    "host-processor-differs": lazy("The machine uses the processor of its host, and the node may have another one."),
    "host-part-may-be-missing": lazy("The machine depends on its node through %(part)s."),
    "host-part-does-not-migrate": lazy("A machine with %(part)s cannot be live migrated."),
    "host-parts-unread": lazy("The console has not read which devices the machine uses."),
    "tpm-keys-not-shared": lazy("The keys of the machine's TPM are not on shared storage."),
    "tpm-emulator-too-old": lazy(
        "The keys of the machine's TPM are on shared storage, so a live migration needs swtpm 0.8 on both nodes."
    ),
    "stop-deletes-tpm-keys": lazy(
        "The keys of the TPM are deleted when %(name)s stops, so BitLocker would ask for its recovery key. Repair the "
        "machine, or set persistent_state='yes' in its definition."
    ),
    "stop-deletes-tpm-keys-once": lazy(
        "The next stop of %(name)s still deletes the keys of its TPM, because it was started without "
        "persistent_state. Copy its keys from %(path)s first, and put them back before it starts."
    ),
    "boot-loses-data": lazy(
        "%(name)s writes to %(path)s, which its definition does not name. That data would be lost at the next boot. "
        "Refresh the configuration first."
    ),
    "definition-lacks-disk": lazy(
        "%(name)s has written to %(path)s, which its definition does not name. That data would be lost at the next "
        "boot. Correct the definition first: in its XML file, make that path the source of the disk."
    ),
    "snapshots-prevent-migration": lazy(
        "libvirt does not live migrate %(name)s while it has snapshots. Remove them with virsh snapshot-delete; "
        "external ones need --metadata."
    ),
    "hosts-have-same-uuid": lazy(
        "libvirt does not live migrate between %(nodes)s, because they have the same UUID. Give each its own host_uuid "
        "in libvirtd.conf or virtqemud.conf, and restart libvirt. The console notices that within five minutes."
    ),
    "migration-timeout-too-short": lazy(
        "A live migration of %(name)s times out after %(allowed)s seconds, but copying all its memory takes "
        "%(needed)s seconds at 10 Gbit/s."
    ),
    "migration-timeout-by-rule": lazy(
        "A rule decides the timeout of a live migration of %(name)s. The migration may time out after %(allowed)s "
        "seconds, but copying all its memory takes %(needed)s seconds at 10 Gbit/s."
    ),
    "present-run-unread": lazy("The owner node has not reported the current disks and snapshots of %(name)s."),
    "added-machine-may-not-fail-over": lazy("Other nodes may be unable to restart the machine. %(why)s"),
    "volume-may-fill": lazy(
        "%(disk)s has only %(free_mb)s free, and this may need %(needed_mb)s. A full volume pauses its machines."
    ),
    "volume-may-fill-by-unknown-amount": lazy(
        "%(disk)s has only %(free_mb)s free, and it is unknown how much this needs. A full volume pauses its machines."
    ),
    "volume-space-unknown": lazy("The free space of %(disk)s has not been read. A full volume pauses its machines."),
    "machine-is-paused": lazy("The virtual machine is paused. Resume it first."),
    "checkpoint-not-merged": lazy(
        "The disk %(name)s writes to the file of a checkpoint that was not merged. "
        "If that lasts, shut down the machine and merge the file in Hyper-V Manager."
    ),
    "firmware-missing-there": lazy("The firmware %(firmware)s is missing."),
    "tpm-certificates-missing-there": lazy("The certificates of the machine's TPM are missing."),
    "tpm-certificates-unread": lazy("The TPM certificates of the node have not been read."),
    "tpm-unread": lazy("The console has not read which TPM certificates the machine needs."),
    "tpm-guardian-unknown": lazy("The machine's TPM may depend on a Host Guardian Service, which is not read."),
    "host-unread": lazy("The virtual switches and machines of the node have not been read."),
    "machine-hardware-unread": lazy("The disks and network adapters of the machine have not been read."),
    "disk-is-local": lazy("The disk %(path)s is on a local drive of the owner node."),
    "file-may-be-local": lazy("%(path)s is on no volume of the cluster, so other nodes may not have it."),
    "folder-is-local": lazy("The folder %(path)s is on a local drive of the owner node. Move it with Move-VMStorage."),
    "default-move-stops": lazy(
        "A drain shuts down or turns off these machines, as their DefaultMoveType says: %(roles)s."
    ),
    "monitored-services-unread": lazy(
        "The guest has not said which of its services the cluster monitors. It must run Windows in a trusted domain, "
        "allow Virtual Machine Monitoring in its firewall, and accept the console's account from the node."
    ),
    "need-missing-there": lazy("The %(thing)s %(path)s is missing."),
    "need-unread": lazy("A node has not reported whether it has the %(thing)s %(path)s."),
    "need-not-tied": lazy(
        "%(path)s is on %(provider)s, which does not move with the machine. Put both into one role, or on Pacemaker "
        "add a mandatory colocation."
    ),
    "definition-differs": lazy("The nodes have different versions of the definition %(path)s."),
    "firmware-settings-local": lazy("The UEFI settings %(path)s are on one node, so the guest may not boot elsewhere."),
    "parent-disks-unread": lazy("The console could not read whether %(path)s has a parent disk."),
    "processor-model-in-doubt": lazy("The node may be unable to provide the processor model %(model)s."),
    "processor-type-unread": lazy("A node has not reported the type of its processors."),
    "migration-over-tls": lazy("The live migration would connect over TLS, and no test of that has passed."),
    "changes-end-at-next-start": lazy(
        "The changes that were made to %(roles)s outside the cluster last until the next start. To keep them, "
        "refresh the configuration."
    ),
    "found-unmet-needs": lazy("Not every node has what these machines need: %(roles)s. %(why)s"),
    "migration-test-failed": lazy("The last test of the connection to %(node)s failed: %(cause)s"),
}
AMOUNTS = (
    ("volume-may-fill", "free_mb"),
    ("volume-may-fill", "needed_mb"),
    ("volume-may-fill-by-unknown-amount", "free_mb"),
)
THINGS = {
    NeedKind.DEFINITION: lazy("definition"),
    NeedKind.DISK: lazy("disk"),
    NeedKind.NETWORK: lazy("network"),
    NeedKind.LINK: lazy("virtual switch"),
    NeedKind.FILTER: lazy("network filter"),
    NeedKind.SECRET: lazy("libvirt secret"),
    NeedKind.TPM_KEYS: lazy("folder"),
    NeedKind.TPM_EMULATOR: lazy("TPM emulator"),
    NeedKind.POOL: lazy("storage pool"),
    NeedKind.MACHINE_TYPE: lazy("machine type"),
    NeedKind.PROCESSOR_MODEL: lazy("processor model"),
}
REMEDIES = {
    "switch-unknown": lazy("Create the switch, or connect the machine to another one."),
    "switch-not-external-there": lazy("Make the switch external on all nodes."),
    "processors-unread processor-type-unread host-unread machine-hardware-unread": CHECK_CONNECTION,
    "present-run-unread tpm-certificates-unread volume-space-unknown": CHECK_CONNECTION,
    "host-parts-unread tpm-unread": lazy("Download it on the Connection page."),
    "processor-may-differ": lazy("Switch on processor compatibility in the settings of the machine."),
    "host-processor-differs processor-model-in-doubt": lazy("Give the machine a processor model that all nodes have."),
    "host-part-may-be-missing": lazy("Remove that part, or check the other node and move the machine yourself."),
    "tpm-keys-not-shared": lazy("Mount /var/lib/libvirt/swtpm from shared storage on all nodes."),
    "tpm-guardian-unknown": lazy("A live migration shows whether the node gets the key."),
    "volume-may-fill volume-may-fill-by-unknown-amount": lazy("Free some space on the volume."),
    "file-may-be-local": lazy("Move it to storage that all nodes share, or remove it from the machine."),
    "need-unread parent-disks-unread": lazy(
        "If this lasts, check that the storage responds, and that the console's account may read it."
    ),
    "definition-differs": lazy("Copy the right one to all nodes."),
    "firmware-settings-local": lazy("Put the definition on a shared volume, and repair the machine."),
    "migration-over-tls": lazy("Repair the machine, which sets the transport."),
    "migration-timeout-too-short": lazy("Repair the machine, or raise the timeout of its operation migrate_to."),
    "migration-timeout-by-rule": lazy("Repair the machine, or raise the timeout of its operation migrate_to."),
    "migration-test-failed": lazy("The console repeats the test every 10 minutes."),
}


def _thing(kind: str) -> str:
    return str(next((word for known, word in THINGS.items() if known == kind), lazy("file")))


OF_THINGS = dict.fromkeys((("need-missing-there", "thing"), ("need-unread", "thing")), _thing)
SENTENCES = Sentences(TEXTS, {**dict.fromkeys(AMOUNTS, memory), **OF_THINGS}, REMEDIES)
