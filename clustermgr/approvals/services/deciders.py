"""Who may see a request, who may decide about it, and in whose name it is carried out."""

from collections.abc import Iterator
from datetime import datetime

from django.contrib.auth.models import User
from django.db.models import Q, QuerySet

from clustermgr.approvals.services.contents import commands_of
from clustermgr.approvals.services.second_accounts import are_one_person
from clusters.access import permissions, programs
from clusters.access.permissions import Audience
from clusters.domain import codec
from clusters.domain.messages import NOTHING, Message, say
from clusters.domain.requests.approvals import Topic
from clusters.ledger import snapshots
from clusters.models import Approval, Cluster
from clusters.operations.services import Refused

FOR_SUPERUSERS = frozenset({Topic.REMOVE_CLUSTER, Topic.LOWER_LEVEL, Topic.ACTION_TEST})


def visible(user: User, audience: Audience) -> QuerySet[Approval]:
    """Return the requests of the clusters that the user may read. Superusers also see those of removed clusters."""
    rows = Approval.objects.select_related("cluster", "token", "requested_by")
    if permissions.may_configure(user):
        return rows
    return rows.filter(cluster__isnull=False) if audience.reads is None else rows.filter(cluster__in=audience.reads)


def refusal(user: User, audience: Audience, approval: Approval) -> Message:
    """Return why the user may not approve or reject the request, or NOTHING."""
    if reason := as_requester(user, approval):
        return reason
    if programs.is_program(user):
        return say("approval-by-program")
    return missing_right(user, audience, approval) or _as_second_account(user, approval)


def _as_second_account(user: User, approval: Approval) -> Message:
    """Return that the user is the requester or the creator of the program's token under another account, or NOTHING."""
    if approval.requested_by is None:
        return NOTHING
    if are_one_person(user.pk, approval.requested_by.pk):
        return say("approval-same-person", user=approval.requested_by_name)
    creator = approval.token.created_by_id if approval.token else None
    is_own_program = creator and programs.is_program(approval.requested_by) and are_one_person(user.pk, creator)
    return say("approval-own-program") if is_own_program else NOTHING


def as_requester(user: User, approval: Approval) -> Message:
    """Return why the request counts as the user's own, or NOTHING if the user is a second person."""
    if user.pk == approval.requested_by_id:
        return say("approval-own-request")
    if not approval.token_name or approval.requested_by is None or not programs.is_program(approval.requested_by):
        return NOTHING
    if approval.token and approval.token.created_by_id:
        return say("approval-own-program") if approval.token.created_by_id == user.pk else NOTHING
    # Every superuser can create tokens for programs, and may have created this one.
    return say("approval-unknown-token") if user.is_superuser else NOTHING


def missing_right(user: User, audience: Audience, approval: Approval) -> Message:
    """Return why the user could not make this request now, or NOTHING."""
    cluster = approval.cluster
    if cluster is None:
        return say("approval-has-ended")
    if approval.topic in FOR_SUPERUSERS:
        return NOTHING if permissions.may_configure(user) else say("approval-needs-superuser")
    not_an_operator = permissions.refusal_for(audience, cluster)
    if not not_an_operator or approval.topic != Topic.COMMANDS:
        return not_an_operator
    state = snapshots.current(cluster.pk).state
    try:
        reasons = (permissions.command_refusal(audience, cluster, command, state) for command in commands_of(approval))
        return next(filter(None, reasons), NOTHING)
    except codec.Unreadable:
        return not_an_operator


def requester(approval: Approval, now: datetime) -> User:
    """Return the account that made the request, limited to its token. Raises Refused if it could not make it now."""
    user = approval.requested_by
    token = approval.token
    if user is None or not user.is_active:
        raise Refused(say("approval-requester-gone", user=approval.requested_by_name))
    if approval.token_name:
        if token is None or token.ended_at or token.expires_at <= now:
            raise Refused(say("approval-token-invalid"))
        user = permissions.limited_to(token)
    if missing_right(user, permissions.audience(user), approval):
        raise Refused(say("approval-requester-denied", user=approval.requested_by_name))
    return user


def people_with_access(cluster: Cluster) -> Iterator[tuple[User, Audience]]:
    """Yield the active people who have a permission for the cluster. Programs are no people."""
    people = User.objects.filter(is_active=True, program=None)
    having = Q(is_superuser=True) | Q(pk__in=people.filter(grants__cluster=cluster))
    for permission in ("groups__grants", "limited_permissions", "groups__limited_permissions"):
        having |= Q(pk__in=people.filter(**{f"{permission}__isnull": False}))
    return ((user, permissions.audience(user)) for user in people.filter(having).order_by("pk"))


def has_decider(approval: Approval) -> bool:
    """Return whether at least one person may decide about the request."""
    people = people_with_access(approval.cluster) if approval.cluster else ()
    return any(not refusal(user, audience, approval) for user, audience in people)
