"""The app for virtual machines."""

from django.utils.translation import gettext_lazy as _

from clusters import extending


class VmsConfig(extending.App):
    name = "vms"
    verbose_name = _("Virtual machines")
