"""Lets a Windows cluster read the sizes of the disks on a volume: only on request, because that can hang."""

from django.http import Http404, HttpResponse
from django.views.decorators.http import require_POST

from clusters.domain.items import Disk
from clusters.ledger import notify
from clusters.views.cluster_access import ClusterAccess
from clusters.views.frame import UserRequest, cluster_view
from vms.domain.volumes import volume_use
from vms.presenters.volume_summary import MAX_LINES


@require_POST
@cluster_view
def read(request: UserRequest, access: ClusterAccess, key: str) -> HttpResponse:
    """Readers may ask, too: opening each machine starts the same reads. The page follows live."""
    disk = access.state.find(Disk, key)
    if disk is None:
        raise Http404
    if roles := volume_use(access.state, disk).unknown_roles[:MAX_LINES]:
        notify.roles_opened(access.cluster.pk, roles)
    return HttpResponse(status=204)
