"""Sends browsers to a provider and receives them again: to sign in, to confirm that it is them, or for a test."""

import logging
from typing import cast

from django.http import Http404, HttpRequest, HttpResponse, HttpResponseBase, JsonResponse
from django.shortcuts import get_object_or_404, render
from django.utils import timezone
from django.views.decorators.csrf import csrf_exempt
from django.views.decorators.debug import sensitive_post_parameters
from django.views.decorators.http import require_GET, require_http_methods, require_POST

from clustermgr.accounts.domain.openid_claims import Claims, NotConfirmed, Problem, has_second_factor, is_fresh, text_of
from clustermgr.accounts.models import OpenIdProvider
from clustermgr.accounts.services import entrance
from clustermgr.accounts.services.openid import admission, attempts, client, provider_secrets, sign_in_time, sign_out
from clustermgr.accounts.services.openid.attempts import ProviderAttempt, Purpose
from clustermgr.accounts.services.openid.client import Tokens
from clustermgr.accounts.services.openid.sentences import SENTENCES
from clustermgr.accounts.views.openid import providers
from clusters.access import signin
from clusters.access.signin import SignInMethod
from clusters.audit.refusals import record_refused_sign_in
from clusters.models import CompanyAccount
from clusters.views.frame import UserRequest
from clusters.views.login_required import signed_in

MAX_NEXT_LENGTH = 4000
ABOUT_THE_PROVIDER = frozenset({Problem.UNREACHABLE, Problem.CERTIFICATE, Problem.BAD_RESPONSE})

log = logging.getLogger(__name__)


@require_POST
def sign_in(request: HttpRequest, number: int) -> HttpResponse:
    """Begin a sign-in."""
    provider = get_object_or_404(OpenIdProvider, pk=number, is_enabled=True)
    return _begin(request, provider, Purpose.SIGN_IN, entrance.own_path(request.POST.get("next", "")[:MAX_NEXT_LENGTH]))


@require_http_methods(["GET", "HEAD", "POST"])
@signed_in
def confirm(request: UserRequest) -> HttpResponse:
    """Begin a confirmation. This happens in a tab of its own, so that the form of the action keeps its answers."""
    account = get_object_or_404(CompanyAccount, user=request.user)
    enabled = {provider.source: provider for provider in OpenIdProvider.objects.filter(is_enabled=True)}
    if (provider := enabled.get(account.source)) is None:
        raise Http404
    if request.method != "POST":
        return render(request, "accounts/openid/confirm.html", {"provider": provider})
    return _begin(request, provider, Purpose.CONFIRM)


@require_GET
def callback(request: HttpRequest, number: int) -> HttpResponseBase:
    """Receive the browser from the provider."""
    provider = get_object_or_404(OpenIdProvider, pk=number)
    attempt = attempts.take(request, provider)
    if attempt and attempt.purpose == Purpose.TEST:
        return providers.show_test_sign_in(cast(UserRequest, request), provider, attempt)
    if attempt is None or not provider.is_enabled:
        return _refusal(request, provider, NotConfirmed(Problem.EXPIRED), Purpose.SIGN_IN, "/")
    try:
        tokens, identity = attempts.finish(request, provider, attempt)
        if attempt.purpose == Purpose.CONFIRM:
            provider_secrets.give_up(provider, text_of(identity, "sub"), tokens.refresh)
            return _finish_confirmation(request, provider, attempt, identity)
        return _finish_sign_in(request, provider, attempt, tokens, identity)
    except NotConfirmed as refusal:
        record_refused_sign_in(request.user.get_username(), f"{provider.source}: {refusal.problem}")
        return _refusal(request, provider, refusal, Purpose(attempt.purpose), attempt.next_url)


@csrf_exempt  # the provider's server sends this message, and its signature is checked
@require_POST
@sensitive_post_parameters()
def receive_sign_out(request: HttpRequest, number: int) -> HttpResponse:
    """Receive the provider's message that a person has signed out."""
    provider = get_object_or_404(OpenIdProvider, pk=number, is_enabled=True)
    try:
        sign_out.receive(provider, request.POST.get("logout_token", ""))
    except NotConfirmed as refusal:
        log.warning("a sign-out message for the OpenID provider %r was refused: %s", provider.name, refusal)
        return JsonResponse({"error": "invalid_request", "error_description": refusal.problem.value}, status=400)
    return HttpResponse()


def _begin(request: HttpRequest, provider: OpenIdProvider, purpose: Purpose, next_url: str = "") -> HttpResponse:
    try:
        return providers.leave(request, provider, attempts.begin(request, provider, purpose, next_url))
    except NotConfirmed as refusal:
        return _refusal(request, provider, refusal, purpose, next_url)


def _finish_sign_in(
    request: HttpRequest, provider: OpenIdProvider, attempt: ProviderAttempt, tokens: Tokens, identity: Claims
) -> HttpResponse:
    now = timezone.now()
    try:
        user = admission.admit(provider, client.completed(provider, tokens, identity), now)
        if not signin.may_sign_in(user, SignInMethod.OPENID):
            raise NotConfirmed(Problem.DISABLED)
    except NotConfirmed as refusal:
        subject = text_of(identity, "sub")
        provider_secrets.give_up(provider, subject, tokens.refresh)
        account = CompanyAccount.objects.filter(source=provider.source, identifier=subject).first()
        reason = f"{provider.source}, sub {subject}: {refusal.problem}"
        record_refused_sign_in(account.user.username if account else "", reason)
        return _refusal(request, provider, refusal, Purpose.SIGN_IN, attempt.next_url)
    admission.keep_renewing(provider, user, tokens.refresh, now)
    response = entrance.sign_in(request, user, SignInMethod.OPENID, has_second_factor(identity), attempt.next_url)
    sign_out.remember(request, provider, identity)
    sign_in_time.remember(request, provider, identity, now)
    request.session.clear_expired()
    return response


def _finish_confirmation(
    request: HttpRequest, provider: OpenIdProvider, attempt: ProviderAttempt, identity: Claims
) -> HttpResponse:
    own = CompanyAccount.objects.filter(user=request.user.pk, source=provider.source).first()
    if own is None or own.identifier != identity["sub"]:
        raise NotConfirmed(Problem.OTHER_PERSON)
    if not is_fresh(identity, attempt.began, int(timezone.now().timestamp())):
        raise NotConfirmed(Problem.NOT_FRESH)
    signin.remember_confirmation(request)
    sign_out.remember(request, provider, identity)
    return render(request, "accounts/openid/confirmed.html")


def _refusal(
    request: HttpRequest, provider: OpenIdProvider, refusal: NotConfirmed, purpose: Purpose, next_url: str
) -> HttpResponse:
    """Say why. What the provider sent is only logged, because the page is open to everybody."""
    log.warning("a sign-in at the OpenID provider %r failed: %s", provider.name, refusal)
    content = {"text": SENTENCES[refusal.problem], "confirms": purpose is Purpose.CONFIRM, "next": next_url}
    return render(
        request, "accounts/openid/refused.html", content, status=503 if refusal.problem in ABOUT_THE_PROVIDER else 403
    )
