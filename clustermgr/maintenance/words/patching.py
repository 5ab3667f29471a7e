"""Why a patching run waits, and why a node failed."""

from django.utils.translation import gettext_lazy as lazy

from clusters.domain.values.legible import legible
from clusters.presenters.words.sentences import Sentences

PATCHING = {
    "patching-rule": lazy(
        "If roles are added or changed later, the run may also pause machines that are not live migrated, and restart "
        "other roles. It refuses any step that would do more."
    ),
    "cause-named-to-shut-down": lazy("Cannot leave, and is selected to shut down"),
    "cause-failback-after-drain": lazy("Failback after an earlier drain, without live migration"),
    "patching-node-not-returned": lazy("%(node)s is not back in service in time. Check its power and its screen."),
    "patching-node-removed": lazy("%(node)s no longer belongs to the cluster."),
    "patching-costs-quorum": lazy("Without %(node)s, the cluster would lose its quorum."),
    "patching-resumed": lazy(
        "%(node)s was resumed, so roles may be running on it. Drain it again before you restart it, or confirm that it "
        "is patched."
    ),
    "patching-roles-without-target": lazy(
        "Roles of %(node)s that no other node can take: %(count)s, for example %(role)s."
    ),
    "patching-machine-keeps-running": lazy("%(name)s cannot leave the node, and was not shut down. %(why)s"),
    "patching-migration-failed": lazy("%(name)s could not be live migrated, so its node was not drained. %(why)s"),
    "patching-without-failback": lazy(
        "The roles were not failed back, because that would do more than was confirmed. %(why)s"
    ),
    "patching-node-out-of-service": lazy("%(node)s is not in service."),
    "patching-machine-unseen": lazy("The cluster does not report this virtual machine at present."),
    "patching-machine-still-off": lazy(
        "The run shuts down no further virtual machine until these are running again: %(machines)s."
    ),
    "patching-machines-left-off": lazy("The run has shut down %(machines)s, and could not start them again."),
    "patching-pool-needs-empty-node": lazy(
        "A role can run only on %(node)s. The storage pool needs a complete drain, so add a possible owner."
    ),
    "patching-not-a-machine": lazy("%(name)s is no virtual machine, so a run cannot shut it down."),
    "patching-too-many-failed": lazy("The run is paused, because too many nodes have failed: %(count)s."),
    "patching-needs-operator": lazy(
        "The run is paused, because %(user)s may no longer operate this cluster. Resume it to continue in your name."
    ),
    "patching-user-not-confirmed": lazy(
        "The run is paused, because %(provider)s no longer confirms %(user)s. The sign-in has expired, or the account "
        "has lost its access. Sign in again and resume the run, or let another operator resume it."
    ),
    "patching-needs-sign-in": lazy(
        "The run continues only while your sign-in at %(provider)s is valid. If the sign-in expires, the run is "
        "paused and sends an alert. For a run at night, sign in again shortly before, or start it with the token of a "
        "service account."
    ),
    "patching-without-current-data": lazy(
        "The console has no current data of this cluster, so it cannot check the node. Check the Connection page."
    ),
    "patching-late": lazy(
        "The run is paused, because it could not begin within %(minutes)s minutes of its start time. Resume it to "
        "patch the nodes now, or stop it."
    ),
    "patching-held-up": lazy(
        "The run is paused, because it was held up for more than %(minutes)s minutes. Resume it to continue now, or "
        "stop it to put drained nodes back into service."
    ),
    "patching-restored": lazy(
        "The run is paused, because a backup of the console was restored. The run may have continued or ended after "
        "the backup. Check the nodes, then resume or stop the run."
    ),
    "patching-ended-early": lazy("The run was ended while %(node)s was out of service."),
    "patching-without-drain": lazy(
        "%(version)s cannot drain nodes. Move the roles away from a node and pause it, then patch only this node."
    ),
    "patching-unreadable": lazy(
        "Another version of the console started this run, so it cannot be continued. Resume the nodes that are paused."
    ),
    "patching-needs-nodes": lazy("Select at least one node."),
    "patching-needs-time": lazy("Enter the date and time of the start."),
    "patching-time-passed": lazy("Enter a later start: it is already %(now)s by the clock of this cluster."),
    "patching-is-open": lazy("Another patching run of this cluster is in progress. Open it and stop it first."),
}

