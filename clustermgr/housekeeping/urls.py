"""URLs of the page Housekeeping."""

from django.urls import path

from clustermgr.housekeeping import views

urlpatterns = [
    path("housekeeping/", views.page, name="housekeeping"),
    path("housekeeping/findings.csv", views.sheet, name="housekeeping-sheet"),
    path("clusters/<slug:slug>/housekeeping/<slug:finding>/", views.details, name="housekeeping-details"),
    path("clusters/<slug:slug>/housekeeping/<slug:finding>/keep/", views.keep, name="housekeeping-keep"),
    path("clusters/<slug:slug>/housekeeping/<slug:finding>/keep/command/", views.as_command, name="keep-command"),
]
