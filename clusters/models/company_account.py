"""Accounts and groups that come from a directory, an OpenID provider or a proxy."""

from django.conf import settings
from django.contrib.auth.models import Group
from django.db import models


class CompanyAccount(models.Model):
    """Marks a user who signs in elsewhere. Users without this row are local accounts."""

    user = models.OneToOneField(settings.AUTH_USER_MODEL, on_delete=models.CASCADE, related_name="company_account")
    source = models.CharField(max_length=60)  # "openid-<id>", "directory-<id>" or "proxy"
    identifier = models.CharField(max_length=255)  # never changes, unlike names and mail addresses
    checked_at = models.DateTimeField()  # when the source last confirmed the person and the groups
    removed_at = models.DateTimeField(null=True)  # since when the source no longer lets the person in
    disabled_by_removal = models.BooleanField(default=False)  # else an administrator has disabled the user
    source_groups = models.JSONField(default=list)  # the identifiers that the source last named
    # What mappings gave, so that it is taken away with them, and what an administrator gave is not.
    given_groups = models.JSONField(default=list)  # ids
    given_flags = models.JSONField(default=list)  # "is_superuser", "is_staff"

    class Meta:
        constraints = [models.UniqueConstraint(fields=["source", "identifier"], name="one_account_per_identity")]

    def __str__(self) -> str:
        return f"{self.source}: {self.identifier}"


class DirectoryGroup(models.Model):
    """Members of a group of the source become members of a group of the console."""

    source = models.CharField(max_length=60)
    identifier = models.CharField(max_length=500)  # a distinguished name, a GUID, or the value in a token
    group = models.ForeignKey(Group, on_delete=models.CASCADE, related_name="directory_groups")
    makes_superuser = models.BooleanField(default=False)

    class Meta:
        constraints = [models.UniqueConstraint(fields=["source", "identifier", "group"], name="one_mapping_per_pair")]

    def __str__(self) -> str:
        return f"{self.identifier}: {self.group}"
