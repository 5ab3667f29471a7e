"""Reads the URLs and public keys of a provider. Each process keeps them for a few minutes."""

from dataclasses import dataclass
from hashlib import sha256
from typing import Any
from urllib.parse import urlsplit

from django.core.cache import cache

from clustermgr.accounts.domain.openid_claims import NotConfirmed, Problem, text_of
lazy from clustermgr.accounts.services.openid.provider_session import ProviderSession

WELL_KNOWN = "/.well-known/openid-configuration"
KEPT_SECONDS = 300
LOOPBACK = frozenset({"localhost", "127.0.0.1", "::1"})


@dataclass(frozen=True, slots=True)
class Metadata:
    """What a provider says about itself. `userinfo_url` and `revocation_url` are "" if it has none."""

    issuer: str
    authorization_url: str
    token_url: str
    keys_url: str
    userinfo_url: str
    revocation_url: str
    needs_basic_auth: bool
    has_pkce: bool
    has_sign_out: bool


def is_secure(url: str, allows_loopback: bool = True) -> bool:
    """Whether the URL uses HTTPS, or does not leave this computer."""
    try:
        parts = urlsplit(url)
        is_plain = bool(parts.hostname) and parts.port != 0 and "@" not in parts.netloc and not parts.fragment
    except ValueError:
        return False
    is_local = allows_loopback and parts.scheme == "http" and parts.hostname in LOOPBACK
    return is_plain and url.isascii() and url.isprintable() and " " not in url and (parts.scheme == "https" or is_local)


def metadata(issuer: str, again: bool = False) -> Metadata:
    """Raises NotConfirmed."""
    document = _kept(issuer.rstrip("/") + WELL_KNOWN, again)
    named = text_of(document, "issuer")
    if named.rstrip("/") != issuer.rstrip("/"):
        raise NotConfirmed(Problem.OTHER_ISSUER, named)
    methods = _listed(document, "token_endpoint_auth_methods_supported")
    return Metadata(
        issuer=named,
        authorization_url=_url(document, "authorization_endpoint"),
        token_url=_url(document, "token_endpoint"),
        keys_url=_url(document, "jwks_uri"),
        userinfo_url=_url(document, "userinfo_endpoint") if document.get("userinfo_endpoint") else "",
        revocation_url=_revocation_url(document),
        needs_basic_auth="client_secret_post" not in methods,
        has_pkce="S256" in _listed(document, "code_challenge_methods_supported"),
        has_sign_out=document.get("backchannel_logout_supported") is True,
    )


def keys(about: Metadata, again: bool = False) -> list[dict[str, Any]]:
    """Return the public keys for signatures. Raises NotConfirmed."""
    listed = _listed(_kept(about.keys_url, again), "keys")
    return [key for key in listed if isinstance(key, dict) and key.get("use", "sig") == "sig"]


def fetch(url: str, access_token: str = "") -> dict[str, Any]:
    """Return the JSON object at this URL. Raises NotConfirmed."""
    with ProviderSession() as session:
        headers = {"Authorization": f"Bearer {access_token}"} if access_token else {}
        return dict(session.get(url, headers={"Accept": "application/json", **headers}).json())


def _kept(url: str, again: bool) -> dict[str, Any]:
    name = f"openid-{sha256(url.encode()).hexdigest()}"
    document: dict[str, Any] | None = None if again else cache.get(name)
    if document is None:
        document = fetch(url)
        cache.set(name, document, KEPT_SECONDS)
    return document


def _listed(document: dict[str, Any], name: str) -> list[Any]:
    value = document.get(name)
    return value if isinstance(value, list) else []


def _revocation_url(document: dict[str, Any]) -> str:
    """Return "" also for a URL without HTTPS, which must not keep people from signing in."""
    try:
        return _url(document, "revocation_endpoint")
    except NotConfirmed:
        return ""


def _url(document: dict[str, Any], name: str) -> str:
    url = text_of(document, name)
    if not is_secure(url, allows_loopback=document["issuer"].startswith("http:")):
        raise NotConfirmed(Problem.INSECURE if url else Problem.BAD_RESPONSE, f"{name}: {url}")
    return url
