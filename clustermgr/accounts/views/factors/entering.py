"""Asks for the second factor during a sign-in, and signs in or confirms with a passkey."""

from django.contrib.auth.models import User
from django.http import HttpRequest, HttpResponse, JsonResponse
from django.shortcuts import redirect, render
from django.urls import reverse
from django.utils import timezone
from django.utils.translation import gettext as _
from django.views.decorators.debug import sensitive_post_parameters
from django.views.decorators.http import require_http_methods, require_POST

from clustermgr.accounts.services import entrance
from clustermgr.accounts.services.confirmation import check_code
from clustermgr.accounts.services.factors import checks, passkeys, stage, stored
from clusters.access import signin
from clusters.access.signin import SignInMethod
from clusters.audit.refusals import record_refused_sign_in
from clusters.views.frame import UserRequest
from clusters.views.login_required import signed_in

KINDS = {"passkey": stored.PASSKEY, "code": stored.APP, "recovery": stored.RECOVERY}  # the first is preferred


@sensitive_post_parameters()
@require_http_methods(["GET", "HEAD", "POST"])
def page(request: HttpRequest) -> HttpResponse:
    """Ask for a passkey or a code, and finish the sign-in with a code."""
    waiting = stage.pending(request)
    if waiting is None:
        return redirect("start" if request.user.is_authenticated else f"{reverse('login')}?expired=1")
    user = waiting.user
    error = ""
    if request.method == "POST":
        factor, error = check_code(request, user, request.POST.get("code", ""))
        if factor:
            return waiting.finish(factor)
    kinds = stored.kinds_of(user)
    offered = [name for name, kind in KINDS.items() if kind in kinds]
    usable = [name for name in offered if name != "passkey" or not passkeys.is_opened_by_address(request)]
    wanted = request.GET.get("with", "")
    shown = wanted if wanted in offered else next(iter(usable or offered), "code")
    context = {"name": user.username, "shown": shown, "offered": offered, "error": error}
    return render(request, "accounts/signin/factor.html", {**context, "next": waiting.next_url})


@require_POST
def factor_by_passkey(request: HttpRequest) -> HttpResponse:
    """Finish a sign-in that waits for its factor. Like all addresses for passkeys, see passkeys.js."""
    waiting = stage.pending(request)
    if waiting is None:
        return JsonResponse({"location": f"{reverse('login')}?expired=1"})
    checked = _check_passkey(request, waiting.user)
    return _follow(waiting.finish(checks.PASSKEY)) if isinstance(checked, User) else checked


@require_POST
def sign_in_by_passkey(request: HttpRequest) -> HttpResponse:
    """Sign in with a passkey alone. It is both factors, because the device verifies the person."""
    checked = _check_passkey(request, None)
    if not isinstance(checked, User):
        return checked
    if not signin.may_sign_in(checked, SignInMethod.PASSKEY):
        record_refused_sign_in(checked.username, "the account cannot sign in with a passkey alone")
        return refuse(_("This account is disabled, or it has to use single sign-on first."))
    return _follow(entrance.sign_in(request, checked, SignInMethod.PASSKEY, True, request.POST.get("next", "")))


@signed_in
@require_POST
def confirm_by_passkey(request: UserRequest) -> HttpResponse:
    """Confirm that it is still the signed-in user."""
    checked = _check_passkey(request, request.user)
    if not isinstance(checked, User):
        return checked
    signin.remember_confirmation(request, checks.PASSKEY)
    return JsonResponse({})


def refuse(text: str) -> HttpResponse:
    """Return an error that passkeys.js shows."""
    return JsonResponse({"error": text}, status=422)


def _check_passkey(request: HttpRequest, user: User | None) -> User | HttpResponse:
    """Return the owner of the passkey. Otherwise, return the question for the device, or the refusal."""
    if "answer" not in request.POST:
        return JsonResponse(passkeys.begin_check(request, user, timezone.now()))
    try:
        return passkeys.check(request, user, request.POST["answer"], timezone.now())
    except passkeys.NotAccepted:
        record_refused_sign_in(user.username if user else "", "the passkey was not accepted")
        return refuse(_("The passkey was not accepted. It may have been removed from your account."))


def _follow(response: HttpResponse) -> HttpResponse:
    return JsonResponse({"location": response["Location"]})
