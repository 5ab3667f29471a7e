"""Reasons for the placement of roles on a Pacemaker cluster, and remarks about its nodes and the cluster."""

from django.utils.translation import gettext_lazy as lazy

from clusters.presenters.words.sentences import Sentences

DEVICES = {
    "quorum-device-votes": lazy("Votes of the quorum device %(host)s: %(votes)s."),
    "quorum-device-without-vote": lazy(
        "The quorum device %(host)s does not vote. Votes assigned to it: %(assigned)s. State of its connection: "
        "%(state)s."
    ),
    "quorum-device-off": lazy("The quorum device %(host)s is configured, but not in use. Start corosync-qdevice."),
    "quorum-not-reported": lazy(
        "Corosync does not show votes to the console's account. The console counts the nodes instead, and cannot "
        "see a quorum device."
    ),
    "quorum-device-unknown": lazy(
        "The console cannot determine whether the quorum device %(host)s votes. Its account may lack permission, "
        "or it cannot read the response of Corosync."
    ),
}

CAPACITY = {
    "capacity": lazy("%(name)s: roles on this node use %(used)s of %(all)s."),
    "capacity-over": lazy("%(name)s: roles on this node use %(used)s, but the node has only %(all)s."),
    "capacity-unknown": lazy("%(name)s: the console cannot determine how much is in use."),
    "placed-by-capacity": lazy(
        "Pacemaker places roles according to the capacity of the nodes and the requirements of the roles "
        "(placement-strategy is %(strategy)s)."
    ),
    "capacity-ignored": lazy(
        "Pacemaker ignores the configured capacity of nodes and requirements of roles (placement-strategy is "
        "%(strategy)s)."
    ),
    "role-capacity": lazy(
        "Required capacity: %(figures)s. The role can run only on nodes that have this capacity free."
    ),
    "role-capacity-ignored": lazy("Required capacity: %(figures)s. Pacemaker ignores this when it places the role."),
    "why-node-full": lazy("Not enough %(name)s on %(node)s: %(needed)s needed, %(free)s free."),
}

STOPPED = {
    "why-stopped-by-administrator": lazy("Stopped by an administrator (target-role of %(resource)s)."),
    "why-all-stopped": lazy("The cluster keeps all roles stopped (stop-all-resources is true)."),
    "why-no-quorum": lazy("The cluster has no quorum, so it does not start roles (no-quorum-policy is %(policy)s)."),
    "why-ticket-missing": lazy("The required ticket %(ticket)s is not granted to this cluster (%(constraint)s)."),
    "why-partner-stopped": lazy("Must run on the same node as %(role)s, which is not running."),
    "why-partner-not-in-role": lazy(
        "Must run on the same node as the %(kind)s instance of %(role)s, but there is none."
    ),
    "why-earlier-stopped": lazy("Starts only after %(role)s, which is not running."),
    "why-node-offline": lazy("%(node)s is not online."),
    "why-node-standby": lazy("%(node)s is in standby."),
    "why-node-paused": lazy("%(node)s is paused or is shutting down."),
    "why-node-maintenance": lazy("%(node)s is in maintenance mode."),
    "why-node-forbidden": lazy("%(node)s is excluded by the constraint %(constraint)s."),
    "why-node-failed": lazy("Too many failures on %(node)s (%(count)s). Clean up the failures to try again."),
    "why-node-locked-out": lazy("Locked to %(owner)s, so %(node)s cannot run the role."),
    "why-node-unhealthy": lazy("The health of %(node)s does not allow the role (%(option)s)."),
    "why-node-avoided": lazy("No role starts on %(node)s with a negative score. Here it is %(score)s."),
    "why-node-too-small": lazy("%(node)s does not have enough %(name)s: %(needed)s needed, %(all)s in total."),
    "why-node-inside": lazy("%(node)s is a guest node inside this role."),
    "why-node-not-discovered": lazy(
        "%(constraint)s allows only other nodes than %(node)s (resource-discovery is exclusive)."
    ),
    "why-partner-excluded": lazy("%(role)s must run on the same node, but cannot run on %(node)s."),
    "why-agent-missing": lazy(
        "%(resource)s cannot run on %(node)s, because its agent or a program is not installed there. Install it, then "
        "clean up the failures."
    ),
    "why-agent-refuses-values": lazy(
        "%(resource)s cannot run on %(node)s, because its agent does not accept its parameters there. Correct them, "
        "then clean up the failures."
    ),
    "why-agent-without-permission": lazy(
        "%(resource)s cannot run on %(node)s, because its agent has no permission there. Correct this, then clean up "
        "the failures."
    ),
    "why-agent-unsuitable": lazy(
        "%(resource)s cannot run on %(node)s, because its agent there does not support a required operation. Update "
        "the agent, then clean up the failures."
    ),
    "why-misconfigured": lazy(
        "%(resource)s cannot run on %(node)s, because its agent reported a wrong configuration on %(where)s. Correct "
        "it, then clean up the failures."
    ),
    "why-node-not-allowed": lazy(
        "No constraint allows the role on %(node)s, and this cluster requires one (symmetric-cluster is false)."
    ),
    "why-node-possible": lazy("Otherwise, %(node)s could run the role."),
    "why-node-unknown": lazy(
        "No constraint excludes %(node)s. The node may lack capacity, or the cluster may still be working."
    ),
    "why-promoted": lazy("Promoted on %(nodes)s."),
    "why-locked": lazy("Locked to %(node)s until that node returns or the lock expires."),
}

