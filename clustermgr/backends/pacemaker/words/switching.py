"""Reasons why a Pacemaker cluster does not start, stop or move a role. A sentence may contain several reasons."""

from django.utils.translation import gettext_lazy as lazy

from clusters.presenters.words.sentences import Sentences

SENTENCES = Sentences({
    "start-held": lazy(
        "Pacemaker has not started the resource yet. %(why)s The resource starts automatically when this is "
        "resolved."
    ),
    "stop-held": lazy("Pacemaker has not stopped the resource yet. %(why)s"),
    "why-wanted-again": lazy("The configuration was changed and requires %(role)s to run again. Check who changed it."),
    "no-better-node": lazy("Pacemaker finds no other node for %(role)s and would stop the role. %(why)s"),
    "would-not-be-placed-there": lazy("Pacemaker would not place %(role)s on %(node)s. %(why)s"),
    "drain-would-stop": lazy(
        "The node is not drained, because that would stop %(roles)s: no other node can take over. Fix the cause, "
        "or take offline what cannot move. %(why)s"
    ),
    "no-other-node-can-run": lazy("No other node can run the role. %(why)s"),
    "would-be-restarted": lazy(
        "Pacemaker would restart %(role)s instead of migrating it live. Its settings have changed, or a resource "
        "that must stay with it cannot be migrated live. Choose quick migration, or move the role."
    ),
    "best-node-unknown": lazy(
        "Pacemaker's scheduler does not report whether another node can run %(role)s. Select a node."
    ),
    "stopped-instead": lazy("Pacemaker found no other node for %(role)s and stopped the role. The move was withdrawn."),
    "why-later-unmanaged": lazy("%(role)s must stop first, but Pacemaker does not manage it."),
})  # fmt: skip
