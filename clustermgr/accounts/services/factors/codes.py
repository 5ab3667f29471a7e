"""Codes of an authenticator app (RFC 6238). Each works once, in all processes together.

allauth's own check is not used, because it remembers used codes and wrong attempts in the cache of one process.
"""

import re
from base64 import b32decode, b32encode
from datetime import datetime
from secrets import token_bytes
from urllib.parse import quote, urlencode

from allauth.mfa.adapter import get_adapter
from cryptography.hazmat.primitives.hashes import SHA1
from cryptography.hazmat.primitives.twofactor.hotp import HOTP
from django.contrib.auth.models import User
from django.db import transaction
from django.utils.crypto import constant_time_compare
from django.views.decorators.debug import sensitive_variables

from clustermgr.accounts.services.factors import stored
from clusters.credentials import stored_secrets
from clusters.credentials.keyring import UnreadableSecret

SECRET_BYTES = 20
DIGITS = 6
PERIOD_SECONDS = 30
TOLERATED_PERIODS = 2  # the clock of a phone may differ by 60 seconds


def new_secret() -> str:
    """Return a random secret, in Base32."""
    return b32encode(token_bytes(SECRET_BYTES)).decode()


def qr_code(secret: str, name: str, host: str) -> dict[str, str]:
    """Return `viewBox` and the path `d` of the picture that an app scans."""
    issuer = host.replace(":", " ")  # a colon ends the issuer in the label
    query = urlencode({"secret": secret, "issuer": issuer}, quote_via=quote)
    url = f"otpauth://totp/{quote(issuer)}:{quote(name)}?{query}"
    document = str(get_adapter().build_totp_svg(url))
    return dict(re.findall(r' (viewBox|d)="([^"]*)"', document))


def code_at(secret: str, period: int) -> str:
    """Return the code of this period since 1970."""
    codes = HOTP(b32decode(secret, casefold=True), DIGITS, SHA1())  # noqa: S303 (all apps know only this one)
    return codes.generate(period).decode()


@sensitive_variables()
@transaction.atomic
def activate(user: User, secret: str, code: str, now: datetime) -> bool:
    """Store the secret if the code shows that the app has it. It replaces an earlier app.

    Raises UnreadableSecret.
    """
    period = _period_of(secret, code, now)
    if period is None:
        return False
    stored.factors_of(user).filter(type=stored.APP).delete()
    factor = stored.add(user, stored.APP, {"used": [period]})
    stored_secrets.save(stored.secret_name(factor), secret)
    return True


@sensitive_variables()
def is_active(user: User, secret: str) -> bool:
    """Return whether the user's app has this secret already."""
    factor = stored.factors_of(user).filter(type=stored.APP).first()
    try:
        return factor is not None and stored_secrets.read(stored.secret_name(factor)) == secret
    except UnreadableSecret:
        return False


@sensitive_variables()
@transaction.atomic
def use(user: User, code: str, now: datetime) -> bool:
    """Return whether the code is right and was not used before. Raises UnreadableSecret."""
    factor = stored.factors_of(user).filter(type=stored.APP).select_for_update().first()
    secret = stored_secrets.read(stored.secret_name(factor)) if factor else ""
    period = _period_of(secret, code, now) if secret else None
    if factor is None or period is None or period in factor.data["used"]:
        return False
    # Not only the latest period: after a clock that was ahead, no code would work for a long time.
    factor.data["used"] = [*factor.data["used"], period][-4 * TOLERATED_PERIODS - 1 :]
    factor.last_used_at = now
    factor.save()
    return True


@sensitive_variables()
def _period_of(secret: str, code: str, now: datetime) -> int | None:
    present = int(now.timestamp()) // PERIOD_SECONDS
    digits = "".join(code.split())
    periods = range(present - TOLERATED_PERIODS, present + TOLERATED_PERIODS + 1)
    return next((period for period in periods if constant_time_compare(code_at(secret, period), digits)), None)
