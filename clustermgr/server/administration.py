"""The start page of the administration. Bulk edits come first. Only tables with a task are offered.

The lazy imports need the tables, which Django loads after this module.
"""

from typing import Any

from django.contrib.admin import AdminSite
from django.contrib.admin.apps import AdminConfig
from django.http import HttpRequest
from django.template.response import TemplateResponse
from django.urls import reverse
from django.utils.translation import gettext_lazy as lazy

from clustermgr.server.admin_confirmation import gives_access
lazy from clustermgr.bulk.presenters.result import recent_edits
lazy from clusters.audit.deletions import delete_selected
lazy from clusters.views.confirmation_page import confirmed

BULK = "bulk"
ACCOUNTS = "accounts"
ACCESS = "access"
TITLES = {BULK: lazy("Edit in bulk"), ACCOUNTS: lazy("Local accounts"), ACCESS: lazy("Clusters and access")}
RECENT_EDITS = 5
OFFERED = {
    BULK: ("vms.VirtualMachine", "clusters.Role"),
    ACCOUNTS: ("auth.User", "auth.Group"),
    ACCESS: ("clusters.Cluster", "clusters.WrongTries", "clusters.RefusedSignIn"),
}
"""All other tables keep their URLs."""


class Administration(AdminSite):
    """Groups the tables by their use, not by their app."""

    site_header = lazy("Cluster Console: Django admin")
    site_title = site_header

    def __init__(self, name: str = "admin") -> None:
        super().__init__(name)
        self.add_action(delete_selected)

    def admin_view(self, view: Any, cacheable: bool = False) -> Any:
        """Also require a recent confirmation on the pages that give access."""
        return super().admin_view(confirmed(back="admin:index", when=gives_access)(view), cacheable)

    def get_app_list(self, request: HttpRequest, app_label: str | None = None) -> list[Any]:
        """Return the offered tables that the user may see."""
        apps: list[Any] = super().get_app_list(request, app_label)
        allowed = {table["model"]._meta.label: table for app in apps for table in app["models"]}
        groups = {name: [allowed[label] for label in labels if label in allowed] for name, labels in OFFERED.items()}
        if app_label is not None:
            return [{**app, "models": [table for tables in groups.values() for table in tables]} for app in apps]
        index = reverse("admin:index", current_app=self.name)
        return [
            {"name": TITLES[name], "app_label": name, "app_url": f"{index}#{name}", "models": tables}
            for name, tables in groups.items()
            if tables
        ]

    def index(self, request: HttpRequest, extra_context: dict[str, Any] | None = None) -> TemplateResponse:
        """Show the start page."""
        apps = self.get_app_list(request)
        parts = {name: [app for app in apps if app["app_label"] == name] for name in TITLES}
        pages: list[Any] = [self.get_model_admin(table["model"]) for app in parts[BULK] for table in app["models"]]
        content = {**parts, "title": TITLES[BULK], "cards": [page.bulk_card(request) for page in pages]}
        edits = recent_edits(request.user, RECENT_EDITS)
        return super().index(request, {**(extra_context or {}), **content, "recent": edits})


class AdministrationConfig(AdminConfig):
    """Makes Django use this start page."""

    default_site = "clustermgr.server.administration.Administration"
