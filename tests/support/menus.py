"""Reads a menu with everything that its submenus contain."""

import re
from html import unescape

from django.test import Client


def whole_menu(client: Client, address: str) -> str:
    """Return the menu or page of this address, and all submenus that it opens."""
    menu = client.get(address).content.decode()
    submenus = re.findall(r'data-(?:sub|acts)="([^"]*\bsubmenu=[^"]+)"', menu)
    return "\n".join([menu, *(client.get(unescape(submenu)).content.decode() for submenu in submenus)])
