"""The reports of patching runs and validations as CSV files."""

from django.http import StreamingHttpResponse
from django.shortcuts import get_object_or_404
from django.views.decorators.http import require_safe

from clustermgr.maintenance.models import PatchingRun, ValidationRun
from clustermgr.maintenance.presenters.patching.report import report_lines
from clustermgr.maintenance.presenters.validation.lines import report_sheet
from clustermgr.maintenance.services.patching import run_of as patching_run_of
from clustermgr.maintenance.services.validation import run_of
from clusters.views.cluster_access import ClusterAccess
from clusters.views.frame import UserRequest, cluster_view
from clusters.views.sheets import sheet_response


@require_safe
@cluster_view
def validation(request: UserRequest, access: ClusterAccess, number: int) -> StreamingHttpResponse:
    """Return the findings of a validation report."""
    row = get_object_or_404(ValidationRun, cluster=access.cluster, pk=number)
    return sheet_response(request, f"{access.cluster.slug}-validation-{row.pk}", report_sheet(run_of(row)))


@require_safe
@cluster_view
def patching(request: UserRequest, access: ClusterAccess, number: int) -> StreamingHttpResponse:
    """Return the nodes of a patching run."""
    row = get_object_or_404(PatchingRun, cluster=access.cluster, pk=number)
    lines = report_lines(patching_run_of(row), access.names)
    return sheet_response(request, f"{access.cluster.slug}-patching-{row.pk}", lines)
