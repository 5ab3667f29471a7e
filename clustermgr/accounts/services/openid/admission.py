"""Gives a person whom a provider has confirmed an account and the mapped groups, or ends the person's access."""

from datetime import datetime

from django.contrib.auth.models import User
from django.db import transaction

from clustermgr.accounts.domain.openid_claims import Claims, NotConfirmed, Problem, groups_of, person_of
from clustermgr.accounts.models import OpenIdProvider, OpenIdRenewal
from clustermgr.accounts.services.openid import linking, provider_secrets
from clusters.access import company_accounts
from clusters.models import CompanyAccount


def admit(provider: OpenIdProvider, claims: Claims, now: datetime) -> User:
    """Return the user, who may be disabled. Raises NotConfirmed, after ending the access if the groups give none."""
    person = person_of(claims)
    account = CompanyAccount.objects.filter(source=provider.source, identifier=person.subject).first()
    try:
        groups = groups_of(claims, provider.groups_claim)
    except NotConfirmed as refusal:
        if account:
            company_accounts.remove(account, now, refusal.problem.value)
        raise
    is_new = account is None and company_accounts.resulting_rights(provider.source, groups).groups
    if is_new and linking.must_wait(provider, person, now):
        raise NotConfirmed(Problem.EMAIL_IN_USE)
    try:
        return company_accounts.admit(provider.source, person.subject, person.name, person.email, groups, now)
    except company_accounts.NoMappedGroup as error:
        raise NotConfirmed(Problem.NO_MAPPED_GROUP) from error


@transaction.atomic
def keep_renewing(provider: OpenIdProvider, user: User, refresh_token: str, now: datetime) -> None:
    """Begin the renewals after a sign-in. Some providers give a refresh token only once. Raises NotConfirmed."""
    account = CompanyAccount.objects.get(user=user)
    name = provider_secrets.refresh_name(account)
    problem = "" if refresh_token or provider_secrets.exists(name) else Problem.NO_RENEWAL.value
    OpenIdRenewal.objects.update_or_create(
        account=account, defaults={"provider": provider, "tried_at": now, "problem": problem}
    )
    if refresh_token:
        provider_secrets.give_up_stored(account)
        provider_secrets.save(name, refresh_token)
