"""The advice for findings in the quorum, in the configuration of the cluster, and in roles."""

from django.utils.translation import gettext_lazy as lazy

from clustermgr.maintenance.words.advice.definition import Advice

FEWER_FAILURES = lazy("The cluster survives fewer failures than possible.")
RECOMMENDED = lazy("Use the recommended quorum settings.")

QUORUM: dict[str, Advice] = {
    "found-no-quorum": Advice(
        lazy("The cluster has stopped, and no role is running."),
        lazy("Start the nodes that are down, and check the network between the nodes."),
        page="nodes",
    ),
    "found-forced-quorum": Advice(
        lazy("If nodes of the other part are still running, roles may run twice and destroy data."),
        lazy("Start the other nodes. The cluster then returns to normal quorum by itself."),
        page="nodes",
    ),
    "found-disk-only": Advice(
        lazy("The cluster stops when this one disk fails, even if all nodes are running."), RECOMMENDED, "set-witness"
    ),
    "found-even-votes-without-witness": Advice(
        lazy("If the cluster is split into two equal parts, one of them or both stop."),
        lazy("Configure a witness."),
        "set-witness",
    ),
    "found-no-witness": Advice(FEWER_FAILURES, lazy("Configure a witness."), "set-witness"),
    "found-witness-makes-votes-even": Advice(
        lazy("If the cluster is split into two equal parts, both stop."),
        lazy("Remove the witness, or let another node vote."),
        "set-witness",
    ),
    "found-witness-failed": Advice(
        FEWER_FAILURES,
        lazy("Check the disk, the share or the service of the witness, and its network connection."),
        "set-witness",
    ),
    "found-witness-disk-small": Advice(
        lazy("Windows accepts only larger disks as a witness."), lazy("Use a disk of 1 GB."), "set-witness"
    ),
    "found-witness-on-volume": Advice(
        lazy("A shared volume cannot be the witness."), lazy("Select another disk."), "set-witness"
    ),
    "found-witness-inside": Advice(
        lazy("The witness can fail together with a node, which is when the cluster needs its vote."),
        lazy("Use a file share on a server outside this cluster."),
        "set-witness",
    ),
    "found-nodes-without-vote": Advice(
        FEWER_FAILURES,
        lazy("Let all nodes vote. Only nodes at a second site that must not decide need no vote."),
        "set-witness",
    ),
    "found-static-votes": Advice(
        lazy("The votes are not adjusted when nodes leave, so the cluster stops earlier."),
        lazy("Enable dynamic quorum."),
        "set-witness",
    ),
    "found-no-failure-survived": Advice(
        lazy("All roles stop with the next failure."),
        lazy("Start nodes that are down, and check the witness and the votes."),
        "set-witness",
    ),
    "found-fewer-failures-survived": Advice(FEWER_FAILURES, RECOMMENDED, "set-witness"),
}
CONFIGURATION: dict[str, Advice] = {
    "found-core-resources-down": Advice(
        lazy("Clients and tools cannot reach the cluster by its name."),
        lazy("Bring the resource online on the page of the cluster."),
        page="cluster",
    ),
    "found-failure-not-survived": Advice(
        lazy("After that failure, roles stay offline until the cause is corrected."),
        lazy("Correct the cause. The page of the cluster shows what it can lose."),
        page="cluster",
    ),
    "found-no-fencing-device": Advice(
        lazy("No role starts, because the cluster cannot make sure that a failed node is off."),
        lazy("Configure a fencing device for each node."),
    ),
    "found-fencing-disabled": Advice(
        lazy("A node that does not respond may still be writing while its roles start elsewhere. This destroys data."),
        lazy("Configure a fencing device for each node, then enable fencing."),
    ),
    "found-fencing-failed": Advice(
        lazy("The roles of the node do not start elsewhere until it is fenced."),
        lazy("Check the fencing device and its password. If the node is off, confirm that on its page."),
        page="nodes",
    ),
    "found-all-roles-stopped": Advice(
        lazy("No role starts."), lazy("Change the option stop-all-resources."), page="cluster"
    ),
    "found-quorum-ignored": Advice(
        lazy("If the network is split, both parts run the same roles and destroy their data."),
        lazy("Change the option no-quorum-policy to stop."),
        page="cluster",
    ),
    "found-maintenance-mode": Advice(
        lazy("The cluster does not start, stop or monitor any role."),
        lazy("End maintenance mode when the work is finished."),
        "cluster-maintenance-off",
    ),
    "found-short-heartbeats": Advice(
        lazy("Short interruptions of the network cause failovers."),
        lazy("Set SameSubnetDelay and SameSubnetThreshold to their defaults."),
        "set-cluster",
    ),
    "found-no-drain-on-shutdown": Advice(
        lazy("Its virtual machines are interrupted instead of live migrated."),
        lazy("Set DrainOnShutdown to 1."),
        "set-cluster",
    ),
    "found-old-functional-level": Advice(
        lazy("New functions stay disabled, and nodes with the older version can still join."),
        lazy("Run Update-ClusterFunctionalLevel when all nodes are upgraded."),
    ),
}
ROLES: dict[str, Advice] = {
    "found-roles-failed": Advice(
        lazy("The services of the role are not available."),
        lazy("Read on the page of the role why it failed. Fix the cause, then start the role."),
        "start-role",
    ),
    "found-roles-partial": Advice(
        lazy("Some services of the role are not available."),
        lazy("Open the role and bring its other resources online."),
    ),
    "found-single-owner": Advice(
        lazy("If its node fails or is drained, the role stays offline."),
        lazy("Allow more possible owners for the resources of the role."),
    ),
    "found-preferred-owner-gone": Advice(
        lazy("The role runs on another node than intended."), lazy("Correct the preferred owners.")
    ),
    "found-preferred-owner-refused": Advice(
        lazy("The role never runs on that node."),
        lazy("Remove the node from the preferred owners, or allow it as a possible owner."),
    ),
    "found-roles-stranded": Advice(
        lazy("These roles stay offline until the node is back."),
        lazy("Add memory, take unimportant roles offline, or resume paused nodes. Also check the possible owners."),
        page="nodes",
    ),
    "found-rules-broken": Advice(
        lazy("One failure can affect roles that must run apart, or roles that need each other are separated."),
        lazy("Move roles as the rules say, or change the rules."),
        page="placement",
    ),
}

ADVICE = {**QUORUM, **CONFIGURATION, **ROLES}
