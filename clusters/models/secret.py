"""Encrypted secrets that belong to no cluster. The encryption key is not in the database."""

from django.db import models


class Secret(models.Model):
    """A secret, such as the password of a directory (see `clusters.credentials.stored_secrets`)."""

    name = models.CharField(max_length=100, unique=True)
    ciphertext = models.BinaryField()
    key_id = models.CharField(max_length=16)

    def __str__(self) -> str:
        return self.name
