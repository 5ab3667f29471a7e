"""Ends sessions when a provider reports that a person has signed out there (OpenID Connect Back-Channel Logout)."""

from django.contrib.auth import SESSION_KEY
from django.contrib.sessions.models import Session
from django.http import HttpRequest
from django.utils import timezone

from clustermgr.accounts.domain.openid_claims import Claims, NotConfirmed, Problem, is_sign_out, seconds_of, text_of
from clustermgr.accounts.models import OpenIdProvider, OpenIdRenewal
from clustermgr.accounts.services.openid import discovery, signatures
from clusters.audit.recording import record
from clusters.domain.audit.events import AuditEvent
from clusters.ledger import notify
from clusters.models import CompanyAccount

PROVIDER_SESSION = "openid_session"
MAX_AGE_SECONDS = 600  # some providers send messages without an expiry


def remember(request: HttpRequest, provider: OpenIdProvider, claims: Claims) -> None:
    """Store in the session to which session at the provider it belongs."""
    names = {name: text_of(claims, name) for name in ("sub", "sid")}
    request.session[PROVIDER_SESSION] = {"source": provider.source, "iat": seconds_of(claims, "iat") or 0, **names}


def receive(provider: OpenIdProvider, token: str) -> None:
    """End the sessions that the message names, and renew the person's sign-in soon. Raises NotConfirmed."""
    claims = signatures.verified(token, discovery.metadata(provider.issuer), provider.client_id, ("jti",))
    now = timezone.now()
    issued = seconds_of(claims, "iat") or 0
    if not is_sign_out(claims) or now.timestamp() - issued > MAX_AGE_SECONDS:
        raise NotConfirmed(Problem.INVALID_TOKEN, "logout_token")
    subjects = {text_of(claims, "sub")}
    for session in Session.objects.filter(expire_date__gt=now):
        data = session.get_decoded()
        own = data.get(PROVIDER_SESSION, {})
        # Later sessions stay, so a message that is sent again does no harm.
        if own.get("source") == provider.source and own["iat"] <= issued and _is_meant(own, claims):
            session.delete()
            subjects.add(own["sub"])
            if SESSION_KEY in data:
                _report(provider, own["sub"])
    # The provider may have removed the person, whose tokens then have to stop, too.
    OpenIdRenewal.objects.filter(provider=provider, account__identifier__in=subjects).update(tried_at=None)


def _is_meant(own: Claims, claims: Claims) -> bool:
    """Compare the names that both know: without a `sid`, all sessions of the person end."""
    known = [name for name in ("sub", "sid") if own[name] and text_of(claims, name)]
    return bool(known) and all(own[name] == claims[name] for name in known)


def _report(provider: OpenIdProvider, subject: str) -> None:
    if account := CompanyAccount.objects.filter(source=provider.source, identifier=subject).first():
        record(AuditEvent.SESSION_ENDED, None, account.user.username, source=provider.source, reason="signed-out-there")
        notify.account_changed(account.user_id)
