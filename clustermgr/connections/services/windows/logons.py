"""Lets the wizard, the tests and `addcluster` try a password only once, so that they never lock an account out.

An attempt is recorded before the logon, for all processes. A second one with the same password, as after a double
click, waits for the result of the first. A refusal is remembered for an hour, as a digest with a secret key.
"""

import json
import time
from collections.abc import Iterator
from contextlib import contextmanager
from datetime import timedelta

from django.db import transaction
from django.db.models import QuerySet
from django.utils import timezone
from django.utils.crypto import salted_hmac
from django.views.decorators.debug import sensitive_variables

from clusters.access.throttle import KEEP_FOR
from clusters.contract.backend import Refused
from clusters.contract.member_checks import PasswordRefused
from clusters.credentials.of_clusters import Password
from clusters.domain.messages import say
from clusters.models import WrongTries

KIND = "logon"
MAX_ATTEMPT = timedelta(minutes=3)  # longer than all tests: the process of an older attempt has ended
MAX_WAIT_SECONDS = 30.0
POLL_SECONDS = 0.2


@contextmanager
def attempt(account: str, password: Password) -> Iterator[None]:
    """Allow logons with this password, and remember if they raise PasswordRefused. Raises Refused."""
    row = WrongTries.objects.filter(pk=_claim(account, password))
    try:
        yield
    except PasswordRefused:
        row.update(tries=1, last_at=timezone.now())
        raise
    finally:
        row.filter(tries=0).delete()


def refusal(account: str, password: Password) -> int | None:
    """Return the number of the refusal of this password, if one is remembered. Each refusal has another number."""
    return _refusals(account, password).values_list("pk", flat=True).first()


def adopt_refusal(account: str, password: Password, refused_at: float) -> None:
    """Remember a refusal that a backend has met. A second row keeps it from returning after `allow_again`."""
    now = timezone.now()
    refused = {"tries": 1, "last_at": now}
    WrongTries.objects.filter(kind=KIND, last_at__lt=now - KEEP_FOR).delete()
    adopted = _digest(f"{account} {refused_at}", password)
    with transaction.atomic():
        if WrongTries.objects.get_or_create(kind=KIND, digest=adopted, defaults=refused)[1]:
            WrongTries.objects.update_or_create(kind=KIND, digest=_digest(account, password), defaults=refused)


def allow_again(account: str, password: Password, number: int | None) -> None:
    """Forget one refusal. A form that is sent twice names the same number, and so allows only one more attempt."""
    _refusals(account, password).filter(pk=number or 0).delete()


def _claim(account: str, password: Password) -> int:
    """Record an attempt as soon as no other is in progress, and return its number. Raises Refused."""
    deadline = time.monotonic() + MAX_WAIT_SECONDS
    while True:
        now = timezone.now()
        ours = WrongTries.objects.filter(kind=KIND)
        ours.filter(last_at__lt=now - KEEP_FOR).delete()
        ours.filter(tries=0, last_at__lt=now - MAX_ATTEMPT).delete()
        row, is_new = ours.get_or_create(kind=KIND, digest=_digest(account, password), defaults={"last_at": now})
        if is_new:
            return row.pk
        if row.tries:
            raise Refused(say("password-refused-before", user=account))
        if time.monotonic() >= deadline:
            raise Refused(say("logon-in-progress", user=account))
        time.sleep(POLL_SECONDS)


def _refusals(account: str, password: Password) -> QuerySet[WrongTries]:
    return WrongTries.objects.filter(kind=KIND, digest=_digest(account, password), tries=1)


@sensitive_variables()
def _digest(account: str, password: Password) -> str:
    return salted_hmac(KIND, json.dumps([account.casefold(), password.text]), algorithm="sha256").hexdigest()
