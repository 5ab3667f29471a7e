"""Sentences about virtual machines."""

from django.utils.translation import gettext_lazy as lazy

from clusters.presenters.words.catalogue.refusals import exact_size, memory, status
from clusters.presenters.words.sentences import Sentences
from vms.domain.items import OfflineAction
from vms.words.actions import OFFLINE_ACTIONS, SETTINGS

CONFLICTS = {
    "guest-off": lazy("The cluster reports this role as running, but its host reports that the guest is off."),
    "blocked-guest-ended": lazy(
        "The virtual machine is no longer running. The cluster does not start it, because it is blocked after a failed "
        "live migration. Clean up its failures."
    ),
    "guest-not-known": lazy(
        "The cluster reports this role as running, but its host does not report the guest or its state."
    ),
    "runs-on-several-hosts": lazy(
        "The machine is running on several hosts at the same time: %(nodes)s. All of them write to the same disks. "
        "Turn it off on all but one of these hosts now."
    ),
    "runs-outside-cluster": lazy(
        "Off in the cluster, but running on %(node)s. Shut the machine down there before you start it here, or run "
        "crm_resource --refresh --resource %(role)s so that the cluster finds it. That needs the Cluster service there."
    ),
    "runs-on-another-host": lazy(
        "The machine is running on %(node)s, but the cluster runs it on %(owner)s and may start it there a second "
        "time. Run crm_resource --refresh --resource %(role)s so that the cluster finds it. That needs the Cluster "
        "service on both nodes."
    ),
}

SCREENS = {
    "screen-simulated": lazy("Simulated machines have no real VM console. Their page shows a picture."),
    "screen-machine-unknown": lazy(
        "The console does not know yet where this virtual machine is running. Try again in a moment."
    ),
    "screen-not-on-node": lazy("The virtual machine is not running on %(node)s, or libvirt there does not respond."),
    "screen-without-vnc": lazy(
        "This virtual machine has no VNC display. Add <graphics type='vnc'> to its definition, and start it again."
    ),
    "no-screen": lazy("Only virtual machines have a VM console."),
    "picture-console-open": lazy("No picture while its VM console is open"),
    "picture-needs-password": lazy("No picture, because the screen needs a password"),
    "picture-connection-closed": lazy("The node closed the connection. Another viewer may have the screen to itself."),
    "picture-unreadable": lazy("The node sent a picture that the console cannot read."),
    "picture-late": lazy("The node did not send the picture in time."),
    "picture-off": lazy("No picture while it is off"),
    "picture-saved": lazy("No picture while it is saved"),
    "picture-paused": lazy("No picture while it is paused"),
    "picture-state-unknown": lazy("No picture while its state is unknown"),
    "picture-not-running": lazy("No picture while it starts or stops"),
}

