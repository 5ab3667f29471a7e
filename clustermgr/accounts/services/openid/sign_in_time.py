"""Providers that never report when a person has signed in, such as Google. They cannot confirm that it is the person.

Their people confirm with a second factor, and set up the first one directly after a sign-in. One token without
`auth_time` is not enough for that: the user of a browser can remove `max_age` from the address of the provider.
"""

from datetime import UTC, datetime, timedelta

from django.conf import settings
from django.contrib.auth import SESSION_KEY
from django.db.models import QuerySet
from django.http import HttpRequest
from django.utils import timezone

from clustermgr.accounts.domain.openid_claims import Claims, seconds_of
from clustermgr.accounts.models import OpenIdProvider
from clustermgr.accounts.services import entrance
from clusters.access import signin
from clusters.domain.times import pauses

WITHOUT_TIME = "openid_without_time"  # in the session: the provider, and when the browser returned from it


def note(provider: OpenIdProvider, identity: Claims) -> None:
    """Store that the provider reports the time, if this ID token has one."""
    if seconds_of(identity, "auth_time") and not provider.reports_sign_in_time:
        OpenIdProvider.objects.filter(pk=provider.pk).update(reports_sign_in_time=True)


def remember(request: HttpRequest, provider: OpenIdProvider, identity: Claims, now: datetime) -> None:
    """Store in a new session when the person has last proved who they are.

    A provider that still knows the browser asks for nothing. That must not replace a confirmation.
    """
    reported = seconds_of(identity, "auth_time")
    if SESSION_KEY in request.session:  # otherwise the second factor follows, which is a proof
        entrance.remember_earlier_proof(request, reported)
    if reported is None:
        request.session[WITHOUT_TIME] = {"provider": provider.pk, "at": int(now.timestamp())}


def providers_without_time() -> QuerySet[OpenIdProvider]:
    """Return the offered providers that have never reported the time of a sign-in."""
    return OpenIdProvider.objects.filter(is_enabled=True, reports_sign_in_time=False).order_by("name", "pk")


def provider_without_time(request: HttpRequest) -> OpenIdProvider | None:
    """Return the provider of this session if it cannot confirm."""
    stored = request.session.get(WITHOUT_TIME)
    return providers_without_time().filter(pk=stored["provider"]).first() if stored else None


def has_just_signed_in(request: HttpRequest) -> bool:
    """Whether this session began a short while ago, at a provider that cannot confirm."""
    if signin.REPLACED in request.session or provider_without_time(request) is None:
        return False
    began = datetime.fromtimestamp(request.session[WITHOUT_TIME]["at"], UTC)
    return not pauses.is_over(timedelta(minutes=settings.PROOF_MINUTES), began, timezone.now())
