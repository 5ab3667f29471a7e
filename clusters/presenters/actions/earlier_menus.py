"""Menus on a page of an earlier moment: the actions stay in place, but only those that show something work."""

from collections.abc import Iterable
from dataclasses import replace

from django.utils.translation import gettext as _

from clusters.presenters.actions.menu import Menu, MenuGroup, MenuItem

WORKING = frozenset({"history", "dependency-report"})
"""The lines that open a page with a past."""
REPLACED = frozenset({"look-back"})
"""The lines that `clusters/past/actions.html` has for this moment."""


def earlier_menu(menu: Menu) -> Menu:
    """Return the menu with its actions disabled."""
    groups = (earlier_items(group.items) for group in menu.groups)
    return replace(menu, groups=tuple(MenuGroup(items) for items in groups if items), notice="", shortcuts=())


def earlier_items(items: Iterable[MenuItem]) -> tuple[MenuItem, ...]:
    """Return the lines with their actions disabled."""
    reason = _("Nothing can be changed at an earlier moment.")
    return tuple(
        item if item.name in WORKING else replace(item, href="", submenu_href="", remark="", reason=reason)
        for item in items
        if item.name not in REPLACED
    )
