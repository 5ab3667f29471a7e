"""Roles, resources, file shares, disks and placement rules of Windows clusters: limits, progress and failures."""

from django.utils.translation import gettext_lazy as lazy

from clusters.presenters.words.sentences import Sentences

LIMITS = {
    "windows-dependencies-not-read": lazy(
        "The console does not know all dependencies of this resource. Change them in Failover Cluster Manager."
    ),
    "windows-file-server-offline": lazy("Windows changes file shares only while the role is running. Start it first."),
    "windows-address-needs-ipv4": lazy("Enter an IPv4 address. Add IPv6 addresses in Failover Cluster Manager."),
    "preferred-rules-not-in-version": lazy("%(version)s enforces every affinity rule. Choose Enforced."),
}
EFFECTS = {
    "windows-share-is-added": lazy(
        "Windows gives everyone read access to a new file share, as far as the permissions of the folder allow. "
        "Change the permissions in Windows."
    ),
    "windows-maintenance-not-read": lazy(
        "The console does not read the maintenance mode of this disk, and continues to show the disk as online."
    ),
    "windows-available-storage-moves": lazy("All disks in Available Storage move together to the other node."),
}
FAILURES = {
    "windows-setting-unread": lazy(
        "Windows did not report the current settings. Check the Connection page, then try again."
    ),
    "windows-setting-was-different": lazy(
        "The cluster has another value than the console showed, so nothing was changed. Check the current value, then "
        "try again."
    ),
    "windows-resource-not-started": lazy("%(name)s did not come online. The events of the cluster give the cause."),
    "windows-name-not-started": lazy(
        "The name %(name)s did not come online. Check that the account of the cluster may create computer objects in "
        "Active Directory, and that no other computer has this name."
    ),
    "windows-no-ipv4-network": lazy("No network for clients has an IPv4 subnet for this address."),
    "windows-disk-without-letter": lazy("%(disk)s has no drive letter. Assign one in Failover Cluster Manager first."),
    "windows-disk-not-moved": lazy(
        "The disk is on %(node)s, not on %(target)s. Check that %(target)s reaches the disk."
    ),
}
REMAINS = {
    "windows-adding-resource": lazy("Adding the resource %(name)s."),
    "windows-other-settings-saved": lazy("%(why)s The other settings were saved."),
    "windows-partly-changed": lazy("%(why)s Some of the changes were already made."),
    "windows-role-incomplete": lazy(
        "%(why)s The role %(name)s exists, but is incomplete and offline. Remove the role before you try again."
    ),
    "windows-role-created": lazy("%(why)s The role %(name)s was created. Fix the cause, then start the role."),
    "windows-role-partly-removed": lazy(
        "%(why)s The role %(name)s is offline, and may have lost its disks and dependencies. Remove the role again."
    ),
    "windows-resource-incomplete": lazy(
        "%(why)s The resource %(name)s exists, but is incomplete. Remove the new resources before you try again."
    ),
    "windows-resource-added": lazy("%(why)s The resource %(name)s was added. Fix the cause, then bring it online."),
    "windows-resource-left-offline": lazy("%(why)s The resource %(name)s still exists, and is offline."),
    "windows-disk-left-offline": lazy("%(why)s %(disk)s stays where it was, and is offline."),
    "windows-disk-assigned": lazy("%(why)s %(disk)s is assigned to %(role)s. Fix the cause, then bring it online."),
    "windows-folder-remains": lazy("%(why)s The folder %(path)s stays on the disk."),
    "windows-rule-incomplete": lazy(
        "%(why)s The rule %(name)s exists, but is incomplete. Remove it before you try again. If the console does not "
        "list the rule, use Remove-ClusterAffinityRule."
    ),
    "windows-set-incomplete": lazy("%(why)s The set %(name)s exists, but is incomplete. Change or remove the set."),
}

SENTENCES = Sentences({**LIMITS, **EFFECTS, **FAILURES, **REMAINS})
