"""The roles that a cluster has taken offline to make room for those of a failed node (C08).

Their state does not differ from that of a role that somebody has stopped, so their history has to tell.
"""

from datetime import timedelta

from clusters.domain.incidents.outcomes import is_running
from clusters.domain.items import Role
from clusters.domain.log import Cause
from clusters.models import Cluster, Incident, Transition
from clusters.presenters.current_state import state_of
from clusters.presenters.past_records import happened

BEFORE = timedelta(minutes=1)  # an incident is stored a moment after its first changes
AFTER = timedelta(minutes=15)


def preempted_roles(cluster: Cluster, failure: Incident) -> list[Role]:
    """Return those that were taken offline soon after this failure, and have neither run nor been changed since."""
    changes = Transition.objects.filter(happened(cluster), cluster=cluster, kind=Role.kind, what="status")
    soon = changes.filter(recorded_at__range=(failure.recorded_at - BEFORE, failure.recorded_at + AFTER))
    keys = set(soon.filter(cause=Cause.PRIORITY, at__gte=failure.began_at).values_list("key", flat=True))
    stopped = [role for key in keys if (role := state_of(cluster).find(Role, key)) and not is_running(role)]
    if not stopped:
        return []
    later = changes.filter(key__in=[role.id for role in stopped], at__gte=failure.began_at).order_by("at", "pk")
    last_cause = dict(later.values_list("key", "cause"))
    return [role for role in stopped if last_cause[role.id] == Cause.PRIORITY]
