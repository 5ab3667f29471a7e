"""Processor, memory, storage and network use of an object. Pages request it every few seconds."""

from datetime import datetime

from django.http import Http404, HttpResponse
from django.shortcuts import render
from django.utils import timezone
from django.views.decorators.http import require_safe

from clusters.domain.items import Node
from clusters.domain.keys import Key
from clusters.ledger.readings.stored import latest_at
from clusters.presenters.current_state import state_of
from clusters.presenters.details import readings as presenter
from clusters.presenters.details.node_roles import node_roles
from clusters.presenters.details.usage import usage as present_usage
from clusters.views.cluster_access import ClusterAccess
from clusters.views.frame import UserRequest, cluster_view


@require_safe
@cluster_view
def readings(request: UserRequest, access: ClusterAccess, kind: str, key: str) -> HttpResponse:
    """Return the readings as a fragment, or no content if the page already has the latest ones."""
    now = timezone.now()
    at = latest_at(access.cluster.pk)
    if _is_current(request, at, now):
        return HttpResponse(status=204)
    shown = presenter.readings(access.cluster, Key(kind, key), now)
    if shown is None:
        raise Http404
    return render(request, "clusters/details/_readings.html", {"readings": shown, "at": at})


@require_safe
@cluster_view
def usage(request: UserRequest, access: ClusterAccess, kind: str, key: str) -> HttpResponse:
    """Return the curves of a period as a fragment, or no content if the page already has the latest readings."""
    now = timezone.now()
    if _is_current(request, latest_at(access.cluster.pk), now):
        return HttpResponse(status=204)
    shown = present_usage(access.cluster, Key(kind, key), now, request.GET.get("span", ""))
    if shown is None:
        raise Http404
    return render(request, "clusters/details/_usage.html", {"usage": shown})


@require_safe
@cluster_view
def roles_on_node(request: UserRequest, access: ClusterAccess, node: str) -> HttpResponse:
    """Return the roles of a node with their use as a fragment, or no content if the page already has the latest."""
    now = timezone.now()
    at = None if access.moment else latest_at(access.cluster.pk)
    if _is_current(request, at, now):
        return HttpResponse(status=204)
    if state_of(access.cluster).find(Node, node) is None:
        raise Http404
    template = "clusters/details/_busiest.html" if "busiest" in request.GET else "clusters/details/_noderoles.html"
    return render(request, template, {"roles": node_roles(access.cluster, node, now), "at": at})


def _is_current(request: UserRequest, at: datetime | None, now: datetime) -> bool:
    """Return whether the page has the latest readings. If they are old, it has to show their age."""
    return at is not None and at.isoformat() == request.GET.get("at") and not presenter.is_old(at, now)
