"""URLs of patching, validation and logs."""

from django.urls import path

from clustermgr.maintenance.views import logs, patching, schedules, sheets, validation

urlpatterns = [
    path("clusters/<slug:slug>/patching/", patching.plan, name="patching"),
    path("clusters/<slug:slug>/patching/command/", patching.as_command, name="patching-command"),
    path("clusters/<slug:slug>/patching/interruptions/", patching.interruptions, name="patching-interruptions"),
    path("clusters/<slug:slug>/patching/windows/", schedules.windows, name="patching-windows"),
    path("clusters/<slug:slug>/patching/<int:number>/", patching.run, name="patching-run"),
    path("clusters/<slug:slug>/patching/<int:number>/decide/", patching.decide, name="patching-decide"),
    path("clusters/<slug:slug>/patching/<int:number>.csv", sheets.patching, name="patching-sheet"),
    path("clusters/<slug:slug>/patching/schedule/<int:number>/", schedules.decide, name="patching-schedule"),
    path("clusters/<slug:slug>/validation/", validation.plan, name="validation"),
    path("clusters/<slug:slug>/validation/command/", validation.as_command, name="validation-command"),
    path("clusters/<slug:slug>/validation/latest/", validation.latest, name="validation-latest"),
    path("clusters/<slug:slug>/validation/windows/<int:number>/", validation.windows_report, name="windows-report"),
    path("clusters/<slug:slug>/validation/<int:number>/", validation.report, name="validation-report"),
    path("clusters/<slug:slug>/validation/<int:number>/cancel/", validation.cancel, name="validation-cancel"),
    path("clusters/<slug:slug>/validation/<int:number>.csv", sheets.validation, name="validation-sheet"),
    path("clusters/<slug:slug>/logs/", logs.page, name="logs"),
    path("clusters/<slug:slug>/logs/command/", logs.as_command, name="logs-command"),
    path("clusters/<slug:slug>/logs/progress/", logs.progress, name="logs-progress"),
    path("clusters/<slug:slug>/logs/cancel/", logs.cancel, name="logs-cancel"),
]