STORAGE = {
    "patching-waits-for-storage": lazy("Waiting until all volumes are healthy. %(why)s"),
    "patching-mirror-too-long": lazy(
        "The run is paused, because it has waited %(hours)s hours for a mirror. Check DRBD on the nodes. Then resume "
        "the run to wait again, or stop it."
    ),
    "patching-repair-too-long": lazy(
        "The run is paused, because it has waited %(hours)s hours for healthy volumes. Check the pool for lost or slow "
        "disks. Then resume the run to wait again, or stop it."
    ),
    "patching-mode-ends": lazy("Storage maintenance mode must end on %(node)s first."),
    "patching-mode-unreachable": lazy(
        "The disks of %(node)s may still be in storage maintenance mode. The run can end the mode only when the node "
        "responds."
    ),
    "patching-mode-not-ended": lazy(
        "The run could not end storage maintenance mode on %(node)s, and will try again. %(why)s"
    ),
    "patching-mode-stays": lazy(
        "%(why)s The disks of %(node)s may still be in storage maintenance mode, which keeps the volumes degraded."
    ),
    "patching-mode-left": lazy(
        "Patching run %(run)s does not end the mode, and the volumes stay degraded. Check that %(node)s will not "
        "restart, then end the mode and resume the node."
    ),
    "patching-mode-until-resumed": lazy(
        "The volumes stay degraded while %(node)s is paused. Check that the node will not restart, then resume it."
    ),
}

COMMAND = {
    "patch-command-not-set": lazy("This cluster has no patch command. A superuser can set one on the Connection page."),
    "patch-command-needs-drain": lazy("Roles may be running on %(node)s. Drain it before its patch command runs."),
    "patch-command-installs": lazy("The patch command installs updates."),
    "patch-command-cut-off": lazy(
        "The connection to %(node)s has ended. The console checks whether the node restarts."
    ),
    "patch-command-restarted": lazy("%(node)s restarted before its patch command reported a result."),
    "patch-command-failed": lazy(
        "The patch command failed on %(node)s with exit code %(exit)s. The last lines of its output: %(output)s"
    ),
    "patch-command-failed-without-output": lazy(
        "The patch command failed on %(node)s with exit code %(exit)s and no output. Run the command there manually."
    ),
    "patch-command-not-found": lazy(
        "%(node)s cannot start %(program)s, or a program that the patch command uses. Check that they are installed, "
        "and that the console's account may run them."
    ),
    "patch-command-needs-deadline": lazy(
        "The patch command could restart a node after the maintenance window. Add the argument %(word)s to it, and "
        "let your script skip the restart after that time."
    ),
    "patch-command-too-long": lazy(
        "The patch command did not end on %(node)s within %(minutes)s minutes. Check whether it is still running there."
    ),
    "patch-command-unknown": lazy(
        "The result of the patch command on %(node)s is unknown, because the connection or the console was "
        "interrupted. Check whether it is still running there, and whether the updates are installed."
    ),
}
ENTERED = {
    "patch-command-unreadable": lazy("Enter the patch command in one line of at most %(most)s characters."),
    "patch-command-open-quote": lazy("The patch command has an open quotation mark, or ends with a backslash."),
    "patch-command-without-program": lazy("Begin the patch command with the path of a program."),
    "patch-command-for-a-shell": lazy(
        "The patch command is one program with its arguments, without %(word)s. Write several steps into a script on "
        "the nodes, and enter the path of the script."
    ),
}

SENTENCES = Sentences({**PATCHING, **STORAGE, **COMMAND, **ENTERED}, {("patch-command-failed", "output"): legible})
