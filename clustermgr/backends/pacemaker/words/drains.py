"""Why a node of a Pacemaker cluster is not emptied."""

from django.utils.translation import gettext_lazy as lazy

from clusters.presenters.words.sentences import Sentences

DRAINS = {
    "drain-held": lazy(
        "These roles could not leave %(node)s and stay there: %(roles)s. Either their live migration failed or was "
        "cancelled, or they are in maintenance mode, unmanaged or blocked. Fix the cause, then drain the node again. "
        "%(cause)s"
    ),
    "drain-interrupted-roles": lazy(
        "%(node)s is drained, but Pacemaker stopped and started %(roles)s instead of a live migration."
    ),
    "drain-unfinished": lazy(
        "The drain of %(node)s has stopped, and does not continue by itself. The node is paused, and still has its "
        "storage. Drain it again, or resume it."
    ),
    "failback-without-copy": lazy("%(node)s has no current copy of its DRBD mirror yet."),
    "blocked-on-target": lazy(
        "The live migration of %(roles)s to %(node)s has failed. Until you clean up these failures, Pacemaker also "
        "counts the role on %(node)s."
    ),
    "patching-roles-held": lazy(
        "Roles of %(node)s that cannot leave, because they are unmanaged or blocked: %(count)s, for example %(role)s."
    ),
    "service-needed": lazy(
        "%(roles)s cannot leave %(node)s: each is unmanaged or blocked. If the Cluster service stopped, the storage of "
        "these roles would be removed. First manage each role, or clean up its failures."
    ),
    "service-not-stopped": lazy(
        "The Cluster service was not stopped, because %(roles)s could not leave %(node)s. These roles continue to run "
        "there. Fix the cause, then try again."
    ),
}
SENTENCES = Sentences(DRAINS)
