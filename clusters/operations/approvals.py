"""Keeps back what needs a second person, and stores it as a request. `clustermgr.approvals` decides about requests."""

import json
from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime
from functools import partial
from hashlib import sha256
from secrets import token_hex

from django.db import transaction
from django.db.models import QuerySet
from django.dispatch import Signal
from django.utils import timezone

from clusters.access import permissions
from clusters.access.permissions import User
from clusters.audit.recording import record_about
from clusters.domain import codec
from clusters.domain.actions.command_risks import Assessment, highest_risk, risk_of, weakening_entry
from clusters.domain.actions.definition import Risk
from clusters.domain.audit.events import AuditEvent
from clusters.domain.commands import Command
from clusters.domain.keys import Key
from clusters.domain.messages import Message
from clusters.domain.requests.approvals import ApprovalLevel, Outcome, Topic, highest, valid_requests
from clusters.domain.requests.command_request import CommandRequest
from clusters.domain.state import State
from clusters.domain.values.impact import ROLE_PREFIX, RULES, Impact, combined, impact_json, of_entries
from clusters.ledger import ledger, notify, snapshots
from clusters.models import Approval, ApprovalRule, Cluster, GeneralApprovalRule, Operation
from clusters.operations.stored_words import ENGLISH, lines_in

created = Signal()
"""Sent with `approval`, in the transaction that stores a new request. A receiver stores its words."""
requested = Signal()
"""Sent likewise, when the request is complete."""


class AwaitsApproval(Exception):
    """Nothing was carried out: the request is stored, and waits for a second person.

    It is no refusal. Pages and the API answer it in one place each, so that views need not catch it.
    `refused` are the commands of a batch that are no part of the request, by their token.
    """

    def __init__(self, approval: Approval, refused: Mapping[str, Operation] | None = None) -> None:
        super().__init__(approval.key)
        self.approval = approval
        self.refused = dict(refused or {})


@dataclass(frozen=True, slots=True)
class Proposal:
    """What somebody wants to do. `identity` is the part of the content that is the same in a repeated request."""

    topic: Topic
    risk: Risk
    content: Mapping[str, codec.Json]
    names: Sequence[str]
    effects: Sequence[Message] = ()
    identity: codec.Json = None


def level_of(cluster: Cluster) -> ApprovalLevel:
    """Return which actions of the cluster need approval now, with one query."""
    own = ApprovalRule.objects.filter(cluster=cluster).values_list("level", flat=True)
    return highest(own if cluster.is_copy else own.union(GeneralApprovalRule.objects.values_list("level", flat=True)))


def general_level() -> ApprovalLevel:
    """Return the level that all clusters except copies have at least."""
    return highest(GeneralApprovalRule.objects.values_list("level", flat=True))


def is_in_use() -> bool:
    """Return whether any cluster may need approval, with one query."""
    return ApprovalRule.objects.values("level").union(GeneralApprovalRule.objects.values("level")).exists()


def is_needed(cluster: Cluster, risk: Risk) -> bool:
    """Return whether something of this risk needs approval."""
    return risk >= Risk.INTERRUPTS and level_of(cluster).covers(risk)


def is_needed_for(cluster: Cluster, commands: Collection[Command]) -> bool:
    """Return whether one of the commands needs approval. Without approval in the cluster, this is at most one query."""
    highest = max(map(highest_risk, {type(command): command for command in commands}.values()), default=Risk.HARMLESS)
    if highest < Risk.INTERRUPTS or not (level := level_of(cluster)).covers(highest):
        return False
    state = snapshots.current(cluster.pk).state
    return any(level.covers(risk_of(command, state)) for command in commands)


def require(cluster: Cluster, user: User, proposal: Proposal, reason: str = "") -> None:
    """Return if no approval is needed. Otherwise, store the request and raise AwaitsApproval.

    Call this after all other checks, and outside a transaction, which the exception would roll back.
    """
    if is_needed(cluster, proposal.risk):
        raise AwaitsApproval(store(cluster, user, proposal, reason))


def of_commands(
    requests: Sequence[CommandRequest], batch: str, state: State, left_out: Collection[Operation] = ()
) -> Proposal:
    """Return the proposal to request these commands together. `left_out` were selected, too, but refused."""
    assessed = Assessment((request.command for request in requests), state)
    encoded = [codec.encode(command) for command in assessed.commands]
    content: dict[str, codec.Json] = {
        "commands": encoded,
        "tokens": [request.token for request in requests],
        "batch": batch,
        "left_out": refusals(left_out),
    }
    identity = list(encoded)
    if any(request.only_if_safe for request in requests):
        content["only_if_safe"] = True
        identity.append("only_if_safe")
    if (accept := requests[0].accept) is not None:
        content["accept"] = sorted(accept)
        identity += sorted(accept)
    if impact := _confirmed_impact(requests, assessed):
        impact = _without_left_out(impact, assessed, left_out)
        content["impact"] = impact_json(impact)
        identity.append(impact.objects)  # otherwise, confirming again would find the outdated request
    subjects = dict.fromkeys(command.subject for command in assessed.commands)
    names = [item.name if (item := state.get(key)) else key.id for key in subjects]
    return Proposal(Topic.COMMANDS, assessed.risk, content, names, assessed.effects, identity)


