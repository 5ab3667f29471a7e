"""The methods of single sign-on, as the sign-in page and the confirmation of actions need them."""

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass

from django.http import HttpRequest
from django.utils.module_loading import import_string

from clusters.access.signin import SignInMethod

SSO_METHODS: Mapping[SignInMethod, str] = {
    SignInMethod.DIRECTORY: "clustermgr.accounts.services.directory.configuration.METHOD",
    SignInMethod.OPENID: "clustermgr.accounts.services.openid.method.METHOD",
    SignInMethod.PROXY: "clustermgr.accounts.services.proxy.method.METHOD",
}
"""Where the `SsoMethod` of each method is. Paths, because these modules import the common sign-in."""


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
class SsoMethod:
    """One method. Without `confirmation`, its people confirm with their password."""

    is_configured: Callable[[], bool]
    buttons: Callable[[], Sequence[Button]] = tuple
    confirmation: Confirmation | None = None


def configured() -> dict[SignInMethod, SsoMethod]:
    """Return the methods that are in use."""
    methods: dict[SignInMethod, SsoMethod] = {name: import_string(path) for name, path in SSO_METHODS.items()}
    return {name: method for name, method in methods.items() if method.is_configured()}


def confirmation_of(name: SignInMethod) -> Confirmation | None:
    """Return how people who used this method confirm, or None if they have a password."""
    method: SsoMethod | None = import_string(SSO_METHODS[name]) if name in SSO_METHODS else None
    return method.confirmation if method else None
