"""The permissions on copies of clusters.

A copy begins with the readers and operators of its original. While it has the names of the original, a permission on it
only counts for users who may read the original (`permissions.audience`).
"""

from django.db.models import Q

from clusters.access import permissions
from clusters.models import Cluster, Copy, Grant, GroupGrant, LimitedPermission


def take_over(original: Cluster, copy: Cluster) -> None:
    """Give the readers and operators of the original the same permission on the copy."""
    for grant in Grant.objects.filter(cluster=original).select_related("user"):
        Grant.objects.create(user=grant.user, cluster=copy, tier=grant.tier)
    for of_group in GroupGrant.objects.filter(cluster=original).select_related("group"):
        GroupGrant.objects.create(group=of_group.group, cluster=copy, tier=of_group.tier)


def withdraw_ineffective(original: Cluster) -> None:
    """Delete the permissions on copies that would begin to count when the original is removed."""
    copies = Copy.objects.filter(original=original, names_replaced=False).values("cluster_id")
    groups = GroupGrant.objects.filter(Q(cluster=original) | Q(cluster=None)).values("group_id")
    limited = LimitedPermission.objects.filter(cluster__in=copies)
    GroupGrant.objects.filter(cluster__in=copies).exclude(group__in=groups).delete()
    limited.exclude(group=None).exclude(group__in=groups).delete()
    rows: list[Grant | LimitedPermission] = [*Grant.objects.filter(cluster__in=copies), *limited]
    for row in rows:
        if row.user and not permissions.audience(row.user).may_read(original.pk):
            row.delete()


def pass_on_copies(removed: Cluster) -> None:
    """Before a copy with real names is removed, tie its own copies to its original: they still show these names."""
    origin = Copy.objects.filter(cluster=removed, names_replaced=False).exclude(original=None)
    if original := origin.values_list("original_id", flat=True).first():
        Copy.objects.filter(original=removed, names_replaced=False).update(original=original)


def may_know_original(copy: Copy, audience: permissions.Audience) -> bool:
    """Return whether the readers of the copy may see the name of its original."""
    if not copy.names_replaced or audience.reads is None:
        return True
    return copy.original_id is not None and audience.may_read(copy.original_id)