def _confirmed_impact(requests: Sequence[CommandRequest], assessed: Assessment) -> Impact | None:
    """Return the impacts of all commands as one. Weakenings belong to no command, and were shown for all together."""
    distinct = {id(request.impact): request.impact for request in requests if request.impact}
    if not distinct:
        return None
    return combined(*distinct.values(), of_entries(map(weakening_entry, assessed.weakenings)))


def _without_left_out(impact: Impact, assessed: Assessment, left_out: Collection[Operation]) -> Impact:
    """Return the impact without the roles that only the refused commands concern."""
    if not left_out:
        return impact
    refused = Assessment((codec.decode(operation.command) for operation in left_out), assessed.state)
    spared = _concerned_roles(refused) - _concerned_roles(assessed)
    return impact.only(key for key in impact.objects if key not in spared)


def _concerned_roles(assessed: Assessment) -> set[str]:
    keys = {str(command.subject) for command in assessed.commands}
    keys.update(assessed.harms.objects)
    keys.update(key for key, _overwrite in assessed.overwritten)
    return {key for key in keys if key.startswith(ROLE_PREFIX) and key not in RULES}


def refusals(refused: Collection[Operation]) -> list[codec.Json]:
    """Return the name of each refused object with the reason, as requests store it."""
    return [[operation.subject_name, operation.message] for operation in refused]


def unprotect(keys: Sequence[Key], names: Sequence[str]) -> Proposal:
    """Return the proposal to switch off the delete protection of these objects."""
    return Proposal(Topic.UNPROTECT, Risk.DESTROYS, {"keys": [[key.kind, key.id] for key in keys]}, names)


def removal(cluster: Cluster) -> Proposal:
    """Return the proposal to remove the cluster from the console."""
    return Proposal(Topic.REMOVE_CLUSTER, Risk.DESTROYS, {}, [cluster.name])


def waiting(now: datetime) -> QuerySet[Approval]:
    """Return the requests that can still be approved, of all clusters."""
    return Approval.objects.filter(
        outcome=Outcome.WAITING, requested_at__range=valid_requests(now), cluster__isnull=False
    )


def store(cluster: Cluster, user: User, proposal: Proposal, reason: str) -> Approval:
    """Store the request. If the same one of this user is still waiting, and its risk has not risen, return that one."""
    token = permissions.token_of(user)
    now = timezone.now()
    same = [user.pk, token and token.pk, proposal.topic, proposal.identity or proposal.content]
    digest = sha256(json.dumps(same, sort_keys=True).encode()).hexdigest()
    with transaction.atomic():
        mark_changed(cluster.pk)  # first, because its lock keeps a second click out
        if existing := waiting(now).filter(cluster=cluster, digest=digest, risk__gte=proposal.risk).first():
            return existing
        approval = Approval.objects.create(
            key=f"ap-{token_hex(8)}",
            cluster=cluster,
            cluster_name=cluster.name,
            topic=proposal.topic,
            content=dict(proposal.content),
            digest=digest,
            risk=proposal.risk,
            names=list(proposal.names),
            effects=[codec.encode(effect) for effect in proposal.effects],
            reason=reason.strip()[:500],
            requested_by_id=user.pk,
            requested_by_name=user.get_username(),
            token=token,
            token_name=permissions.token_name(user),
            requested_at=now,
        )
        created.send(Approval, approval=approval)
        record_event(AuditEvent.APPROVAL_REQUESTED, approval, user, approval.reason)
        requested.send(Approval, approval=approval)
    return approval


@transaction.atomic
def withdraw(approval: Approval, by: User, reason: str) -> None:
    """End a request whose cause is gone, unless a decision was faster."""
    assert approval.cluster_id
    mark_changed(approval.cluster_id)  # first, because decisions take the same lock
    is_own = by.pk == approval.requested_by_id
    row = Approval.objects.filter(pk=approval.pk, outcome=Outcome.WAITING)
    if row.update(
        outcome=Outcome.WITHDRAWN, decided_at=timezone.now(), decided_by_name=by.get_username(), is_seen=is_own
    ):
        record_event(AuditEvent.APPROVAL_WITHDRAWN, approval, by, reason)


def record_event(event: AuditEvent, approval: Approval, by: User | None, reason: str) -> None:
    """Store in the audit log what the user, or else the console, did with the request."""
    actions = sorted({str(command["$"]).partition(".")[2] for command in approval.content.get("commands", ())})
    words = {"settings": approval.setting_lines, "effects": approval.effect_lines}
    said = {name: lines_in(lines, ENGLISH) for name, lines in words.items() if lines}
    record_about(
        event, by, approval.names, approval.cluster, approval=approval.key, actions=actions or [approval.topic],
        objects=len(approval.names), requested_by=approval.requested_by_name, reason=reason, **said,
    )  # fmt: skip


def mark_changed(cluster_id: int) -> None:
    """Lock the cluster's ledger, and after the commit wake the requests that wait for a change."""
    number = ledger.next_seq(cluster_id)
    transaction.on_commit(partial(notify.position_changed_from_thread, cluster_id, number))
