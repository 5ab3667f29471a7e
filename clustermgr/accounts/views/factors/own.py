"""The page Second factor: people add and remove their own factors, after confirming that it is them."""

from collections.abc import Callable, Mapping
from functools import wraps
from textwrap import wrap
from typing import Any
from urllib.parse import urlencode

from django.core import signing
from django.http import HttpResponse, HttpResponseBase, JsonResponse
from django.http.request import split_domain_port
from django.shortcuts import get_object_or_404, redirect, render
from django.urls import reverse
from django.utils import timezone
from django.utils.translation import gettext as _
from django.views.decorators.cache import never_cache
from django.views.decorators.debug import sensitive_post_parameters, sensitive_variables
from django.views.decorators.http import require_http_methods, require_POST

from clustermgr.accounts.services import entrance
from clustermgr.accounts.services.factors import checks, codes, passkeys, recovery, requirement, stored
from clustermgr.accounts.services.openid import sign_in_time
from clustermgr.accounts.views.factors.entering import refuse
from clusters.access import sessions, signin
from clusters.credentials.keyring import UnreadableSecret
from clusters.presenters.words.sentences import sentence
from clusters.views.acting.confirmation import password_error
from clusters.views.frame import Crumb, UserRequest, themes
from clusters.views.login_required import signed_in

SCAN_SECONDS = 3600


def may_change(request: UserRequest) -> bool:
    """Whether the person has confirmed a short while ago, or needs a first factor to be able to confirm."""
    if not signin.is_password_entry_old(request):
        return True
    return sign_in_time.has_just_signed_in(request) and not stored.factors_of(request.user).exists()


def confirmed(view: Callable[..., HttpResponse]) -> Callable[..., HttpResponseBase]:
    """Allow a change only shortly after a confirmation. Otherwise, the page asks for one."""

    @signed_in
    @never_cache
    @require_POST
    @sensitive_post_parameters()
    @wraps(view)
    def guarded(request: UserRequest, **kwargs: Any) -> HttpResponse:
        if may_change(request):
            return view(request, **kwargs)
        address = _page_url(request)
        return JsonResponse({"location": address}) if "X-Requested-With" in request.headers else redirect(address)

    return guarded


@signed_in
@sensitive_post_parameters()
@require_http_methods(["GET", "HEAD", "POST"])
def page(request: UserRequest) -> HttpResponse:
    """Show the factors, and check the confirmation."""
    if request.method != "POST":
        return _show(request, {})
    error = "" if may_change(request) else password_error(request)
    return _show(request, {"error": error}, 422) if error else redirect(_page_url(request))


@confirmed
@sensitive_variables()
def add_app(request: UserRequest) -> HttpResponse:
    """Show a new secret, and store it when the app shows the right code. Until then, only the form has it."""
    signer = signing.TimestampSigner(salt=f"authenticator app of {request.user.pk}")
    try:
        secret = signer.unsign(request.POST.get("secret", ""), max_age=SCAN_SECONDS)
    except signing.BadSignature:
        secret, error = (
            codes.new_secret(),
            _("The key has expired. Scan the new one.") if "code" in request.POST else "",
        )
    else:
        if codes.is_active(request.user, secret):  # the page with the recovery codes was reloaded
            return redirect(_page_url(request))
        try:
            if codes.activate(request.user, secret, request.POST.get("code", ""), timezone.now()):
                return _added(request, checks.CODE)
            error = _("The code is wrong. Enter the current code, and check the clock of your phone.")
        except UnreadableSecret as unreadable:
            error = sentence(unreadable.message)
    app = {
        "signed": signer.sign(secret),
        "key": " ".join(wrap(secret, 4)),
        "picture": codes.qr_code(secret, request.user.username, split_domain_port(request.get_host())[0]),
    }
    return _show(request, {"new_app": app, "error": error}, 422 if error else 200)


@confirmed
def add_passkey(request: UserRequest) -> HttpResponse:
    """Return the question for the device, or store its answer, which comes as an ordinary form."""
    if "answer" not in request.POST:
        if passkeys.is_opened_by_address(request):
            return refuse(_("Passkeys do not work with an IP address. Open the console by its host name."))
        return JsonResponse(passkeys.begin_adding(request, request.user, timezone.now()))
    name = " ".join(request.POST.get("name", "").split())
    try:
        passkeys.add(request, request.user, name, request.POST["answer"], timezone.now())
    except passkeys.NotAccepted:
        return _show(request, {"error": _("The passkey was not added. Try again.")}, 422)
    return _added(request, checks.PASSKEY)


@confirmed
def renew_recovery_codes(request: UserRequest) -> HttpResponse:
    """Show new codes. They are only in this response, so there is no redirect."""
    if not stored.factors_of(request.user).exists():
        return redirect(_page_url(request))
    return _show(request, {"new_codes": recovery.create(request.user)})


@confirmed
def remove(request: UserRequest, number: int) -> HttpResponse:
    """Remove a factor, but not the last one of a person who needs one."""
    factors = stored.factors_of(request.user)
    factor = get_object_or_404(factors, pk=number)
    if factors.count() == 1 and requirement.applies(request.user, request.session):
        error = _("Your account needs a second factor. Add another one before you remove this one.")
        return _show(request, {"error": error}, 422)
    stored.remove(factor)
    return redirect(_page_url(request))


def _added(request: UserRequest, factor: str) -> HttpResponse:
    """With the first factor, end the sessions that began without one, and show the recovery codes."""
    if stored.RECOVERY in stored.kinds_of(request.user):
        return redirect(_page_url(request))
    request.session[signin.FACTOR] = request.session.get(signin.FACTOR) or factor
    request.session.cycle_key()
    sessions.end_others(request.user, request.session.session_key)
    return _show(request, {"new_codes": recovery.create(request.user)})


def _next(request: UserRequest) -> str:
    wanted = request.POST.get("next") or request.GET.get("next")
    return entrance.own_path(wanted) if wanted else ""


def _page_url(request: UserRequest) -> str:
    return reverse("factors") + (f"?{urlencode({'next': _next(request)})}" if _next(request) else "")


def _show(request: UserRequest, content: Mapping[str, Any], status: int = 200) -> HttpResponse:
    factors = list(stored.factors_of(request.user))
    context = {
        "crumbs": (Crumb(_("Two-factor authentication")),),
        "themes": themes(),
        "factors": factors,
        "has_app": any(factor.type == stored.APP for factor in factors),
        "unused_codes": recovery.count_unused(request.user),
        "deadline": requirement.deadline(request.user, request.session, timezone.now()),
        "needs_password": not may_change(request),
        "sign_in_again": None if factors else sign_in_time.provider_without_time(request),
        "next": _next(request),
        "page_url": _page_url(request),
        **content,
    }
    return render(request, "accounts/signin/factors.html", context, status=status)
