"""States and refusals of Pacemaker clusters."""

from datetime import UTC, datetime

from django.utils.translation import gettext_lazy as lazy
from django.utils.translation import ngettext_lazy

from clusters.presenters.words.catalogue.refusals import operation
from clusters.presenters.words.sentences import Sentences

NODES = {
    "node-facts-missing": lazy("The cluster reports too little to determine the state of %(node)s."),
    "node-unclean": lazy(
        "%(node)s left the cluster unexpectedly and has not been fenced yet. Roles may still be running there."
    ),
    "node-unclean-online": lazy(
        "%(node)s must be fenced because of a failure that nothing else can resolve. Until then, the state of its "
        "roles is unknown."
    ),
    "node-path-uncertain": lazy(
        "The state of %(node)s is unknown, because its connection runs through %(nodes)s, whose state is unknown."
    ),
    "node-lost-unfenced": lazy(
        "%(node)s left the cluster unexpectedly and was not fenced, because fencing is disabled. Roles may still "
        "be running there while the cluster also starts them on other nodes."
    ),
    "node-pending": lazy("%(node)s is joining the cluster."),
    "fenced-when-managed": lazy(
        "Unmanaged roles were left on %(node)s, whose Cluster service is not running. Managing them again gets the "
        "node fenced, which cuts its power. First start the Cluster service there."
    ),
    "fenced-after-node-maintenance": lazy(
        "Roles were left on %(node)s, whose Cluster service is not running. Ending its maintenance mode gets the node "
        "fenced, which cuts its power. First start the Cluster service there."
    ),
    "fenced-after-cluster-maintenance": lazy(
        "%(node)s is not a working member of the cluster. Ending the cluster's maintenance mode gets the node fenced, "
        "which cuts its power. First start the Cluster service there."
    ),
    "would-start-twice": lazy(
        "%(role)s is running on %(node)s, where the cluster does not expect it, and would start a second time. Run "
        "crm_resource --refresh --resource %(role)s while the Cluster service is running on that node."
    ),
    "left-and-silent": lazy(
        "%(node)s has left the cluster without being fenced, and does not report its virtual machines. One that was "
        "moved there by hand may still run. Start the Cluster service there, or fence the node."
    ),
    "last-seen-outside": lazy(
        "Last seen running on %(node)s, which has left the cluster and does not respond. Start the Cluster service "
        "there, or fence the node, before the machine starts elsewhere."
    ),
    "left-without-fencing": lazy(
        "%(node)s has left the cluster, and fencing is disabled. A role that still runs there starts a second time "
        "when the cluster manages it again. First start the Cluster service there."
    ),
    "node-standby-after-failure": lazy(
        "%(node)s was put in standby because of a failure. Fix the cause, then clean up the failures."
    ),
    "node-maintenance": lazy("%(node)s is in maintenance mode. Its roles are not monitored."),
    "node-unreachable-for-nodes": lazy(
        "%(node)s responds to the console, but not to the other nodes. Check the cluster network of this node."
    ),
    "node-fenced": lazy("%(node)s was fenced."),
    "node-left": lazy("%(node)s left the cluster."),
    "node-not-in-corosync": lazy(
        "%(name)s is not in corosync.conf. If the node was renamed or removed, run crm_node --force --remove "
        "%(argument)s on another node."
    ),
    "node-not-online": lazy("%(node)s is not online."),
    "cluster-maintenance-mode": lazy(
        "The cluster is in maintenance mode. It does not start, stop or monitor any roles."
    ),
    "node-fencing-failed": ngettext_lazy(
        "Fencing %(node)s has failed %(count)s time, most recently at %(at)s. Check the fencing device: %(devices)s. "
        "If you have verified that the node is off, confirm this, so that its roles can start elsewhere.",
        "Fencing %(node)s has failed %(count)s times, most recently at %(at)s. Check the fencing device: %(devices)s. "
        "If you have verified that the node is off, confirm this, so that its roles can start elsewhere.",
        "count",
    ),
    "no-fencing-device": lazy(
        "No role can start, because fencing is enabled but no fencing device is configured. Configure a fencing "
        "device, or disable fencing."
    ),
    "fencing-disabled": lazy("Fencing is disabled. After a failure, a role may run on two nodes at the same time."),
}

