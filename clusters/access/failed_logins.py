"""Records refused sign-ins for administrators: when, from which address, with which user name, and how often.

Passwords are never stored, nor names that no user has, because people type passwords into the wrong field. One row
counts all attempts of an hour with one name from one address. Above a maximum number of rows, one row counts the rest,
so that many attempts do not fill the disk.
"""

from datetime import datetime

from django.contrib.auth import get_user_model
from django.db.models import F

from clusters.access.throttle import SignInAttempt, network_of
from clusters.audit.refusals import record_refused_sign_in
from clusters.models import RefusedSignIn

MAX_ROWS_PER_HOUR = 200


def record(attempt: SignInAttempt, now: datetime) -> None:
    """Count a refused attempt."""
    record_refused_sign_in(attempt.name)
    hour = now.replace(minute=0, second=0, microsecond=0)
    row_of = {"hour": hour, "name": _existing_name(attempt.name), "address": network_of(attempt.address)}
    rows = RefusedSignIn.objects.filter(hour=hour)
    if not rows.filter(**row_of).exists() and rows.count() >= MAX_ROWS_PER_HOUR:
        row_of |= {"name": "", "address": ""}
    row, _is_new = RefusedSignIn.objects.get_or_create(**row_of, defaults={"last_at": now})
    RefusedSignIn.objects.filter(pk=row.pk).update(tries=F("tries") + 1, last_at=now)


def delete_before(before: datetime) -> None:
    """Delete the records from before that moment."""
    RefusedSignIn.objects.filter(hour__lt=before).delete()


def _existing_name(name: str) -> str:
    """Return the name if a user has it, else ""."""
    return get_user_model().objects.filter(username=name).values_list("username", flat=True).first() or ""
