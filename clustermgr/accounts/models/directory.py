"""The Active Directory domain or LDAP directory at which people sign in."""

from django.db import models

from clustermgr.accounts.domain.directories import DirectoryKind
from clusters.domain.text.company_names import DIRECTORY_PREFIX


class Directory(models.Model):
    """There is at most one, with a fixed id, so that people keep their accounts when it is connected again."""

    ONLY_ID = 1

    name = models.CharField(max_length=60)
    kind = models.CharField(max_length=20, default=DirectoryKind.ACTIVE_DIRECTORY.value)
    servers = models.JSONField(default=list)  # ldaps://, or ldap:// for STARTTLS; tried in this order
    ca_certificate = models.TextField(blank=True)  # without it, the authorities of the system are trusted
    search_account = models.CharField(max_length=500)  # its password is a stored secret
    base = models.CharField(max_length=500)
    group_base = models.CharField(max_length=500, blank=True)
    outage_minutes = models.PositiveIntegerField(default=480)  # how long access lasts without confirmation
    claimed_at = models.DateTimeField(null=True)  # when a process last worked on the check of all people
    checked_at = models.DateTimeField(null=True)  # when that check last ended
    problem = models.CharField(max_length=40, blank=True)  # of that check
    problem_detail = models.CharField(max_length=300, blank=True)

    class Meta:
        app_label = "clusters"

    def __str__(self) -> str:
        return self.name

    @property
    def source(self) -> str:
        """The source of its accounts and mapped groups."""
        return f"{DIRECTORY_PREFIX}{self.ONLY_ID}"
