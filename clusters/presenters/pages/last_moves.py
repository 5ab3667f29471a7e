"""Reads the last moves of the roles of a cluster, for the start page and for walls."""

from functools import cache

from django.db.models import QuerySet

from clusters.domain.items import Role
from clusters.domain.states import INTERNAL_ROLES
from clusters.models import Cluster, Transition
from clusters.models.lookups import Prepared
from clusters.presenters.current_state import state_of


def last_moves(cluster: Cluster, limit: int) -> list[Transition]:
    """Return the newest changes of an owner, without those of the cluster's own roles."""
    internal = [role.id for role in state_of(cluster).all(Role) if role.type in INTERNAL_ROLES]
    return _query(limit, len(internal))(cluster.pk, *internal)


@cache
def _query(limit: int, _excluded_roles: int) -> Prepared[Transition]:
    """Return the query for so many excluded roles, because its SQL has a parameter for each."""

    def build(cluster_id: int, *excluded: str) -> QuerySet[Transition]:
        moves = Transition.objects.filter(cluster_id=cluster_id, kind="role", what="owner")
        return moves.exclude(key__in=excluded).order_by("-seq", "-id")[:limit]

    return Prepared(build)
