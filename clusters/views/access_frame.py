"""What all pages about access share."""

from collections.abc import Mapping
from typing import Any

from django.http import HttpResponse
from django.shortcuts import render
from django.utils.translation import gettext_lazy

from clusters.access import signin
from clusters.views.acting.confirmation import password_error
from clusters.views.frame import Crumb, UserRequest, themes
from clusters.views.navigation import navigation_of
from clusters.views.superusers import superusers_only

manages_access = superusers_only(
    gettext_lazy("Only administrators manage access"),
    gettext_lazy("Ask an administrator of the console to change rights or the ways to sign in."),
)


def render_access_page(
    request: UserRequest, template: str, title: str, content: Mapping[str, Any], status: int = 200
) -> HttpResponse:
    """Render a template that extends accounts/access/base.html."""
    navigation = navigation_of(request, None)
    tabs = navigation.tabs if navigation else ()
    parents = (Crumb(tab.label, tab.href) for tab in tabs if tab.is_current and tab.href != request.path)
    crumbs = (*parents, Crumb(title))
    context = {"crumbs": crumbs, "themes": themes(), "title": title, **content}
    return render(request, template, context, status=status)


def identity_error(request: UserRequest) -> str:
    """Return "" if the user has recently confirmed that it is them, or does so with this request."""
    return password_error(request) if signin.is_password_entry_old(request) else ""
