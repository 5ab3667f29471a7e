"""Tests a provider step by step. No account is created or changed."""

import secrets
from collections.abc import Iterator
from dataclasses import dataclass

from django.http import HttpRequest
from django.utils.translation import gettext as _

from clustermgr.accounts.domain.openid_claims import (
    Claims,
    NotConfirmed,
    Problem,
    groups_of,
    has_second_factor,
    person_of,
    seconds_of,
    text_of,
)
from clustermgr.accounts.models import OpenIdProvider
from clustermgr.accounts.services.openid import attempts, client, discovery, faults, provider_secrets
from clustermgr.accounts.services.openid.sentences import SENTENCES
from clusters.access import company_accounts
from clusters.models import DirectoryGroup
from clusters.presenters.words.tones import Tone


@dataclass(frozen=True, slots=True)
class ProviderTestStep:
    """One line of a test. `detail` is what the provider sent, and `groups` are values that can be mapped."""

    title: str
    tone: Tone
    text: str
    detail: str = ""
    groups: tuple[str, ...] = ()


def failed(title: str, refusal: NotConfirmed) -> ProviderTestStep:
    """Return the line of a step that has failed."""
    return ProviderTestStep(title, "crit", str(SENTENCES[refusal.problem]), refusal.detail)


def connection_steps(provider: OpenIdProvider, redirect_url: str) -> Iterator[ProviderTestStep]:
    """Yield what can be tested without a person, until a step fails."""
    title = _("Issuer URL")
    try:
        with faults.recorded(provider):
            about = discovery.metadata(provider.issuer, again=True)
        yield ProviderTestStep(title, "good", _("The provider responds with this issuer."), about.issuer)
        title = _("Signing keys")
        if not (keys := discovery.keys(about, again=True)):
            raise NotConfirmed(Problem.BAD_RESPONSE, about.keys_url)
        names = ", ".join(str(key.get("kid", "")) for key in keys)
        yield ProviderTestStep(title, "good", _("The console can verify the signatures of the provider."), names)
        title = _("Client secret")
        yield _client_step(title, provider, redirect_url)
    except NotConfirmed as refusal:
        yield failed(title, refusal)
        return
    no_pkce = _("The provider does not announce PKCE. The console sends it anyway.")
    yield _either("PKCE", about.has_pkce, _("The provider supports PKCE."), no_pkce)
    sends = _("The provider can send sign-out messages. Register the sign-out URL there.")
    sends_none = _("The provider sends no sign-out messages. A sign-out there does not end sessions here.")
    yield _either(_("Sign-out messages"), about.has_sign_out, sends, sends_none)
    is_mapped = DirectoryGroup.objects.filter(source=provider.source).exists()
    unmapped = _("No group is mapped yet, so everybody is refused.")
    yield _either(_("Mapped groups"), is_mapped, _("At least one group is mapped."), unmapped)


def sign_in_steps(
    request: HttpRequest, provider: OpenIdProvider, attempt: attempts.ProviderAttempt
) -> Iterator[ProviderTestStep]:
    """Yield what a sign-in would give the person who has just returned from the provider."""
    title = _("Sign-in")
    try:
        tokens, identity = attempts.finish(request, provider, attempt)
        provider_secrets.give_up(provider, text_of(identity, "sub"), tokens.refresh)
        claims = client.completed(provider, tokens, identity)
        person = person_of(claims)
        named = f"{person.name}, email: {person.email or '-'}, sub: {person.subject}"
        yield ProviderTestStep(title, "good", _("The provider has confirmed this person."), named)
        yield ProviderTestStep(_("Claims"), "good", _("The provider sends these claims."), ", ".join(sorted(claims)))
        title = _("Groups")
        groups = groups_of(claims, provider.groups_claim)
    except NotConfirmed as refusal:
        yield failed(title, refusal)
        return
    yield ProviderTestStep(title, "good", _("The groups claim contains these values."), "" if groups else "-", groups)
    yield _rights_step(provider, groups)
    renews = _("The provider gives a refresh token. The console checks people every 15 minutes.")
    yield _either(_("Renewal"), bool(tokens.refresh), renews, str(SENTENCES[Problem.NO_RENEWAL]))
    yield from _proof_steps(identity)


def _client_step(title: str, provider: OpenIdProvider, redirect_url: str) -> ProviderTestStep:
    """Redeem a code that does not exist: the error tells whether the provider objects to the client or to the code."""
    detail = ""
    try:
        client.redeem(provider, redirect_url, "connection-test", secrets.token_urlsafe(48))
    except NotConfirmed as refusal:
        if refusal.problem is Problem.GRANT_REFUSED:
            faults.clear(provider)
            return ProviderTestStep(title, "good", _("The provider does not object to the client ID and the secret."))
        if refusal.problem is not Problem.BAD_RESPONSE:
            raise
        detail = refusal.detail
    return ProviderTestStep(title, "warn", _("Only a sign-in can show whether the secret is right."), detail)


def _rights_step(provider: OpenIdProvider, groups: tuple[str, ...]) -> ProviderTestStep:
    title = _("Resulting rights")
    rights = company_accounts.resulting_rights(provider.source, groups)
    if not rights.groups:
        return ProviderTestStep(title, "crit", _("None of these groups is mapped, so this person would be refused."))
    text = _("This person would be a member of these groups.")
    if rights.is_superuser:
        text = _("This person would be a superuser and a member of these groups.")
    return ProviderTestStep(title, "good", text, ", ".join(group.name for group in rights.groups))


def _proof_steps(identity: Claims) -> Iterator[ProviderTestStep]:
    two = _("The provider reports a second factor, so the console does not ask for one.")
    one = _("The provider reports no second factor in the claim amr.")
    yield _either(_("Two-factor authentication"), has_second_factor(identity), two, one)
    timed = _("The provider reports the time of the sign-in, which is needed to confirm destructive actions.")
    untimed = _("The claim auth_time is missing. People need a second factor of the console to confirm actions.")
    yield _either(_("Confirmation"), seconds_of(identity, "auth_time") is not None, timed, untimed)


def _either(title: str, is_good: bool, good: str, warning: str) -> ProviderTestStep:
    return ProviderTestStep(title, "good", good) if is_good else ProviderTestStep(title, "warn", warning)
