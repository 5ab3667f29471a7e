"""Reasons that hold for a whole cluster. A page says them once, so that refused entries are only grey."""

from collections.abc import Iterable
from dataclasses import replace

from django.utils.translation import gettext as _
from django.utils.translation import pgettext

from clusters.domain.actions.definition import Tier
from clusters.domain.actions.permits import Rights
from clusters.domain.limits import read_only_code
from clusters.models import Cluster
from clusters.presenters.actions.menu import Menu, MenuGroup, MenuItem
from clusters.presenters.current_state import state_of
from clusters.presenters.lists.problems import is_shut_down

WITHOUT_QUORUM = "no-quorum"


def with_notice(menu: Menu, cluster: Cluster, rights: Rights) -> Menu:
    """Return the menu with the word for its header, if there is one."""
    groups = tuple(MenuGroup(under_notice(group.items, cluster, rights)) for group in menu.groups)
    shortcuts = under_notice(menu.shortcuts, cluster, rights)
    return replace(menu, groups=groups, shortcuts=shortcuts, notice=_notice(cluster, rights))


def under_notice(items: Iterable[MenuItem], cluster: Cluster, rights: Rights) -> tuple[MenuItem, ...]:
    """Return the entries without their short reasons, if one word explains them."""
    if not _notice(cluster, rights):
        return tuple(items)
    return tuple(replace(item, remark="", reason=_reason(item, cluster)) if item.reason else item for item in items)


def _notice(cluster: Cluster, rights: Rights) -> str:
    if rights is Tier.READER or read_only_code(state_of(cluster)):
        return _("Read-only")
    return pgettext("state", "Shut down") if is_shut_down(cluster) else ""


def _reason(item: MenuItem, cluster: Cluster) -> str:
    if item.code == WITHOUT_QUORUM and is_shut_down(cluster):
        return _("The cluster is shut down. Start it first.")
    return item.reason
