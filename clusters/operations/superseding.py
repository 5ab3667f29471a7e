"""Finds and ends the open operation that a new command replaces."""

from django.db.models import Q
from django.utils import timezone

from clusters.domain import codec
from clusters.domain.actions.definition import ActionContext
from clusters.domain.actions.origins import action_of
from clusters.domain.actions.registry import ACTIONS, spec_of
from clusters.domain.commands import Command, PauseNode, ResumeNode
from clusters.domain.keys import Key
from clusters.domain.messages import Message, say, to_parameter
from clusters.domain.operations import OPEN, Status
from clusters.domain.requests.power_order import START_WAITS, STOP_WAITS
from clusters.domain.state import State
from clusters.ledger.endings import end_operations
from clusters.models import Claim, Cluster, Operation


def find_superseded(cluster: Cluster, command: Command) -> Operation | None:
    """Return the operation that ends because of this command: the drain of a node that is resumed, or the shutdown of
    a virtual machine that is forced, or turned off.

    A queued operation does not end: the controller would still start it. One that waits for another role
    does, so that the start order never keeps anybody from turning a machine off.
    """
    if not isinstance(command, ResumeNode) and not spec_of(command).supersedes:
        return None
    is_replaceable = ~Q(status=Status.QUEUED) | Q(message__code=STOP_WAITS) | Q(message__code=START_WAITS)
    begun = Operation.objects.filter(is_replaceable, cluster=cluster, status__in=list(OPEN))
    if isinstance(command, ResumeNode):
        return begun.filter(action=PauseNode.name, command__drain=True, subject=command.node).first()
    on_subject = begun.filter(subject_kind=command.subject.kind, subject=command.subject.id)
    return next((operation for operation in on_subject if _supersedes(command, operation)), None)


def ways_on(operation: Operation, state: State) -> list[Message]:
    """Return the advice that names the actions which could replace an open operation now, or none."""
    key = Key(operation.subject_kind, operation.subject)
    stronger = (action for action in ACTIONS.values() if action.sends.supersedes and key.kind in action.kinds)
    possible = (one for one in stronger if one.applies(state, key) and not one.check(ActionContext(state), key))
    names = [action.name for action in possible if _supersedes(action.make(key, {}), operation)]
    if operation.status == Status.QUEUED or not names:
        return []
    return [say("replace-if-it-hangs", actions=" ".join(names))]


def with_ways_on(refusal: Message, cluster: Cluster, key: Key, state: State) -> Message:
    """Add that advice to the refusal of an object that is busy, if an open operation keeps it so."""
    if refusal.code != "busy":
        return refusal
    claim = Claim.objects.filter(cluster=cluster, kind=key.kind, key=key.id).select_related("operation").first()
    advice = ways_on(claim.operation, state) if claim else []
    return say("busy", doing=dict(refusal.params).get("doing", ""), advice=to_parameter(advice)) if advice else refusal


def _supersedes(command: Command, operation: Operation) -> bool:
    supersedes = spec_of(command).supersedes
    try:
        return supersedes is not None and supersedes(command, codec.decode(operation.command))
    except codec.Unreadable:
        return False  # from another version


def end_superseded(superseded: Operation, by: Command, number: int) -> None:
    """End the operation in the database only: in the cluster, the new command ends it."""
    action = action_of(by, State()) if spec_of(by).chooses_action else None
    name = action.name if action else by.name
    message = say("cancelled-by-resume") if isinstance(by, ResumeNode) else say("replaced-by", command=name)
    rows = Operation.objects.filter(pk=superseded.pk)
    end_operations(rows, status=Status.CANCELLED, message=codec.encode(message), ended_at=timezone.now(), seq=number)
    Claim.objects.filter(operation=superseded).delete()
