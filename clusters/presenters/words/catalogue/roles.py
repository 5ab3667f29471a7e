"""Reasons and effects of new and removed roles, resources, dependencies and file shares."""

from django.utils.translation import gettext_lazy as lazy

from clusters.presenters.words.sentences import Sentences

NEW_ROLES = {
    "role-name-invalid": lazy("Enter a name of up to 64 letters, digits, spaces, points and hyphens."),
    "role-name-in-use": lazy("The cluster already has a role or virtual machine named %(name)s."),
    "service-missing": lazy("Enter the name of the service."),
    "command-line-missing": lazy("Enter the command line that starts the application."),
    "script-missing": lazy("Enter the path of the script."),
    "text-too-long": lazy("Enter at most %(most)s characters in one line."),
    "access-name-invalid": lazy(
        "Enter a client access name of up to 15 letters, digits and hyphens. Digits alone are not enough."
    ),
    "access-name-in-use": lazy("%(name)s is already the name of a node, of the cluster or of another role."),
    "no-network-for-clients": lazy("No network is for clients. Change the use of a network to Cluster and client."),
    "address-invalid": lazy("Enter an IP address such as 10.1.0.50."),
    "address-outside-networks": lazy(
        "The networks for clients do not contain this address. Their subnets: %(subnets)s."
    ),
    "address-in-use": lazy("%(address)s is already in use in this cluster."),
    "file-server-needs-disk": lazy(
        "A file server needs a disk from Available Storage. If there is none, add a disk to the cluster first."
    ),
    "no-disk-named": lazy("The cluster has no disk named %(name)s."),
    "no-free-disk": lazy("No disk is in Available Storage."),
    "disk-not-available": lazy("%(disk)s is already in use. Select a disk from Available Storage."),
}

RESOURCES = {
    "no-resource-named": lazy("No resource is called %(name)s."),
    "dependency-in-other-role": lazy(
        "%(name)s belongs to another role. A resource can only depend on resources of its own role."
    ),
    "dependency-chosen-twice": lazy("%(name)s is selected in both lists. Select it in one of them."),
    "dependency-on-itself": lazy("A resource cannot depend on itself."),
    "dependencies-in-a-circle": lazy(
        "%(name)s already depends on %(other)s, so neither could come online first. Remove that dependency first."
    ),
    "dependency-not-online": lazy(
        "%(name)s is online, but what it would depend on is not. Bring that online first, or take %(name)s offline."
    ),
    "resource-is-needed": lazy("Other resources depend on it: %(names)s. Change their dependencies first."),
    "disk-has-shares": lazy("The disk contains file shares: %(names)s. Remove them first."),
    "busy-removing": lazy("The role is being removed or changed."),
}

SHARES = {
    "share-name-invalid": lazy('Enter a name of up to 80 characters, without \\ / [ ] : | < > + = ; , ? * "'),
    "share-name-in-use": lazy("The role already has a file share named %(name)s."),
    "no-shares": lazy("The role has no file shares."),
    "no-share-named": lazy("The role has no file share named %(name)s."),
    "folder-invalid": lazy("Enter a folder on the disk, such as \\Shares\\Projects."),
    "share-needs-disk-of-role": lazy("Select a disk of the role. To get one, add storage to the role first."),
}

EFFECTS = {
    "role-is-removed": lazy("The role goes offline, and is removed with its resources and settings."),
    "resource-is-removed": lazy("The resource goes offline, and is removed with its settings."),
    "disk-becomes-available": lazy("The disk returns to Available Storage. Its data stays."),
    "added-resource-starts": lazy("If the role is running, the new resource comes online."),
    "dependencies-decide-order": lazy(
        "The order applies when resources come online or go offline. Nothing starts or stops now."
    ),
    "share-is-added": lazy("Clients can use the folder as soon as the role is running."),
    "share-files-stay": lazy("Clients lose access to the folder. Its files stay on the disk."),
}


PACEMAKER = {
    "roles-created-with-own-tools": lazy(
        "Create and change roles of this cluster with its own tools, for example with pcs. The changes then appear "
        "here."
    ),
    "order-set-in-pacemaker": lazy(
        "Groups and constraints of Pacemaker decide this order. Change them with the cluster's own tools, for example "
        "with pcs."
    ),
    "shares-set-on-nodes": lazy("The console does not know the file shares of this cluster. Change them on its nodes."),
}

SENTENCES = Sentences({**NEW_ROLES, **RESOURCES, **SHARES, **EFFECTS, **PACEMAKER})
