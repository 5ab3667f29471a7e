"""Connects new screens: a screen shows a code, and an administrator enters it.

The browser that shows a code keeps a secret key. Approval makes this key valid, so no other browser can receive it.
"""

import re
import secrets
from collections.abc import Mapping
from dataclasses import dataclass
from datetime import datetime, timedelta
from math import ceil

from django.contrib.auth.models import User
from django.db import transaction
from django.db.models import Q

from clustermgr.walls.models import PairingCode, Screen, Wall
from clustermgr.walls.services import screens
from clusters.access import throttle
from clusters.access.throttle import MustWait, SignInAttempt, network_of
from clusters.domain.times import pauses

VALID_FOR = timedelta(minutes=10)
KEEP_FOR = timedelta(hours=1)  # so that a screen that was asleep keeps its key, and says that it was disconnected
DIGITS = 6
MAX_CODES_PER_NETWORK = 20
MAX_CODES = 1000
"""At the same time. With more, a mistyped code would too often be that of a strange screen."""
ATTEMPTS = 10


class UnknownCode(Exception):
    """No screen shows this code now."""


@dataclass(frozen=True, slots=True)
class Browser:
    """What a new screen reports about itself."""

    address: str
    agent: str
    resolution: str


def show_code(cookies: Mapping[str, str], browser: Browser, now: datetime) -> tuple[str, PairingCode]:
    """Return the code that a new screen shows now, and the key that its browser has to keep.

    Raises MustWait if too many screens of its network show a code.
    """
    key, digest = _key_of(cookies)
    old = PairingCode.objects.filter(key_digest=digest).first()
    if old is None:
        key = secrets.token_urlsafe(32)  # never that of a former screen, which may be known to others
    elif not pauses.is_over(VALID_FOR, old.created_at, now):
        return key, old
    network = network_of(browser.address)
    _check_limits(network, now)
    expired = PairingCode.objects.exclude(created_at__range=pauses.begun(VALID_FOR, now))
    expired.filter(Q(key_digest=digest) | ~Q(created_at__range=pauses.begun(KEEP_FOR, now))).delete()
    waiting = PairingCode(
        key_digest=screens.digest(key),
        network=network,
        address=browser.address[:64],
        browser=browser.agent[:300],
        resolution=browser.resolution,
        was_revoked=was_revoked(cookies) if old is None else old.was_revoked,
        created_at=now,
    )
    return key, _store(waiting)


def was_revoked(cookies: Mapping[str, str]) -> bool:
    """Whether an administrator has disconnected the screen with these cookies."""
    _key, digest = _key_of(cookies)
    return (
        Screen.objects.filter(key_digest=digest, revoked_at__isnull=False).exists()
        or PairingCode.objects.filter(key_digest=digest, was_revoked=True).exists()
    )


def _key_of(cookies: Mapping[str, str]) -> tuple[str, str]:
    key = cookies.get(screens.cookie_name(), "")
    return key, screens.digest(key)


def _store(waiting: PairingCode) -> PairingCode:
    """Store the screen with a code that no other screen shows."""
    for _attempt in range(ATTEMPTS):
        waiting.code = f"{secrets.randbelow(10**DIGITS):0{DIGITS}}"
        # Another tab of the same browser may have stored its code meanwhile. Then both show that one.
        PairingCode.objects.bulk_create([waiting], ignore_conflicts=True)
        if stored := PairingCode.objects.filter(key_digest=waiting.key_digest).first():
            return stored
    raise MustWait(int(VALID_FOR.total_seconds()))


def _check_limits(network: str, now: datetime) -> None:
    valid = PairingCode.objects.filter(created_at__range=pauses.begun(VALID_FOR, now))
    codes = valid.order_by("created_at").values_list("created_at", flat=True)
    for limited, most in ((codes.filter(network=network), MAX_CODES_PER_NETWORK), (codes, MAX_CODES)):
        if limited.count() >= most:
            oldest = limited.first() or now
            raise MustWait(max(1, ceil((oldest + VALID_FOR - now).total_seconds())))


def find(text: str, address: str, now: datetime) -> PairingCode:
    """Return the code that an administrator entered. Raises UnknownCode, and MustWait after too many wrong codes."""
    code = digits_of(text)
    # Under the name of a browser, because wrong codes must not delay the sign-ins from this address.
    attempt = SignInAttempt("", address, f"pairing codes from {network_of(address)}")
    throttle.count_attempt(attempt, now)
    valid = PairingCode.objects.filter(created_at__range=pauses.begun(VALID_FOR, now))
    found = valid.filter(code=code).first() if code else None
    if found is None:
        raise UnknownCode
    throttle.forget_failures(attempt)
    return found


def digits_of(text: str) -> str:
    """Return the six digits of a code as people type it, such as "482 913" or "482-913"; "" for anything else."""
    digits = re.sub(r"[\s\-–.·]", "", text)
    return f"{int(digits):0{DIGITS}}" if re.fullmatch(rf"\d{{{DIGITS}}}", digits) else ""


def approve(code: PairingCode, wall: Wall, name: str, user: User, now: datetime) -> Screen:
    """Give the screen that shows this code access to the wall. Raises UnknownCode if the code was used meanwhile."""
    with transaction.atomic():
        if not PairingCode.objects.filter(pk=code.pk).delete()[0]:
            raise UnknownCode
        return Screen.objects.create(
            wall=wall,
            name=name,
            key_digest=code.key_digest,
            address=code.address,
            browser=code.browser,
            resolution=code.resolution,
            paired_by=user,
            paired_by_name=user.get_username(),
            paired_at=now,
            seen_at=now,
            access_until=now + screens.ACCESS_WITHOUT_USE,
        )
