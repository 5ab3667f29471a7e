"""Stores which columns a user wants to see."""

from django.http import Http404, HttpResponse
from django.views.decorators.http import require_POST

from clusters.access import columns
from clusters.presenters.lists.column_choices import choices
from clusters.presenters.lists.kinds import KINDS
from clusters.views.frame import UserRequest
from clusters.views.login_required import signed_in


@signed_in
@require_POST
def choose(request: UserRequest, kind: str) -> HttpResponse:
    """Store the selected columns. The page hides the others without reloading."""
    if kind not in KINDS:
        raise Http404
    names = [] if "defaults" in request.POST else [choice.name for choice in choices(kind)]
    ticked = set(request.POST.getlist("column"))
    hidden, shown = columns.chosen_columns(request.user, kind)
    # The page of a cluster without readings has no box for their column, which keeps its choice.
    kept = set(request.POST.getlist("not-offered"))
    offered = set(names) - kept
    now_hidden = kept.intersection(hidden) | (offered - ticked)
    now_shown = kept.intersection(shown) | (offered & ticked)
    columns.choose_columns(
        request.user,
        kind,
        hidden=[name for name in names if name in now_hidden],
        shown=[name for name in names if name in now_shown],
    )
    return HttpResponse(status=204)
