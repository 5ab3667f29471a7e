"""Encrypted credentials for the nodes of clusters. The encryption key is not in the database."""

from django.db import models
from django.utils.translation import gettext_lazy as _

from clusters.models.cluster import Cluster


class Credential(models.Model):
    """A credential of a cluster (see `clusters.credentials.of_clusters`). Only its public part may be shown."""

    class Kind(models.TextChoices):
        SSH_KEY = "ssh-key", _("SSH key")
        PASSWORD = "password", _("Password")

    cluster = models.ForeignKey(Cluster, on_delete=models.CASCADE, related_name="credentials")
    name = models.CharField(max_length=40)  # its name in the options of the cluster
    kind = models.CharField(max_length=20, choices=Kind.choices, default=Kind.SSH_KEY)
    ciphertext = models.BinaryField()
    key_id = models.CharField(max_length=16)  # the encryption key
    public = models.TextField(blank=True)  # the public part, in the format of authorized_keys
    fingerprint = models.CharField(max_length=100, blank=True)
    created_at = models.DateTimeField()
    refused_at = models.DateTimeField(null=True, blank=True)  # no node has accepted the password since then
    refusals = models.JSONField(null=True, blank=True, editable=False)  # the fields of `RefusedLogons`

    class Meta:
        constraints = [models.UniqueConstraint(fields=["cluster", "name"], name="one_credential_of_a_name")]

    def __str__(self) -> str:
        return f"{self.cluster}: {self.name}"
