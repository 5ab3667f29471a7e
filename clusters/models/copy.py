"""Simulated clusters that begin with a set-up: copies of other clusters, and clusters from files."""

from django.db import models

from clusters.models.cluster import Cluster


class Copy(models.Model):
    """The origin and the set-up of a cluster for which `Cluster.is_copy` is true. Use `defer("setup")` for lists."""

    cluster = models.OneToOneField(Cluster, on_delete=models.CASCADE, related_name="copy")
    # None if the original was removed, or if the copy came from a file.
    original = models.ForeignKey(Cluster, on_delete=models.SET_NULL, null=True, blank=True, related_name="copies")
    original_name = models.CharField(max_length=255, blank=True)  # empty if a file does not say what it describes
    taken_at = models.DateTimeField()  # cluster time of the original
    names_replaced = models.BooleanField(default=False)
    # The number in the new name of each object. Readers of the copy must not see this: it has the ids of the original.
    numbers = models.JSONField(default=dict, blank=True)
    file_name = models.CharField(max_length=255, blank=True)
    setup = models.TextField()  # the first block of a scenario; a reset begins with it again

    def __str__(self) -> str:
        return str(self.cluster)
