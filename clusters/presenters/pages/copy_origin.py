"""Where a copy comes from, as far as a user may know it."""

from dataclasses import dataclass
from datetime import datetime
from zoneinfo import ZoneInfo

from django.utils.formats import date_format
from django.utils.translation import gettext as _

from clusters.access import selectors
from clusters.access.copies import may_know_original
from clusters.access.permissions import Audience
from clusters.models import Cluster, Copy
from clusters.presenters.person_zone import shown_zone


@dataclass(frozen=True, slots=True)
class Origin:
    """`name` is empty if it is unknown or hidden, and `slug` if the user cannot open the original."""

    name: str
    slug: str
    taken_at: datetime  # in the time zone of the copy
    names_replaced: bool
    file_name: str

    @property
    def title(self) -> str:
        at = self.taken_at
        time = f"{at:%H:%M} ({at.tzinfo})"
        values = {"name": self.name, "file": self.file_name, "day": date_format(at, "j F Y"), "time": time}
        if self.name:
            return _("Copy of %(name)s, taken on %(day)s at %(time)s") % values
        if self.file_name:
            return _("Copy from the file %(file)s, loaded on %(day)s at %(time)s") % values
        return _("Copy of another cluster, taken on %(day)s at %(time)s") % values


def origin_of(cluster: Cluster, audience: Audience) -> Origin | None:
    """Return None, without a query, for a cluster that is no copy."""
    if not cluster.is_copy:
        return None
    copy = Copy.objects.filter(cluster=cluster).select_related("original").defer("setup").first()
    if copy is None:
        return None
    original = copy.original
    slug = original.slug if original and original.enabled and audience.may_read(original.pk) else ""
    name = copy.original_name if may_know_original(copy, audience) else ""
    return Origin(
        name, slug, copy.taken_at.astimezone(ZoneInfo(shown_zone(cluster))), copy.names_replaced, copy.file_name
    )


def copies_of(cluster: Cluster, audience: Audience) -> list[tuple[Cluster, Origin | None]]:
    """Return the copies of a readable cluster that the user may read, the newest first."""
    copies = selectors.clusters(audience).filter(copy__original=cluster).order_by("-pk")
    return [(copy, origin_of(copy, audience)) for copy in copies]
