"""The channels through which alerts are sent. One row says everything that differs between them."""

from collections.abc import Callable
from dataclasses import dataclass

from django.utils.translation import gettext_lazy as lazy
from django_stubs_ext import StrPromise

from clustermgr.alerts.services import mails, signing, transport
from clustermgr.alerts.services.address_formats import Parsed, ntfy_url, read_mail_address, url_reader, webhook_url
from clustermgr.alerts.services.report import Report
from clustermgr.alerts.services.transport import Parcel


@dataclass(frozen=True, slots=True)
class Channel:
    """One channel: the texts of its form, and how an address is read, and a message written and sent.

    `read` raises Invalid, and `send` raises NotDelivered. `incident_services` are those that open an incident with the
    first message, and close it with the last, by the part of their addresses that pages show. With `is_for_events`, an
    address has a secret, and receives the messages of `clustermgr.alerts.services.events` instead of alerts.
    """

    name: StrPromise
    icon: str
    hint: StrPromise
    example: str
    read: Callable[[str], Parsed]
    text: Callable[[Report], str] = mails.as_short_text
    html: Callable[[Report], str] | None = None
    send: Callable[[Parcel], None] = transport.send_to_chat
    incident_services: frozenset[str] = frozenset()
    is_for_events: bool = False


EVENT_SELECTION = frozenset({"service", "least_level", "all_clusters", "clusters"})
"""After a change of these fields, an address for events counts as new. Otherwise it would get those of past days."""

SERVICES = {
    "email": Channel(
        lazy("E-mail"),
        "mail",
        lazy("The e-mail address of a person or a group."),
        "name@example.org",
        read=read_mail_address,
        text=mails.as_text,
        html=mails.as_html,
        send=transport.send_mail,
    ),
    "teams": Channel(
        lazy("Microsoft Teams"),
        "chat",
        lazy("In Teams, create a workflow that posts webhook requests to the channel. Copy its URL."),
        "https://….environment.api.powerplatform.com/…",
        read=url_reader("workflow"),
    ),
    "slack": Channel(
        lazy("Slack"),
        "channel",
        lazy("In Slack, add the app Incoming Webhooks to the channel. Copy the webhook URL."),
        "https://hooks.slack.com/services/…",
        read=url_reader("slack"),
    ),
    "ntfy": Channel(
        lazy("ntfy"),
        "device-mobile",
        lazy("The URL of the topic, as in a browser."),
        "https://ntfy.sh/…",
        read=url_reader("ntfy", ntfy_url),
    ),
    "webhook": Channel(
        lazy("Webhook"),
        "world",
        lazy("The console sends each alert to this URL with POST, as JSON."),
        "https://tickets.example.org/alerts",
        read=url_reader("json", webhook_url, shown="host"),
        text=mails.as_text,
        send=transport.send_unchanged,
    ),
    "signed": Channel(
        lazy("Signed webhook"),
        "shield-lock",
        lazy(
            "For automation: signed JSON for each operation that ends, and each incident that opens or ends. Rules, "
            "quiet hours and silences do not apply."
        ),
        "https://automation.example.org/events",
        read=signing.read_url,
        send=signing.send,
        is_for_events=True,
    ),
    "other": Channel(
        lazy("Other service"),
        "bell",
        lazy("A URL in the format of Apprise, which supports more than 100 services."),
        "discord://…",
        read=url_reader(shown="service_name"),
        incident_services=frozenset({"Pager Duty"}),
    ),
}
"""By the name that is stored with an address."""


def send(parcel: Parcel) -> None:
    """Send the message through the channel of its address. Raises NotDelivered."""
    SERVICES[parcel.service].send(parcel)
