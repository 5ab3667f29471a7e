"""Reasons why an action is not possible now."""

from django.utils.translation import gettext
from django.utils.translation import gettext_lazy as lazy

from clusters.presenters.words import states, values
from clusters.presenters.words.actions import ACTIONS, action_label, operation_label
from clusters.presenters.words.sentences import Sentences

PERMISSIONS = {
    "needs-operator": lazy("You have read-only access to this cluster."),
    "needs-whole-cluster": lazy("Only operators of the whole cluster can do this."),
    "action-not-permitted": lazy("Your rights do not include this action."),
    "only-with-tag": lazy("You may do this only for machines with the tag %(tags)s."),
    "only-on-node": lazy("You may do this only on the node %(names)s."),
    "only-for-machine": lazy("You may do this only for the machine %(names)s."),
    "only-for-machines": lazy("You may do this only for virtual machines."),
    "outside-limits": lazy("Your rights for this action do not include this object."),
    "affects-role-outside-limits": lazy("This also affects %(name)s, for which you may not do this."),
    "tag-gives-rights": lazy("The tag %(tag)s gives rights. Only operators of the whole cluster can add or remove it."),
    "priority-needs-cluster": lazy(
        "A high priority can take other roles offline. You need a right for the whole cluster to set it."
    ),
    "quorum-needs-cluster": lazy(
        "Without this node, the cluster could lose its quorum. You need a right for the whole cluster to stop it."
    ),
    "other-machines-need-cluster": lazy(
        "You need a right for the whole cluster to stop virtual machines outside the cluster."
    ),
    "offline-action-needs-turn-off": lazy("With this setting the machine gets turned off, which you may not do."),
    "file-needs-cluster": lazy(
        "An existing file can contain the data of another machine. You need a right for the whole cluster to attach it."
    ),
    "mac-address-needs-cluster": lazy("You need a right for the whole cluster to choose a MAC address."),
    "needs-superuser": lazy("Only administrators of this console can do this."),
    "no-access": lazy("You do not have access to this cluster. Contact the console's administrator."),
}

OBJECTS = {
    "no-such-object": lazy("This object no longer exists."),
    "no-such-node": lazy("The cluster has no node named %(node)s."),
    "no-such-property": lazy("The cluster has no property with this name."),
    "no-such-fault": lazy("This cluster does not support this fault."),
    "not-a-value": lazy("“%(value)s” is not a valid value."),
    "not-supported": lazy("This cluster does not support this action: %(command)s."),
    "not-for-this-role": lazy("Roles of this type do not support this action."),
    "busy": lazy("Busy: %(doing)s. Wait until this has finished."),
    "operation-in-progress": lazy(
        "%(subject)s is busy: %(action)s, requested by %(by)s. Try again when this has finished."
    ),
    "replace-if-it-hangs": lazy("If it hangs, choose %(actions)s."),
    "already-ended": lazy("The operation has already ended."),
    "property-read-only": lazy("The cluster sets %(name)s itself. You cannot change this property."),
    "property-out-of-range": lazy("%(name)s takes a whole number from %(least)s to %(most)s, not “%(value)s”."),
    "property-needs-node": lazy("%(name)s takes the name of a node, or 0 for none, not “%(value)s”."),
    "property-needs-folder": lazy("%(name)s takes a folder such as C:\\ClusterStorage, not “%(value)s”."),
    "priority-not-in-version": lazy("%(version)s has no startup priorities. Choose Medium or No Auto Start."),
    "replaced-by": lazy("Replaced by: %(command)s."),
    "already-cancelling": lazy("The operation is already being cancelled."),
    "cannot-be-cancelled": lazy("This operation cannot be cancelled. It continues to its end."),
    "cannot-be-undone": lazy("This cannot be undone."),
    "cannot-be-repeated": lazy("This operation cannot be repeated. Request it again."),
    "too-late-to-undo": lazy("Undo is available for %(minutes)s minutes. Change the setting back yourself."),
    "newer-operation-exists": lazy("This object has a newer operation. Undo that one first."),
    "already-broken": lazy("This fault is already active."),
    "no-active-faults": lazy("No faults are active."),
    "cluster-disabled": lazy("This cluster is disabled in the console, so no operations can run."),
    "state-unknown": lazy("The state is unknown."),
}