ROLES = {
    "owner-unclean": lazy(
        "%(node)s has not been fenced yet. Until then, it is unknown whether the role is still running there."
    ),
    "may-run-on-lost-nodes": lazy(
        "The nodes that respond have no quorum and do not run the role. It may be running on a node that they do not "
        "reach: %(nodes)s."
    ),
    "owner-left-running": lazy(
        "Last seen on %(node)s. That node left the cluster without stopping the role, because Pacemaker did not "
        "manage it. Whether the role is still running there is unknown."
    ),
    "owner-joining": lazy(
        "%(node)s is still joining the cluster. Until it has joined, the state of the role is unknown."
    ),
    "several-owners": lazy("Running on several nodes at the same time: %(nodes)s. Stop all instances but one now."),
    "resource-blocked": lazy("Blocked after a failure. %(cause)s Fix the cause, then clean up the failures."),
    "migration-blocked": lazy(
        "The live migration failed. The role still runs, but is not highly available until its failures are cleaned "
        "up. The console does that after its own migrations. %(cause)s"
    ),
    "resource-blocked-now": lazy("%(role)s is blocked after a failure. Clean up its failures first."),
    "resource-failed-because": lazy("The resource failed. %(cause)s"),
    "no-instance-promoted": lazy("Running, but none of the instances is promoted."),
    "resource-not-probed": lazy("Pacemaker has not yet checked on all nodes whether this resource is running."),
    "resource-facts-missing": lazy("The cluster reports too little to determine the state of the resource."),
    "role-failed-there": lazy("%(role)s failed on %(node)s. %(cause)s Clean up its failures first."),
    "role-cannot-fail-over": lazy(
        "The role is running, but cannot fail over to %(nodes)s because it failed there. %(cause)s Fix the cause, "
        "then clean up the failures."
    ),
    "resource-orphaned": lazy("No longer in the cluster configuration. Clean up the failures to remove this entry."),
    "resource-unmanaged": lazy("Unmanaged: Pacemaker does not start or stop this resource."),
    "clone-lacks": lazy("Partially running: instances of %(resources)s are missing on some nodes."),
    "resource-held-stopped": lazy("Stopped, although it should be running. The details show the reason."),
}

FAILURES = {
    "fails-restarts-on-node": lazy("After a failure, the resource restarts on the same node, however often it fails."),
    "fails-moves": ngettext_lazy(
        "After %(count)s failure on a node, the resource moves to another node.",
        "After %(count)s failures on a node, the resource moves to another node.",
        "count",
    ),
    "fails-moves-at-start": lazy("If a start fails, the resource moves to another node immediately."),
    "fails-start-counts": lazy("A failed start counts like any other failure (start-failure-is-fatal is false)."),
    "fails-never-moves": lazy(
        "The resource never moves because of failures, not even after a failed start (migration-threshold is 0)."
    ),
    "fails-ignore": lazy("If monitoring finds a failure, the cluster ignores it (on-fail=ignore)."),
    "fails-block": lazy(
        "If monitoring finds a failure, the resource is blocked until its failures are cleaned up (on-fail=block)."
    ),
    "fails-demote": lazy("If monitoring finds a failure, the resource is demoted (on-fail=demote)."),
    "fails-stop": lazy("If monitoring finds a failure, the resource is stopped and does not restart (on-fail=stop)."),
    "fails-standby": lazy("If monitoring finds a failure, all resources move away from that node (on-fail=standby)."),
    "fails-fence": lazy("If monitoring finds a failure, the node is fenced (on-fail=fence)."),
    "fails-unknown": lazy(
        "The console cannot determine the current value of %(name)s. It depends on a Pacemaker rule or cannot be read."
    ),
    "fails-by-resource": lazy(
        "The resources of this role have different failure settings. See the details of each resource."
    ),
    "stop-fails-fences": lazy("If a stop fails or takes too long, the node is fenced."),
    "migration-fails-reboots": lazy("If a live migration fails, Pacemaker stops the resource and starts it again."),
    "failures-expire": lazy("Failures expire %(seconds)s after the last one."),
    "failures-never-expire": lazy("Failures do not expire. They count until they are cleaned up."),
    "failed-times": lazy("Current failures of %(resource)s on %(node)s: %(count)s."),
    "failed-until-cleanup": lazy(
        "%(resource)s failed on %(node)s and cannot start there until its failures are cleaned up."
    ),
}

