"""What to do about the cause of an incident."""

from collections.abc import Mapping

from django.utils.functional import Promise
from django.utils.translation import gettext_lazy as lazy

from clusters.domain.incidents.rules import RuleCode

ADVICE: Mapping[str, tuple[Promise, Promise]] = {
    RuleCode.QUORUM: (lazy("Start more nodes"), lazy("Each node that returns brings its vote.")),
    RuleCode.WITNESS: (lazy("Check the witness"), lazy("The cluster can lose fewer nodes without it.")),
    RuleCode.NODE_DOWN: (lazy("Check the node"), lazy("Look at its last events, its power and its hardware.")),
    RuleCode.NODE_ISOLATED: (lazy("Check the network of the node"), lazy("It may still be running its roles.")),
    RuleCode.NODE_QUARANTINED: (
        lazy("Find out why the node left the cluster"),
        lazy("Then clear its quarantine, or wait until it ends."),
    ),
    RuleCode.NODE_TO_BE_FENCED: (lazy("Check the fencing device"), lazy("Roles start elsewhere only after fencing.")),
    RuleCode.OUT_OF_SERVICE: (
        lazy("Put it back into service"),
        lazy("Do that when the work is done. If the work takes longer, acknowledge this incident."),
    ),
    RuleCode.NOT_BACK: (
        lazy("Check the nodes and the storage"),
        lazy("Roles often fail to start because a node or a volume was not ready in time."),
    ),
    RuleCode.NO_FAILOVER: (
        lazy("Make sure that roles can fail over"),
        lazy("Otherwise the failure of one node keeps roles down, or starts them twice."),
    ),
    RuleCode.CORE_RESOURCE: (
        lazy("Read the events of the resource"),
        lazy("If a cluster name cannot log on, repair its computer object in Active Directory."),
    ),
    RuleCode.ROLE_DEGRADED: (lazy("Check the role"), lazy("Look at its last events, and at the guest if it has one.")),
    RuleCode.VOLUME_UNREACHABLE: (
        lazy("Check the storage paths and the mounts of the node"),
        lazy("Until then, these roles cannot fail over to it."),
    ),
    RuleCode.STORAGE_NETWORK: (
        lazy("Check the cables, the switch and the network adapters"),
        lazy("The cluster does not use this network itself, but iSCSI or SMB storage may."),
    ),
    RuleCode.STATE_UNKNOWN: (
        lazy("Check these objects on a node"),
        lazy("The console cannot notice problems in data that it lacks."),
    ),
    RuleCode.RUNNING_TWICE: (
        lazy("Turn off all but one of the machines"),
        lazy("Two running machines with the same disk destroy its data."),
    ),
    RuleCode.REPLICATION: (
        lazy("Check the connection to the other server, and its free space"),
        lazy("Then resume or resynchronize the replication, in the menu of the machine."),
    ),
    RuleCode.TEST_FORGOTTEN: (
        lazy("Stop the test failover"),
        lazy("The action is in the menu of the replica. If the replica shows no test, delete the test machine."),
    ),
    RuleCode.DRAIN_STUCK: (lazy("See which roles are still on the node"), lazy("Each has its reason in the list.")),
    RuleCode.VOLUME_FAILED: (lazy("Check the storage"), lazy("Its roles start when a node reaches it again.")),
    RuleCode.VOLUME_REDIRECTED: (
        lazy("Check the storage paths of the nodes"),
        lazy("Disk access is slower until the paths are back."),
    ),
    **dict.fromkeys(
        ("incident-redirected-file-filter", "incident-redirected-volume-filter"),
        (
            lazy("Update or remove the filter driver"),
            lazy("Event 5124 or 5125 names the driver. Ask its vendor for a version that supports shared volumes."),
        ),
    ),
    "incident-redirected-bitlocker": (
        lazy("Wait until BitLocker has finished"),
        lazy("Get-BitLockerVolume on the owner node shows the progress."),
    ),
    "incident-redirected-no-reason": (
        lazy("Read the events of the volume"),
        lazy("Get-ClusterSharedVolumeState shows the access of each node."),
    ),
    RuleCode.VOLUME_FULL: (lazy("Make room on the volume"), lazy("Virtual machines pause when it is full.")),
    RuleCode.MIRROR_DEGRADED: (
        lazy("Run drbdadm status on the nodes"),
        lazy("Do not restart the node with the up-to-date copy until the others have caught up."),
    ),
    RuleCode.POOL_FAILED: (
        lazy("Bring back the missing nodes and disks"),
        lazy("If the pool stays offline, bring it online in Failover Cluster Manager."),
    ),
    RuleCode.HYPERVISOR_DOWN: (
        lazy("Start libvirt on the node"),
        lazy("If that fails and the node is empty, pause it, so that Pacemaker starts no machine there."),
    ),
    RuleCode.NODE_OVERFILLED: (
        lazy("Move virtual machines to other nodes"),
        lazy("Otherwise the host may swap, or end a virtual machine."),
    ),
    RuleCode.ROLES_TOGETHER: (
        lazy("Move one of the roles"),
        lazy("Otherwise the failure of one node stops all of them."),
    ),
    RuleCode.POOL_AT_RISK: (
        lazy("Check the free space and the faults of the pool"),
        lazy("Add disks or shrink volumes until the space of one disk for each node is free."),
    ),
    RuleCode.VOLUME_UNHEALTHY: (
        lazy("Check the physical disks and the free space of the pool"),
        lazy("Then run Repair-VirtualDisk. Do not restart a node before the repair ends."),
    ),
    RuleCode.DRIVE_FAILED: (
        lazy("Reconnect or replace the disk"),
        lazy("Do not restart a node until all volumes are healthy."),
    ),
    RuleCode.STORAGE_MAINTENANCE: (
        lazy("End storage maintenance mode"),
        lazy("The action is in the menu of the node. Until then, no node can be drained."),
    ),
    RuleCode.NETWORK_FAILED: (
        lazy("Check the cables, the switch and the network adapters"),
        lazy("Nodes without a network between them cannot stay in the cluster."),
    ),
    RuleCode.NO_RESPONSE: (lazy("Check the connection"), lazy("The cluster may be running normally.")),
    RuleCode.UNOBSERVED_FAILURE: (lazy("Check the events"), lazy("The logs of the nodes may show why they failed.")),
    RuleCode.DATA_MISSING: (
        lazy("Check the connection"),
        lazy("The console cannot notice problems in data that it lacks."),
    ),
    RuleCode.LOGON_REFUSED: (
        lazy("Check the connection"),
        lazy("Event 4625 in the Security log of the node gives the reason."),
    ),
    RuleCode.DRIFT: (lazy("Compare the settings"), lazy("Refresh the configuration to apply them in the cluster.")),
    "incident-result-unknown": (lazy("Check the result"), lazy("The operation may or may not have taken effect.")),
    RuleCode.OPERATION_FAILED: (lazy("See why it failed"), lazy("The operation can be repeated there.")),
    RuleCode.PATCHING_WAITS: (
        lazy("Open the patching run"),
        lazy("Its page says what it waits for. You can also stop the run there."),
    ),
    RuleCode.PATCHING_LEFT_OFF: (
        lazy("Open the patching run"),
        lazy("Put the node back into service, then start the virtual machines."),
    ),
    RuleCode.PATCHING_MISSED: (
        lazy("Open the schedule"),
        lazy("Correct the cause, then confirm the schedule. A missed window is not made up."),
    ),
    RuleCode.REHEARSAL_WORSE: (
        lazy("Open the rehearsals"),
        lazy("Correct the cause and run them again, or accept the loss."),
    ),
}
"""The step for the cause itself, by rule, or by summary if that is more exact: title and text."""
