"""Checks that a token is from the provider, for this console, and current."""

from typing import Any

from django.core.cache import cache
lazy import jwt

from clustermgr.accounts.domain.openid_claims import CLOCK_SECONDS, NotConfirmed, Problem
from clustermgr.accounts.services.openid import discovery
from clustermgr.accounts.services.openid.discovery import Metadata

# Only those with a public key: with the others, everybody who knows the client secret could sign.
ALGORITHMS = ("RS256", "RS384", "RS512", "PS256", "PS384", "PS512", "ES256", "ES384", "ES512", "EdDSA")
KEYS_PAUSE_SECONDS = 10  # everybody can send a sign-out message with an unknown key


def verified(token: str, about: Metadata, client_id: str, required: tuple[str, ...]) -> dict[str, Any]:
    """Return the claims of the token. Raises NotConfirmed."""
    try:
        header = jwt.get_unverified_header(token)
        if header.get("alg") not in ALGORITHMS:
            raise NotConfirmed(Problem.INVALID_TOKEN, f"alg: {header.get('alg')}")
        claims: dict[str, Any] = jwt.decode(
            token,
            jwt.PyJWK(_key(about, header.get("kid")), header["alg"]),
            algorithms=[header["alg"]],
            issuer=[about.issuer],
            audience=client_id,
            leeway=CLOCK_SECONDS,
            options={"require": ["iss", "aud", "iat", *required]},
        )
    except (jwt.ExpiredSignatureError, jwt.ImmatureSignatureError) as error:
        raise NotConfirmed(Problem.CLOCK, str(error)) from error
    except (jwt.PyJWTError, TypeError, ValueError) as error:
        raise NotConfirmed(Problem.INVALID_TOKEN, str(error)) from error
    has_others = isinstance(claims["aud"], list) and len(claims["aud"]) > 1
    if claims.get("azp", None if has_others else client_id) != client_id:
        raise NotConfirmed(Problem.INVALID_TOKEN, "azp")
    return claims


def _key(about: Metadata, name: str | None) -> dict[str, Any]:
    """Return the key with this name, or without a name the only one. Providers replace their keys at any time."""
    found = [key for key in discovery.keys(about) if name in (None, key.get("kid"))]
    if not found and cache.add(f"openid-keys-{about.keys_url[-200:]}", True, KEYS_PAUSE_SECONDS):
        found = [key for key in discovery.keys(about, again=True) if name in (None, key.get("kid"))]
    if len(found) != 1:
        raise NotConfirmed(Problem.INVALID_TOKEN, f"kid: {name}")
    return found[0]
