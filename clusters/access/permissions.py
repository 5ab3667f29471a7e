"""Decides who may read and who may operate which cluster.

Users with the same permissions are the same Audience, so that a page fragment is rendered once for all of them.
"""

from collections.abc import Iterable, Sequence
from copy import copy
from dataclasses import dataclass
from datetime import datetime
from typing import Any

from django.contrib.auth import models as auth_models
from django.contrib.auth.models import AbstractBaseUser, AnonymousUser
from django.db.models import Exists, F, OuterRef, Q, QuerySet, Value
from django.utils import timezone

from clusters.audit.origin import note_refusal
from clusters.domain.actions import permits
from clusters.domain.actions.definition import Tier
from clusters.domain.actions.permits import LimitKind, Permit, Rights
from clusters.domain.commands import Command
from clusters.domain.keys import Key
from clusters.domain.messages import NOTHING, Message, say
from clusters.domain.requests.rights import reach, requests
from clusters.domain.requests.scopes import Scope, included
from clusters.domain.state import State
from clusters.models import ApiToken, Cluster, Copy, Grant, GroupGrant, LimitedPermission, UnconfirmedRole
from clusters.models.limited_permission import valid_at
from clusters.models.query_internals import Prepared

User = AbstractBaseUser | AnonymousUser
Limits = frozenset[tuple[int | None, Permit]]
"""Limited permissions, each with the id of its cluster, or None for all clusters."""

LIMITED = 0
"""In place of a tier: a limited permission."""


class Denied(Exception):
    """The user has no permission. The message says why. The audit log gets it, also if this is caught."""

    def __init__(self, message: Message) -> None:
        super().__init__(message.code)
        self.message = message
        note_refusal(message, is_about_rights=True)


@dataclass(frozen=True, slots=True)
class Audience:
    """Ids of the clusters that a user may read and operate. None means all clusters, also future ones."""

    # None instead of all ids: otherwise each new cluster would change the audience and make cached fragments useless.
    reads: frozenset[int] | None
    operates: frozenset[int] | None
    limits: Limits = frozenset()

    def may_read(self, cluster_id: int) -> bool:
        return self.reads is None or cluster_id in self.reads

    def may_operate(self, cluster_id: int) -> bool:
        return self.operates is None or cluster_id in self.operates

    def tier(self, cluster_id: int) -> Tier:
        """Return whether the users may operate the cluster or only read it."""
        return Tier.OPERATOR if self.may_operate(cluster_id) else Tier.READER

    def rights(self, cluster_id: int) -> Rights:
        """Return the limited permissions in the cluster; the tier if there are none, or if they add nothing."""
        if not self.limits or self.may_operate(cluster_id) or not self.may_read(cluster_id):
            return self.tier(cluster_id)
        return frozenset(permit for cluster, permit in self.limits if cluster in (None, cluster_id)) or Tier.READER

    def has_actions(self, cluster_id: int) -> bool:
        """Return whether the users may do more in the cluster than read."""
        return self.rights(cluster_id) is not Tier.READER

    def has_any_actions(self) -> bool:
        """Return the same for at least one cluster."""
        return self.operates is None or bool(self.operates or self.limits)


EVERYTHING = Audience(None, None)
NOBODY = Audience(frozenset(), frozenset())


def limited_to(token: ApiToken) -> auth_models.User:
    """Return the owner of the token. All functions here then allow only what the token allows, too."""
    user = copy(token.owner)
    vars(user)["_api_token"] = token
    return user


def with_token_name(user: auth_models.User, name: str) -> auth_models.User:
    """Return the user for later steps of work that a token has started. Their operations show its name."""
    named = copy(user)
    vars(named)["_token_name"] = name
    return named


def token_name(user: User) -> str:
    """Return the name of the token with which the user acts, or ""."""
    token = token_of(user)
    return token.name if token else getattr(user, "_token_name", "")


def token_of(user: User) -> ApiToken | None:
    """Return the token with which the user makes this request, if any."""
    return getattr(user, "_api_token", None)


def audience(user: User) -> Audience:
    """Return what the user may read and operate now."""
    own = _own_audience(user)
    token = token_of(user)
    if token is None:
        return own
    scopes = included(token.scopes)
    allowed = None if token.clusters is None else frozenset[int](token.clusters)
    return Audience(
        _in_both(own.reads, allowed if Scope.READ in scopes else frozenset()),
        _in_both(own.operates, allowed if Scope.ACT in scopes else frozenset()),
        _limits_in(own.limits, allowed if Scope.ACT in scopes else frozenset()),
    )


def _limits_in(limits: Limits, allowed: frozenset[int] | None) -> Limits:
    if allowed is None:
        return limits
    return frozenset((number, permit) for cluster, permit in limits for number in allowed if cluster in (None, number))


def _in_both(one: frozenset[int] | None, other: frozenset[int] | None) -> frozenset[int] | None:
    if one is None:
        return other
    if other is None:
        return one
    return one & other


def _own_audience(user: User) -> Audience:
    # First, because superusers can be disabled, too. Users who are not signed in are not active either.
    if not user.is_active:
        return NOBODY
    if getattr(user, "is_superuser", False):
        return EVERYTHING
    now = timezone.now()
    found = _grants(user.pk, now)
    closed = _closed_copies(found)
    grants = [(cluster, tier) for cluster, tier in found if tier >= LIMITED and cluster not in closed]
    has_limits = any(tier == LIMITED for _, tier in grants)
    limited = limited_permissions(user, now) if has_limits else ()
    rows = [row for row in limited if row.is_understood and row.cluster_id not in closed]
    operated = [cluster for cluster, tier in grants if tier >= Grant.Tier.OPERATOR]
    return Audience(
        _cluster_ids(cluster for cluster, _ in grants),
        _cluster_ids((*operated, *(row.cluster_id for row in rows if row.makes_operator))),
        frozenset((row.cluster_id, row.permit) for row in rows if not row.makes_operator and row.permit.actions),
    )


