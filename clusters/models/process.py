"""The running processes of the console, and the static files that they serve for each other.

A new version reads `Process` before it has migrated the database. Its columns must therefore not change.
"""

from django.db import models


class Process(models.Model):
    """A process of `serve`, `run` or `runcontroller`. It removes its row when it stops."""

    name = models.CharField(max_length=64, unique=True)  # the same as in its leases
    computer = models.CharField(max_length=255)
    pid = models.BigIntegerField()
    address = models.CharField(max_length=300, blank=True)  # empty if it serves no pages
    controls = models.BooleanField()  # whether it runs controllers
    version = models.CharField(max_length=100)
    stored_format = models.CharField(max_length=40)
    started_at = models.DateTimeField()
    seen_at = models.DateTimeField()  # by the clock of the database

    def __str__(self) -> str:
        return f"{self.computer} ({self.pid})"


class StaticFile(models.Model):
    """A script, style sheet, font or picture, for processes of a version that does not have it."""

    name = models.CharField(max_length=255, unique=True)  # contains a hash of the content
    body = models.BinaryField()  # compressed with gzip
    used_at = models.DateTimeField()  # when a process of its version last ran

    def __str__(self) -> str:
        return self.name
