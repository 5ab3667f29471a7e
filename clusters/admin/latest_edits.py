"""The latest requests for several roles, for the first page of the administration."""

from collections import defaultdict
from dataclasses import dataclass
from datetime import datetime
from urllib.parse import urlencode

from django.http import HttpRequest
from django.urls import reverse

from clusters.admin.readonly import readable
from clusters.domain.items import Role
from clusters.models import Operation
from clusters.models.cluster import all_clusters
from clusters.presenters.words.actions import operation_label
from clusters.presenters.words.requesters import requester

MAX_EDITS = 5
SEARCHED_OPERATIONS = 10_000
"""Only the newest operations are grouped, so that a long history does not slow the page."""


@dataclass(frozen=True, slots=True)
class BulkEdit:
    """`href` leads to its operations, with their results."""

    action: str
    roles: int
    who: str
    at: datetime
    href: str


def latest_edits(request: HttpRequest) -> tuple[BulkEdit, ...]:
    """Return those of the clusters that the user may read, newest first."""
    operations = Operation.objects.filter(cluster__in=all_clusters(readable(request)), subject_kind=Role.kind)
    newest = operations.exclude(batch="").order_by("-pk").values_list("pk", "batch", "cluster", "subject")
    batches = defaultdict[str, dict[tuple[int, str], int]](dict)
    for number, batch, cluster, role in newest[:SEARCHED_OPERATIONS]:
        batches[batch][cluster, role] = number
    of_several = [roles for roles in batches.values() if len(roles) > 1][:MAX_EDITS]
    counts = {max(roles.values()): len(roles) for roles in of_several}
    return tuple(_edit(last, counts[last.pk]) for last in operations.filter(pk__in=counts).order_by("-pk"))


def _edit(last: Operation, roles: int) -> BulkEdit:
    return BulkEdit(
        action=operation_label(last.action, last.command),
        roles=roles,
        who=requester(last),
        at=last.requested_at,
        href=f"{reverse('admin:clusters_operation_changelist')}?{urlencode({'q': last.batch})}",
    )
