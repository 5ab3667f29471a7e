"""Changes which actions of one cluster, or of all, need approval."""

from django.contrib.auth.models import User
from django.db import transaction

from clustermgr.approvals.services import deciders
from clustermgr.approvals.services.second_accounts import are_one_person
from clusters.access import permissions
from clusters.access.permissions import Denied
from clusters.audit.recording import record
from clusters.domain.actions.definition import Risk
from clusters.domain.audit.events import AuditEvent
from clusters.domain.messages import NOTHING, Message, say
from clusters.domain.requests.approvals import ApprovalLevel, Topic
from clusters.models import ApprovalRule, Cluster, GeneralApprovalRule
from clusters.operations import approvals
from clusters.operations.services import Refused


def change(cluster: Cluster, level: ApprovalLevel, user: User, reason: str = "") -> None:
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
        if refusal := lowering_refusal(cluster, level):
            raise Refused(refusal)
        proposal = approvals.Proposal(Topic.LOWER_LEVEL, Risk.DESTROYS, {"level": level.value}, [cluster.name])
        raise approvals.AwaitsApproval(approvals.store(cluster, user, proposal, reason))


def lowering_refusal(cluster: Cluster, level: ApprovalLevel) -> Message:
    """Return that the level is below that of all clusters, or NOTHING."""
    is_below = not cluster.is_copy and level.is_lower_than(approvals.general_level())
    return say("approval-for-all-clusters") if is_below else NOTHING


def change_for_all(level: ApprovalLevel, user: User) -> None:
    """Set the level that all clusters have at least, also new ones. Raises Denied, Refused.

    After a change to a lower one, the present clusters keep their level: only a second person can lower that.
    """
    if not permissions.may_configure(user):
        raise Denied(say("approval-needs-superuser"))
    with transaction.atomic():
        before = approvals.general_level()
        for cluster in (cluster for cluster in Cluster.objects.order_by("pk") if not cluster.is_copy):
            approvals.mark_changed(cluster.pk)  # first, because its lock keeps a simultaneous change out
            present = approvals.level_of(cluster)
            if present.is_lower_than(level) and not has_two_people(cluster):
                raise Refused(say("approval-needs-two", cluster=cluster.name))
            if level.is_lower_than(before):
                ApprovalRule.objects.update_or_create(cluster=cluster, defaults={"level": present.value})
        if level is ApprovalLevel.OFF:
            GeneralApprovalRule.objects.all().delete()
        else:
            GeneralApprovalRule.objects.update_or_create(pk=1, defaults={"level": level.value})
        record(AuditEvent.SETTING_CHANGED, user, "approval for all clusters", before=before.value, after=level.value)


def has_two_people(cluster: Cluster) -> bool:
    """Return whether at least two people may operate the whole cluster."""
    operators = (user for user, audience in deciders.people_with_access(cluster) if audience.may_operate(cluster.pk))
    first = next(operators, None)
    return first is not None and any(not are_one_person(first.pk, other.pk) for other in operators)


def store(cluster: Cluster, level: ApprovalLevel, user: User) -> None:
    """Set the level without any check."""
    before = approvals.level_of(cluster)
    if level is ApprovalLevel.OFF:
        ApprovalRule.objects.filter(cluster=cluster).delete()
    else:
        ApprovalRule.objects.update_or_create(cluster=cluster, defaults={"level": level.value})
    record(AuditEvent.SETTING_CHANGED, user, "approval", cluster, before=before.value, after=level.value)