REFUSALS = {
    "role-has-constraint": lazy(
        "The constraint %(constraint)s links %(role)s to %(roles)s and would become invalid. Remove the constraint "
        "first, with the tool that created it."
    ),
    "role-is-referenced": lazy(
        "The tag or access rule %(by)s refers to %(role)s. Remove that reference first, with the tool that created it."
    ),
    "forecast-runs-outside-cluster": lazy(
        "%(role)s would continue to run on %(node)s, but outside the cluster. The cluster would not restart it "
        "after a failure."
    ),
    "forecast-stays-off": lazy("%(role)s would stay off and no longer be part of the cluster."),
    "forecast-constraints-removed": lazy("Constraints that would also be removed: %(constraints)s."),
    "set-at-member": lazy(
        "The resource %(resource)s in this role has its own %(name)s, which takes precedence. Change the setting "
        "of that resource."
    ),
    "not-with-pacemaker": lazy("Pacemaker clusters do not support this action: %(command)s."),
    "links-set-in-corosync": lazy(
        "The networks of this cluster are the links of Corosync. Change them in corosync.conf on every node."
    ),
    "nodes-join-with-own-tools": lazy(
        "Add the node with the cluster's own tools, for example with pcs. It then appears here."
    ),
    "disks-are-resources": lazy(
        "Disks of Pacemaker clusters are resources of roles. Start and stop them on the Resources tab of the role, and "
        "change them with pcs or crm."
    ),
    "no-core-resources": lazy("Pacemaker has no core resources. The nodes choose the current host server themselves."),
    "destroyed-with-own-tools": lazy(
        "Destroy this cluster with its own tools, for example pcs cluster destroy. To remove it only from the console, "
        "open the Connection page."
    ),
    "name-set-in-corosync": lazy(
        "This cluster has its name in corosync.conf. A superuser can change the name that the console shows on the "
        "Connection page."
    ),
    "quorum-set-in-corosync": lazy(
        "The console cannot change votes and quorum of this cluster. They are set in corosync.conf, which must be the "
        "same on every node. Change them with pcs quorum or crm corosync."
    ),
    "pause-always-drains": lazy("This cluster cannot pause a node without draining it. Choose Pause, drain roles."),
    "drain-target-not-chosen": lazy("Pacemaker chooses the target nodes of a drain itself. Do not select a target."),
    "role-unknown": lazy("The cluster has no role named %(role)s."),
    "role-gone": lazy("%(role)s no longer exists."),
    "role-is-moving": lazy("%(role)s is already moving."),
    "role-is-leaving": lazy(
        "%(role)s is still migrating away from this node. If you resume the node now, Pacemaker restarts the role. "
        "Wait until the migration has finished."
    ),
    "role-not-running": lazy("%(role)s must be running on exactly one node for this action."),
    "runs-on-many-nodes": lazy("%(role)s runs on several nodes at the same time and cannot be moved."),
    "fencing-device-stays": lazy("%(role)s is a fencing device, which the cluster manages itself."),
    "migration-not-allowed": lazy(
        "%(role)s does not allow live migration. Choose Repair if it is offered, or use Move."
    ),
    "storage-on-one-node": lazy(
        "%(role)s cannot be live migrated, because its storage %(provider)s is on one node at a time. Use Move."
    ),
    "target-not-available": lazy("%(node)s cannot accept roles now. Choose another node."),
    "target-forbidden": lazy("A location constraint prevents this role from running on %(node)s."),
    "move-constraint-left": lazy(
        "An earlier move left the constraint %(constraint)s behind. Remove this constraint first."
    ),
    "setting-not-with-pacemaker": lazy("Pacemaker does not support this setting: %(name)s."),
    "pacemaker-starts-all": lazy("Pacemaker starts every role automatically. To prevent that, take the role offline."),
    "colocation-of-others": lazy(
        "The constraint %(constraint)s was not created by this console. Keep its name in the list, or remove the "
        "constraint with the tool that created it."
    ),
    "unmanaged-during-maintenance": lazy(
        "Pacemaker does not manage %(role)s now, because its node or the cluster is in maintenance mode."
    ),
    "volume-has-no-owner": lazy("Every node accesses %(disk)s directly, so this disk has no owner node."),
    "node-runs-already": lazy("The cluster is already running on %(node)s."),
    "only-normal-start": lazy("This cluster supports only a normal start of a node. Choose Start Cluster service."),
    "node-address-missing": lazy("The console has no address for %(node)s. Add the address on the Connection page."),
    "request-not-supported": lazy("This cluster does not support this request."),
    "nothing-to-plan": lazy("The action needs no plan of Pacemaker's scheduler."),
    "scheduler-cannot-simulate": lazy("No forecast available: Pacemaker's scheduler cannot simulate this action."),
    "forecast-needs-quorum-device": lazy(
        "This forecast assumes that the quorum device gives its vote to the remaining nodes. "
        "Without that vote they lose quorum and stop their roles."
    ),
    "forecast-fences": lazy("%(node)s would be fenced: %(reason)s."),
}

