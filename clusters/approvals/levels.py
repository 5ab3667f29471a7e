"""Changes which actions of a cluster need approval."""

from django.contrib.auth.models import User
from django.db import transaction

from clusters.access import permissions
from clusters.access.permissions import Denied
from clusters.approvals import deciders
from clusters.approvals.second_accounts import are_one_person
from clusters.audit.recording import record
from clusters.domain.actions.definition import Risk
from clusters.domain.approvals import Level, Topic
from clusters.domain.audit_events import AuditEvent
from clusters.domain.messages import say
from clusters.models import ApprovalRule, Cluster
from clusters.operations import approvals
from clusters.operations.services import Refused


def change(cluster: Cluster, level: Level, user: User, reason: str = "") -> None:
    """Set the level. A lower one needs approval. Raises Denied, Refused, AwaitsApproval."""
    if not permissions.may_configure(user):
        raise Denied(say("approval-needs-superuser"))
    with transaction.atomic():
        approvals.mark_changed(cluster.pk)  # first, because its lock keeps a simultaneous change out
        before = approvals.level_of(cluster)
        if before.is_lower_than(level):
            if not has_two_people(cluster):
                raise Refused(say("approval-needs-two", cluster=cluster.name))
            store(cluster, level, user)
    if level.is_lower_than(before):
        proposal = approvals.Proposal(Topic.LOWER_LEVEL, Risk.DESTROYS, {"level": level.value}, [cluster.name])
        raise approvals.AwaitsApproval(approvals.store(cluster, user, proposal, reason))


def has_two_people(cluster: Cluster) -> bool:
    """Return whether at least two people may operate the whole cluster."""
    operators = (user for user, audience in deciders.people_with_access(cluster) if audience.may_operate(cluster.pk))
    first = next(operators, None)
    return first is not None and any(not are_one_person(first.pk, other.pk) for other in operators)


def store(cluster: Cluster, level: Level, user: User) -> None:
    """Set the level without any check."""
    before = approvals.level_of(cluster)
    if level is Level.OFF:
        ApprovalRule.objects.filter(cluster=cluster).delete()
    else:
        ApprovalRule.objects.update_or_create(cluster=cluster, defaults={"level": level.value})
    record(AuditEvent.SETTING_CHANGED, user, "approval", cluster, before=before.value, after=level.value)
