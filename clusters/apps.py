"""The core app."""

from django.utils.translation import gettext_lazy as _

from clusters import extending


class ClustersConfig(extending.App):
    name = "clusters"
    verbose_name = _("Failover clusters")
