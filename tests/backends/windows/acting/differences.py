"""Where the backend differs from pipelines.json, and why."""

OTHER_COMMANDS = {
    ("patch-node", "Restart-Computer"): "The task leaves the restart to the console if it cannot read the cluster.",
    ("shut-down-node", "Suspend-ClusterNode"): "Windows would also shut down after a drain that has failed.",
    ("shut-down-node", "Resume-ClusterNode"): "The node must not stay paused after that drain.",
    ("set-vm", "Update-ClusterVirtualMachineConfiguration"): "The cluster must read the new configuration.",
    ("remove-answer-file", "Update-ClusterVirtualMachineConfiguration"): "The machine needs one file less.",
    ("apply-checkpoint", "Update-ClusterVirtualMachineConfiguration"): "A checkpoint contains a configuration.",
    ("apply-checkpoint", "Checkpoint-VM"): "It keeps the present state.",
    ("apply-checkpoint", "Set-VM"): "A checkpoint contains a checkpoint type.",
    ("live-migrate", "Move-ClusterGroup"): "Windows does not live migrate a machine that is off: its owner changes.",
    ("quick-migrate", "Set-ClusterParameter"): "After a refused migration, a move saves the machine.",
    ("quick-migrate", "Move-ClusterGroup"): "It replaces a migration that Windows refuses.",
    ("set-witness", "Set-WsfcProperty"): "Votes as in set-node, and dynamic quorum as in set-cluster.",
    **dict.fromkeys((("create-vm", name) for name in (
        "Set-VMMemory", "Set-VMFirmware", "Set-VMDvdDrive", "Set-WsfcBootOrder",
    )), "A new machine gets its settings as with set-vm."),
    ("create-vm", "Remove-WsfcFile"): "A file marks the folder as incomplete until the machine is a role.",
    **dict.fromkeys((("clone-vm", name) for name in (
        "New-VM", "Set-VMProcessor", "Set-VMMemory", "Set-VMFirmware", "Set-WsfcBootOrder", "Add-VMHardDiskDrive",
        "Set-VMNetworkAdapter", "Add-VMNetworkAdapter", "Remove-VMNetworkAdapter", "Set-VMNetworkAdapterVlan",
        "Connect-VMNetworkAdapter", "Disable-VMIntegrationService", "Set-VMKeyProtector", "Enable-VMTPM",
        "Add-ClusterVirtualMachineRole", "Remove-WsfcFile", "Set-ClusterParameter", "Start-ClusterGroup",
    )), "A clone is made as with create-vm, and gets its settings as with set-vm."),
    ("delete-vm", "Remove-VMSnapshot"): "Only without checkpoints do the tables name the disks themselves.",
    ("evacuate-volume", "Move-VMStorage"): "It is move-storage for each machine.",
    **dict.fromkeys(((name, "Update-ClusterVirtualMachineConfiguration") for name in (
        "move-storage", "evacuate-volume",
    )), "The cluster must read the new paths."),
    **dict.fromkeys(((name, "Start-ClusterResource") for name in (
        "delete-vm", "move-storage", "evacuate-volume", "clone-vm",
    )), "Hyper-V knows a machine only while its configuration is online."),
}  # fmt: skip
"""By command and cmdlet: pipelines that the table has under another command."""

REPEATED = {
    "Set-VM": "The checkpoint type is a value. Only the checkpoint must not be created twice.",
    "Enable-VMTPM": "It changes nothing the second time. Only the key must not be created twice.",
}  # fmt: skip
"""Cmdlets that may be sent again, although the table says "read" or "once" for their command."""

OTHER_NODES = {
    "Set-ClusterParameter": "Every node changes the resource of a machine, also while its owner is down.",
    "Set-WsfcProperty": "Every node changes the role of a machine, also while its owner is down.",
    "Remove-WsfcFile": "Every node reaches the shared volumes.",
    "Remove-ClusterGroup": "Every node removes the role of a machine.",
    "Start-ClusterGroup": "Every node starts the role of a machine.",
}  # fmt: skip
"""Cmdlets that go to any node, although the table names one for their command."""

NOT_SENT = {
    "move-role/best node": "The console chooses and stores the node: a repetition would move the role again.",
    "set-witness/cloud": "It needs an access key, and operations are stored.",
    "read-cluster-log/": "It is a download, and no operation. test_cluster_logs.py sends it.",
    "validate/": "It has no effect on the cluster. test_validation_report.py sends it.",
    "cancel-job/": "It cancels move-storage, and the cases succeed. test_moving_storage.py sends it.",
}  # fmt: skip
"""By command and variant: pipelines of the table that no case sends."""
