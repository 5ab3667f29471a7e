"""Cluster-Aware Updating: its state, its start, and why a patching run waits for it."""

from django.utils.translation import gettext_lazy as lazy

from clusters.domain.values.legible import legible
from clusters.presenters.words.sentences import Sentences

UPDATING = {
    "updating-at-work": lazy("Cluster-Aware Updating is in progress. It drains and restarts one node after the other."),
    "updating-already-runs": lazy("Cluster-Aware Updating is already in progress."),
    "updating-may-still-run": lazy("Cluster-Aware Updating may still be in progress."),
    "updating-needs-role": lazy("This cluster has no role for Cluster-Aware Updating. Use Patch nodes instead."),
    "updating-during-patching": lazy("A patching run of the console has not ended yet. Wait for its end, or stop it."),
    "updating-restarts-nodes": lazy(
        "Cluster-Aware Updating drains, updates and restarts all nodes, one after the other, with the settings of its "
        "role. Roles that cannot live migrate are interrupted."
    ),
    "updating-cannot-be-stopped": lazy("The console cannot stop this run. To stop it, use Stop-CauRun on a node."),
    "updating-has-begun": lazy("Cluster-Aware Updating has begun. The Patch nodes page shows its state."),
    "updating-begin-unread": lazy(
        "Windows has accepted the start, but the console cannot read whether the run has begun. Check with Get-CauRun "
        "on a node."
    ),
    "updating-has-not-begun": lazy(
        "Windows has accepted the start, but no run has begun. Check with Get-CauClusterRole on a node that the role "
        "is enabled and online."
    ),
    "updating-tools-missing": lazy(
        "The cmdlets for Cluster-Aware Updating are missing. Install the Failover Clustering Tools on the nodes, then "
        "install the JEA endpoint again."
    ),
    "updating-read-refused": lazy("%(node)s answers: %(text)s"),
    "updating-answer-unknown": lazy("The console does not understand the answer of Windows."),
}
PATCHING = {
    "patching-checks-updating": lazy("The console first checks that Cluster-Aware Updating is not in progress."),
    "patching-checks-updating-again": lazy(
        "The console could not read whether Cluster-Aware Updating is in progress, and tries again."
    ),
    "patching-updating-unknown": lazy(
        "The console cannot read whether Cluster-Aware Updating is in progress. Check with Get-CauRun on a node."
    ),
    "patching-during-updating": lazy("Cluster-Aware Updating is in progress. Start patching when it has ended."),
    "patching-node-still-installs": lazy(
        "A node is still installing updates, and may restart. Wait until its operation has ended."
    ),
    "patching-paused-for-updating": lazy(
        "The run is paused, because Cluster-Aware Updating was in progress. Resume the run when that has ended."
    ),
    "patching-updating-unread": lazy(
        "The run is paused, because the console could not read whether Cluster-Aware Updating is in progress. Check "
        "with Get-CauRun on a node. If you resume the run, it no longer pauses for this reason."
    ),
}

SENTENCES = Sentences({**UPDATING, **PATCHING}, {("updating-read-refused", "text"): legible})
