"""Sentences about the settings and checkpoints of virtual machines on real Windows clusters."""

from django.utils.translation import gettext_lazy as lazy

from clusters.presenters.words.fields import field_word
from clusters.presenters.words.sentences import Sentences

SETTINGS = {
    "only-while-off": lazy("This setting can be changed only while the virtual machine is off: %(setting)s."),
    "setting-not-in-hyperv": lazy("Hyper-V does not have this setting: %(setting)s."),
    "setting-only-on-windows": lazy("Only real Windows clusters have this setting."),
    "generation-is-fixed": lazy("Hyper-V cannot change the generation of a virtual machine."),
    "minimum-needs-dynamic-memory": lazy("Only dynamic memory has a minimum."),
    "monitored-services-not-read": lazy(
        "The monitored services are not read from Windows. Start or stop monitoring single services in Settings."
    ),
    "no-such-integration-service": lazy("The virtual machine has no integration service %(name)s."),
    "settings-partly-changed": lazy("Only some of the settings were changed. %(why)s"),
    "machine-read-incomplete": lazy("The node could not read all settings of the virtual machine. Try again."),
}
TPM = {
    "tpm-needs-generation-2": lazy("Only generation 2 virtual machines can have a TPM."),
    "tpm-not-in-version": lazy("A TPM needs Windows Server 2016 or later."),
    "tpm-key-not-read": lazy("The node did not report whether the virtual machine has a key, so the TPM stays off."),
    "tpm-key-on-one-node": lazy(
        "The key of the TPM is only on %(node)s. Copy both certificates in Shielded VM Local Certificates to all other "
        "nodes. Until then, the virtual machine cannot move or fail over."
    ),
}
DEVICES = {
    "disk-has-checkpoints": lazy("Disks with checkpoints cannot be enlarged. Delete the checkpoints first."),
    "disk-cannot-grow": lazy(
        "The console cannot enlarge the disk %(name)s. Wait until Hyper-V has merged it, or use Hyper-V Manager."
    ),
    "disk-only-while-off": lazy("The disk %(name)s can be changed only while the virtual machine is off."),
    "disk-of-another-machine": lazy("The virtual machine %(name)s uses %(file)s."),
    "folder-of-disk-not-read": lazy("The node could not read whether %(file)s exists."),
    "new-disk-not-attached": lazy("%(why)s The empty file %(file)s was created. Add it as an existing disk."),
    "no-name-for-a-disk": lazy("Windows does not allow “%(name)s” as the name of a file. Choose another name."),
    "volume-has-no-path": lazy("The path of %(disk)s is unknown. Choose a volume that is online."),
    "vlan-mode-stays": lazy("Change a trunk or a private VLAN with PowerShell on the owner node."),
    "not-a-mac-address": lazy("“%(value)s” is not a MAC address for a network adapter."),
    "mac-address-in-use": lazy("The virtual machine %(name)s already has the MAC address %(value)s."),
    "no-adapter-on-switch": lazy(
        "The protected network must be a virtual switch of this virtual machine. It has no adapter on %(switch)s."
    ),
}
CONFIGURATION = {
    "configuration-is-offline": lazy(
        "Hyper-V does not have the virtual machine while %(resource)s is offline, and this resource does not start."
    ),
    "machine-has-cluster-disk": lazy(
        "The virtual machine would lose %(disk)s, which belongs to its role. Move its storage to a Cluster Shared "
        "Volume, and remove the disk from the role first."
    ),
    "hyperv-has-nothing-to-repair": lazy("Only the definition files of libvirt can be repaired. Hyper-V has none."),
    "configuration-is-missing": lazy("The role has no resource of the type Virtual Machine Configuration."),
    "changed-but-not-refreshed": lazy(
        "The virtual machine was changed, but the cluster has not read its configuration. Use Refresh configuration. "
        "%(why)s"
    ),
}
CHECKPOINTS = {
    "checkpoints-are-disabled": lazy(
        "Checkpoints are disabled for this virtual machine. Enable them in Hyper-V Manager."
    ),
    "checkpoint-needs-memory": lazy(
        "Hyper-V cannot create a production checkpoint now. Create a standard checkpoint, or shut down the virtual "
        "machine."
    ),
    "checkpoint-type-not-restored": lazy(
        "The checkpoint type could not be set back to %(type)s. Check the type and the checkpoints in Hyper-V Manager. "
        "%(why)s"
    ),
    "checkpoint-failed-and-saved": lazy(
        "Hyper-V has saved the virtual machine, but has not applied the checkpoint. Start the virtual machine to "
        "continue where it stopped. %(why)s"
    ),
    "checkpoint-applied-but-saved": lazy("The checkpoint was applied, but the virtual machine did not start. %(why)s"),
}

SENTENCES = Sentences(
    {**SETTINGS, **TPM, **DEVICES, **CONFIGURATION, **CHECKPOINTS},
    {("only-while-off", "setting"): field_word, ("setting-not-in-hyperv", "setting"): field_word},
)
