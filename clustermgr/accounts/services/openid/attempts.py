"""A visit to the provider, from the button until the browser returns. It belongs to one session and counts once."""

import secrets
from dataclasses import asdict, dataclass
from enum import StrEnum
from typing import Any
from urllib.parse import parse_qsl

from django.conf import settings
from django.http import HttpRequest
from django.urls import reverse
from django.utils import timezone

from clustermgr.accounts.domain.openid_claims import NotConfirmed, Problem
from clustermgr.accounts.models import OpenIdProvider
from clustermgr.accounts.services.openid import client, discovery
from clustermgr.accounts.services.openid.client import Tokens

ATTEMPTS = "openid_attempts"
MAX_ATTEMPTS = 10  # of one browser, such as in several tabs
MAX_SECONDS = 600


class Purpose(StrEnum):
    """Why the browser visits the provider."""

    SIGN_IN = "sign-in"
    CONFIRM = "confirm"
    TEST = "test"


@dataclass(frozen=True, slots=True)
class ProviderAttempt:
    """What the session keeps meanwhile. `client` tells whether the provider's settings were changed."""

    purpose: str
    client: str
    redirect_url: str
    verifier: str
    nonce: str
    began: int
    next_url: str


def redirect_url(request: HttpRequest, provider: OpenIdProvider) -> str:
    """Return where browsers come back. Each provider has its own address, so none can answer for another."""
    return request.build_absolute_uri(reverse("openid-callback", args=[provider.pk]))


def begin(request: HttpRequest, provider: OpenIdProvider, purpose: Purpose, next_url: str = "") -> str:
    """Return the address at the provider. Raises NotConfirmed."""
    state = secrets.token_urlsafe(32)
    nonce = secrets.token_urlsafe(32)
    back = redirect_url(request, provider)
    # With max_age, the provider has to say when the person signed in.
    parameters = {"max_age": str(settings.PROOF_DAYS * 24 * 3600), **dict(parse_qsl(provider.parameters))}
    scopes = provider.scopes.split()
    if purpose is Purpose.CONFIRM:
        # A confirmation needs no refresh token. Keycloak would also end its own session for this scope.
        scopes = [scope for scope in scopes if scope != "offline_access"]
        parameters.pop("access_type", None)
        parameters |= {"prompt": "login", "max_age": "0"}
    url, verifier = client.authorization_url(provider, back, scopes, state, {**parameters, "nonce": nonce})
    attempt = ProviderAttempt(purpose.value, _client(provider), back, verifier, nonce, _now(), next_url)
    earlier = list(request.session.get(ATTEMPTS, {}).items())[1 - MAX_ATTEMPTS :]
    request.session[ATTEMPTS] = {**dict(earlier), state: asdict(attempt)}
    return url


def take(request: HttpRequest, provider: OpenIdProvider) -> ProviderAttempt | None:
    """Return the attempt from which this browser returns, and forget it."""
    waiting = dict(request.session.get(ATTEMPTS, {}))
    if (stored := waiting.pop(request.GET.get("state", ""), None)) is None:
        return None
    request.session[ATTEMPTS] = waiting
    attempt = ProviderAttempt(**stored)
    return attempt if attempt.client == _client(provider) and abs(_now() - attempt.began) < MAX_SECONDS else None


def finish(request: HttpRequest, provider: OpenIdProvider, attempt: ProviderAttempt) -> tuple[Tokens, dict[str, Any]]:
    """Return the tokens, and the claims of the ID token. Raises NotConfirmed."""
    answer = request.GET
    if "error" in answer or not answer.get("code"):
        raise NotConfirmed(Problem.DENIED, f"{answer.get('error', 'code')} {answer.get('error_description', '')}")
    if "iss" in answer and answer["iss"] != discovery.metadata(provider.issuer).issuer:
        raise NotConfirmed(Problem.OTHER_ISSUER, answer["iss"])
    tokens = client.redeem(provider, attempt.redirect_url, answer["code"], attempt.verifier)
    claims = client.identity(provider, tokens)
    if claims.get("nonce") != attempt.nonce:
        raise NotConfirmed(Problem.INVALID_TOKEN, "nonce")
    return tokens, claims


def _client(provider: OpenIdProvider) -> str:
    return f"{provider.source} {provider.issuer} {provider.client_id}"


def _now() -> int:
    return int(timezone.now().timestamp())
