"""Sessions of a user, by browser and operating system."""

from dataclasses import dataclass

from django.utils.translation import gettext as _

from clusters.access.sessions import SignedInSession

BROWSERS = (
    ("Edg", "Edge"), ("OPR/", "Opera"), ("Firefox/", "Firefox"), ("CriOS/", "Chrome"), ("Chrome/", "Chrome"),
    ("Safari/", "Safari"), ("curl/", "curl"), ("Python", "Python"),
)  # fmt: skip
SYSTEMS = (
    ("Windows", "Windows"), ("Android", "Android"), ("iPhone", "iPhone"), ("iPad", "iPad"), ("Mac OS X", "macOS"),
    ("CrOS", "ChromeOS"), ("Linux", "Linux"),
)  # fmt: skip
"""In this order, because most browsers also name the browsers that they are compatible with."""


@dataclass(frozen=True, slots=True)
class SessionLine:
    """One session with the name of its browser."""

    session: SignedInSession
    browser: str
    icon: str


def line(session: SignedInSession) -> SessionLine:
    """Return the session with the name of its browser."""
    is_mobile = _first(SYSTEMS, session.agent) in ("Android", "iPhone", "iPad")
    return SessionLine(session, browser_name(session.agent), "device-mobile" if is_mobile else "device-desktop")


def browser_name(agent: str) -> str:
    """Return the name of a browser and its operating system, from the name that it sends."""
    browser = _first(BROWSERS, agent)
    system = _first(SYSTEMS, agent)
    if browser and system:
        return _("%(browser)s on %(system)s") % {"browser": browser, "system": system}
    return browser or system or _("Unknown browser")


def _first(table: tuple[tuple[str, str], ...], agent: str) -> str:
    return next((word for mark, word in table if mark in agent), "")