REFUSALS = {
    "select-one-machine": lazy("Select one virtual machine. This version live migrates them one at a time."),
    "memory-not-reported": lazy("The cluster does not report the memory of %(nodes)s."),
    "application-monitoring-not-in-version": lazy("%(version)s cannot monitor services in virtual machines."),
    "protected-network-not-in-version": lazy("%(version)s does not support protected networks for virtual machines."),
    "invalid-state": lazy("Only a running virtual machine can be live migrated. The state of this one is: %(power)s."),
    "guest-already-shuts-down": lazy("The guest is already shutting down. If it hangs, choose Turn off."),
    "no-shutdown-component": lazy(
        "The guest does not respond to a shutdown. Save the virtual machine or turn it off instead."
    ),
    "configuration-up-to-date": lazy("The configuration is up to date. Nothing was changed outside the cluster."),
    "configuration-not-refreshed": lazy(
        "Changed outside the cluster: %(what)s. Refresh the configuration, then migrate again."
    ),
    "guest-shutdown-requested": lazy(
        "The guest was asked to shut down. If it does not do so, it is turned off %(seconds)s after the request."
    ),
    "guest-shutdown-awaited": lazy(
        "The guest was asked to shut down. The console waits for up to %(minutes)s minutes, and does not turn it off."
    ),
    "guest-shutdown-not-awaited": lazy(
        "The console no longer waits for the guest. If the guest still shuts down, the cluster starts it again."
    ),
    "role-has-several-machines": lazy(
        "%(role)s has several virtual machines, so the console cannot wait for each guest. Choose Take offline, which "
        "applies their offline actions."
    ),
    "maintenance-has-not-begun": lazy(
        "Pacemaker has not put %(role)s into maintenance, so the machine was not changed. Check whether one of its "
        "resources has its own attribute maintenance or is-managed."
    ),
    "offline-action-would-restart": lazy(
        "Pacemaker would restart %(role)s for this change, because it has not started the machine itself. Live migrate "
        "the machine once, or change the offline action while it is off."
    ),
    "guest-keeps-running": lazy(
        "The guest has not shut down within %(minutes)s minutes, and was not turned off. If it shuts down later, the "
        "cluster starts it again. Try again, or save the virtual machine or turn it off."
    ),
    "guest-turned-off": lazy("%(role)s was turned off, because its guest did not shut down in time."),
    "memory-not-kept": lazy(
        "The memory of %(role)s could not be saved, so the virtual machine was shut down and its memory was lost. "
        "Check the shared storage."
    ),
    "agent-lacks-support": lazy(
        "The resource agent of this virtual machine, %(agent)s, does not support this. Install "
        "ocf:console:VirtualMachine and use it instead."
    ),
    "name-not-valid-for-role": lazy(
        "%(name)s is not a valid name for a role. Rename the virtual machine. Use only letters, digits, - . and _."
    ),
    "name-used-in-cluster": lazy("The name %(name)s is already used in the cluster. Rename the virtual machine."),
    "no-shared-volume": lazy(
        "The cluster has no Cluster Shared Volume that is online. The console cannot create virtual machines "
        "elsewhere, such as on SMB shares."
    ),
    "devices-of-saved-machine": lazy(
        "A saved virtual machine continues with the disks, DVD and network adapters that it had. Start it before you "
        "change them."
    ),
    "disk-name-in-use": lazy("The virtual machine already has the disk %(disk)s. Choose another name."),
    "adapter-name-in-use": lazy(
        "The virtual machine already has the network adapter %(adapter)s. Another request may have added it."
    ),
    "volume-too-small": lazy("%(disk)s has only %(free_mb)s free, and %(needed_mb)s are needed."),
    "machine-is-a-role": lazy("This virtual machine is already in the cluster as %(role)s."),
    "file-not-everywhere": lazy(
        "%(file)s cannot be read on %(nodes)s. Put the file on storage that all nodes can reach."
    ),
    "file-differs": lazy(
        "%(file)s has different content on %(nodes)s. Put the file on storage that all nodes can reach, or make "
        "all copies identical."
    ),
    "no-domain-there": lazy(
        "%(file)s does not describe a virtual machine: %(reason)s. Enter the path of a libvirt domain's XML file."
    ),
    "another-machine-there": lazy("Another virtual machine on %(node)s is also named %(name)s. Rename one of them."),
    "machine-has-saved-memory": lazy(
        "%(name)s has saved memory on %(node)s, which would be lost. Start the machine, or remove the memory there: "
        "virsh managedsave-remove."
    ),
    "old-memory-there": lazy(
        "Saved memory of %(name)s is still in %(file)s on %(nodes)s. It may be older than the disks, and the first "
        "start would restore it. Delete this file, or rename it if you still need it, then add the machine."
    ),
    "state-folder-local": lazy(
        "The memory of this virtual machine cannot be saved, because %(folder)s is on a local disk of the node. Set "
        "the parameter state_dir of the resource to a folder that all nodes share."
    ),
    "state-folder-wrong": lazy(
        "The memory of this virtual machine cannot be saved to %(folder)s. Set the parameter state_dir of the resource "
        "to an absolute path without spaces, *, ? and [."
    ),
    "machine-has-snapshots": lazy(
        "%(name)s has snapshots on %(node)s, which the cluster cannot keep. Delete them there first: "
        "virsh snapshot-delete."
    ),
    "machine-has-checkpoints": lazy(
        "%(name)s has backup checkpoints on %(node)s, which the cluster cannot keep. Delete them there first: "
        "virsh checkpoint-delete."
    ),
    "tpm-not-persistent": lazy(
        "%(name)s has an emulated TPM whose keys would be deleted at every stop; a guest with BitLocker then asks for "
        "its recovery key. Set persistent_state='yes' for the TPM in the machine's XML file and in the definition that "
        "its host keeps (virsh edit), and put its state on shared storage."
    ),
    "tpm-not-shared": lazy(
        "%(name)s has an emulated TPM whose keys are not on shared storage: %(folder)s is local on %(nodes)s. "
        "After a failover the machine would be without them. Put this folder on storage that all nodes share."
    ),
    "machine-in-a-group": lazy(
        "%(role)s contains more than this virtual machine. Remove %(machine)s from the group with the cluster's "
        "own tools (pcs resource group remove), then remove it here."
    ),
    "not-critical": lazy("No application in the guest is critical."),
    "not-migrating": lazy("No live migration is in progress."),
    "no-migration": lazy("The live migration has already ended."),
    "too-late-to-cancel": lazy("It is too late to cancel. The virtual machine is already switching to the other node."),
}

