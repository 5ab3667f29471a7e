"""The page Alerts and its settings, as the search finds them."""

from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy as lazy

from clustermgr.alerts.models import QuietHours
from clusters.presenters.pages.places import Account
from clusters.presenters.search.places import ConsolePage


def _quiet_hours() -> str:
    return str(QuietHours.enabled_hours() or _("Off"))


PAGES = (
    ConsolePage("alerts", lazy("Alerts"), "bell", "alerts", Account.SUPERUSER),
    ConsolePage("alert-receiver", lazy("Add a receiver"), "plus", "alert-address-add", Account.SUPERUSER),
    ConsolePage("alert-rules", lazy("Rules for alerts"), "bell", "alerts", Account.SUPERUSER, "rules", True),
    ConsolePage(
        name="alert-quiet-hours",
        label=lazy("Quiet hours"),
        icon="moon",
        url_name="alerts",
        account=Account.SUPERUSER,
        part="quiet",
        is_setting=True,
        present_value=_quiet_hours,
    ),
    ConsolePage(
        "alert-silences", lazy("Silence for maintenance"), "bell", "alerts", Account.SUPERUSER, "silences", True
    ),
)