MOVES = {
    "failed-migration-would-reboot": lazy("If the migration fails, Pacemaker restarts %(role)s."),
    "live-migration-failed-recovered": lazy(
        "The live migration of %(role)s failed, so Pacemaker restarted the role. %(cause)s"
    ),
    "live-migration-failed-blocked": lazy(
        "The live migration of %(role)s failed. The role continues to run on its original node. %(cause)s"
    ),
    "moved-by-restart": lazy("%(role)s was not migrated live. It was stopped and then started on %(node)s."),
    "waits-for-moves": lazy("Waiting for %(behind)s. Pacemaker starts this move after its current actions."),
    "move-not-started": lazy(
        "Pacemaker has not started the move yet. Check the free capacity of the target, and the load and migration "
        "limits of the nodes."
    ),
    "drain-stopped-roles": lazy(
        "%(node)s is drained, but no other node could run %(roles)s. Pacemaker stopped what could not move. Fix "
        "the cause, then bring it online."
    ),
    "drain-cancelled": lazy(
        "The drain was cancelled. %(node)s accepts roles again. Roles that have already left stay on their new nodes."
    ),
    "drain-completes-later": lazy(
        "All roles have left the node. The drain is completed after the migration of %(roles)s."
    ),
    "roles-still-moving": lazy("Moving now: %(behind)s. Next: %(roles)s."),
    "cancel-would-reboot": lazy("This migration cannot be cancelled, because Pacemaker would restart %(role)s."),
    "migration-being-cancelled": lazy(
        "The migration is being cancelled. The virtual machine continues to run on its node."
    ),
    "move-has-begun": lazy("The move can no longer be cancelled, because %(role)s has already been stopped for it."),
    "move-not-from-console": lazy(
        "This console did not request a move of %(role)s. If you cancelled a move that was requested elsewhere, it "
        "would start again."
    ),
    "move-already-finished": lazy("The move finished before it could be cancelled."),
    "move-failed": lazy("The move of %(role)s failed on %(node)s during %(task)s. %(cause)s"),
    "move-not-performed": lazy("Pacemaker did not perform the move in time. The request was withdrawn."),
    "evidence-console": lazy("Requested in a console."),
    "evidence-constraint": lazy("Caused by the location constraint %(constraint)s."),
    "evidence-standby": lazy("All roles had to leave %(node)s."),
    "evidence-failure": lazy("%(task)s failed on %(node)s: %(reason)s"),
    "evidence-node-lost": lazy("%(node)s left the cluster or was fenced."),
}


def time_in_utc(text: str) -> str:
    """Return a time in UTC. Sentences are the same for all users, so they cannot use a user's time zone."""
    return f"{datetime.fromisoformat(text).astimezone(UTC):%Y-%m-%d %H:%M:%S} UTC" if text else "–"


SENTENCES = Sentences(
    {**NODES, **ROLES, **FAILURES, **REFUSALS, **MOVES},
    {("not-with-pacemaker", "command"): operation, ("node-fencing-failed", "at"): time_in_utc},
)
