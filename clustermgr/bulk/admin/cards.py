"""The lists with bulk edits, as the first page of the administration shows them."""

from dataclasses import dataclass
from typing import Any
from urllib.parse import urlencode

from django.db.models import QuerySet
from django.http import HttpRequest, HttpResponse
from django.urls import reverse
from django.utils.functional import Promise
from django.utils.text import capfirst
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy as lazy

from clusters.access import permissions
from clusters.admin.readonly import ReadOnly, WithoutCopies, readable
from clusters.admin.wording import say_of
from clusters.models.cluster import all_clusters
from clusters.presenters import editable_csv

MAX_CLUSTERS = 6
"""Of more, the filter of the list is the quicker way."""

Links = tuple[tuple[str, str], ...]
"""Texts and URLs."""


@dataclass(frozen=True, slots=True)
class BulkCard:
    """`links` are by the heading of their line."""

    title: str
    count: int
    text: Promise
    button: Promise
    href: str
    links: tuple[tuple[Promise, Links], ...]


class ByConsoleRights(ReadOnly):
    """Opens for all staff. Only the rights to clusters decide about its rows and changes, as in the console."""

    def has_view_permission(self, request: HttpRequest, obj: Any = None) -> bool:
        return bool(self.admin_site.has_permission(request))

    def has_module_permission(self, request: HttpRequest) -> bool:
        return self.has_view_permission(request)

    def get_queryset(self, request: HttpRequest) -> QuerySet[Any]:
        """The console shows no disabled cluster. Superusers can enable it."""
        rows = super().get_queryset(request)
        return rows if permissions.may_configure(request.user) else rows.filter(cluster__enabled=True)


class BulkList(ByConsoleRights):
    """The base of lists with actions.

    `shortcuts` are filters that the first page offers: their headings and fields. The URL names for CSV files
    begin with `sheet_names`.
    """

    cluster_filter = WithoutCopies
    bulk_title: Promise
    bulk_text: Promise
    bulk_button: Promise
    shortcuts: tuple[tuple[Promise, str], ...] = ()
    sheet_names: str

    def changelist_view(self, request: HttpRequest, extra_context: dict[str, Any] | None = None) -> HttpResponse:
        """Show the list under its own title. Django's would say "to view"."""
        return super().changelist_view(request, {"title": self.bulk_title, **(extra_context or {})})

    def bulk_card(self, request: HttpRequest) -> BulkCard:
        options = self.model._meta
        href = reverse(f"admin:{options.app_label}_{options.model_name}_changelist")
        clusters = all_clusters(readable(request))
        named = clusters if 1 < len(clusters) <= MAX_CLUSTERS else ()
        rows = self.get_queryset(request).filter(cluster__in=clusters, gone=False)
        files = (
            (
                _("Export settings (CSV)"),
                reverse(f"admin:{self.sheet_names}_export", query={editable_csv.PARAMETER: 1}),
            ),
            (_("Import settings (CSV)"), reverse(f"admin:{self.sheet_names}_import")),
        )
        lines = (
            (lazy("By cluster"), tuple((one.name, f"{href}?cluster__id__exact={one.pk}") for one in named)),
            *((heading, self._filtered_by(field, rows, href)) for heading, field in self.shortcuts),
            (lazy("Spreadsheet"), files if permissions.audience(request.user).has_any_actions() else files[:1]),
        )
        return BulkCard(
            title=capfirst(str(options.verbose_name_plural)),
            count=rows.count(),
            text=self.bulk_text,
            button=self.bulk_button,
            href=href,
            links=tuple((heading, links) for heading, links in lines if links),
        )

    def _filtered_by(self, field: str, rows: QuerySet[Any], href: str) -> Links:
        """Return a link for each value that occurs."""
        word = say_of(self.model, field) or str
        found = rows.order_by(f"-{field}").values_list(field, flat=True).distinct()
        return tuple((word(value), f"{href}?{urlencode({field: value})}") for value in found)
