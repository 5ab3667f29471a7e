"""Addresses of the pages about permissions."""

from django.urls import path

from clusters.views.access import mapped_groups, rights, sign_in_page

urlpatterns = [
    path("", rights.page, name="access"),
    path("sign-in/", sign_in_page.page, name="access-sign-in"),
    path("sign-in/groups/<slug:source>/", mapped_groups.page, name="mapped-groups"),
]
