"""The filters and the search of the lists."""

import re
from collections import Counter, defaultdict
from functools import cached_property
from typing import Any

from django.contrib import admin
from django.db.models import Count, Q, QuerySet
from django.http import HttpRequest
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy as lazy

from clustermgr.bulk.forms.typed_values import compared
from clustermgr.bulk.presenters.parts import CLUSTER_FILTER
from clustermgr.bulk.services import edits
from clusters.admin.readonly import readable
from clusters.admin.wording import InWords
from clusters.models import Disk
from clusters.models.cluster import all_clusters
from clusters.presenters.current_state import load_states_once
from clusters.presenters.words import values

MAX_CHOICES = 500
NO_TAG = ","
"""No tag can contain a comma."""
MAX_TERMS = 10
"""More words are always a list of names."""


class Folded(InWords):
    template = "bulk/filter.html"
    is_folded = True


class _Listed(admin.SimpleListFilter):
    """Its choices are those of the chosen cluster, or of all. With many, it gets a search field."""

    template = "bulk/filter.html"

    def __init__(self, request: HttpRequest, params: Any, model: Any, model_admin: Any) -> None:
        clusters = load_states_once(readable(request))
        chosen = [one for one in clusters if str(one.pk) == request.GET.get(CLUSTER_FILTER)]
        self.clusters = chosen or all_clusters(clusters)
        ids = [one.pk for one in self.clusters]
        self.rows = model_admin.get_queryset(request).filter(cluster_id__in=ids, gone=False).order_by()
        super().__init__(request, params, model, model_admin)
        if len(self.clusters) > 1 and len(self.lookup_choices) > MAX_CHOICES:  # until a cluster is chosen
            first, rest = self.lookup_choices[:MAX_CHOICES], self.lookup_choices[MAX_CHOICES:]
            self.lookup_choices = [*first, *(choice for choice in rest if choice[0] == self.value())]
            self.title = _("%(title)s (choose a cluster to see all)") % {"title": self.title}

    def has_output(self) -> bool:
        """Django ignores a filter without choices, and would then select all rows."""
        return bool(self.value() is not None or self.lookup_choices)


class ByTag(_Listed):
    title = lazy("tag")
    parameter_name = "tag"

    @cached_property
    def _tags(self) -> list[tuple[int, list[str]]]:
        return list(self.rows.values_list("pk", "tags"))

    def lookups(self, request: HttpRequest, model_admin: Any) -> list[tuple[str, str]]:
        spellings = {wanted.casefold(): wanted} if (wanted := self.value()) else {}
        used = (tag for _row, tags in self._tags for tag in tags or [NO_TAG])
        counts = Counter(spellings.setdefault(tag.casefold(), tag) for tag in used)
        found = sorted(counts.items(), key=lambda item: (item[0] == NO_TAG, -item[1], item[0]))
        words = {NO_TAG: _("No tag")}
        return [(tag, f"{words.get(tag, tag)} ({count})") for tag, count in found]

    def queryset(self, request: HttpRequest, queryset: QuerySet[Any]) -> QuerySet[Any]:
        if (wanted := self.value()) is None:
            return queryset
        found = [row for row, tags in self._tags if wanted.casefold() in map(str.casefold, tags or [NO_TAG])]
        return queryset.filter(pk__in=found)


class ByNode(_Listed):
    """By name, because nodes of different Windows clusters have the same ids."""

    title = lazy("node")
    parameter_name = "node"

    def lookups(self, request: HttpRequest, model_admin: Any) -> list[tuple[str, str]]:
        counts = self.rows.exclude(node_name=None).values_list("node_name").annotate(count=Count("pk"))
        return [(name, f"{name} ({count})") for name, count in sorted(counts)]

    def queryset(self, request: HttpRequest, queryset: QuerySet[Any]) -> QuerySet[Any]:
        return queryset if self.value() is None else queryset.filter(node_name=self.value())


class ByPriority(_Listed):
    title = lazy("priority")
    parameter_name = "priority"
    is_folded = True

    def lookups(self, request: HttpRequest, model_admin: Any) -> list[tuple[str, str]]:
        return [(str(priority), str(word)) for priority, word in values.PRIORITIES.items()]

    def queryset(self, request: HttpRequest, queryset: QuerySet[Any]) -> QuerySet[Any]:
        if (wanted := self.value()) is None:
            return queryset
        return queryset.filter(role_priority=wanted) if wanted in dict(self.lookup_choices) else queryset.none()


class ByVolume(_Listed):
    title = lazy("volume")
    parameter_name = "volume"
    is_folded = True

    @cached_property
    def _machines(self) -> dict[str, list[int]]:
        """The primary keys of the machines with any disk on a volume, by the value of its choice."""
        machines = defaultdict(list)
        for pk, cluster, first, disks in self.rows.values_list("pk", "cluster", "disk", "disks"):
            for volume in {first, *(disk.get("volume") for disk in disks)}:
                machines[f"{cluster}-{volume}"].append(pk)
        return machines

    def lookups(self, request: HttpRequest, model_admin: Any) -> list[tuple[str, str]]:
        disks = Disk.objects.filter(cluster__in=self.clusters, gone=False).order_by("name")
        named = disks.values_list("cluster", "key", "name", "cluster__name")
        return [
            (f"{cluster}-{key}", f"{name} ({of})" if len(self.clusters) > 1 else name)
            for cluster, key, name, of in named
            if f"{cluster}-{key}" in self._machines
        ]

    def queryset(self, request: HttpRequest, queryset: QuerySet[Any]) -> QuerySet[Any]:
        if (wanted := self.value()) is None:
            return queryset
        if wanted not in dict(self.lookup_choices):
            return queryset.none()
        cluster, _dash, key = wanted.partition("-")
        deleted = Q(gone=True, cluster=cluster, disk=key)
        return queryset.filter(Q(pk__in=self._machines[wanted]) | deleted)


class ByEdit(admin.SimpleListFilter):
    """The roles of a bulk edit that are in one stage. Only the pages of the edit lead here."""

    title = lazy("bulk edit")
    parameter_name = "edit"

    def lookups(self, request: HttpRequest, model_admin: Any) -> list[tuple[str, str]]:
        return [(wanted, _("From its preview or result"))] if (wanted := self.value()) else []

    def queryset(self, request: HttpRequest, queryset: QuerySet[Any]) -> QuerySet[Any]:
        if not (wanted := self.value()):
            return queryset
        key, _dash, stage = wanted.partition("-")
        roles = {
            (part.cluster_id, line.role)
            for part in edits.parts_of(request.user, key)
            for line, outcome in zip(edits.lines_of(part), edits.outcomes_of(part), strict=True)
            if outcome.stage == stage
        }
        rows = queryset.values_list("pk", "cluster", "key")
        return queryset.filter(pk__in=[row for row, cluster, role in rows if (cluster, role) in roles])


def pasted_names(text: str) -> list[str]:
    """Return the names in a search text. Spaces separate them only if nothing else does."""
    return [
        name.strip()
        for name in re.split(r"[,;\t\r\n]" if re.search(r"[,;\t\r\n]", text) else r"\s", text)
        if name.strip()
    ]


def with_names(queryset: QuerySet[Any], names: list[str]) -> tuple[QuerySet[Any], list[str]]:
    """Return the rows that have exactly one of these names, and the names that no row has."""
    wanted = {compared(name): name for name in names}
    found = [(row, name) for row, text in queryset.values_list("pk", "name") if (name := compared(text)) in wanted]
    missing = wanted.keys() - {name for _row, name in found}
    return queryset.filter(pk__in=[row for row, _name in found]), [wanted[name] for name in wanted if name in missing]
