"""Status walls, the screens that show them, and new screens that wait for approval."""

from datetime import time

from django.conf import settings
from django.db import models

from clusters.models.cluster import Cluster


class Wall(models.Model):
    """The picture of clusters that screens show. Its answer, clusters and nodes are always on it."""

    name = models.CharField(max_length=100, unique=True)
    slug = models.SlugField(max_length=100, unique=True)  # never changes, because screens open this address
    all_clusters = models.BooleanField(default=True)  # also those added later; otherwise only `clusters`
    clusters = models.ManyToManyField(Cluster, blank=True, related_name="walls")
    shows_problems = models.BooleanField(default=True)
    shows_roles = models.BooleanField(default=True)
    shows_capacity = models.BooleanField(default=True)
    shows_moves = models.BooleanField(default=True)  # and planned work
    shows_accounts = models.BooleanField(default=False, db_default=False)  # never together with masked names
    masked = models.BooleanField(default=False)  # names of clusters and objects are replaced
    language = models.CharField(max_length=10, default="en")
    time_zone = models.CharField(max_length=64, default="UTC")
    inches = models.PositiveSmallIntegerField(default=55)  # the diagonal of the screens
    metres = models.PositiveSmallIntegerField(default=5)  # to the farthest seat
    dim_from = models.TimeField(null=True, blank=True, default=time(22))  # in `time_zone`; null: never dimmed
    dim_until = models.TimeField(null=True, blank=True, default=time(7))

    class Meta:
        app_label = "clusters"
        ordering = ["name"]

    def __str__(self) -> str:
        return self.name


class Screen(models.Model):
    """A screen with access to one wall. Its browser has the key; here is only a digest of it."""

    wall = models.ForeignKey(Wall, on_delete=models.CASCADE, related_name="screens")
    name = models.CharField(max_length=100)
    key_digest = models.CharField(max_length=64, unique=True)
    address = models.CharField(max_length=64, blank=True)
    browser = models.CharField(max_length=300, blank=True)  # the name that the browser sends
    resolution = models.CharField(max_length=20, blank=True)  # such as "1920 × 1080"
    paired_by = models.ForeignKey(settings.AUTH_USER_MODEL, null=True, on_delete=models.SET_NULL, related_name="+")
    paired_by_name = models.CharField(max_length=255)
    paired_at = models.DateTimeField()
    seen_at = models.DateTimeField()
    access_until = models.DateTimeField()  # renewed by use
    revoked_at = models.DateTimeField(null=True, blank=True)

    class Meta:
        app_label = "clusters"
        ordering = ["name", "pk"]

    def __str__(self) -> str:
        return self.name


class PairingCode(models.Model):
    """The code that a new screen shows. Deleted when an administrator approves the screen, or when it expires."""

    code = models.CharField(max_length=6, unique=True)
    key_digest = models.CharField(max_length=64, unique=True)  # of the key in the browser that shows the code
    network = models.CharField(max_length=64, blank=True, db_index=True)  # codes are limited for each network
    address = models.CharField(max_length=64, blank=True)
    browser = models.CharField(max_length=300, blank=True)
    resolution = models.CharField(max_length=20, blank=True)
    was_revoked = models.BooleanField(default=False)  # the screen had access before
    created_at = models.DateTimeField(db_index=True)

    class Meta:
        app_label = "clusters"

    def __str__(self) -> str:
        return f"code of {self.created_at:%H:%M}"
