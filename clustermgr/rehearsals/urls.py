"""URLs of copies, recordings and ready-made rehearsals."""

from django.urls import path

from clustermgr.rehearsals.views import copies, from_file, recordings, runs

urlpatterns = [
    path("clusters/add/file/", from_file.page, name="add-file"),
    path("clusters/add/file/script/", from_file.script, name="add-file-script"),
    path("clusters/<slug:slug>/copy/", copies.page, name="copy"),
    path("clusters/<slug:slug>/copy/command/", copies.as_command, name="copy-command"),
    path("clusters/<slug:slug>/copy/reset/", copies.reset, name="reset-copy"),
    path("clusters/<slug:slug>/copy/reset/command/", copies.reset_command, name="reset-copy-command"),
    path("clusters/<slug:slug>/copy/delete/command/", copies.delete_command, name="delete-copy-command"),
    path("clusters/<slug:slug>/break/recording/", recordings.switch, name="recording-switch"),
    path("clusters/<slug:slug>/recordings/", recordings.listing, name="recordings"),
    path("clusters/<slug:slug>/recordings/<int:number>/", recordings.page, name="recording"),
    path("clusters/<slug:slug>/recordings/<int:number>.txt", recordings.scenario, name="recording-scenario"),
    path("clusters/<slug:slug>/rehearsals/", runs.page, name="rehearsals"),
    path("clusters/<slug:slug>/rehearsals/start/", runs.start, name="rehearsals-start"),
    path("clusters/<slug:slug>/rehearsals/start/command/", runs.start_command, name="rehearsals-start-command"),
    path("clusters/<slug:slug>/rehearsals/progress/", runs.progress, name="rehearsals-progress"),
    path("clusters/<slug:slug>/rehearsals/nights/", runs.nights, name="rehearsals-nights"),
    path("clusters/<slug:slug>/rehearsals/<int:number>/cancel/", runs.cancel, name="rehearsals-cancel"),
    path("clusters/<slug:slug>/rehearsals/<int:number>/accept/", runs.accept, name="rehearsals-accept"),
    path("clusters/<slug:slug>/rehearsals/<int:number>.csv", runs.sheet, name="rehearsals-sheet"),
]
