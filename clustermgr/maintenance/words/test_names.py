"""Names of validation tests and of their categories."""

from django.utils.functional import Promise
from django.utils.translation import gettext_lazy as lazy

from clustermgr.maintenance.domain.validation.definition import Category, CheckFinding
from clusters.domain.values.registries import Registry
from clusters.presenters.words.sentences import sentence

CATEGORIES: dict[Category, tuple[Promise, Promise]] = {
    Category.NODES: (lazy("Nodes"), lazy("Nodes have the same hardware and settings, and are in service")),
    Category.NETWORKS: (lazy("Networks"), lazy("Nodes reach each other on several networks")),
    Category.STORAGE: (lazy("Storage"), lazy("All nodes reach the disks and volumes, and there is enough space")),
    Category.QUORUM: (lazy("Quorum"), lazy("Votes and witness let the cluster survive failures")),
    Category.CONFIGURATION: (lazy("Cluster configuration"), lazy("Core resources and settings of the cluster")),
    Category.ROLES: (lazy("Roles"), lazy("Roles work, and can continue on another node")),
    Category.MACHINES: (lazy("Virtual machines"), lazy("Virtual machines can run on every node")),
}
"""Name and description."""

TESTS: Registry[str, Promise] = Registry(
    {
        "node-models": lazy("Equal server models"),
        "node-processors": lazy("Equal number of processors"),
        "node-memory": lazy("Equal memory"),
        "node-versions": lazy("Equal versions"),
        "node-sites": lazy("Sites of the nodes"),
        "node-states": lazy("State of the nodes"),
        "node-quarantine": lazy("Isolated and quarantined nodes"),
        "node-pauses": lazy("Paused nodes"),
        "node-health": lazy("Health that the nodes report"),
        "network-count": lazy("Several networks for cluster traffic"),
        "network-connections": lazy("All nodes on each cluster network"),
        "network-states": lazy("State of the networks"),
        "network-addresses": lazy("Duplicate and missing addresses"),
        "network-subnets": lazy("Subnets"),
        "migration-networks": lazy("Networks for live migration"),
        "migration-speed": lazy("Speed of live migrations"),
        "disk-states": lazy("State of the disks"),
        "volume-access": lazy("Shared volumes can be reached from all nodes"),
        "volume-direct-access": lazy("Direct access to shared volumes"),
        "volume-space": lazy("Free space on shared volumes"),
        "disk-paths": lazy("Other disks can be reached from all nodes"),
        "disk-failover": lazy("Disk failover"),
        "quorum": lazy("The cluster has quorum"),
        "quorum-witness": lazy("The witness fits the number of nodes"),
        "quorum-witness-state": lazy("State of the witness"),
        "quorum-witness-place": lazy("The witness is outside the cluster"),
        "quorum-votes": lazy("Voting nodes"),
        "quorum-failures": lazy("Failures that the cluster survives"),
        "core-resources": lazy("State of the core resources"),
        "fencing": lazy("Fencing"),
        "cluster-options": lazy("Options that affect all roles"),
        "heartbeats": lazy("Heartbeat settings"),
        "functional-level": lazy("Cluster functional level"),
        "drain-on-shutdown": lazy("Nodes are drained when they shut down"),
        "role-states": lazy("State of the roles"),
        "possible-owners": lazy("At least two possible owners"),
        "preferred-owners": lazy("Preferred owners exist"),
        "memory-after-failure": lazy("Memory after the failure of one node"),
        "affinity-rules": lazy("Affinity rules are kept"),
        "node-offers": lazy("Equal settings for virtual machines"),
        "machine-configuration": lazy("Settings are the same as in the cluster"),
        "machine-repairs": lazy("Virtual machines need no repair"),
        "machine-migrations": lazy("Live migrations can connect to other nodes"),
        "machine-node-shutdown": lazy("A node that shuts down migrates its virtual machines"),
        "machine-switches": lazy("Virtual switches exist on all nodes"),
        "machine-switch-types": lazy("Virtual switches have the same type on all nodes"),
        "machine-tpm": lazy("Every node has the certificates of each TPM"),
        "machine-macs": lazy("Duplicate MAC addresses"),
        "machine-processors": lazy("Every node has enough processors for each virtual machine"),
        "machine-witness": lazy("No virtual machine of the cluster contains the witness"),
        "machine-files": lazy("Files on disks of the cluster"),
        "machine-checkpoints": lazy("Old checkpoints"),
        "machine-offline-actions": lazy("The offline action can be carried out"),
        "machine-heartbeats": lazy("Guests and applications respond"),
        "machine-roles": lazy("All virtual machines are roles"),
    }
)
"""By the name of the test."""


def finding_text(finding: CheckFinding) -> str:
    """Return what was found. A list of names that was cut off ends the sentence."""
    return sentence(finding.message).replace("….", "…")


def category_name(category: Category) -> str:
    return str(CATEGORIES[category][0])


def name_of_test(name: str) -> str:
    """Return the name of a test. One that this version does not know is shown as it is stored."""
    return str(TESTS.get(name, name))