NODES = {
    "already-paused": lazy("Already paused."),
    "already-drained": lazy("Already drained."),
    "already-started": lazy("The Cluster service is already running."),
    "already-stopped": lazy("The Cluster service is already stopped."),
    "already-quorum": lazy("The cluster already has quorum."),
    "all-nodes-started": lazy("All nodes are already started."),
    "no-node-known-as-running": lazy("The cluster does not run on any node that responds."),
    "no-node-known-as-stopped": lazy("No node is known to be stopped. Switch on the servers that do not respond."),
    "node-in-other-cluster": lazy(
        "The server at the address of %(node)s belongs to another cluster (%(cluster)s). The console leaves it alone. "
        "Correct or remove its address on the Connection page."
    ),
    "fencing-not-confirmed": lazy(
        "%(why)s To start the cluster anyway, send fence_silent_nodes (in ccon: --fence-silent-nodes)."
    ),
    "cluster-already-stopped": lazy("The cluster is already shut down."),
    "stopped-partly": lazy("The cluster is stopped on %(stopped)s. These nodes do not respond: %(silent)s."),
    "drain-running": lazy("A drain is already in progress."),
    "drain-not-in-version": lazy("%(version)s cannot drain nodes. Move the roles yourself, then pause the node."),
    "not-paused": lazy("Not paused."),
    "not-quarantined": lazy("Not quarantined."),
    "node-paused": lazy("The node is paused and accepts no roles."),
    "node-joining": lazy("The node is still joining the cluster."),
    "node-isolated": lazy("The node is isolated and cannot reach any other node."),
    "node-quarantined": lazy("The node is quarantined because it left the cluster too often."),
    "node-down": lazy("The node is down."),
    "node-unknown": lazy("The state of the node is unknown."),
    "node-has-no-power": lazy("%(node)s has no power. Restore the power first."),
    "node-down-planned-only": lazy(
        "%(node)s is not up. This action is for planned maintenance only. After a failure, the cluster restarts "
        "the role itself."
    ),
    "node-paused-no-online": lazy("%(node)s is paused, so nothing can be brought online there. Resume the node first."),
    "no-other-node-up": lazy("No other node is up."),
    "no-node-would-be-left": lazy("No node would be left for the roles. Select fewer nodes."),
    "last-node": lazy("This is the last node of the cluster."),
    "no-quorum": lazy("The cluster has no quorum."),
}

ROLES = {
    "already-running": lazy("Already running."),
    "already-online": lazy("Already online."),
    "already-online-redirected": lazy("Already online. Its access is redirected."),
    "already-offline": lazy("Already offline."),
    "already-moving": lazy("Already moving to %(target)s."),
    "not-online": lazy("Not online."),
    "already-owner": lazy("The role is already on this node."),
    "excluded-from-selection": lazy("Excluded from this selection."),
    "volume-not-reached-there": lazy("The node does not reach %(disk)s, which the role needs."),
    "not-possible-owner": lazy("Not a possible owner."),
    "no-possible-owner": lazy("None of the role's possible owners can run it."),
    "no-node-can-host": lazy("No node can run this role."),
    "quorum-would-be-lost": lazy(
        "The cluster would stop: only %(present)s of %(votes)s votes would be present, and %(needed)s are needed."
    ),
    "node-full": lazy("The node already runs %(most)s virtual machines, the maximum for this version."),
    "cluster-full": lazy("The cluster already runs %(most)s virtual machines, the maximum for this version."),
    "not-enough-memory": lazy("Not enough memory: %(needed_mb)s needed, %(free_mb)s free."),
    "not-enough-memory-anywhere": lazy("No node has enough free memory."),
    "anti-affinity-conflict": lazy("The node runs a role that this role must be kept apart from (anti-affinity)."),
    "affinity-rule-conflict": lazy("The affinity rule %(rule)s does not allow this node."),
    "affinity-rule-conflict-anywhere": lazy("No available node is allowed by these affinity rules: %(rule)s."),
    "affinity-rule-needs-roles": lazy("An affinity rule needs at least two roles."),
    "affinity-rules-not-in-version": lazy(
        "%(version)s has no affinity rules. Use the anti-affinity of the roles instead."
    ),
    "sites-not-in-version": lazy("%(version)s has no sites."),
    "start-sets-not-in-version": lazy("%(version)s has no sets for the start order. Use the startup priority instead."),
    "start-set-has-dependents": lazy("Other sets start after this one: %(sets)s. Change them first."),
    "no-start-set-named": lazy("No set is called %(name)s."),
    "start-set-needs-roles": lazy("A set needs at least one role."),
    "start-sets-in-a-circle": lazy("%(set)s would wait for itself. Change the sets that it starts after."),
    "pacemaker-has-no-start-delay": lazy(
        'Pacemaker starts the next set as soon as all roles are online. Choose "are all online" and a delay of 0.'
    ),
    "no-role-named": lazy("No role is called %(name)s."),
    "rule-name-in-use": lazy("The name %(name)s is already in use."),
    "pacemaker-together-is-preferred": lazy(
        "Pacemaker cannot enforce that roles stay together: if one role stopped, the others would stop, too. Choose "
        "Preferred."
    ),
    "anti-affinity-conflict-anywhere": lazy(
        "Every node runs a role that this role must be kept apart from (anti-affinity)."
    ),
    "waits-for-providers": lazy("Other roles must start first."),
    "resource-locked": lazy("The resource is locked."),
}

