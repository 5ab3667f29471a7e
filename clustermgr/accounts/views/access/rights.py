"""The page Access, and the pages of a person and a group: who may do what, and why."""

from dataclasses import replace
from typing import Any

from django.contrib.auth.models import Group, User
from django.core.paginator import Paginator
from django.http import HttpResponse
from django.shortcuts import get_object_or_404
from django.utils import timezone
from django.utils.translation import gettext as _
from django.views.decorators.http import require_safe

from clustermgr.accounts.presenters.right_effect import abilities_on, find_named
from clustermgr.accounts.presenters.right_lines import ends_soon, matching, right_line, who
from clustermgr.accounts.services.holders import key_of
from clustermgr.accounts.services.rights_overview import Overview
from clustermgr.accounts.views.access.sources import source_names
from clusters.access import permissions, selectors, view_as
from clusters.domain.items import Node, Role
from clusters.presenters.current_state import state_of
from clusters.presenters.pages.added_panels import ACCESS_PANELS, panels_context
from clusters.views.access_frame import manages_access, render_access_page
from clusters.views.frame import UserRequest
from clusters.views.login_required import signed_in

PAGE_SIZE = 50


@signed_in
@require_safe
def page(request: UserRequest) -> HttpResponse:
    """Show all rights to superusers, and to all others their own."""
    if not permissions.may_configure(request.user):
        return _person_page(request, request.user, _("Access"))
    overview = Overview(timezone.now())
    sources = source_names()
    clusters = list(selectors.clusters(permissions.audience(request.user)).order_by("name", "pk"))
    reached = next((cluster for cluster in clusters if cluster.slug == request.GET.get("cluster")), None)
    found = matching(overview.everything(), request.GET.get("q", ""), reached.pk if reached else None, overview.now)
    ending = [held for held in found if ends_soon(held, overview.now)]
    shown = Paginator(ending if request.GET.get("ending") else found, PAGE_SIZE).get_page(request.GET.get("page"))
    people, changing = overview.count_people()
    content = {
        **panels_context([present() for present in ACCESS_PANELS]),
        "lines": [right_line(overview, held, sources) for held in shown],
        "page": shown,
        "people": people,
        "changing": changing,
        "ending": len(ending),
        "clusters": clusters,
        "reached": reached,
        "is_alone": len(overview.users) == 1 and not overview.groups,
    }
    return render_access_page(request, "accounts/access/rights.html", _("Access"), content)


@manages_access
@require_safe
def person(request: UserRequest, number: int) -> HttpResponse:
    """Show the rights of one person or program."""
    user = get_object_or_404(User, pk=number)
    return _person_page(request, user, user.username)


@manages_access
@require_safe
def group(request: UserRequest, number: int) -> HttpResponse:
    """Show the rights and the members of a group."""
    shown = get_object_or_404(Group, pk=number)
    overview = Overview(timezone.now())
    sources = source_names()
    members = Paginator(overview.members(shown), PAGE_SIZE).get_page(request.GET.get("page"))
    content = {
        "group": shown,
        "who": who(overview, shown),
        "holder_key": key_of(shown),
        "lines": [right_line(overview, held, sources) for held in overview.held_by(shown)],
        "mappings": [(mapping, sources.get(mapping.source)) for mapping in overview.mappings_of(shown)],
        "page": members,
        "members": [who(overview, user) for user in members],
    }
    return render_access_page(request, "accounts/access/group.html", shown.name, content)


def _person_page(request: UserRequest, user: User, title: str) -> HttpResponse:
    overview = Overview(timezone.now())
    sources = source_names()
    manages = permissions.may_configure(request.user)
    lines = [right_line(overview, held, sources) for held in overview.held_by(user)]
    if not manages:
        # An ended right would name a cluster that the person may no longer see.
        valid = (line for line in lines if line.right and line.right.is_valid(overview.now))
        lines = [replace(line, may_change=False, may_remove=False) for line in valid]
    account = overview.accounts.get(user.pk)
    content = {
        "person": user,
        "who": who(overview, user),
        "holder_key": key_of(user),
        "source": sources.get(account.source, account.source) if account else "",
        "lines": lines,
        "groups": [who(overview, own) for own in overview.groups_of(user)],
        "may_view_as": view_as.is_possible(user),
        **_abilities(request, user),
    }
    return render_access_page(request, "accounts/access/person.html", title, content)


def _abilities(request: UserRequest, user: User) -> dict[str, Any]:
    """Return what the person can do with the object that the address names, by the rules that decide requests."""
    audience = permissions.audience(user)
    name = request.GET.get("object", "").strip()
    clusters = list(selectors.clusters(audience).order_by("name", "pk")) if name else []
    objects = [
        (cluster, item, abilities_on(audience.rights(cluster.pk), state, item))
        for cluster, state in ((cluster, state_of(cluster)) for cluster in clusters)
        for item in find_named(state, name, (Role, Node))
    ]
    return {"object_name": name, "objects": objects}
