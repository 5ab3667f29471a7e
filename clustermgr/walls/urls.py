"""URLs of walls and screens."""

from django.urls import path

from clustermgr.walls.views import screens, wall, walls

urlpatterns = [
    path("wall/", screens.screen, name="screen"),
    path("wall/<slug:slug>/", wall.wall, name="wall"),
    path("wall/<slug:slug>/readings/", wall.readings, name="wall-readings"),
    path("walls/", walls.page, name="walls"),
    path("walls/save/", walls.save, name="walls-save"),
    path("walls/save/command/", walls.as_command, name="walls-save-command"),
    path("walls/delete/", walls.delete, name="walls-delete"),
    path("walls/delete/command/", walls.delete_command, name="walls-delete-command"),
    path("walls/find/", walls.find, name="walls-find"),
    path("walls/approve/", walls.approve, name="walls-approve"),
    path("walls/revoke/", walls.revoke, name="walls-revoke"),
    path("walls/revoke/command/", walls.revoke_command, name="walls-revoke-command"),
]
