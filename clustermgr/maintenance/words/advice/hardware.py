"""The advice for findings in nodes, networks and disks."""

from django.utils.translation import gettext_lazy as lazy

from clustermgr.maintenance.words.advice.definition import Advice

FAULTS_ON_ONE_NODE = lazy("Faults that occur on one node only are difficult to find.")
SINGLE_CONNECTION = lazy("One more failure in the network can separate nodes from the cluster.")

NODES: dict[str, Advice] = {
    "found-other-model": Advice(
        FAULTS_ON_ONE_NODE, lazy("Use servers of the same model when you replace nodes. Install the same firmware now.")
    ),
    "found-other-processors": Advice(
        lazy("Roles become slower when they move to a node with fewer processors."),
        lazy("Give all nodes the same number of processors when you next replace or extend them."),
    ),
    "found-other-memory": Advice(
        lazy("The node with the least memory decides how many roles the cluster can run after a failure."),
        lazy("Install the same amount of memory in all nodes."),
    ),
    "found-other-versions": Advice(
        lazy("Roles may be unable to return to a node with an older version, and new functions stay disabled."),
        lazy("Update the remaining nodes one after the other."),
        page="patching",
    ),
    "found-other-windows-versions": Advice(
        lazy("Microsoft supports different versions only during an upgrade of the cluster."),
        lazy("Upgrade the remaining nodes, then run Update-ClusterFunctionalLevel."),
    ),
    "found-nodes-down": Advice(
        lazy("The cluster has less capacity and survives fewer failures."),
        lazy("Check the power and the screen of the server. Then start its Cluster service."),
        "start-node",
    ),
    "found-nodes-joining": Advice(
        lazy("No roles can run there yet."), lazy("Wait a few minutes, then validate the cluster again.")
    ),
    "found-nodes-isolated": Advice(
        lazy("If the node does not return soon, its roles fail over to other nodes."),
        lazy("Check the network connections of the node."),
        page="networks",
    ),
    "found-nodes-quarantined": Advice(
        lazy("The node failed several times. No roles run there until the quarantine ends."),
        lazy("Find the cause in the events of the node. Then clear the quarantine."),
        "clear-quarantine",
    ),
    "found-drains-stopped": Advice(
        lazy("Some roles are still running on the node, so it is not safe to restart."),
        lazy("Drain the node again, or resume it."),
        "resume-fail-back",
    ),
    "found-nodes-paused": Advice(
        lazy("No roles start there, also not when another node fails."),
        lazy("Resume the node when the maintenance is finished."),
        "resume-fail-back",
    ),
    "found-unhealthy-nodes": Advice(
        lazy("The node may fail soon, and the cluster may move its roles away."),
        lazy("Read the messages on the page of the node, and repair the server."),
    ),
    "found-nodes-without-site": Advice(
        lazy("The cluster cannot keep roles at their site, or spread them over the sites."),
        lazy("Set the site of each node."),
        "set-site",
    ),
}
NETWORKS: dict[str, Advice] = {
    "found-no-cluster-network": Advice(
        lazy("Nodes cannot exchange heartbeats, so the cluster cannot work."),
        lazy("Allow cluster traffic on at least two networks."),
        page="network-settings",
    ),
    "found-one-cluster-network": Advice(
        lazy("If this network fails, the nodes lose each other, and roles stop or restart."),
        lazy("Allow cluster traffic on a second network, with its own adapters and switches."),
        page="network-settings",
    ),
    "found-one-network-each": Advice(
        SINGLE_CONNECTION,
        lazy("Allow cluster traffic on a second network, with its own adapters and switches."),
        page="network-settings",
    ),
    "found-nodes-not-connected": Advice(SINGLE_CONNECTION, lazy("Connect the node to this network.")),
    "found-networks-broken": Advice(
        SINGLE_CONNECTION, lazy("Check the switch, the cables and the adapters of this network."), page="networks"
    ),
    "found-adapters-broken": Advice(SINGLE_CONNECTION, lazy("Check the cable, the switch port and the driver.")),
    "found-adapters-without-address": Advice(
        SINGLE_CONNECTION, lazy("Give the adapter a fixed address in the subnet of its network.")
    ),
    "found-address-twice": Advice(
        lazy("Connections fail at random, and nodes may lose each other."), lazy("Give each adapter its own address.")
    ),
    "found-subnet-twice": Advice(
        lazy("Each node uses only one of these networks, so the other one is no reserve."),
        lazy("Give each network its own subnet."),
    ),
    "found-addresses-outside": Advice(
        lazy("Other nodes cannot reach the adapter."), lazy("Correct the address or the subnet mask of the adapter.")
    ),
    "found-no-migration-network": Advice(
        lazy("Live migrations use every cluster network and can slow down clients."),
        lazy("Select the networks for live migrations."),
        "set-migration-networks",
    ),
    "found-nodes-without-migration": Advice(
        lazy("Virtual machines cannot leave or reach the node by live migration, so its drain stops."),
        lazy("Select another network for live migrations, or repair the adapter of the node."),
        "set-migration-networks",
    ),
    "found-slow-migration-network": Advice(
        lazy("Live migrations and drains take longer than necessary."),
        lazy("Put the faster network first."),
        "set-migration-networks",
    ),
}
STORAGE: dict[str, Advice] = {
    "found-disks-failed": Advice(
        lazy("Roles that use the disk have stopped."),
        lazy("Check the storage system and the connections of the nodes to it."),
        page="storage",
    ),
    "found-disks-offline": Advice(
        lazy("Roles cannot use the disk."),
        lazy("Check the storage system, then bring the disk online."),
        page="storage",
    ),
    "found-disks-in-maintenance": Advice(
        lazy("The cluster does not monitor the disk and does not react to its failure."),
        lazy("Turn off maintenance mode when the work is finished."),
        "maintenance-off",
    ),
    "found-volume-not-reached": Advice(
        lazy("Virtual machines on this volume cannot run on these nodes."),
        lazy("Make the disk available to the node on the storage system, then scan for disks on the node."),
    ),
    "found-volume-unmounted": Advice(
        lazy("Virtual machines on this volume cannot run on a paused node."),
        lazy("Resume the node when the work on it is finished."),
        "resume",
    ),
    "found-access-redirected": Advice(
        lazy("Data takes a longer way through the network, so virtual machines are slower."),
        lazy("Turn off redirected access. If it was not turned on, check the storage connections of the node."),
        "redirect-off",
    ),
    "found-access-paused": Advice(
        lazy("Virtual machines on this volume wait for their disks. After about a minute, they fail."),
        lazy("Check the storage system and its connections now."),
        page="storage",
    ),
    "found-volumes-full": Advice(
        lazy("Virtual machines on a full volume pause, and no checkpoint can be created."),
        lazy("Extend the volume, or move virtual machines to another one."),
        "evacuate-volume",
    ),
    "found-volumes-almost-full": Advice(
        lazy("Virtual machines pause when the volume is full."),
        lazy("Delete old checkpoints, extend the volume, or move virtual machines to another one."),
        "evacuate-volume",
    ),
    "found-failover-failed": Advice(
        lazy("If the current owner fails, this node cannot take over the disk."),
        lazy("Check the connection of the node to the storage system."),
    ),
}

ADVICE = {**NODES, **NETWORKS, **STORAGE}
