"""The start page of the administration. Tables with internal data of the console are in a collapsed group."""

from typing import Any

from django.contrib.admin import AdminSite
from django.contrib.admin.apps import AdminConfig
from django.http import HttpRequest
from django.template.response import TemplateResponse
from django.urls import reverse
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy as lazy

INTERNALS = "internals"


class Administration(AdminSite):
    """Groups the tables whose page sets `is_internal`."""

    site_header = lazy("Cluster Console: administration")
    site_title = site_header

    def __init__(self, name: str = "admin") -> None:
        super().__init__(name)
        from clusters.audit.deletions import delete_selected  # needs the tables, which are loaded after this module

        self.add_action(delete_selected)

    def get_app_list(self, request: HttpRequest, app_label: str | None = None) -> list[Any]:
        """Return the tables that the user may see, with the internal ones in a group at the end."""
        apps: list[Any] = super().get_app_list(request, app_label)
        if app_label is not None:
            return apps
        internal = [table for app in apps for table in app["models"] if self._is_internal(table)]
        used = [{**app, "models": [table for table in app["models"] if not self._is_internal(table)]} for app in apps]
        address = f"{reverse('admin:index', current_app=self.name)}#{INTERNALS}"
        group = {"name": _("Internal data"), "app_label": INTERNALS, "app_url": address, "models": internal}
        return [app for app in (*used, group) if app["models"]]

    def index(self, request: HttpRequest, extra_context: dict[str, Any] | None = None) -> TemplateResponse:
        """Show the start page."""
        apps = self.get_app_list(request)
        parts = {
            "app_list": [app for app in apps if app["app_label"] != INTERNALS],
            INTERNALS: [app for app in apps if app["app_label"] == INTERNALS],
        }
        return super().index(request, {**(extra_context or {}), **parts})

    def _is_internal(self, table: dict[str, Any]) -> bool:
        return bool(getattr(self._registry[table["model"]], "is_internal", False))


class AdministrationConfig(AdminConfig):
    """Makes Django use this start page."""

    default_site = "clustermgr.server.administration.Administration"
