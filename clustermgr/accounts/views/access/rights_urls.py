"""Addresses of the pages about permissions."""

from django.urls import path

from clustermgr.accounts.views.access import (
    all_sessions,
    factor_rule,
    giving,
    mapped_groups,
    rights,
    sign_in_page,
    view_as,
)

urlpatterns = [
    path("", rights.page, name="access"),
    path("people/<int:number>/", rights.person, name="access-person"),
    path("groups/<int:number>/", rights.group, name="access-group"),
    path("give/", giving.give, name="access-give"),
    path("give/effect/", giving.effect, name="access-effect"),
    path("rights/<slug:table>/<int:number>/", giving.give, name="access-change"),
    path("rights/<slug:table>/<int:number>/effect/", giving.effect, name="access-change-effect"),
    path("rights/<slug:table>/<int:number>/remove/", giving.remove, name="access-remove"),
    path("view-as/", view_as.start, name="view-as"),
    path("view-as/stop/", view_as.stop, name="view-as-stop"),
    path("sign-in/", sign_in_page.page, name="access-sign-in"),
    path("sign-in/second-factor/", factor_rule.page, name="factor-rule"),
    path("sign-in/sessions/", all_sessions.page, name="all-sessions"),
    path("sign-in/sessions/<int:number>/end/", all_sessions.end, name="all-sessions-end"),
    path("sign-in/groups/<slug:source>/", mapped_groups.page, name="mapped-groups"),
    path("sign-in/groups/<slug:source>/<int:number>/", mapped_groups.page, name="mapped-group"),
    path("sign-in/groups/<slug:source>/<int:number>/remove/", mapped_groups.remove, name="mapped-group-remove"),
]
