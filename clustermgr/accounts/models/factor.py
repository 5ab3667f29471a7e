"""Who must have a second factor, and since when. The factors themselves are allauth's authenticators."""

from django.conf import settings
from django.db import models


class FactorRule(models.Model):
    """The one rule of the console. Without this row, a second factor is optional."""

    required_for = models.CharField(max_length=20)  # a RequiredFor

    class Meta:
        app_label = "clusters"

    def __str__(self) -> str:
        return self.required_for


class FactorNotice(models.Model):
    """When a user was first asked to set up a second factor. The time for it begins then."""

    user = models.OneToOneField(settings.AUTH_USER_MODEL, on_delete=models.CASCADE, related_name="factor_notice")
    since = models.DateTimeField()

    class Meta:
        app_label = "clusters"

    def __str__(self) -> str:
        return str(self.user)
