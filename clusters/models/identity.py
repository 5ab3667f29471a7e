"""What tells a role from an earlier one with the same id. Only `ledger.identities` writes these rows."""

from django.db import models

from clusters.models.cluster import Cluster


class UnconfirmedRole(models.Model):
    """A role that is missing, or whose UUID cannot be read: a stored `LastSeen`."""

    cluster = models.ForeignKey(Cluster, on_delete=models.CASCADE, related_name="+", db_index=False)
    role = models.CharField(max_length=255)
    identity = models.CharField(max_length=64, blank=True)
    seq = models.BigIntegerField()
    was_missing = models.BooleanField()

    class Meta:
        constraints = [models.UniqueConstraint(fields=["cluster", "role"], name="one_row_per_unconfirmed_role")]

    def __str__(self) -> str:
        return self.role


class EndedRole(models.Model):
    """A role that was deleted. Records with its id up to the number `seq` are its own, later ones those of another."""

    cluster = models.ForeignKey(Cluster, on_delete=models.CASCADE, related_name="+", db_index=False)
    role = models.CharField(max_length=255)
    seq = models.BigIntegerField()
    at = models.DateTimeField()  # cluster time at which the console knew it

    class Meta:
        indexes = [models.Index(fields=["cluster", "role", "seq"], name="ended_role_by_id")]

    def __str__(self) -> str:
        return f"{self.role} until {self.seq}"