CONSTRAINTS = {
    "why-together-must": lazy("Must run on the same node as %(roles)s (%(constraint)s)."),
    "why-together": lazy("Prefers the same node as %(roles)s (score %(score)s, %(constraint)s)."),
    "why-together-in-role-must": lazy(
        "Must run on the same node as the %(kind)s instance of %(roles)s (%(constraint)s)."
    ),
    "why-together-in-role": lazy(
        "On the same node as the %(kind)s instance of %(roles)s: score %(score)s (%(constraint)s)."
    ),
    "why-role-follows": lazy("As %(kind)s on the same node as %(roles)s: score %(score)s (%(constraint)s)."),
    "why-followed": lazy("Roles that follow this role: %(roles)s (score %(score)s, %(constraint)s)."),
    "why-apart-must": lazy("Never runs on the same node as %(roles)s (%(constraint)s)."),
    "why-apart": lazy("Avoids the same node as %(roles)s (score %(score)s, %(constraint)s)."),
    "why-after-must": lazy("Starts after %(roles)s and stops first (%(constraint)s)."),
    "why-after-only": lazy("Starts only after %(roles)s (%(constraint)s)."),
    "why-after": lazy("Starts after %(roles)s if both need to start (%(constraint)s)."),
    "why-before": lazy("Starts before %(roles)s (%(constraint)s)."),
    "why-ticket-granted": lazy("The required ticket %(ticket)s is granted (%(constraint)s)."),
    "why-never": lazy("Never runs on %(node)s (%(constraint)s)."),
    "why-always": lazy("Runs on %(node)s whenever possible (%(constraint)s)."),
    "why-prefers": lazy("Prefers %(node)s (score %(score)s, %(constraint)s)."),
    "why-avoids": lazy("Avoids %(node)s (score %(score)s, %(constraint)s)."),
    "why-never-promoted": lazy("Never promoted on %(node)s (%(constraint)s)."),
    "why-promotion": lazy("Promotion on %(node)s: score %(score)s (%(constraint)s)."),
    "why-console-move": lazy("This console is moving the role: %(node)s has score %(score)s (%(constraint)s)."),
    "why-rule": lazy("The placement also depends on a rule (%(constraint)s)."),
    "why-not-understood": lazy("Only Pacemaker can tell which other nodes %(constraint)s allows."),
    "why-clone-unpromotable": lazy("%(role)s, which this role needs, has no promotion score on %(node)s."),
    "why-clone-absent": lazy("%(role)s, which this role needs, does not run on %(node)s."),
    "why-health-lowers-score": lazy("The health of %(node)s adds the score %(score)s. Below 0, no role starts there."),
    "why-stays": lazy("Prefers to stay on its current node (score %(score)s, resource-stickiness)."),
}