NETWORKS = {
    "no-such-network": lazy("The cluster has no network named %(network)s."),
    "network-needs-name": lazy("Enter a name."),
    "network-name-in-use": lazy("Another network is named %(name)s."),
    "metric-out-of-range": lazy("The metric is a whole number from 1 to %(most)s, not “%(value)s”."),
    "migrations-need-network": lazy("Select at least one network for live migration."),
    "last-cluster-network": lazy(
        "%(network)s is the only network for cluster communication. Allow the cluster to use another network first."
    ),
    "only-network-between": lazy(
        "%(node)s and %(other)s would lose contact, because only %(network)s connects them now. Repair the other "
        "networks first."
    ),
    "last-client-network": lazy(
        "Clients reach roles through %(network)s, and no other network is for clients. Roles with their own address: "
        "%(count)s."
    ),
    "last-migration-fails": lazy("The node is drained before it stops, and the live migration would fail. %(why)s"),
    "no-migration-network": lazy("No network for live migration connects %(node)s with another node."),
    "no-migration-network-between": lazy("No network for live migration connects %(node)s with %(other)s."),
}

NEW_NODES = {
    "node-name-invalid": lazy("Enter the server's name: up to 63 letters, digits and hyphens, without its domain."),
    "node-name-in-use": lazy("The cluster already has a node named %(name)s."),
    "node-version-differs": lazy("The server has %(version)s, but the cluster needs %(expected)s."),
    "node-version-equal": lazy("The server has the version of the cluster: %(version)s."),
    "cluster-has-all-nodes": lazy("%(version)s allows %(most)s nodes, and the cluster has as many."),
    "node-size-invalid": lazy("Enter the number of processors and the memory of the server."),
    "node-hardware-equal": lazy("The server has the same hardware as the other nodes."),
    "node-hardware-differs": lazy(
        "The other nodes have different hardware: %(hardware)s, %(cpus)s processors, %(memory_mb)s. Use equal nodes, "
        "so that each can take over the roles of another."
    ),
    "node-without-cluster-network": lazy("The server needs at least one network that the cluster uses."),
    "node-misses-networks": lazy("The server is not connected to these networks: %(networks)s."),
    "node-has-all-networks": lazy("The server is connected to all networks (%(count)s)."),
    "node-reaches-storage": lazy("The server has paths to all disks."),
    "node-misses-storage": lazy(
        "The server has no path to the disks. Its access to shared volumes goes through other nodes, and it cannot run "
        "roles with their own disks."
    ),
}

STORAGE = {
    "already-in-maintenance": lazy("Already in maintenance mode."),
    "not-in-maintenance": lazy("Not in maintenance mode."),
    "already-redirected": lazy("Access is already redirected."),
    "not-redirected": lazy("Access is not redirected."),
    "already-shared-volume": lazy("Already a Cluster Shared Volume."),
    "not-a-shared-volume": lazy("Not a Cluster Shared Volume."),
    "disk-belongs-to-role": lazy("The disk is assigned to %(role)s."),
    "disk-is-witness": lazy("The disk is the witness."),
    "disk-in-use": lazy("The disk is in use."),
    "disk-follows-role": lazy(
        "The disk belongs to %(role)s. Bring it online or take it offline on the Resources tab of the role."
    ),
    "witness-disk-stays": lazy("The disk is the witness. Choose another witness first."),
    "unshare-disk-first": lazy("The disk is a Cluster Shared Volume. Remove it from Cluster Shared Volumes first."),
    "disk-has-machines": lazy(
        "These virtual machines have files on the disk, or their disks are unknown: %(machines)s. Move their "
        "storage first."
    ),
    "disk-not-on-all-nodes": lazy("These nodes cannot reach the disk: %(nodes)s. Restore their storage paths first."),
    "disk-has-not-failed": lazy("Only a disk that has failed can be replaced."),
    "replacement-too-small": lazy("The new disk must have at least %(size_mb)s."),
    "no-replacement": lazy("No other disk with at least %(size_mb)s is connected to all nodes."),
    "disk-already-there": lazy("The disk is already assigned there."),
    "role-disks-in-settings": lazy("Virtual machines get their disks on the Settings page of the machine."),
    "no-role-for-disk": lazy("The cluster has no role to which a disk can be assigned."),
    "disk-going-offline": lazy("The disk is already being taken offline."),
    "no-node-reaches-disk": lazy("No node can reach the disk. Restore the storage paths, or repair the disk."),
    "node-does-not-reach-disk": lazy("%(node)s cannot reach the disk. Restore the storage path of the node first."),
    "witness-no-maintenance": lazy("A disk witness cannot be put in maintenance mode. Choose another witness first."),
    "csv-cannot-be-witness": lazy("%(disk)s is a Cluster Shared Volume. The witness needs its own disk."),
    "disk-not-online": lazy("%(disk)s is not online. Bring the disk online first, or select another one."),
    "disk-only-needs-disk": lazy("Without voting nodes, the cluster needs a disk witness. Select a disk witness."),
    "no-voting-node": lazy("Select at least one node that has a vote."),
    "disk-needed": lazy("Select the disk of the witness."),
    "share-needed": lazy("Enter the path of the file share."),
    "account-needed": lazy("Enter the name of the storage account."),
    "share-on-cluster": lazy(
        "%(path)s is on this cluster itself. Choose a file server that does not belong to it, so that they do not fail "
        "together."
    ),
    "not-a-share": lazy("%(path)s is not the path of a file share. Enter it as \\\\server\\share."),
    "not-an-account": lazy(
        "%(name)s is not the name of a storage account. These names have 3 to 24 lower-case letters and digits."
    ),
    "dynamic-quorum-not-in-version": lazy("%(version)s does not support dynamic quorum."),
    "witness-not-in-version": lazy("%(version)s does not support this type of witness: %(kind)s."),
}


