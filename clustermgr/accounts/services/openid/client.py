"""The requests of the code flow with PKCE: send a person to the provider, redeem the code, renew, revoke."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from hashlib import sha256
from secrets import token_urlsafe
from typing import Any
from urllib.parse import quote, urlencode

from django.utils.http import urlsafe_base64_encode
from django.views.decorators.debug import sensitive_variables

from clustermgr.accounts.domain.openid_claims import NotConfirmed, Problem, lacks_groups, text_of
from clustermgr.accounts.models import OpenIdProvider
from clustermgr.accounts.services.openid import discovery, faults, provider_secrets, sign_in_time, signatures
lazy from clustermgr.accounts.services.openid.provider_session import ProviderSession

VERIFIER_BYTES = 96  # 128 characters, the most that PKCE allows
NOTHING_TO_REVOKE = ("invalid_token:", "invalid_grant:", "unsupported_token_type:")  # errors of a revocation


@dataclass(frozen=True, slots=True)
class Tokens:
    """The answer of the token endpoint. Nothing in it is checked yet. Missing tokens are ""."""

    access: str = field(repr=False)
    identity: str = field(repr=False)
    refresh: str = field(repr=False)


def authorization_url(
    provider: OpenIdProvider, redirect_url: str, scopes: Sequence[str], state: str, parameters: Mapping[str, str]
) -> tuple[str, str]:
    """Return the address to which the browser goes, and the verifier for its code. Raises NotConfirmed."""
    # Read again, so that people see a message instead of the browser's error page when the provider is down.
    with faults.recorded(provider):
        about = discovery.metadata(provider.issuer, again=True)
    verifier = token_urlsafe(VERIFIER_BYTES)
    fields = {
        "client_id": provider.client_id,
        "redirect_uri": redirect_url,
        "scope": " ".join(dict.fromkeys(scopes)),
        "response_type": "code",
        **parameters,
        "code_challenge_method": "S256",
        "code_challenge": urlsafe_base64_encode(sha256(verifier.encode()).digest()),
        "state": state,
    }
    address, _mark, query = about.authorization_url.partition("?")
    url = f"{address}?{urlencode(fields)}"
    return f"{url}&{query}" if query else url, verifier


def redeem(provider: OpenIdProvider, redirect_url: str, code: str, verifier: str) -> Tokens:
    """Raises NotConfirmed."""
    fields = {"grant_type": "authorization_code", "redirect_uri": redirect_url, "code": code, "code_verifier": verifier}
    # Any visitor can cause these two with a code that does not exist.
    with faults.recorded(provider, ignored=(Problem.GRANT_REFUSED, Problem.BAD_RESPONSE)):
        return _request_tokens(provider, fields)


@sensitive_variables()
def refresh(provider: OpenIdProvider, token: str) -> Tokens:
    """Raises NotConfirmed."""
    with faults.recorded(provider, ignored=(Problem.GRANT_REFUSED,)):
        return _request_tokens(provider, {"grant_type": "refresh_token", "refresh_token": token})


@sensitive_variables()
def revoke(about: discovery.Metadata, client_id: str, secret: str, token: str) -> None:
    """Revoke a refresh token. One that is no longer valid counts as revoked. Raises NotConfirmed."""
    basic, client = _credentials(about, client_id, secret)
    fields = {"token": token, "token_type_hint": "refresh_token", **client}
    with ProviderSession() as session:
        session.expects_json = False
        try:
            session.post(about.revocation_url, data=fields, auth=basic)
        except NotConfirmed as refusal:
            if not refusal.detail.startswith(NOTHING_TO_REVOKE):
                raise


def identity(provider: OpenIdProvider, tokens: Tokens) -> dict[str, Any]:
    """Return the claims of the ID token, and store what the provider can do. Raises NotConfirmed."""
    with faults.recorded(provider):
        about = discovery.metadata(provider.issuer)
        claims = signatures.verified(tokens.identity, about, provider.client_id, ("sub", "exp"))
    sign_in_time.note(provider, claims)
    if provider.offers_revocation != bool(about.revocation_url):
        provider.offers_revocation = bool(about.revocation_url)
        OpenIdProvider.objects.filter(pk=provider.pk).update(offers_revocation=provider.offers_revocation)
    return claims


def completed(provider: OpenIdProvider, tokens: Tokens, claims: Mapping[str, Any]) -> dict[str, Any]:
    """Add what the provider keeps out of its ID tokens. Raises NotConfirmed."""
    url = discovery.metadata(provider.issuer).userinfo_url
    if not url or ("email" in claims and not lacks_groups(claims, provider.groups_claim)):
        return dict(claims)
    with faults.recorded(provider, ignored=(Problem.GRANT_REFUSED,)):
        further = discovery.fetch(url, tokens.access)
    if further.get("sub") != claims["sub"]:
        raise NotConfirmed(Problem.INVALID_TOKEN, "userinfo: sub")
    if "email" in claims and further.get("email") != claims["email"]:
        further.pop("email_verified", None)  # it is about another address
    return {**further, **claims}


@sensitive_variables()
def _request_tokens(provider: OpenIdProvider, fields: dict[str, str]) -> Tokens:
    about = discovery.metadata(provider.issuer)
    secret = provider_secrets.read(provider_secrets.client_name(provider))
    basic, client = _credentials(about, provider.client_id, secret)
    filled = {name: value for name, value in (fields | client).items() if value}
    with ProviderSession() as session:
        answer = session.post(about.token_url, data=filled, auth=basic).json()
    if "access_token" not in answer:
        raise NotConfirmed(Problem.BAD_RESPONSE, "access_token")
    faults.clear(provider)
    return Tokens(*(text_of(answer, name) for name in ("access_token", "id_token", "refresh_token")))


@sensitive_variables()
def _credentials(
    about: discovery.Metadata, client_id: str, secret: str
) -> tuple[tuple[str, str] | None, dict[str, str]]:
    """Return the name and password for the header, or else the fields for the form."""
    if about.needs_basic_auth:
        return (quote(client_id, safe=""), quote(secret, safe="")), {}  # RFC 6749, 2.3.1
    return None, {"client_id": client_id, "client_secret": secret}
