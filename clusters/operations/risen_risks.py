"""Ends a queued operation instead of sending it, if it would do more harm than was accepted with its request."""

from collections.abc import Sequence
from dataclasses import replace

from django.db.models import Max, Q

from clusters.domain.actions.command_risks import Assessment
from clusters.domain.messages import Message, say, to_parameter
from clusters.domain.observing.remembered import with_remembered
from clusters.domain.operations import Operation, Status
from clusters.domain.state import State
from clusters.ledger import snapshots
from clusters.models import Operation as Row
from clusters.operations.decisions import Decision


def without_risen(cluster_id: int, observed: State | None, stored: Sequence[Operation], decision: Decision) -> Decision:
    """Return the decision in which those operations fail. Without an observation, the last known state counts.

    An operation that has started is not judged again: the cluster may be carrying it out.
    """
    sent = {effect.key for effect in decision.effects}
    starting = [operation for operation in stored if operation.status is Status.QUEUED and operation.key in sent]
    if not starting:
        return decision
    known = snapshots.current(cluster_id).state
    state = known if observed is None else with_remembered(observed, known)
    ended = {
        operation.key: replace(operation, status=Status.FAILED, message=say("risk-has-risen", why=to_parameter(why)))
        for operation in starting
        if (why := _unaccepted(cluster_id, operation, state))
    }
    changed = tuple(ended.get(operation.key, operation) for operation in decision.changed)
    return Decision(changed, tuple(effect for effect in decision.effects if effect.key not in ended))


def _unaccepted(cluster_id: int, operation: Operation, state: State) -> tuple[Message, ...]:
    assessed = Assessment([operation.command], state)
    if not assessed.side_effects:
        return ()
    # The changes of one object in one request were accepted together, and each finds what the earlier ones left.
    subject = operation.command.subject
    together = Q(key=operation.key)
    if operation.batch:
        together |= Q(batch=operation.batch, subject_kind=subject.kind, subject=subject.id)
    rows = Row.objects.filter(together, cluster_id=cluster_id)
    accepted = rows.aggregate(risk=Max("accepted_risk"), immediate=Max("accepted_immediate_risk"))
    if accepted["risk"] is None:  # stored by an earlier version
        return ()
    return assessed.effects_beyond(accepted["risk"], accepted["immediate"])
