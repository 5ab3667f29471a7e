"""Preferences of users."""

from django.conf import settings
from django.db import models

from clusters.models.cluster import Cluster


class HiddenColumns(models.Model):
    """The columns that a user has hidden (`names`) and switched on in lists of one kind. All others have their default.

    `view` is "list" or "board", for the board with the size of its tiles, such as "board squares". "" is the default.
    """

    user = models.ForeignKey(settings.AUTH_USER_MODEL, on_delete=models.CASCADE, related_name="hidden_columns")
    kind = models.CharField(max_length=40)
    names = models.JSONField(default=list)
    shown = models.JSONField(default=list, db_default=models.Value([], models.JSONField()), blank=True)
    view = models.CharField(max_length=20, default="", blank=True)

    class Meta:
        constraints = [models.UniqueConstraint(fields=["user", "kind"], name="one_choice_of_columns")]

    def __str__(self) -> str:
        return f"{self.user}: {self.kind}"


class FirstSteps(models.Model):
    """The first steps on the start page that a user has tried. Without a row, there are none."""

    user = models.OneToOneField(settings.AUTH_USER_MODEL, on_delete=models.CASCADE, related_name="first_steps")
    tried_steps = models.JSONField(default=list)
    dismissed = models.BooleanField(default=False)

    def __str__(self) -> str:
        return str(self.user)


class SavedQuery(models.Model):
    """A query of the page Events that a user saved under a name.

    It belongs to one cluster if it names nodes or an object. All others can be used on every cluster.
    """

    user = models.ForeignKey(settings.AUTH_USER_MODEL, on_delete=models.CASCADE, related_name="saved_queries")
    cluster = models.ForeignKey(Cluster, null=True, on_delete=models.CASCADE, related_name="saved_queries")
    name = models.CharField(max_length=100)
    query = models.TextField()  # the query string of the address

    class Meta:
        constraints = [
            models.UniqueConstraint(fields=["user", "cluster", "name"], name="one_query_per_name_and_cluster"),
            models.UniqueConstraint(
                fields=["user", "name"], condition=models.Q(cluster=None), name="one_query_per_name"
            ),
        ]

    def __str__(self) -> str:
        return self.name