NODES = {
    "node-is-remote": lazy("Remote node: runs roles, but has no vote."),
    "node-is-guest": lazy("Guest node in the role %(role)s: runs roles, but has no vote."),
    "node-kind-unknown": lazy("Unknown type of node: %(kind)s."),
    "node-guest-off": lazy("%(node)s is down, because the role %(role)s that contains this guest node is not running."),
    "node-health": lazy("Node health: %(health)s. The cluster may therefore move roles away from this node."),
    "node-not-fenceable": lazy("No fencing device can turn off %(node)s. If it fails, its roles start nowhere else."),
    "node-fencing-device-failed": lazy("The fencing device for %(node)s has failed, and may not work."),
    "node-fencing-unknown": lazy("The configuration does not say whether a fencing device can turn off %(node)s."),
    "capacity-may-not-suffice": lazy("The capacity %(name)s of %(node)s may not suffice for the roles of other nodes."),
    "node-feature-set": lazy("Pacemaker feature set: %(version)s."),
    "node-attribute": lazy("Attribute %(name)s: %(value)s."),
    "node-attribute-low": lazy("Attribute %(name)s is %(value)s, below the expected value of %(expected)s."),
}

CLUSTER = {
    "cluster-is-working": lazy("The cluster is working on %(roles)s."),
    "fencing-in-progress": lazy("%(node)s is being fenced (%(action)s)."),
    "node-version-unknown": lazy(
        "Nodes that do not report their Pacemaker version: %(nodes)s. Check whether Pacemaker is running there."
    ),
    "cluster-versions-differ": lazy("The nodes run different versions of Pacemaker. Finish the update."),
    "cluster-opt-in": lazy("Roles run only on nodes that a constraint allows (symmetric-cluster is false)."),
    "quorum-ignored": lazy(
        "The cluster continues without quorum. After a network split, a role may run on two nodes at the same time."
    ),
    "quorum-frozen": lazy(
        "The cluster has no quorum. Running roles continue, but no others start (no-quorum-policy is freeze). Start "
        "the missing nodes."
    ),
    "ticket-granted": lazy("The ticket %(ticket)s is granted to this cluster."),
    "ticket-standby": lazy("The ticket %(ticket)s is granted to this cluster, but in standby."),
    "ticket-revoked": lazy("The ticket %(ticket)s is not granted to this cluster."),
    "ticket-unknown": lazy("It is unknown whether the ticket %(ticket)s is granted to this cluster."),
}

RESOURCES = {
    "resource-failure-ignored": lazy("The resource failed, but its configuration ignores failures: %(reason)s"),
    "resource-locked-to": lazy("Waiting for %(node)s, because the resource is locked to that node."),
}

REFUSALS = {
    "owners-opt-in": lazy(
        "This cluster runs a role only where a constraint allows it (symmetric-cluster=false). Set the allowed "
        "nodes with Pacemaker's own tools (pcs constraint location)."
    ),
    "constraint-on-member": lazy(
        "The constraint %(constraint)s excludes a resource of this role from one of these nodes. Change it with "
        "Pacemaker's own tools."
    ),
    "constraint-shared": lazy(
        "The constraint %(constraint)s also applies to other resources. Change it with Pacemaker's own tools."
    ),
}

SENTENCES = Sentences({**CAPACITY, **DEVICES, **REFUSALS, **STOPPED, **CONSTRAINTS, **NODES, **CLUSTER, **RESOURCES})
