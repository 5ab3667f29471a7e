"""Permissions of users and groups on clusters."""

from django.conf import settings
from django.contrib.auth.models import Group
from django.db import models
from django.utils.translation import gettext_lazy as _

from clusters.models.cluster import Cluster


class Grant(models.Model):
    """The permission of a user on a cluster."""

    class Tier(models.IntegerChoices):
        READER = 1, _("Reader")
        OPERATOR = 2, _("Operator")

    user = models.ForeignKey(settings.AUTH_USER_MODEL, on_delete=models.CASCADE, related_name="grants")
    cluster = models.ForeignKey(Cluster, on_delete=models.CASCADE, related_name="grants")
    tier = models.SmallIntegerField(choices=Tier.choices)

    class Meta:
        constraints = [models.UniqueConstraint(fields=["user", "cluster"], name="one_grant_per_user_and_cluster")]

    def __str__(self) -> str:
        return f"{self.user}: {self.get_tier_display()} of {self.cluster}"


class GroupGrant(models.Model):
    """The permission of all members of a group. Without a cluster, it is for all clusters, also future ones."""

    group = models.ForeignKey(Group, on_delete=models.CASCADE, related_name="grants", verbose_name=_("group"))
    cluster = models.ForeignKey(
        Cluster,
        on_delete=models.CASCADE,
        related_name="group_grants",
        null=True,
        blank=True,
        verbose_name=_("cluster"),
        help_text=_("Leave this empty for all clusters, also those that are added later."),
    )
    tier = models.SmallIntegerField(choices=Grant.Tier.choices, verbose_name=_("access role"))

    class Meta:
        constraints = [
            models.UniqueConstraint(fields=["group", "cluster"], name="one_grant_per_group_and_cluster"),
            models.UniqueConstraint(fields=["group"], condition=models.Q(cluster=None), name="one_grant_for_all"),
        ]

    def __str__(self) -> str:
        return f"{self.group}: {self.get_tier_display()} of {self.cluster or _('all clusters')}"
