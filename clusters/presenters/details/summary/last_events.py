"""What has happened last to a role or node, however long ago: moves, requests and changes of its state."""

from collections.abc import Iterator

from django.db.models import QuerySet
from django.utils.translation import gettext as _

from clusters.domain.items import Role
from clusters.domain.keys import Key
from clusters.domain.observing.move_methods import Method
from clusters.domain.operations import OPEN, Status
from clusters.domain.values.role_statuses import RoleStatus
from clusters.ledger.identities import since_beginning
from clusters.models import Transition
from clusters.presenters.current_state import moment_of
from clusters.presenters.details.details import TabSubject
from clusters.presenters.details.summary.parts import LastEvent
from clusters.presenters.details.usage_events import request_text, state_text, unrequested
from clusters.presenters.details.why import PastMove, moves, read_changes
from clusters.presenters.past_records import operation_then, requested
from clusters.presenters.words import states
from clusters.presenters.words.durations import duration
from clusters.presenters.words.sentences import sentence
from clusters.presenters.words.verdict import METHODS

MAX_EVENTS = 2
MAX_REQUESTS = 2 * MAX_EVENTS + 1
"""Some of them are the moves themselves, or still open."""
RUNS = (RoleStatus.RUNNING, RoleStatus.ONLINE)


def last_events(subject: TabSubject, pause_ms: float | None = None) -> tuple[LastEvent, ...]:
    """Return the newest events, newest first, among them the last move.

    `pause_ms` is how long the last live migration paused the guest.
    """
    is_role = subject.kind == Role.kind
    moved = moves(subject.cluster, subject.kind, subject.id, subject.names, limit=MAX_EVENTS) if is_role else ()
    found = [_of_move(move, pause_ms, subject.item.owner) for move in moved[:1]]
    found += (_of_move(move, None, "") for move in moved[1:])
    last_move = found[:1]
    found += _requests(subject, without={move.operation for move in moved})
    found += _changes(subject)
    newest = sorted(found, key=lambda event: event.at, reverse=True)[:MAX_EVENTS]
    if last_move and last_move[0] not in newest:
        newest[-1:] = last_move
    return tuple(newest)


def _of_move(move: PastMove, pause_ms: float | None, owner: str) -> LastEvent:
    """`owner` is the node that the headline names, if this is the newest move."""
    values = {"method": move.method.strip("–") or _("Move"), "source": move.source, "target": move.target}
    if move.source and owner and move.target_id == owner:
        what = _("%(method)s from %(source)s") % values
    elif move.source and move.target:
        what = _("%(method)s from %(source)s to %(target)s") % values
    elif move.target:
        what = _("Assigned to %(target)s") % values
    else:
        what = _("Left %(source)s") % values
    why = {"what": what, "cause": move.cause, "who": move.who}
    if move.from_console and move.cause_name == "user":
        text = _("%(what)s, requested by %(who)s") % why + "."
    elif move.from_console:
        text = _("%(what)s: %(cause)s, by %(who)s.") % why
    else:
        text = f"{what}: {move.cause}."
    evidence = [] if move.from_console else [move.evidence]
    if pause_ms is not None and move.method == str(METHODS[Method.LIVE][1]):
        evidence.append(_("The guest paused for %(duration)s.") % {"duration": duration(pause_ms / 1000)})
    return LastEvent(move.at, text, move.reason, " ".join(evidence).strip())


def _requests(subject: TabSubject, without: set[int | None]) -> Iterator[LastEvent]:
    """Yield the operations on the object that were sent and have ended."""
    moment = moment_of(subject.cluster)
    own = since_beginning(subject.cluster.pk, Key(subject.kind, subject.id), moment.snapshot.seq if moment else None)
    rows = requested(subject.cluster).filter(own, subject_kind=subject.kind, subject=subject.id)
    for operation in map(operation_then, rows.exclude(submitted_at=None).order_by("-requested_at")[:MAX_REQUESTS]):
        if operation.pk in without or operation.status in OPEN:
            continue
        text = request_text(operation)
        if operation.status != Status.SUCCEEDED:
            text += f": {states.mark(states.OPERATION, operation.status).word}"
        yield LastEvent(operation.submitted_at, f"{text}.", operation.reason)


def _newest_states(changes: QuerySet[Transition], key: Key, limit: int) -> QuerySet[Transition]:
    # A role reports a failure both as its state and as its status.
    own = unrequested(changes, key).filter(what="status" if key.kind == Role.kind else "state")
    return own.order_by("-at", "-id")[:limit]


def _changes(subject: TabSubject) -> Iterator[LastEvent]:
    for change in read_changes(subject.cluster, Key(subject.kind, subject.id), _newest_states, MAX_EVENTS):
        runs_again = subject.kind == Role.kind and subject.item.status in RUNS
        text = (
            _("%(state)s. It runs again.") % {"state": state_text(change)} if runs_again else f"{state_text(change)}."
        )
        yield LastEvent(change.at, text, evidence=sentence(change.evidence, subject.names))
