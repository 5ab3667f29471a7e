"""The pages that the search finds: those of a cluster, and those of the whole console."""

from collections.abc import Callable
from dataclasses import dataclass

from django.urls import reverse
from django.utils.functional import Promise
from django.utils.translation import gettext_lazy as lazy

from clusters.domain.actions.definition import Tier
from clusters.domain.actions.permits import Rights
from clusters.domain.keys import Key
from clusters.domain.messages import NOTHING, Message, say
from clusters.domain.pools.items import StoragePool
from clusters.domain.state import State
from clusters.domain.values.registries import ListRegistry
from clusters.domain.values.traits import Trait
from clusters.presenters.actions.pages import ObjectPage
from clusters.presenters.pages.places import Account


@dataclass(frozen=True, slots=True)
class ConsolePage:
    """A page that belongs to no cluster. `part` is the id of the part that is meant."""

    name: str
    label: Promise
    icon: str
    url_name: str
    account: Account = Account.USER
    part: str = ""
    is_setting: bool = False
    present_value: Callable[[], str] = str  # for the second line; none by default
    arguments: tuple[str, ...] = ()  # of the URL

    @property
    def url(self) -> str:
        """The URL of the page, and of the part that is meant."""
        return reverse(self.url_name, args=self.arguments) + (f"#{self.part}" if self.part else "")


def _always(state: State, key: Key) -> bool:
    return True


def _is_windows(state: State, key: Key) -> bool:
    return Trait.WINDOWS in state.cluster.traits


def _has_pool(state: State, key: Key) -> bool:
    return bool(state.all(StoragePool))


def _open_to_all(state: State, key: Key, rights: Rights) -> Message:
    return NOTHING


def _open_to_superusers(state: State, key: Key, rights: Rights) -> Message:
    return NOTHING if rights is Tier.SUPERUSER else say("needs-superuser")


def _page(
    name: str,
    label: Promise,
    icon: str,
    applies: Callable[[State, Key], bool] = _always,
    refusal: Callable[[State, Key, Rights], Message] = _open_to_all,
) -> ObjectPage:
    """Return a page of a cluster. `name` is also the name of its URL."""
    return ObjectPage(name, label, icon, applies, refusal, lambda slug, key: reverse(name, args=[slug]))


CLUSTER_PAGES = (
    _page("cluster", lazy("Load and capacity"), "activity"),
    _page("roles", lazy("Roles"), "list-details"),
    _page("nodes", lazy("Nodes"), "server-2"),
    _page("storage", lazy("Storage"), "database"),
    _page("pools", lazy("Pools"), "stack-2", _has_pool),
    _page("networks", lazy("Networks"), "network"),
    _page("events", lazy("Cluster Events"), "calendar-event"),
    _page("operations", lazy("Operations"), "clipboard-list"),
    _page("break", lazy("Break panel"), "bug"),
    _page("audit", lazy("Audit"), "history"),
    _page("recordings", lazy("Copies"), "copy"),
    _page("configuration", lazy("Configuration"), "adjustments"),
    _page("connection-self-test", lazy("Self-test"), "stethoscope", _is_windows, _open_to_superusers),
    _page("connection", lazy("Connection"), "plug", refusal=_open_to_superusers),
)
"""Pages of a cluster that its menus do not contain."""

COPY_PAGES = (
    ConsolePage("reset-copy", lazy("Reset copy"), "refresh", "reset-copy"),
    ConsolePage("delete-copy", lazy("Delete copy"), "trash", "connection-remove", Account.SUPERUSER),
)
"""Pages that only a copy has. Their URLs need its slug."""

CONSOLE_PAGES = ListRegistry(
    [
        ConsolePage("start", lazy("All clusters"), "home", "start"),
        ConsolePage("incidents", lazy("Incidents"), "history", "incidents"),
        ConsolePage("handover", lazy("Handover"), "clipboard-list", "handover"),
        ConsolePage("walls", lazy("Walls"), "device-tv", "walls", Account.SUPERUSER),
        ConsolePage("add", lazy("Add cluster"), "plus", "add", Account.SUPERUSER),
        ConsolePage("administration", lazy("Django admin"), "settings", "admin:index", Account.STAFF),
        ConsolePage("bulk-edit", lazy("Edit in bulk"), "pencil", "admin:index", Account.STAFF),
        ConsolePage("timebar-clusters", lazy("Look back on all clusters"), "history", "timebar-clusters"),
        ConsolePage("audit-log", lazy("Audit log"), "history", "audit-log", Account.SUPERUSER),
        ConsolePage("approvals", lazy("Requests"), "users", "approvals"),
        ConsolePage("access", lazy("Access"), "users", "access"),
        ConsolePage("access-give", lazy("Give access"), "plus", "access-give", Account.SUPERUSER),
        ConsolePage("new-account", lazy("New local account"), "user", "admin:auth_user_add", Account.SUPERUSER),
        ConsolePage("accounts", lazy("Accounts"), "users", "admin:auth_user_changelist", Account.SUPERUSER),
        ConsolePage("access-new-group", lazy("New group"), "users", "access-new-group", Account.SUPERUSER),
        ConsolePage("access-sign-in", lazy("Ways to sign in"), "login", "access-sign-in", Account.SUPERUSER),
        ConsolePage("view-as", lazy("View as"), "eye", "view-as", Account.SUPERUSER),
        ConsolePage("health", lazy("Console health"), "stethoscope", "health", Account.SUPERUSER),
        ConsolePage("factors", lazy("Two-factor authentication"), "key", "factors"),
        ConsolePage("sessions", lazy("My sessions"), "shield-lock", "sessions"),
        ConsolePage("tokens", lazy("Tokens"), "plug", "tokens"),
        ConsolePage("token-new", lazy("New token"), "plus", "token-new"),
        ConsolePage("program-new", lazy("New service account"), "plus", "program-new", Account.SUPERUSER),
        ConsolePage("programs", lazy("Service accounts"), "plug", "tokens", Account.SUPERUSER, "programs"),
        ConsolePage("documentation", lazy("Documentation"), "file-text", "document", arguments=("tour",)),
        ConsolePage("password", lazy("Change password"), "lock", "password_change", is_setting=True),
    ]
)
