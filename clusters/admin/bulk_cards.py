"""The lists with bulk edits, as the first page of the administration shows them."""

from dataclasses import dataclass
from urllib.parse import urlencode

from django.http import HttpRequest
from django.urls import reverse
from django.utils.functional import Promise
from django.utils.text import capfirst

from clusters.admin.readonly import ReadOnly, WithoutCopies, readable
from clusters.models.cluster import all_clusters

MAX_CLUSTERS = 6
"""Of more, the filter of the list is the quicker way."""


@dataclass(frozen=True, slots=True)
class BulkCard:
    """`clusters` and `tools` are links: their texts and addresses."""

    title: str
    count: int
    text: Promise
    button: Promise
    href: str
    clusters: tuple[tuple[str, str], ...]
    tools: tuple[tuple[Promise, str], ...]


class BulkList(ReadOnly):
    """The base of lists with actions. `tools` are further pages: their texts and the names of their addresses."""

    cluster_filter = WithoutCopies
    bulk_text: Promise
    bulk_button: Promise
    tools: tuple[tuple[Promise, str], ...] = ()

    def bulk_card(self, request: HttpRequest) -> BulkCard:
        options = self.model._meta
        href = reverse(f"admin:{options.app_label}_{options.model_name}_changelist")
        clusters = all_clusters(readable(request))
        named = clusters if 1 < len(clusters) <= MAX_CLUSTERS else ()
        return BulkCard(
            title=capfirst(str(options.verbose_name_plural)),
            count=self.get_queryset(request).filter(cluster__in=clusters, gone=False).count(),
            text=self.bulk_text,
            button=self.bulk_button,
            href=href,
            clusters=tuple((one.name, f"{href}?{urlencode({'cluster__id__exact': one.pk})}") for one in named),
            tools=tuple((text, reverse(name)) for text, name in self.tools),
        )
