"""Walls and their screens. Only superusers see them, because a wall may show every cluster."""

from typing import Any

from django.contrib import admin
from django.db.models import QuerySet
from django.forms import ChoiceField, ModelForm
from django.http import HttpRequest
from django.utils.translation import gettext_lazy as lazy

from clustermgr.walls import models
from clustermgr.walls.forms import LANGUAGES, TIME_ZONES, WallForm
from clustermgr.walls.services import screens, settings
from clusters.admin.names import model_names
from clusters.admin.readonly import ConsoleRecords, SeenBySuperusers
from clusters.presenters.words.fields import FIELDS

TEXTS = (
    FIELDS.register(
        {
            "all_clusters": lazy("all clusters"),
            "masked": lazy("names masked"),
            "language": lazy("language"),
            "wall": lazy("wall"),
            "seen_at": lazy("last seen"),
            "paired_at": lazy("connected since"),
            "access_until": lazy("access until"),
            "revoked_at": lazy("revoked at"),
        }
    ),
    model_names(models.Wall, lazy("wall"), lazy("walls")),
    model_names(models.Screen, lazy("display"), lazy("displays")),
    model_names(models.PairingCode, lazy("code of a new display"), lazy("codes of new displays")),
)


class WallRow(ModelForm[models.Wall]):
    """The fields of a wall that can be changed in the list."""

    language = ChoiceField(choices=LANGUAGES)
    time_zone = ChoiceField(choices=TIME_ZONES)


@admin.register(models.Wall)
class WallAdmin(SeenBySuperusers):
    """Walls, for changes of many at a time. The page "Walls" explains the settings."""

    form = WallForm
    list_display = ("name", "slug", "all_clusters", "masked", "language", "time_zone")
    list_editable = ("masked", "language", "time_zone")
    list_filter = ("language", "masked")
    search_fields = ("name", "slug")
    readonly_fields = ("slug",)

    def get_changelist_form(self, request: HttpRequest, **options: Any) -> type[ModelForm[models.Wall]]:
        return WallRow

    def save_model(self, request: HttpRequest, obj: models.Wall, form: Any, change: bool) -> None:
        """Store the wall, and show the change on its screens."""
        super().save_model(request, obj, form, change)
        settings.update_screens(obj)

    def delete_model(self, request: HttpRequest, obj: models.Wall) -> None:
        settings.delete(obj)

    def delete_queryset(self, request: HttpRequest, queryset: QuerySet[models.Wall]) -> None:
        for wall in queryset:
            settings.delete(wall)


@admin.register(models.Screen)
class ScreenAdmin(SeenBySuperusers, ConsoleRecords):
    """The screens that have access to a wall. Deleting one ends its access."""

    list_display = ("name", "wall", "seen_at", "address", "paired_at", "access_until", "revoked_at")
    list_filter = ("wall",)
    search_fields = ("name", "address")
    list_select_related = ("wall",)
    exclude = ("key_digest",)

    def delete_model(self, request: HttpRequest, obj: models.Screen) -> None:
        screens.delete(obj)

    def delete_queryset(self, request: HttpRequest, queryset: QuerySet[models.Screen]) -> None:
        for screen in queryset:
            screens.delete(screen)


@admin.register(models.PairingCode)
class PairingCodeAdmin(SeenBySuperusers, ConsoleRecords):
    """When new screens took a code. Nothing else is shown, so that a strange screen cannot be approved by mistake."""

    list_display = ("created_at",)
    fields = ("created_at",)
