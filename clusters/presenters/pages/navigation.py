"""The place of the open page in the tree, and the tabs above it."""

from dataclasses import dataclass

from django.contrib.auth.models import User

from clusters.models import Cluster
from clusters.presenters.pages.places import CLUSTER_ENTRIES, CONSOLE_ENTRIES, Account, place_of


@dataclass(frozen=True, slots=True)
class TabLink:
    label: str
    href: str
    is_current: bool
    has_period: bool
    leads_away: bool


@dataclass(frozen=True, slots=True)
class Navigation:
    """`line` is the id of the page's line in the tree, or "". `title` and `tabs` are those of that entry."""

    line: str = ""
    title: str = ""
    tabs: tuple[TabLink, ...] = ()


def present_navigation(page: str, cluster: Cluster | None, user: User) -> Navigation:
    """Return the place of the page with this name. `cluster` is the one that the page is about, if any."""
    if cluster and not cluster.enabled:  # its only page is Connection
        return Navigation(f"link-{cluster.slug}")
    entry, current = place_of(page, CLUSTER_ENTRIES if cluster else CONSOLE_ENTRIES)
    slug = cluster.slug if cluster else ""
    if entry is None:
        return Navigation(f"tree-{slug}" if slug else "")
    if user.is_superuser:
        account = Account.SUPERUSER
    elif user.is_staff:
        account = Account.STAFF
    else:
        account = Account.USER
    shown = (tab for tab in entry.tabs if tab.account <= account and (cluster is None or tab.applies(cluster)))
    tabs = tuple(
        TabLink(str(tab.label), tab.url(slug), tab is current, tab.has_period, tab.leads_away) for tab in shown
    )
    return Navigation(f"tree-{slug}-{entry.name}" if slug else f"entry-{entry.name}", str(entry.label), tabs)
