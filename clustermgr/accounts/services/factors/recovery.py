"""Recovery codes, for a lost phone or passkey. Each works once, and only its digest is stored.

They are too long to guess. So they need no waiting time, and somebody who knows the password cannot block them.
"""

from datetime import datetime
from hashlib import sha256
from textwrap import wrap

from allauth.mfa.models import Authenticator
from django.contrib.auth.models import User
from django.db import transaction
from django.utils.crypto import get_random_string
from django.views.decorators.debug import sensitive_variables

from clustermgr.accounts.services.factors import stored

COUNT = 10
LENGTH = 16  # 79 bits
LETTERS = "abcdefghjkmnpqrstuvwxyz23456789"  # without those that look alike


@sensitive_variables()
@transaction.atomic
def create(user: User) -> list[str]:
    """Return new codes, which replace the old ones."""
    codes = ["-".join(wrap(get_random_string(LENGTH, LETTERS), 4)) for _number in range(COUNT)]
    Authenticator.objects.filter(user=user, type=stored.RECOVERY).delete()
    stored.add(user, stored.RECOVERY, {"digests": [_digest(code) for code in codes]})
    return codes


def count_unused(user: User) -> int:
    """Return how many codes are left."""
    row = Authenticator.objects.filter(user=user, type=stored.RECOVERY).first()
    return len(row.data["digests"]) if row else 0


def has_length(code: str) -> bool:
    """Whether the text is as long as a recovery code."""
    return len(_plain(code)) == LENGTH


@sensitive_variables()
@transaction.atomic
def use(user: User, code: str, now: datetime) -> bool:
    """Return whether this is an unused code of the user, and use it up."""
    row = Authenticator.objects.select_for_update().filter(user=user, type=stored.RECOVERY).first()
    if row is None or _digest(code) not in row.data["digests"]:
        return False
    row.data["digests"].remove(_digest(code))
    row.last_used_at = now
    row.save()
    return True


def _plain(code: str) -> str:
    return "".join(letter for letter in code.casefold() if letter.isalnum())


def _digest(code: str) -> str:
    return sha256(_plain(code).encode()).hexdigest()
