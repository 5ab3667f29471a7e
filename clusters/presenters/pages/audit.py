"""The audit of a cluster on paper: the operations of a period, with who requested them, why, and what they changed."""

from dataclasses import dataclass
from datetime import datetime

from django.urls import reverse
from django.utils import timezone

from clusters.domain.state import State
from clusters.models import Cluster, Operation
from clusters.presenters.current_state import state_of
from clusters.presenters.lists import listing
from clusters.presenters.lists.conditions import problem
from clusters.presenters.lists.specification import ListSpec
from clusters.presenters.operations.description import describe, with_moves
from clusters.presenters.words import states
from clusters.presenters.words.actions import operation_label
from clusters.presenters.words.names import Names, names_of, subject_name
from clusters.presenters.words.requesters import requester
from clusters.presenters.words.sentences import sentence
from clusters.presenters.words.states import StateMark

MAX_LINES = 2000


@dataclass(frozen=True, slots=True)
class AuditLine:
    """One operation. `changes` contain old and new values."""

    at: datetime
    who: str
    action: str
    subject: str
    reason: str
    changes: tuple[str, ...]
    mark: StateMark
    message: str


@dataclass(frozen=True, slots=True)
class Audit:
    """The content of `clusters/reports/audit.html`."""

    lines: tuple[AuditLine, ...]
    total: int
    since: datetime | None
    until: datetime | None
    filter: str
    problem: str
    list_href: str  # the same operations on the page Operations


def present_audit(cluster: Cluster, spec: ListSpec) -> Audit:
    """Return the operations that match the filter, newest first."""
    wrong = problem(spec.conditions)
    state = state_of(cluster)
    names = names_of(state)
    since, until = (None, None) if wrong else spec.conditions.period.bounds(timezone.now())
    operations = listing.stored(cluster, spec)
    chips = (chip.name for chip in spec.quick_filters)
    return Audit(
        tuple(_line(operation, state, names) for operation in with_moves(operations)[:MAX_LINES]),
        operations.count(),
        since,
        until,
        " ".join([spec.query, *chips]).strip(),
        wrong,
        reverse("operations", args=[cluster.slug]) + spec.url(),
    )


def _line(operation: Operation, state: State, names: Names) -> AuditLine:
    return AuditLine(
        at=operation.requested_at,
        who=requester(operation),
        action=operation_label(operation.action, operation.command),
        subject=subject_name(operation, names),
        reason=operation.reason,
        changes=describe(operation, state, names).lines,
        mark=states.mark(states.OPERATION, operation.status),
        message=sentence(operation.message, names),
    )
