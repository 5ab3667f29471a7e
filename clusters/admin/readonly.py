"""Permissions in the administration, as base classes of its pages.

Only superusers change configuration and permissions. Users see only rows of clusters that they may read.
"""

from collections.abc import Iterator
from typing import Any, ClassVar

from django.contrib import admin
from django.db.models import Model, QuerySet
from django.http import HttpRequest
from django.utils.translation import gettext as _

from clusters.access import permissions
from clusters.admin.wording import InWords, column, say_of
from clusters.models import Cluster
from clusters.models.cluster import all_clusters
from clusters.presenters.words.copies import marked_name


class BySuperusers:
    """Only superusers can change these, because users and permissions would give access to everything."""

    def has_add_permission(self, request: HttpRequest, obj: Model | None = None) -> bool:
        return _is_superuser(request)

    def has_change_permission(self, request: HttpRequest, obj: Model | None = None) -> bool:
        return _is_superuser(request)

    def has_delete_permission(self, request: HttpRequest, obj: Model | None = None) -> bool:
        return _is_superuser(request)


class ReadableClusters(admin.RelatedFieldListFilter):
    """A filter that contains only clusters that the user may read."""

    def field_choices(self, field: Any, request: HttpRequest, model_admin: admin.ModelAdmin[Any]) -> list[Any]:
        return [(str(cluster.pk), marked_name(cluster)) for cluster in readable(request)]


class WithoutCopies(ReadableClusters):
    """The same for lists with actions: they have the rows of a copy only while the filter selects that copy."""

    def choices(self, changelist: Any) -> Iterator[Any]:
        everything, *clusters = super().choices(changelist)
        yield {**everything, "display": _("All, without copies")}
        yield from clusters

    def queryset(self, request: HttpRequest, queryset: QuerySet[Any]) -> QuerySet[Any] | None:
        if self.lookup_kwarg in self.used_parameters:
            return super().queryset(request, queryset)
        return super().queryset(request, queryset.filter(cluster__in=all_clusters(readable(request))))


class InPlainWords(admin.ModelAdmin[Any]):
    """Translates columns and filters (see `clusters.admin.wording`)."""

    cluster_filter: type[ReadableClusters] = ReadableClusters

    def get_list_display(self, request: HttpRequest) -> list[Any]:
        return [column(self.model, str(name)) for name in super().get_list_display(request)]

    def get_list_filter(self, request: HttpRequest) -> list[Any]:
        """Use translated filters."""
        return [self._filter(name) for name in super().get_list_filter(request)]

    def _filter(self, name: Any) -> Any:
        if name == "cluster":
            return (name, self.cluster_filter)
        return (name, InWords) if isinstance(name, str) and say_of(self.model, name) else name


class SeenBySuperusers(BySuperusers, InPlainWords):
    """Only superusers can see these pages."""

    def has_view_permission(self, request: HttpRequest, obj: Model | None = None) -> bool:
        return _is_superuser(request)


class ConsoleRecords(BySuperusers, InPlainWords):
    """The base of pages for records that the console writes itself. They can only be deleted."""

    def has_add_permission(self, request: HttpRequest, obj: Any = None) -> bool:
        return False

    def has_change_permission(self, request: HttpRequest, obj: Any = None) -> bool:
        return False


class Scoped(InPlainWords):
    """Limits rows to clusters that the user may read. `cluster_path` is the lookup from a row to its cluster."""

    cluster_path = "cluster"

    def get_queryset(self, request: HttpRequest) -> QuerySet[Any]:
        rows = super().get_queryset(request)
        reads = permissions.audience(request.user).reads
        return rows if reads is None else rows.filter(**{f"{self.cluster_path}__in": reads})


class ReadOnly(Scoped):
    """The base of all read-only pages."""

    list_select_related: ClassVar[tuple[str, ...]] = ("cluster",)
    list_per_page = 100
    show_full_result_count = False  # counting a long history for every page is slow

    def get_fields(self, request: HttpRequest, obj: Model | None = None) -> list[Any]:
        return [column(self.model, str(name)) for name in super().get_fields(request, obj)]

    def has_add_permission(self, request: HttpRequest, obj: Model | None = None) -> bool:
        return False

    def has_change_permission(self, request: HttpRequest, obj: Model | None = None) -> bool:
        return False

    def has_delete_permission(self, request: HttpRequest, obj: Model | None = None) -> bool:
        return False


def show(model: type[Model], base: type[ReadOnly], columns: str, filters: str = "", **attributes: object) -> None:
    """Register a page with these columns and filters. `attributes` are others that Django's pages can have."""
    attributes |= {"list_display": tuple(columns.split()), "list_filter": tuple(filters.split())}
    admin.site.register(model, type(f"{model.__name__}Admin", (base,), attributes))


def readable(request: HttpRequest) -> QuerySet[Cluster]:
    """Return the clusters that the user may read, including disabled ones."""
    reads = permissions.audience(request.user).reads
    clusters = Cluster.objects.order_by("name", "pk")
    return clusters if reads is None else clusters.filter(pk__in=reads)


def _is_superuser(request: HttpRequest) -> bool:
    return bool(request.user.is_active and request.user.is_superuser)
