"""Says what the console does without, because a library is not as it expects. This is about the present process."""

from collections.abc import Iterator
from dataclasses import dataclass
from importlib.metadata import version

from django.conf import settings
from django.utils.translation import gettext as _

from clustermgr.accounts.services.factors.stage import allauth_difference
lazy from clustermgr.server.backend_table.real import pypsrp_differences

WEB_SERVER = ("Daphne", "Twisted", "autobahn")


@dataclass(frozen=True, slots=True)
class Limitation:
    """A part of the console that works more slowly, or with `is_fault` not at all."""

    name: str
    text: str
    is_fault: bool


def limitations(has_windows_clusters: bool) -> Iterator[Limitation]:
    """Return nothing if all libraries are as expected."""
    if difference := settings.WEB_SERVER_DIFFERENCE:
        text = _("The web server uses standard Daphne. Open pages need more processor time.")
        yield Limitation(_("Web server"), _with_cause(text, difference, *WEB_SERVER), is_fault=False)
    if difference := settings.REQUEST_LIMIT_DIFFERENCE:
        text = _("The web server stores requests of any size on the disk. Limit their size in a reverse proxy.")
        yield Limitation(_("Size of requests"), _with_cause(text, difference, *WEB_SERVER), is_fault=True)
    if difference := allauth_difference():
        text = _("Sign-ins that need a second factor are refused. A passkey alone still signs in.")
        yield Limitation(_("Two-factor authentication"), _with_cause(text, difference, "django-allauth"), is_fault=True)
    if has_windows_clusters:
        yield from _of_windows()


def _of_windows() -> Iterator[Limitation]:
    guard_difference, copy_difference = pypsrp_differences()
    name = _("Connections to Windows")
    if guard_difference:
        text = _("The console does not connect to Windows clusters.")
        yield Limitation(name, _with_cause(text, guard_difference, "pypsrp"), is_fault=True)
    elif copy_difference:
        text = _("The console opens sessions with standard pypsrp. A request at the same moment can fail.")
        yield Limitation(name, _with_cause(text, copy_difference, "pypsrp"), is_fault=False)


def _with_cause(text: str, difference: str, *packages: str) -> str:
    installed = ", ".join(f"{package} {version(package)}" for package in packages)
    cause = _("A library is not as the console expects (%(installed)s: %(difference)s). Upgrade the console.")
    return f"{text} {cause % {'installed': installed, 'difference': difference}}"
