"""Asks the providers every 15 minutes whether their people may still use the console, and with which groups."""

import logging
from datetime import datetime

from django.contrib.auth import SESSION_KEY
from django.contrib.sessions.models import Session
from django.db import transaction
from django.db.models import Q

from clustermgr.accounts.domain.openid_claims import (
    ENDS_ACCESS,
    MAX_UNCONFIRMED,
    RENEW_EVERY,
    RETRY_EVERY,
    NotConfirmed,
    Problem,
)
from clustermgr.accounts.models import OpenIdProvider, OpenIdRenewal
from clustermgr.accounts.services.openid import admission, client, discovery, provider_secrets
from clusters.access import company_accounts, token_lists
from clusters.audit.origin import working_as
from clusters.domain.audit.events import Way
from clusters.domain.times import pauses
from clusters.models import CompanyAccount
from clusters.models.run import open_runs, open_schedules
from clusters.operations import approvals
from clusters.workers.claims import Claims

CLAIMS = Claims(OpenIdRenewal.objects.all(), marks=("tried_at",))
PROVIDER_IS_DOWN = frozenset({Problem.UNREACHABLE, Problem.CERTIFICATE, Problem.CLIENT_REFUSED})

log = logging.getLogger(__name__)


def due(now: datetime) -> list[OpenIdRenewal]:
    """Return the renewals that are due. People without a session, a token or unfinished work need none any more."""
    _resume_for_tokens(now)
    recent = Q(tried_at__range=pauses.begun(RETRY_EVERY, now))
    recent |= Q(tried_at__range=pauses.begun(RENEW_EVERY, now), problem__in=("", Problem.NO_RENEWAL))
    renewals = list(OpenIdRenewal.objects.exclude(recent).select_related("account", "provider").order_by("tried_at"))
    in_use = _users_with_access(now) if renewals else set()
    wanted = []
    for renewal in renewals:
        # A person who has just returned from the provider may still be entering a code.
        if str(renewal.account.user_id) in in_use or not pauses.is_over(RENEW_EVERY, renewal.account.checked_at, now):
            wanted.append(renewal)
        else:
            CLAIMS.own(renewal).delete()
    provider_secrets.delete_unused()
    return wanted


def renew(renewal: OpenIdRenewal, now: datetime, outages: dict[int, Problem]) -> None:
    """Renew one sign-in. `outages` collects the providers that are down, so that each costs only one timeout."""
    if not CLAIMS.take(renewal, tried_at=now):
        return  # another process does it: a refresh token may be valid only once
    with working_as(Way.DIRECTORY):
        problem = outages.get(renewal.provider_id) or _ask(renewal, now)
        if problem in PROVIDER_IS_DOWN:
            outages[renewal.provider_id] = problem
        with transaction.atomic():
            # If the person has signed in meanwhile, the answer is about a token that was replaced.
            current = OpenIdRenewal.objects.filter(pk=renewal.pk).filter(Q(tried_at=now) | Q(tried_at=None))
            if current.update(problem=problem or "") and problem:
                _after_problem(renewal, problem, now)


def _ask(renewal: OpenIdRenewal, now: datetime) -> Problem | None:
    try:
        _confirm(renewal, now)
    except NotConfirmed as refusal:
        if refusal.problem is not Problem.NO_RENEWAL:
            log.warning("a sign-in at the OpenID provider %r was not renewed: %s", renewal.provider.name, refusal)
        return refusal.problem
    except Exception:
        log.exception("a sign-in at the OpenID provider %r was not renewed", renewal.provider.name)
        return Problem.BAD_RESPONSE  # the time without a confirmation must run out in this case, too
    return None


def _confirm(renewal: OpenIdRenewal, now: datetime) -> None:
    provider = renewal.provider
    subject = renewal.account.identifier
    name = provider_secrets.refresh_name(renewal.account)
    if not (token := provider_secrets.read(name)):
        raise NotConfirmed(Problem.NO_RENEWAL)
    tokens = client.refresh(provider, token)
    if tokens.refresh not in ("", token):
        provider_secrets.save(name, tokens.refresh)  # first, because the old one no longer works
    if not tokens.identity and not discovery.metadata(provider.issuer).userinfo_url:
        raise NotConfirmed(Problem.BAD_RESPONSE, "id_token")
    claims = client.identity(provider, tokens) if tokens.identity else {"sub": subject}
    if claims["sub"] != subject:
        raise NotConfirmed(Problem.INVALID_TOKEN, "sub")
    claims = client.completed(provider, tokens, claims)
    # Meanwhile, the provider may have been turned off or the account linked to another person.
    if OpenIdRenewal.objects.filter(pk=renewal.pk, provider__is_enabled=True).exists():
        admission.admit(provider, {"email": renewal.account.user.email, **claims}, now)


def _after_problem(renewal: OpenIdRenewal, problem: Problem, now: datetime) -> None:
    account = renewal.account
    if problem in ENDS_ACCESS:
        company_accounts.remove(account, now, problem.value)
        renewal.delete()
        provider_secrets.delete_unused()
    elif account.removed_at is None and pauses.is_over(MAX_UNCONFIRMED, account.checked_at, now):
        company_accounts.remove(account, now, problem.value)


def _resume_for_tokens(now: datetime) -> None:
    """Cover the owners of tokens that were created on the server, after their renewals had ended."""
    owners = token_lists.valid(now).values("owner_id")
    for provider in OpenIdProvider.objects.filter(is_enabled=True):
        accounts = CompanyAccount.objects.filter(source=provider.source, removed_at=None, openid_renewal=None)
        for account in accounts.filter(user__in=owners):
            OpenIdRenewal.objects.get_or_create(account=account, defaults={"provider": provider})


def _users_with_access(now: datetime) -> set[str]:
    """Return the users who can still do something, or in whose name the console can."""
    users = {session.get_decoded().get(SESSION_KEY) for session in Session.objects.filter(expire_date__gt=now)}
    users.update(token_lists.valid(now).values_list("owner_id", flat=True))
    for unfinished in (*open_runs(), *open_schedules(), approvals.waiting(now)):
        users.update(unfinished.values_list("requested_by_id", flat=True))
    return {str(user) for user in users}
