"""Two moments of a cluster compared, as a page and as a CSV file."""

from django.http import HttpResponse, HttpResponseBadRequest, HttpResponseBase
from django.utils.translation import gettext as _
from django.views.decorators.http import require_safe

from clustermgr.history.presenters.comparison.lines import Comparison, comparison_sheet
from clustermgr.history.presenters.comparison.moments import NotComparable, read_moments
from clustermgr.history.presenters.comparison.page import Choice, present_comparison, presets
from clusters.views.cluster_access import ClusterAccess
from clusters.views.frame import Crumb, UserRequest, cluster_page, cluster_view, render_page
from clusters.views.sheets import sheet_response


@require_safe
@cluster_page
def page(request: UserRequest, access: ClusterAccess) -> HttpResponse:
    """Show what differs between two moments."""
    cluster = access.cluster
    choice = Choice.of(request.GET)
    context: dict[str, object] = {"presets": tuple(presets(cluster, choice))}
    try:
        compared = present_comparison(cluster, read_moments(cluster, choice.since, choice.until), choice)
        link = request.build_absolute_uri(compared.url)
        context |= {"comparison": compared, "typed": compared.typed, "link": link}
    except NotComparable as problem:
        context |= {"problem": str(problem), "typed": (choice.since, choice.until)}
    return render_page(request, access, "history/compare.html", (Crumb(_("What has changed")),), context)


@require_safe
@cluster_view
def sheet(request: UserRequest, access: ClusterAccess) -> HttpResponseBase:
    """Return all differences that match the filter of the page."""
    cluster = access.cluster
    choice = Choice.of(request.GET)
    try:
        moments = read_moments(cluster, choice.since, choice.until)
    except NotComparable as problem:  # an empty file would look like a result
        return HttpResponseBadRequest(str(problem), content_type="text/plain; charset=utf-8")
    lines = Comparison(cluster, moments).matching(choice.show, choice.query)
    return sheet_response(request, f"{cluster.slug}-differences", comparison_sheet(lines))
