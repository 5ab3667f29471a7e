"""The page of one virtual machine or role in the administration."""

from django.http import HttpRequest, HttpResponse, QueryDict

from clustermgr.bulk.admin import frame, selecting
from clustermgr.bulk.presenters.parts import CLUSTER_FILTER
from clustermgr.bulk.presenters.role import RolePage
from clusters.access import permissions
from clusters.models import Role
from vms.models import VirtualMachine


def show(request: HttpRequest, kind: str, row: Role | VirtualMachine) -> HttpResponse:
    query = QueryDict(request.GET.get("_changelist_filters", ""), mutable=True)
    if row.cluster.is_copy:
        query[CLUSTER_FILTER] = str(row.cluster_id)
    content = {
        "role": RolePage(row.cluster, row.key),
        "row": row,
        "change": selecting.CHANGE if permissions.audience(request.user).has_actions(row.cluster_id) else "",
    }
    return frame.render(request, kind, "role", row.name, content, query.urlencode())
