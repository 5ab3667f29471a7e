"""The requests of the code flow with PKCE: send a person to the provider, redeem the code, renew, revoke."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from typing import Any
from urllib.parse import quote

from django.views.decorators.debug import sensitive_variables

from clustermgr.accounts.domain.openid_claims import NotConfirmed, Problem, lacks_groups, text_of
from clustermgr.accounts.models import OpenIdProvider
from clustermgr.accounts.services.openid import discovery, provider_secrets, sign_in_time, signatures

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
    from allauth.socialaccount.providers.oauth2.client import OAuth2Client
    from allauth.socialaccount.providers.oauth2.utils import generate_code_challenge

    # Read again, so that people see a message instead of the browser's error page when the provider is down.
    about = discovery.metadata(provider.issuer, again=True)
    challenge = generate_code_challenge()
    verifier = challenge.pop("code_verifier")
    address, _mark, query = about.authorization_url.partition("?")
    client = OAuth2Client(None, provider.client_id, "", "POST", about.token_url, redirect_url)
    url = client.get_redirect_url(address, scopes, {**parameters, **challenge, "state": state})
    return f"{url}&{query}" if query else url, verifier


def redeem(provider: OpenIdProvider, redirect_url: str, code: str, verifier: str) -> Tokens:
    """Raises NotConfirmed."""
    return _request_tokens(provider, redirect_url, code, {"code_verifier": verifier})


@sensitive_variables()
def refresh(provider: OpenIdProvider, token: str) -> Tokens:
    """Raises NotConfirmed."""
    return _request_tokens(provider, "", "", {"grant_type": "refresh_token", "refresh_token": token})


@sensitive_variables()
def revoke(about: discovery.Metadata, client_id: str, secret: str, token: str) -> None:
    """Revoke a refresh token. One that is no longer valid counts as revoked. Raises NotConfirmed."""
    from clustermgr.accounts.services.openid.adapter import ProviderSession

    fields = {"token": token, "token_type_hint": "refresh_token"}
    basic = (quote(client_id, safe=""), quote(secret, safe="")) if about.needs_basic_auth else None
    if basic is None:
        fields |= {"client_id": client_id, "client_secret": secret}
    with ProviderSession() as session:
        session.expects_json = False
        try:
            session.post(about.revocation_url, data=fields, auth=basic)
        except NotConfirmed as refusal:
            if not refusal.detail.startswith(NOTHING_TO_REVOKE):
                raise


def identity(provider: OpenIdProvider, tokens: Tokens) -> dict[str, Any]:
    """Return the claims of the ID token, and store what the provider can do. Raises NotConfirmed."""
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
    further = discovery.fetch(url, tokens.access)
    if further.get("sub") != claims["sub"]:
        raise NotConfirmed(Problem.INVALID_TOKEN, "userinfo: sub")
    if "email" in claims and further.get("email") != claims["email"]:
        further.pop("email_verified", None)  # it is about another address
    return {**further, **claims}


@sensitive_variables()
def _request_tokens(provider: OpenIdProvider, redirect_url: str, code: str, fields: dict[str, str]) -> Tokens:
    from allauth.socialaccount.providers.oauth2.client import OAuth2Client, OAuth2Error

    about = discovery.metadata(provider.issuer)
    credentials = [provider.client_id, provider_secrets.read(provider_secrets.client_name(provider))]
    if about.needs_basic_auth:
        credentials = [quote(part, safe="") for part in credentials]  # RFC 6749, 2.3.1
    client = OAuth2Client(None, *credentials, "POST", about.token_url, redirect_url, basic_auth=about.needs_basic_auth)
    try:
        answer = client.get_access_token(code, extra_data=fields)
    except OAuth2Error:
        raise NotConfirmed(Problem.BAD_RESPONSE, "access_token") from None  # its text may contain other tokens
    return Tokens(*(text_of(answer, name) for name in ("access_token", "id_token", "refresh_token")))
