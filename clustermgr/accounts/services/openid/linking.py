"""New people with the e-mail address of an existing account. Only a superuser can say that they are the same person."""

from datetime import datetime, timedelta

from django.contrib.auth.models import User
from django.db import transaction
from django.db.models import QuerySet
from django.utils.translation import gettext as _

from clustermgr.accounts.domain.openid_claims import ProviderPerson
from clustermgr.accounts.models import OpenIdLinkRequest, OpenIdProvider, OpenIdRenewal
from clustermgr.accounts.services import administrators
from clustermgr.accounts.services.openid import provider_secrets
from clusters.access import sessions
from clusters.audit.recording import record
from clusters.domain.audit.events import AuditEvent
from clusters.models import CompanyAccount

LIFETIME = timedelta(days=7)


class NotLinked(Exception):
    """The accounts cannot be linked. The text says why."""


def must_wait(provider: OpenIdProvider, person: ProviderPerson, now: datetime) -> bool:
    """Whether a superuser has to decide before this new person gets an account. If so, store the request."""
    own = provider.link_requests.filter(subject=person.subject)
    if own.filter(is_separate=True).exists() or not accounts_with(person.email).exists():
        own.delete()
        return False
    values = {"name": person.name, "email": person.email, "is_email_verified": person.is_email_verified}
    provider.link_requests.update_or_create(subject=person.subject, defaults={**values, "requested_at": now})
    return True


def waiting(provider: OpenIdProvider, now: datetime) -> QuerySet[OpenIdLinkRequest]:
    """Return the requests that can be decided."""
    return provider.link_requests.filter(is_separate=False, requested_at__gt=now - LIFETIME).order_by("requested_at")


def accounts_with(email: str) -> QuerySet[User]:
    """Return the accounts of people with this address."""
    return User.objects.filter(email__iexact=email, program=None).exclude(email="").order_by("username")


def link(wanted: OpenIdLinkRequest, user: User, by: User, now: datetime) -> None:
    """From now on, the user signs in only at the provider. Rights stay, sessions end. Raises NotLinked."""
    source = wanted.provider.source
    with transaction.atomic():
        if administrators.are_the_last([user.pk]):
            raise NotLinked(_("This is the last local superuser. The console needs one for when the provider is down."))
        if CompanyAccount.objects.filter(source=source, identifier=wanted.subject).exists():
            raise NotLinked(_("This person already has an account."))
        if earlier := CompanyAccount.objects.filter(user=user).first():
            provider_secrets.give_up_stored(earlier)
        identity = {"source": source, "identifier": wanted.subject, "checked_at": now, "source_groups": []}
        account, _is_new = CompanyAccount.objects.update_or_create(user=user, defaults=identity)
        OpenIdRenewal.objects.filter(account=account).delete()
        # Without a sign-in at the provider, the user's tokens stop like those of everybody who is not confirmed.
        OpenIdRenewal.objects.create(account=account, provider=wanted.provider, tried_at=now)
        sessions.end_others(user, None)
        user.set_unusable_password()
        user.save(update_fields=["password"])
        record(AuditEvent.ACCOUNT_CHANGED, by, user.username, source=source, access="linked", identifier=wanted.subject)
        wanted.delete()


@transaction.atomic
def keep_separate(wanted: OpenIdLinkRequest, by: User) -> None:
    """Give the person a new account at the next sign-in."""
    wanted.is_separate = True
    wanted.save(update_fields=["is_separate"])
    source = wanted.provider.source
    record(AuditEvent.ACCOUNT_CHANGED, by, wanted.name, source=source, access="separate", identifier=wanted.subject)
