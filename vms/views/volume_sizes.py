"""The button that reads the sizes of the disks on a volume."""

from django.http import Http404, HttpResponse
from django.views.decorators.http import require_POST

from clusters.domain.items import Disk
from clusters.views.cluster_access import ClusterAccess
from clusters.views.frame import UserRequest, cluster_view
from vms.services.disk_sizes import request_sizes


@require_POST
@cluster_view
def read(request: UserRequest, access: ClusterAccess, key: str) -> HttpResponse:
    """Readers may ask, too: opening each machine starts the same reads. The page follows live."""
    disk = access.state.find(Disk, key)
    if disk is None:
        raise Http404
    request_sizes(access.cluster, disk)
    return HttpResponse(status=204)
