"""The ways to sign in with a company account, as the sign-in page and the confirmation of actions need them."""

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass

from django.http import HttpRequest
from django.utils.module_loading import import_string

from clusters.access.signin import SignInWay

COMPANY_WAYS: Mapping[SignInWay, str] = {
    SignInWay.DIRECTORY: "clustermgr.accounts.services.directory.configuration.WAY",
    SignInWay.OPENID: "clustermgr.accounts.services.openid.way.WAY",
    # A proxy
    SignInWay.PROXY: "clustermgr.accounts.services.proxy.way.WAY",
}
"""Where the `CompanyWay` of each way is. Paths, because these modules import the common sign-in."""


@dataclass(frozen=True, slots=True)
class Button:
    """A button of the sign-in page. It posts the field `next` to `url`, which may redirect to one of `origins`."""

    name: str
    url: str
    origins: tuple[str, ...] = ()


@dataclass(frozen=True, slots=True)
class Confirmation:
    """How people without a password confirm that it is them.

    `template` is shown inside the form of the action, and gets `request`, `has_app` and `has_passkey`. `error` is
    called when this form is sent without a code and the last confirmation is too old. It returns what the person has
    to do, or "" to go ahead.
    """

    template: str
    error: Callable[[HttpRequest], str]


@dataclass(frozen=True, slots=True)
class CompanyWay:
    """One way. Without `confirmation`, its people confirm with their password."""

    is_configured: Callable[[], bool]
    buttons: Callable[[], Sequence[Button]] = tuple
    confirmation: Confirmation | None = None


def configured() -> dict[SignInWay, CompanyWay]:
    """Return the ways that are in use."""
    ways: dict[SignInWay, CompanyWay] = {name: import_string(path) for name, path in COMPANY_WAYS.items()}
    return {name: way for name, way in ways.items() if way.is_configured()}


def confirmation_of(name: SignInWay) -> Confirmation | None:
    """Return how people who signed in this way confirm, or None if they have a password."""
    way: CompanyWay | None = import_string(COMPANY_WAYS[name]) if name in COMPANY_WAYS else None
    return way.confirmation if way else None
