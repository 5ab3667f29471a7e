"""The start page of the administration. Bulk edits come first. Tables that the console shows itself are folded away."""

from typing import Any

from django.contrib.admin import AdminSite
from django.contrib.admin.apps import AdminConfig
from django.http import HttpRequest
from django.template.response import TemplateResponse
from django.urls import reverse
from django.utils.translation import gettext_lazy as lazy

BULK = "bulk"
ACCOUNTS = "accounts"
INTERNALS = "internals"
TITLES = {BULK: lazy("Edit in bulk"), ACCOUNTS: lazy("Local accounts"), INTERNALS: lazy("All other tables")}
RECENT_EDITS = 5
LOCAL = frozenset({"auth.User", "auth.Group"})


class Administration(AdminSite):
    """Groups the tables by their use, not by their app."""

    site_header = lazy("Cluster Console: administration")
    site_title = site_header

    def __init__(self, name: str = "admin") -> None:
        super().__init__(name)
        from clusters.audit.deletions import delete_selected  # needs the tables, which are loaded after this module

        self.add_action(delete_selected)

    def get_app_list(self, request: HttpRequest, app_label: str | None = None) -> list[Any]:
        """Return the tables that the user may see: those with bulk edits, the local accounts, and all others."""
        apps: list[Any] = super().get_app_list(request, app_label)
        if app_label is not None:
            return apps
        groups: dict[str, list[Any]] = {BULK: [], ACCOUNTS: [], INTERNALS: []}
        for app in apps:
            for table in app["models"]:
                has_bulk_edits = hasattr(self.get_model_admin(table["model"]), "bulk_card")
                group = BULK if has_bulk_edits else ACCOUNTS if table["model"]._meta.label in LOCAL else INTERNALS
                groups[group].append(table)
        groups[BULK].sort(key=lambda table: table["model"]._meta.app_label != "vms")
        index = reverse("admin:index", current_app=self.name)
        return [
            {"name": TITLES[name], "app_label": name, "app_url": f"{index}#{name}", "models": tables}
            for name, tables in groups.items()
            if tables
        ]

    def index(self, request: HttpRequest, extra_context: dict[str, Any] | None = None) -> TemplateResponse:
        """Show the start page."""
        from clustermgr.bulk.presenters.result import recent_edits  # needs the tables too

        apps = self.get_app_list(request)
        parts = {name: [app for app in apps if app["app_label"] == name] for name in TITLES}
        pages: list[Any] = [self.get_model_admin(table["model"]) for app in parts[BULK] for table in app["models"]]
        content = {**parts, "title": TITLES[BULK], "cards": [page.bulk_card(request) for page in pages]}
        edits = recent_edits(request.user, RECENT_EDITS) if pages else []
        return super().index(request, {**(extra_context or {}), **content, "recent": edits})


class AdministrationConfig(AdminConfig):
    """Makes Django use this start page."""

    default_site = "clustermgr.server.administration.Administration"
