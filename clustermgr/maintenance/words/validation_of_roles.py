"""What validation tests find in the quorum, in the configuration of the cluster, and in roles."""

from django.utils.translation import gettext_lazy as lazy
from django.utils.translation import ngettext_lazy

from clusters.presenters.words.durations import duration
from clusters.presenters.words.sentences import Sentences

QUORUM = {
    "found-quorum-unknown": lazy("The cluster does not report whether it has quorum."),
    "found-no-quorum": lazy("The cluster has lost its quorum. Votes present: %(present)s, needed: %(needed)s."),
    "found-forced-quorum": lazy("The cluster was started with forced quorum."),
    "found-disk-only": lazy("Only the disk witness has a vote."),
    "found-even-votes-without-witness": lazy(
        "The number of voting nodes is even (%(count)s), and the cluster has no witness."
    ),
    "found-no-witness": lazy("The cluster has no witness."),
    "found-witness-makes-votes-even": lazy(
        "The number of voting nodes is odd (%(count)s), and the witness makes the number of votes even."
    ),
    "found-witness-failed": lazy("The witness does not respond."),
    "found-witness-unknown": lazy("The state of the witness is unknown."),
    "found-witness-disk-small": lazy("The disk witness %(disk)s is smaller than %(least_mb)s MB."),
    "found-witness-on-volume": lazy("The disk witness %(disk)s is a shared volume."),
    "found-nodes-without-vote": ngettext_lazy("%(nodes)s has no vote.", "%(nodes)s have no vote.", "count"),
    "found-static-votes": lazy("Dynamic quorum is disabled."),
    "found-cluster-stopped": lazy("The cluster has no quorum and has stopped."),
    "found-no-failure-survived": lazy("The cluster stops when one more node fails."),
    "found-fewer-failures-survived": ngettext_lazy(
        "The cluster survives the failure of %(count)s node. With the recommended quorum settings, up to %(possible)s "
        "nodes may fail at the same time.",
        "The cluster survives the failure of %(count)s nodes at the same time. With the recommended quorum settings, "
        "up to %(possible)s nodes may fail.",
        "count",
    ),
}
CONFIGURATION = {
    "found-resources-unknown": lazy("The state of these resources is unknown: %(resources)s."),
    "found-core-resources-down": ngettext_lazy(
        "The core resource %(resources)s is not online.", "These core resources are not online: %(resources)s.", "count"
    ),
    "found-failure-not-survived": lazy("The cluster does not survive the failure of each node. %(why)s"),
    "found-failure-unknown": lazy("It is unknown whether the cluster survives the failure of each node. %(why)s"),
    "found-no-fencing-device": lazy("The cluster has no fencing device."),
    "found-fencing-disabled": lazy("Fencing is disabled."),
    "found-fencing-unknown": lazy("The cluster does not report fencing while it is in maintenance mode."),
    "found-fencing-failed": lazy("The cluster could not fence %(nodes)s."),
    "found-all-roles-stopped": lazy("An option of the cluster keeps all roles stopped."),
    "found-quorum-ignored": lazy("An option lets nodes continue without quorum."),
    "found-maintenance-mode": lazy("The cluster is in maintenance mode."),
    "found-short-heartbeats": lazy(
        "A node counts as failed after %(seconds)s without a heartbeat. The default of this version is %(usual)s."
    ),
    "found-old-functional-level": lazy(
        "The functional level of the cluster is %(level)s. Its nodes support level %(latest)s."
    ),
}
ROLES = {
    "found-roles-failed": ngettext_lazy(
        "%(count)s role has failed: %(roles)s.", "%(count)s roles have failed: %(roles)s.", "count"
    ),
    "found-roles-partial": ngettext_lazy(
        "%(count)s role is only partially running: %(roles)s.",
        "%(count)s roles are only partially running: %(roles)s.",
        "count",
    ),
    "found-roles-unknown": lazy("The state of these roles is unknown: %(roles)s."),
    "found-single-owner": ngettext_lazy(
        "%(count)s role has fewer than two possible owners: %(roles)s.",
        "%(count)s roles have fewer than two possible owners: %(roles)s.",
        "count",
    ),
    "found-preferred-owner-gone": ngettext_lazy(
        "%(count)s role has a preferred owner that no longer belongs to the cluster: %(roles)s.",
        "%(count)s roles have a preferred owner that no longer belongs to the cluster: %(roles)s.",
        "count",
    ),
    "found-preferred-owner-refused": ngettext_lazy(
        "%(count)s role has a preferred owner that is not one of its possible owners: %(roles)s.",
        "%(count)s roles have a preferred owner that is not one of their possible owners: %(roles)s.",
        "count",
    ),
    "found-roles-stranded": ngettext_lazy(
        "If %(node)s fails, no other node can take %(count)s role: %(roles)s.",
        "If %(node)s fails, no other node can take %(count)s roles: %(roles)s.",
        "count",
    ),
    "found-rules-broken": ngettext_lazy(
        "%(count)s affinity rule is violated: %(rules)s.", "%(count)s affinity rules are violated: %(rules)s.", "count"
    ),
}

SENTENCES = Sentences(
    {**QUORUM, **CONFIGURATION, **ROLES},
    {("found-short-heartbeats", "usual"): lambda seconds: duration(float(seconds))},
)
