"""Why Windows refused a call, and what to do."""

from django.utils.translation import gettext_lazy as lazy

from clusters.presenters.words.sentences import Sentences

SENTENCES = Sentences({
    "windows-refused-file-missing": lazy(
        "A file or folder does not exist. Check the path, and that its disk is online."
    ),
    "windows-refused-access": lazy(
        "Windows denied access. Run the tests on the Connection page: the account that runs the commands needs full "
        "access to the cluster."
    ),
    "windows-refused-memory": lazy(
        "The node has too little free memory. Choose another node, free memory there, or give the machine less."
    ),
    "windows-refused-file-locked": lazy(
        "Another program has the file open, such as a backup or another virtual machine. Try again when it has ended."
    ),
    "windows-refused-share-unreachable": lazy(
        "The file server or its share was not found. Check the path, and that all nodes reach the server."
    ),
    "windows-refused-node-paused": lazy("The node is paused and accepts no roles. Resume it, or choose another node."),
    "windows-refused-value": lazy("Windows does not accept a value. Check the values that you entered."),
    "windows-refused-disk-full": lazy("The disk is full. Free space on it, or choose another volume."),
    "windows-refused-name-exists": lazy("An object with this name already exists. Choose another name."),
    "windows-refused-service-disabled": lazy(
        "The service is disabled on this node. Set its startup type to Automatic, then try again."
    ),
    "windows-refused-circle": lazy(
        "The resources would depend on each other in a circle. Remove one of the dependencies."
    ),
    "windows-refused-not-found": lazy(
        "The cluster did not find the object. Someone may have removed or renamed it. Check the list, then try again."
    ),
    "windows-refused-account-unknown": lazy(
        "Windows does not know an account in the settings of the machine, such as that of its creator. Remove it with "
        "Revoke-VMConnectAccess, or restore the account."
    ),
    "windows-refused-timeout": lazy(
        "The time limit of Windows has passed. The change may still take effect. Check the object and its events "
        "before you try again."
    ),
    "windows-refused-no-connection": lazy(
        "The node has no connection to the cluster or to another computer that it needs. Check the nodes and the "
        "networks, then try again."
    ),
    "windows-refused-service-stopped": lazy("The Cluster service does not run on the node. Start it, then try again."),
    "windows-refused-has-dependents": lazy("Other resources depend on this one. Remove these dependencies first."),
    "windows-refused-not-online": lazy("The resource or role is not online. Bring it online first."),
    "windows-refused-no-node": lazy("No node is available for this. Start or resume a node that is a possible owner."),
    "windows-refused-shutting-down": lazy(
        "The Cluster service of the node is stopping. Try again when the node is up, or choose another node."
    ),
    "windows-refused-cannot-host": lazy(
        "The node may not run this role. Check the possible owners of its resources and its anti-affinity, or choose "
        "another node."
    ),
    "windows-refused-online": lazy("The resource is online. Take it offline first."),
    "windows-refused-is-witness": lazy("The resource is the witness of the cluster. Configure another witness first."),
    "windows-refused-unfit-witness": lazy("This disk cannot be the witness. Choose a disk from Available Storage."),
    "windows-refused-state": lazy(
        "The current state of the object does not allow this. Wait until a start, stop or move has ended, check the "
        "state, then try again."
    ),
    "windows-refused-core": lazy(
        "The cluster needs its core resources, so they cannot be removed. Choose another resource or role."
    ),
    "windows-refused-resource-failed": lazy(
        "A resource has failed. Find the cause in the events of the role, fix it, then try again."
    ),
    "windows-refused-node-down": lazy("The node is down. Start it, or choose another node."),
    "windows-refused-address-in-use": lazy("The IP address is already in use. Choose another address."),
    "windows-refused-not-paused": lazy("The node is not paused. There is no need to resume it."),
    "windows-refused-node-joining": lazy("The node is still joining the cluster. Try again when it is up."),
    "windows-refused-not-preferred": lazy(
        "The node is not a preferred owner of the role. Add it to the preferred owners, or choose another node."
    ),
    "windows-refused-moving": lazy("The role is moving to another node. Try again when the move has ended."),
    "windows-refused-no-quorum": lazy(
        "The cluster has no quorum, or would lose it. Start more nodes or repair the witness first."
    ),
    "windows-refused-share-in-cluster": lazy(
        "The share for the witness is on this cluster. Choose a share on another server."
    ),
    "windows-refused-eviction": lazy(
        "The node is the last one, or the cluster would lose quorum without it. Start more nodes or configure a "
        "witness first."
    ),
    "windows-refused-busy": lazy("The role is busy with another operation. Try again when that has ended."),
    "windows-refused-shared-volume": lazy(
        "The disk is a Cluster Shared Volume. Remove it from the Cluster Shared Volumes first."
    ),
    "windows-refused-nodes-differ": lazy(
        "The virtual machine does not fit the target node. Compare the processors and the virtual switches of both "
        "nodes. For different processors, enable processor compatibility."
    ),
    "windows-refused-target-full": lazy(
        "The target node has too little free memory for the virtual machine. Choose another node, or free memory "
        "there."
    ),
    "windows-refused-queued": lazy(
        "The cluster has queued the request and carries it out later. Do not send it again."
    ),
    "windows-refused-locked": lazy(
        "A resource of the role is locked, for example by a backup. Try again when that has ended."
    ),
    "windows-refused-draining": lazy("The node is being drained. Try again when the drain has ended."),
    "windows-refused-disk-not-connected": lazy(
        "The node has no connection to a disk that it needs. Check its paths to the storage, or choose another node."
    ),
    "windows-refused-unfit-volume": lazy(
        "This disk cannot be a Cluster Shared Volume. Format it with NTFS or ReFS first."
    ),
    "windows-refused-disk-in-use": lazy("The disk is not in Available Storage. Remove it from its role first."),
    "windows-refused-maintenance": lazy("A disk is in maintenance mode. Turn off maintenance mode first."),
    "windows-refused-affinity": lazy(
        "An affinity rule does not allow this node. Choose another node, or change the rule."
    ),
    "windows-refused-node-isolated": lazy(
        "The node is isolated from the others. Check its networks, or choose another node."
    ),
    "windows-refused-node-quarantined": lazy(
        "The node is quarantined. Fix the cause and clear the quarantine, or choose another node."
    ),
    "windows-refused-second-hop": lazy(
        "Windows denied access. If the account has its rights, this action needs a second hop to other servers. Give "
        "the JEA endpoint a gMSA, or without an endpoint, change the delegation on the Connection page."
    ),
    "windows-refused-drain-without-node": lazy(
        "The node is down, or no other node can take its roles. Start or resume another node, or pause without "
        "draining."
    ),
    "windows-refused-paused-already": lazy("The node or the target node is already paused. Resume it first."),
    "windows-refused-cancel-too-late": lazy(
        "The migration has ended, or is too far to be cancelled. Move the machine back afterwards if necessary."
    ),
    "windows-refused-witness-access": lazy(
        "Windows denied access. For a file share witness, give the computer account of the cluster the right to "
        "change the share and its folder. Otherwise, run the tests on the Connection page."
    ),
    "windows-refused-file-access": lazy(
        "Hyper-V may not open a file of the virtual machine. Check the permissions of its folder and disks."
    ),
    "windows-refused-path": lazy(
        "The path is not on a disk of the cluster, or is a link. Use a path below C:\\ClusterStorage, or on a "
        "clustered disk with a drive letter. For other storage, use Failover Cluster Manager."
    ),
    "windows-refused-no-file-system": lazy(
        "PowerShell on %(node)s does not find the drive. Check the drive, or connect without the JEA endpoint."
    ),
    "windows-refused-not-on-node": lazy(
        "The node does not have this virtual machine, checkpoint or device. The machine may have moved. Check its "
        "owner node, then try again."
    ),
    "windows-refused-file-exists": lazy(
        "Another file has this name, and may be the disk of another machine. Choose another name or volume."
    ),
    "windows-refused-file-in-use": lazy("A virtual machine uses this file. Remove the disk from that machine first."),
    "windows-refused-id-invalid": lazy(
        "The console sent an invalid id. This is a fault of the console: report it with the original message."
    ),
    "windows-refused-not-identified": lazy(
        "Windows did not return exactly one object with this id, so nothing was changed. Try again in a moment."
    ),
    "windows-refused-screen": lazy("Hyper-V refused access to the VM console. Check that the virtual machine runs."),
    "windows-refused-no-picture": lazy(
        "Hyper-V returned no picture of the screen. Try again when the virtual machine has started."
    ),
    "windows-refused-no-pointer": lazy(
        "This virtual machine has no mouse that the console can move. Use the keyboard."
    ),
    "windows-refused-job": lazy("Hyper-V does not cancel this job. Wait until it has ended."),
    "windows-refused-service-restarted": lazy(
        "The Cluster service of the node has restarted. Check the object, then try again."
    ),
    "windows-refused-hyper-v-access": lazy(
        "Hyper-V denied access. Add the account that runs the commands to the group Hyper-V Administrators on each "
        "node."
    ),
    "windows-refused-machine-state": lazy(
        "The current state of the virtual machine does not allow this. Wait until its other operations have ended. "
        "Many settings change only while it is off."
    ),
    "windows-refused-machine-setting": lazy(
        "Hyper-V does not accept a value, or did not find a machine or virtual switch on this node. Check the values, "
        "and the switches of the node."
    ),
    "windows-refused-hyper-v": lazy(
        "Hyper-V could not carry out the request. The original message and the events of the node name the cause."
    ),
    "windows-refused-command": lazy(
        "%(node)s does not offer the command %(cmdlet)s to the console's account. Run the tests on the Connection "
        "page. If the account is an operator, install the JEA endpoint again, and check the PowerShell modules of the "
        "node."
    ),
    "windows-refused-call": lazy(
        "The request does not fit %(version)s or the JEA endpoint on %(node)s. Install the endpoint again. If that "
        "does not help, use Failover Cluster Manager, and report the original message."
    ),
    "windows-refused-unknown-code": lazy("Windows refused the request with the error code %(number)s: %(text)s"),
    "windows-refused-unknown": lazy("Windows refused the request: %(text)s"),
    "windows-properties-not-set": lazy("Windows did not save all properties. %(why)s"),
    "windows-property-ignored": lazy(
        "%(name)s: Windows reported no error, but kept another value. Try it in Failover Cluster Manager."
    ),
    "windows-property-refused": lazy("%(name)s was refused. %(why)s"),
    "windows-property-refused-unknown": lazy(
        "%(name)s was refused: “%(text)s” Check the value, or try it in Failover Cluster Manager."
    ),
    "windows-property-not-allowed": lazy(
        "The console's module on the node does not change the property %(name)s. Install the JEA endpoint again, or "
        "change the property in PowerShell."
    ),
})  # fmt: skip