CONSEQUENCES = {
    "keeps-running": lazy("The virtual machine keeps running while its memory is copied."),
    "connections-stay-open": lazy(
        "The files are on a Cluster Shared Volume. Disk ownership does not change, and connections stay open."
    ),
    "machine-only-changes-owner": lazy("A virtual machine that is not running only gets another owner."),
    "saved-and-restored": lazy("The memory is saved to storage, and the other node restores it."),
    "offline-action-unknown": lazy(
        "The offline action could not be read. Moving the virtual machine or taking it offline may turn it off."
    ),
    "offline-action-not-run": lazy("The offline action does not apply."),
    "offline-action-ran": lazy("Offline action: %(action)s."),
    "offline-action-runs": lazy("The offline action applies: %(action)s."),
    "offline-action-scope": lazy(
        "Applies when the virtual machine is moved or taken offline. Does not apply to live migration, quick "
        "migration or failover."
    ),
    "loses-connections": lazy("Clients lose the connection."),
    "locked-guest-is-turned-off": lazy(
        "A Windows guest with a locked screen can refuse to shut down. The cluster then turns it off, and data can be"
        " lost. For such guests, choose Shut down (forced)."
    ),
    "waits-for-processes": lazy("The shutdown waits for the processes in the guest, which can take a long time."),
    "loses-unsaved-work": lazy("The shutdown does not wait for slow processes. Unsaved work in the guest may be lost."),
    "loses-data-like-power-cut": lazy("The virtual machine loses power immediately. Data may be lost."),
    "stays-where-it-runs": lazy("The virtual machine keeps running on its current node."),
    "no-refresh-needed": lazy(
        "The change is made through the cluster, so you do not need to refresh the configuration."
    ),
    "configuration-read-again": lazy(
        "The cluster reads the configuration of the virtual machine again and applies changes made outside the cluster."
    ),
    "machine-becomes-role": lazy(
        "The virtual machine becomes a role of the cluster. The hosts no longer keep their own definition of it."
    ),
    "machine-leaves-cluster": lazy("The cluster no longer monitors, restarts or moves the virtual machine."),
    "machine-continues-unmanaged": lazy(
        "The virtual machine keeps running on %(node)s, and only libvirt on that host keeps its definition. If the "
        "machine or the host fails, the machine does not restart. After a restart of the host, it stays off."
    ),
    "machine-stays-off": lazy(
        "The virtual machine stays off. Its file stays in place, and no host has a definition of it."
    ),
    "role-settings-deleted": lazy(
        "Its cluster settings are deleted: priority, limits, preferred and possible owners, and constraints that "
        "name only this virtual machine. They do not return if you add it again."
    ),
    "machine-does-not-change": lazy("The virtual machine itself does not change. If it is running, it keeps running."),
    "definition-is-replaced": lazy(
        "The file on shared storage is replaced with the settings that the virtual machine uses now. Changes made "
        "in that file are lost."
    ),
    "critical-mark-removed": lazy("The critical state is cleared. Monitoring continues."),
    "changed-outside-cluster": lazy(
        "The cluster does not notice the change. The console shows it as changed outside the cluster until you "
        "refresh the configuration."
    ),
}

