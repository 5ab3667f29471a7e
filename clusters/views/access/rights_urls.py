"""Addresses of the pages about permissions."""

from django.urls import path

from clusters.views.access import all_sessions, factor_rule, mapped_groups, rights, sign_in_page

urlpatterns = [
    path("", rights.page, name="access"),
    path("sign-in/", sign_in_page.page, name="access-sign-in"),
    path("sign-in/second-factor/", factor_rule.page, name="factor-rule"),
    path("sign-in/sessions/", all_sessions.page, name="all-sessions"),
    path("sign-in/sessions/<int:number>/end/", all_sessions.end, name="all-sessions-end"),
    path("sign-in/groups/<slug:source>/", mapped_groups.page, name="mapped-groups"),
]