CLUSTER = {
    "core-stays-after-force": lazy(
        "The cluster was started with forced quorum. Its core resources stay on that node until a majority of the "
        "nodes has joined."
    ),
    "node-name-not-possible": lazy(
        "“%(name)s” cannot be the name of a node. Use up to 63 letters, digits and hyphens, without a domain."
    ),
    "node-name-twice": lazy("The name %(name)s occurs twice."),
    "node-names-missing": lazy(
        "Enter a name for each of the %(nodes)s nodes, or leave the field empty. Names entered: %(names)s."
    ),
    "not-an-address": lazy("“%(address)s” is not an IP address."),
    "no-such-layout": lazy("The layout of the pool must be one of %(layouts)s."),
    "layout-needs-version": lazy("This storage needs %(version)s or later."),
    "layout-needs-two-nodes": lazy("Nested resiliency needs exactly two nodes."),
    "layout-needs-nodes": lazy("This storage needs %(least)s to %(most)s nodes."),
    "address-of-nodes": lazy("The nodes use this range. Choose another address, for example 10.1.0.200."),
    "cluster-name-length": lazy("Enter a name of 1 to %(most)s characters."),
    "cluster-name-in-use": lazy("Another cluster is already called %(name)s. Choose another name."),
    "cluster-name-invisible": lazy("The name contains invisible characters. Type it again."),
}


def status(value: str) -> str:
    """Return the text of a role's status, as in lists."""
    return states.mark(states.ROLE, value).word.lower()


def operation(value: str) -> str:
    """Return the text of a command, as in the list of operations."""
    return operation_label(value)


def replacement(value: str) -> str:
    """Return the label of an action, or of a command that only one action sends."""
    return action_label(value) if value in ACTIONS else operation_label(value)


def choices(value: str) -> str:
    """Return the labels of actions, whose names have spaces between them."""
    *others, last = [action_label(name) for name in value.split(" ")]
    return gettext("%(names)s or %(last)s") % {"names": ", ".join(others), "last": last} if others else last


def witness(value: str) -> str:
    """Return the text of a witness type."""
    return values.word(values.WITNESSES, value)


def size(value: str) -> str:
    """Return the size of a disk with its unit."""
    return values.size(int(value)) if value.isdecimal() else value


def exact_size(value: str) -> str:
    """Return a configured amount with its unit."""
    return values.exact_size(int(value)) if value.isdecimal() else value


def memory(value: str) -> str:
    """Return an amount of memory with its unit."""
    return values.exact_memory(int(value)) if value.isdecimal() else value


SENTENCES = Sentences({**PERMISSIONS, **OBJECTS, **NODES, **ROLES, **NETWORKS, **NEW_NODES, **STORAGE, **CLUSTER}, {
    ("busy", "doing"): status,
    ("operation-in-progress", "action"): operation,
    ("replace-if-it-hangs", "actions"): choices,
    ("replaced-by", "command"): replacement,
    ("not-supported", "command"): operation,
    ("not-enough-memory", "needed_mb"): memory,
    ("not-enough-memory", "free_mb"): memory,
    ("node-hardware-differs", "memory_mb"): memory,
    ("replacement-too-small", "size_mb"): size,
    ("no-replacement", "size_mb"): size,
    ("witness-not-in-version", "kind"): witness,
})  # fmt: skip