@Prepared
def _grants(user_id: int, now: datetime) -> QuerySet[Any, Any]:
    """Return the clusters and tiers of all permissions, and the copies, with one query."""
    own = Grant.objects.filter(user_id=user_id).values_list("cluster_id", "tier")
    of_groups = GroupGrant.objects.filter(group__user=user_id).values_list("cluster_id", "tier")
    # In place of a tier, these have the negative id of their original.
    copies = (
        Copy.objects.filter(names_replaced=False).exclude(original=None).values_list("cluster_id", -F("original_id"))
    )
    return own.union(of_groups, _limited(user_id, now).values_list("cluster_id", Value(LIMITED)), copies)


def _closed_copies(found: Sequence[tuple[int | None, int]]) -> set[int | None]:
    """Return the copies that show the names of a cluster that the user may not read."""
    granted = {cluster for cluster, tier in found if tier >= LIMITED}
    closed: set[int | None] = set()
    # Originals are older than their copies, so that copies of copies come last.
    for original, cluster in sorted((-tier, cluster) for cluster, tier in found if tier < LIMITED):
        if None not in granted and (original not in granted or original in closed):
            closed.add(cluster)
    return closed


def limited_permissions(user: User, now: datetime) -> QuerySet[LimitedPermission]:
    """Return the limited permissions of the user and of the user's groups that count now.

    One for a machine that was missing counts again when its UUID shows that it is the same machine.
    """
    missing = UnconfirmedRole.objects.filter(
        cluster=OuterRef("cluster"), role=OuterRef("limit_value"), was_missing=True
    )
    return _limited(user.pk, now).exclude(Exists(missing), limit_kind=LimitKind.MACHINE)


def _limited(user_id: int | None, now: datetime) -> QuerySet[LimitedPermission]:
    groups = auth_models.User.groups.through.objects.filter(user=user_id).values("group_id")
    return LimitedPermission.objects.filter(Q(user_id=user_id) | Q(group_id__in=groups), valid_at(now))


def _cluster_ids(granted: Iterable[int | None]) -> frozenset[int] | None:
    """Return the ids, or None if one of the permissions is for all clusters."""
    ids = frozenset(granted)
    return None if None in ids else frozenset(cluster for cluster in ids if cluster is not None)


def refusal(user: User, cluster: Cluster) -> Message:
    """Return why the user may not operate the cluster, or NOTHING."""
    return refusal_for(audience(user), cluster)


def refusal_for(audience: Audience, cluster: Cluster) -> Message:
    """Return why the audience may not operate the cluster, or NOTHING."""
    if audience.may_operate(cluster.pk):
        return NOTHING
    if audience.has_actions(cluster.pk):
        return say("needs-whole-cluster")
    return say("needs-operator" if audience.may_read(cluster.pk) else "no-access", cluster=cluster.name)


def may_configure(user: User) -> bool:
    """Whether the user may add and remove clusters and change their connection.

    Only superusers may, because the keys of a connection give full control of the cluster.
    """
    token = token_of(user)
    if token and (Scope.ADMIN not in included(token.scopes) or token.clusters is not None):
        return False
    return bool(user.is_active and getattr(user, "is_superuser", False))


def require_operator(user: User, cluster: Cluster) -> None:
    """Raise Denied with the reason unless the user may operate the cluster."""
    if reason := refusal(user, cluster):
        raise Denied(reason)


def require_any_action(user: User, cluster: Cluster) -> None:
    """Raise Denied for users who may only read the cluster, or not even that."""
    present = audience(user)
    if not present.has_actions(cluster.pk):
        raise Denied(refusal_for(present, cluster))


def action_refusal(audience: Audience, cluster: Cluster, action: str, state: State, key: Key) -> Message:
    """Return why the audience may not use the action on the object, or NOTHING. Its answers are not known yet."""
    rights = audience.rights(cluster.pk)
    return refusal_for(audience, cluster) if isinstance(rights, Tier) else permits.refusal(rights, action, state, key)


def require_action(audience: Audience, cluster: Cluster, action: str, state: State, keys: Iterable[Key]) -> None:
    """Raise Denied with the first reason unless the action is permitted on at least one of the objects."""
    reasons = [action_refusal(audience, cluster, action, state, key) for key in keys]
    if all(reasons):
        raise Denied(reasons[0] if reasons else say("action-not-permitted"))


def command_refusal(audience: Audience, cluster: Cluster, command: Command, state: State) -> Message:
    """Return why the audience may not request the command in this state, or NOTHING."""
    rights = audience.rights(cluster.pk)
    if isinstance(rights, Tier):
        return refusal_for(audience, cluster)
    tags = tags_of_limits(cluster) if reach.changed_tags(command, state) else []
    return requests.refusal(rights, command, state, tags)


def require_command(user: User, cluster: Cluster, command: Command, state: State) -> None:
    """Raise Denied with the reason unless the user may request the command in this state."""
    if reason := command_refusal(audience(user), cluster, command, state):
        raise Denied(reason)


def tags_of_limits(cluster: Cluster) -> list[str]:
    """Return the tags that give anybody permissions in the cluster. Expired ones count: they can be extended."""
    rows = LimitedPermission.objects.filter(Q(cluster=cluster) | Q(cluster=None), limit_kind=LimitKind.TAG)
    return list(rows.values_list("limit_value", flat=True))
