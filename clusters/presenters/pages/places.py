"""Where each page is: the entries of the tree, and their tabs. Pages are named by the names of their URLs."""

from collections.abc import Callable
from dataclasses import dataclass
from enum import IntEnum

from django.urls import reverse
from django.utils.functional import Promise
from django.utils.translation import gettext_lazy as lazy
from django.utils.translation import pgettext_lazy

from clusters.domain.items import Network
from clusters.models import Cluster
from clusters.presenters.current_state import state_of
from clusters.presenters.page_urls import page_url


class Account(IntEnum):
    """Which users may open a page."""

    USER = 1
    STAFF = 2
    SUPERUSER = 3


@dataclass(frozen=True, slots=True)
class Tab:
    """A link to `page`. It is also the current tab on the pages whose names begin with a word of `below`."""

    page: str
    label: Promise
    below: str = ""
    account: Account = Account.USER
    applies: Callable[[Cluster], bool] = lambda cluster: True
    has_period: bool = False  # such tabs pass their period on to each other
    leads_away: bool = False  # its page has no tabs, so it is a button beside them

    def url(self, slug: str = "") -> str:
        if not slug:
            return reverse(self.page)
        return f"{reverse(self.page)}?cluster={slug}" if self.page == "incidents" else page_url(self.page, slug)


@dataclass(frozen=True, slots=True)
class Entry:
    """A line of the tree. It opens its first tab, which everybody may see. `below` names its pages without a tab."""

    name: str
    label: Promise
    icon: str
    tabs: tuple[Tab, ...] = ()
    below: str = ""

    def url(self, slug: str = "") -> str:
        return (self.tabs[0] if self.tabs else Tab(self.name, self.label)).url(slug)


LOOK_BACK = lazy("Look back")

CLUSTER_ENTRIES = (
    Entry("roles", lazy("Roles"), "list-details", below="role new-machine new-role machine-settings dependencies"),
    Entry("nodes", lazy("Nodes"), "server-2", below="node add-node plan"),
    Entry("storage", lazy("Storage"), "database", below="add-disk evacuation pools"),
    Entry("networks", lazy("Networks"), "network"),
    Entry("events", lazy("Events and history"), "calendar-event", (
        Tab("events", lazy("Cluster Events"), has_period=True),
        Tab("incidents", lazy("Incidents"), "incident"),
        Tab("operations", lazy("Operations"), has_period=True),
        Tab("compare", lazy("Changes")),
        Tab("audit", lazy("Audit"), has_period=True),
        Tab("look-back", LOOK_BACK, leads_away=True),
    )),
    Entry("what-if", lazy("What if?"), "flask", (
        Tab("rehearsals", lazy("What the cluster survives")),
        Tab("capacity", lazy("Forecast")),
        Tab("break", lazy("Break panel")),
        Tab("recordings", lazy("Copies"), "copy reset-copy delete-copy recording"),
    )),
    Entry("maintenance", lazy("Maintenance"), "stethoscope", (
        Tab("patching", lazy("Patching"), "patching"),
        Tab("validation-latest", lazy("Validation"), "validation"),
        Tab("logs", lazy("Cluster logs")),
        Tab(
            "connection-self-test", lazy("Self-test"), account=Account.SUPERUSER,
            applies=lambda cluster: cluster.backend == "windows",
        ),
    )),
    Entry("configuration", lazy("Configuration"), "adjustments", (
        Tab("configuration", lazy("Properties")),
        Tab("quorum", lazy("Quorum")),
        Tab("network-settings", lazy("Live migration"), applies=lambda cluster: bool(state_of(cluster).all(Network))),
        Tab("placement", lazy("Placement")),
        Tab("connection", lazy("Connection"), "connection", Account.SUPERUSER),
    )),
)  # fmt: skip

START = Entry("start", lazy("All clusters"), "home", below="add")
ALL_HISTORY = Entry("history", lazy("History"), "calendar-event", (
    Tab("incidents", lazy("Incidents")),
    Tab("handover", lazy("Handover")),
    Tab("audit-log", lazy("Audit log"), "audit", Account.SUPERUSER),
    Tab("timebar-clusters", LOOK_BACK),
))  # fmt: skip
HOUSEKEEPING = Entry("housekeeping", lazy("Housekeeping"), "clipboard-list")
REPLICATION = Entry("replication", lazy("Replication"), "replace", below="failover-steps")
SETTINGS = Entry("settings", lazy("Console settings"), "settings", (
    Tab("access", lazy("Access"), "access view-as"),
    Tab("approvals", lazy("Requests"), "approval"),
    Tab(
        "access-sign-in", lazy("Sign-in"), "factor-rule all-sessions mapped-group directory openid", Account.SUPERUSER
    ),
    Tab("tokens", lazy("Tokens"), "token program"),
    Tab("alerts", lazy("Alerts"), "alert", Account.SUPERUSER),
    Tab("walls", lazy("Walls"), "walls", Account.SUPERUSER),
    Tab("health", pgettext_lazy("of the console", "Health"), account=Account.SUPERUSER),
    Tab("admin:index", lazy("Django admin"), account=Account.STAFF, leads_away=True),
))  # fmt: skip
HELP = Entry("document", lazy("Help"), "question-mark")
CONSOLE_ENTRIES = (START, ALL_HISTORY, HOUSEKEEPING, REPLICATION, SETTINGS, HELP)


def place_of(page: str, entries: tuple[Entry, ...]) -> tuple[Entry | None, Tab | None]:
    """Return the entry and the tab to which a page belongs, as far as it has them."""
    tabs = [(entry, tab) for entry in entries for tab in entry.tabs]
    own = [(entry, tab) for entry, tab in tabs if tab.page == page]
    below = [(entry, tab) for entry, tab in tabs if page.startswith(tuple(tab.below.split()))]
    without_tab = [(entry, None) for entry in entries if page.startswith((entry.name, *entry.below.split()))]
    return next(iter((*own, *below, *without_tab)), (None, None))