EVIDENCE = {
    "heartbeat-lost": lazy("The guest stopped sending heartbeats."),
    "guest-crashed": lazy("The guest crashed."),
    "application-critical": lazy("A monitored application in the guest is critical."),
    "service-failed": lazy("The service in the guest failed."),
    "guest-cluster-handles-failure": lazy("The guest cluster handles this failure. This cluster takes no action."),
    "no-guest-node-up": lazy("No node of the guest cluster is up."),
    "storage-unreachable": lazy("The node could not reach the volume that contains the virtual machine's files."),
    "paused-by-storage-error": lazy(
        "The virtual machine is paused, because its storage is full or has failed. Free up space or repair the "
        "storage, then select Resume."
    ),
    "storage-lost": lazy("The volume that contains the virtual machine's files was unavailable."),
    "storage-returned": lazy("The volume that contains the virtual machine's files is available again."),
    "protected-network": lazy("The node lost its connection to the protected network %(network)s."),
    "volume-maintained": lazy("The volume %(disk)s was put in maintenance mode."),
    "volume-offline": lazy("The volume %(disk)s was taken offline."),
}

CHANGES = {
    "changed-memory": lazy("memory %(before)s → %(after)s"),
    "changed-processors": lazy("processors %(before)s → %(after)s"),
    "changed-disk": lazy("disk now %(after)s"),
    "changed-network": lazy("network now %(after)s"),
    "changed-setting": lazy("%(setting)s now %(after)s"),
}
"""Settings that were changed outside the cluster."""

FAILURES = {"live-migration-failed": lazy("Live migration failed: %(why)s")}
"""What the column *Information* says after a failure."""

SOURCES = {
    "storage-hangs": lazy(
        "%(node)s cannot read the files of the virtual machines, because the shared storage does not respond. The "
        "settings shown have this age."
    ),
}

ENDINGS = {"paused-by-move": lazy("The virtual machine was paused for %(blackout_ms)s.")}


def offline_action(name: str) -> str:
    """Return the label of the offline action with this name."""
    labels = {action.name.lower(): str(OFFLINE_ACTIONS[int(action)]) for action in OfflineAction}
    return labels.get(name, name)


def settings(names: str) -> str:
    """Return the names of settings, separated by commas."""
    return ", ".join(str(SETTINGS.get(name, name)) for name in names.split(","))


_BY_CODE = CONFLICTS | SCREENS | REFUSALS | CONSEQUENCES | EVIDENCE | SOURCES | ENDINGS | CHANGES | FAILURES
SENTENCES = Sentences(_BY_CODE, {
    ("changed-memory", "before"): exact_size, ("changed-memory", "after"): exact_size,
    ("volume-too-small", "free_mb"): memory, ("volume-too-small", "needed_mb"): memory,
    ("changed-setting", "setting"): settings,
    ("invalid-state", "power"): status,
    ("offline-action-runs", "action"): offline_action,
    ("offline-action-ran", "action"): offline_action,
    ("configuration-not-refreshed", "what"): settings,
})  # fmt: skip
