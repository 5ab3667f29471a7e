"""The reason for the last or current move of an object, as a sentence for its history."""

from django.utils.functional import Promise
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy as lazy

from clusters.domain.values.role_statuses import MOVING_STATUSES
from clusters.models import Transition
from clusters.presenters.details.details import TabSubject
from clusters.presenters.details.why import PastMove, present_move
from clusters.presenters.past_records import happened

MOVED: dict[str, Promise] = {
    "user": lazy("Last move: requested by %(who)s."),
    "drain": lazy("Last move: the previous node was drained."),
    "failover": lazy("Last move: failover."),
    "failback": lazy("Last move: failback."),
    "restart": lazy("Last move: restarted on another node."),
    "priority": lazy("Last move: caused by role priorities."),
    "balancer": lazy("Last move: load balancing."),
    "outside": lazy("Last move: requested outside this console."),
    "cluster": lazy("Last move: caused by a cluster rule."),
    "unknown": lazy("Last move: cause unknown."),
}
MOVES: dict[str, Promise] = {
    "user": lazy("Moving: requested by %(who)s."),
    "drain": lazy("Moving: the node is being drained."),
    "failover": lazy("Moving: failover."),
    "failback": lazy("Moving: failback."),
    "balancer": lazy("Moving: load balancing."),
    "outside": lazy("Moving: requested outside this console."),
}
"""Sentences for a current move, by cause. Other causes have the same general sentence."""


def current_move(subject: TabSubject) -> PastMove | None:
    """Return the current move; None if the object is not moving."""
    status = getattr(subject.item, "status", "")
    if status not in MOVING_STATUSES:
        return None
    changes = Transition.objects.filter(
        happened(subject.cluster), cluster=subject.cluster, kind=subject.kind, key=subject.id, what="status"
    )
    newest = changes.filter(after=status).select_related("operation").order_by("-at", "-id").first()
    return present_move(newest, subject.names) if newest else None


def sentence_of(move: PastMove, now: bool) -> str:
    """Return the reason for the move as a sentence."""
    words = MOVES.get(move.cause_name, lazy("Moving.")) if now else MOVED.get(move.cause_name, MOVED["unknown"])
    return str(words) % {"who": move.who}


def evidence_of(move: PastMove) -> str:
    """Return the details: the message of the cluster, and who requested the move and why."""
    is_shown = move.from_console and move.cause_name != "user"
    requester = _("Requested by %(who)s") % {"who": move.who} + "." if is_shown else ""
    return " ".join(part for part in (move.evidence, requester) if part)
