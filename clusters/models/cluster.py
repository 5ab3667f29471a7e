"""The configuration of a cluster: its name, backend and connection."""

from collections.abc import Iterable
from datetime import UTC, datetime
from secrets import token_hex

from django.db import models
from django.utils.translation import gettext_lazy as _

COPY_SAMPLE = "copy"


def new_instance() -> str:
    return token_hex(4)


class Cluster(models.Model):
    """A cluster's configuration, without credentials.

    Everything that was observed is in other tables, so that saving a form can never overwrite it.
    """

    slug = models.SlugField(unique=True)
    name = models.CharField(max_length=255)
    backend = models.CharField(max_length=40)  # a name known to clustermgr.server.backend_table
    options = models.JSONField(default=dict, blank=True)  # addresses and references to files, never secrets
    profile = models.CharField(max_length=40, blank=True)
    time_zone = models.CharField(max_length=64, default="UTC")  # of the hours for failback (P13)
    description = models.CharField(max_length=255, blank=True)
    enabled = models.BooleanField(default=True)
    # Cluster time from which the overview counts recent events, if a user has reset them.
    events_reset_at = models.DateTimeField(null=True, blank=True, editable=False)
    # Tells operations of this console from those of other consoles on the same cluster.
    instance = models.CharField(max_length=8, default=new_instance, editable=False)

    class Meta:
        ordering = ["name"]
        verbose_name = _("cluster")
        verbose_name_plural = _("clusters")

    def __str__(self) -> str:
        return self.name

    @property
    def is_simulated(self) -> bool:
        return self.backend == "simulator"

    @property
    def is_copy(self) -> bool:
        """Return without a query whether this is a simulated cluster that has a row in `Copy`."""
        return isinstance(self.options, dict) and self.options.get("sample") == COPY_SAMPLE

    @property
    def demo_loaded_at(self) -> datetime | None:
        """Return when `loaddemo` added this cluster. Its history before that time was simulated afterwards."""
        try:
            return datetime.fromisoformat(self.options["loaded"]).astimezone(UTC)
        except KeyError, TypeError, ValueError, OverflowError:
            return None

    @property
    def key_prefix(self) -> str:
        """Return the first part of the keys of all operations that this console sends to the cluster."""
        return f"op-{self.instance}-"


def all_clusters(clusters: Iterable[Cluster], seen_from: Cluster | None = None) -> list[Cluster]:
    """Return those of the clusters that "all clusters" means for a person: every one that is no copy.

    On the pages of a copy (`seen_from`), it means that copy alone. So a rehearsal raises no alarm, and no click in a
    rehearsal reaches another cluster.
    """
    if seen_from and seen_from.is_copy:
        return [cluster for cluster in clusters if cluster.pk == seen_from.pk]
    return [cluster for cluster in clusters if not cluster.is_copy]
