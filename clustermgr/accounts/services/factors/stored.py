"""The factors that a user has. Adding and removing them is recorded."""

from typing import Any

from allauth.mfa.models import Authenticator
from django.contrib.auth.models import User
from django.db import transaction
from django.db.models import QuerySet

from clusters.access import sessions
from clusters.audit.recording import record
from clusters.credentials import stored_secrets
from clusters.domain.audit.events import AuditEvent

# allauth's types.
APP = "totp"
PASSKEY = "webauthn"
RECOVERY = "recovery_codes"


def factors_of(user: User) -> QuerySet[Authenticator]:
    """Return the authenticator app and the passkeys. Recovery codes only replace them."""
    factors: QuerySet[Authenticator] = Authenticator.objects.filter(user_id=user.pk, type__in=(APP, PASSKEY))
    return factors.order_by("created_at", "pk")


def must_be_asked(user: User, has_second_factor: bool) -> bool:
    """Return whether a sign-in needs a further step. `has_second_factor`: its first step has included a factor."""
    return not has_second_factor and factors_of(user).exists()


def kinds_of(user: User) -> frozenset[str]:
    """Return which of APP, PASSKEY and RECOVERY the user has."""
    return frozenset(Authenticator.objects.filter(user_id=user.pk).values_list("type", flat=True))


def add(user: User, kind: str, data: dict[str, Any]) -> Authenticator:
    """Store a factor."""
    record(AuditEvent.FACTOR_ADDED, user, user.username, kind=kind, name=data.get("name", ""))
    return Authenticator.objects.create(user=user, type=kind, data=data)


@transaction.atomic
def remove(factor: Authenticator) -> None:
    """Remove a factor for its user, and with the last one the recovery codes."""
    user = factor.user
    record(AuditEvent.FACTOR_REMOVED, user, user.username, kind=factor.type, name=factor.data.get("name", ""))
    factor.delete()
    if not factors_of(user).exists():
        Authenticator.objects.filter(user=user).delete()


def reset(user: User) -> int:
    """Remove all factors and end all sessions, because a lost device may have one. Return the number of factors."""
    with transaction.atomic():
        count = factors_of(user).count()
        Authenticator.objects.filter(user=user).delete()
        record(AuditEvent.FACTOR_REMOVED, None, user.username, kind="all", count=count)
    sessions.end_others(user, None)
    return count


def secret_name(factor: Authenticator) -> str:
    """Return the name under which the secret of an authenticator app is stored."""
    return f"authenticator-{factor.pk}"


def delete_secret(sender: object, instance: Authenticator, **also: Any) -> None:
    """Receiver of `post_delete`, which is also sent when the user is deleted."""
    stored_secrets.delete(secret_name(instance))
