"""The page Tokens: users create and end their own tokens. Superusers see and end all, and create those of programs."""

from collections.abc import Mapping
from datetime import timedelta
from typing import Any

from django.contrib.auth.models import User
from django.http import Http404, HttpResponse
from django.shortcuts import get_object_or_404, redirect, render
from django.utils import timezone
from django.utils.formats import date_format
from django.utils.translation import gettext as _
from django.utils.translation import ngettext
from django.views.decorators.cache import never_cache
from django.views.decorators.debug import sensitive_post_parameters, sensitive_variables
from django.views.decorators.http import require_http_methods, require_safe

from clustermgr.accounts.forms.token import MAX_DAYS, TokenForm
from clustermgr.accounts.presenters.tokens import SCOPES, present_created, program_lines, token_lines
from clustermgr.accounts.services import account_log
from clustermgr.accounts.services.factors import requirement
from clustermgr.accounts.views.factors.required import demand_factor
from clusters.access import permissions, programs, signin, token_lists, tokens
from clusters.models import ApiToken, Program
from clusters.presenters.downloads.install_lines import install_steps
from clusters.views.acting.confirmation import password_error
from clusters.views.frame import Crumb, UserRequest, themes
from clusters.views.login_required import signed_in

FIRST_CALL = "/api/v1/me"  # works with every scope, also without clusters
OFFERED_DAYS = frozenset({1, 7, 30, 90, 180, MAX_DAYS})


@signed_in
@require_safe
def page(request: UserRequest) -> HttpResponse:
    """Show the tokens, and to superusers the programs."""
    return show(request, {})


@signed_in
@never_cache
@sensitive_post_parameters("password", "confirmation_code")
@sensitive_variables()
@require_http_methods(["GET", "HEAD", "POST"])
def new(request: UserRequest, program: int | None = None, renewed: int | None = None) -> HttpResponse:
    """Show the form, and create the token. Its secret is only in this response, so there is no redirect."""
    old = None if renewed is None else get_object_or_404(token_lists.visible(request.user), pk=renewed)
    owner = _owner(request.user, old.owner_id if old else program)
    # Also before the deadline, because a token would work without a second factor for much longer.
    if requirement.deadline(request.user, request.session, timezone.now()):
        return demand_factor(request)
    form = TokenForm(owner, request.POST if request.method == "POST" else None, old)
    if not form.is_bound:
        return show(request, _form_context(request, form, old))
    if signin.is_password_entry_old(request) and (wrong := password_error(request)):
        form.add_error(None, wrong)
    if not form.is_valid():
        return show(request, _form_context(request, form, old), status=422)
    token, secret = form.save(timezone.now(), request.user)
    account_log.record(request.user, token, account_log.ADDITION)
    return show(request, {"created": present_created(token, secret, request.build_absolute_uri(FIRST_CALL))})


@signed_in
@require_http_methods(["GET", "HEAD", "POST"])
def end(request: UserRequest, number: int) -> HttpResponse:
    """Ask whether to end a token, and end it."""
    token = get_object_or_404(token_lists.visible(request.user), pk=number)
    if request.method != "POST":
        return render(request, "accounts/tokens/_end.html", {"token": token})
    tokens.end(token, timezone.now())
    account_log.record(request.user, token, account_log.CHANGE, "ended_at")
    return redirect("tokens")


def show(request: UserRequest, content: Mapping[str, Any], status: int = 200) -> HttpResponse:
    """Render the page, with a form or a new token above its lists."""
    user = request.user
    now = timezone.now()
    lines = token_lines(token_lists.listed(user, now), user, now)
    context = {
        "crumbs": (Crumb(_("Tokens")),),
        "themes": themes(),
        "own": [line for line in lines if line.token.owner == user],
        "others": [line for line in lines if line.token.owner != user],
        "programs": program_lines() if permissions.may_configure(user) else (),
        "install_steps": install_steps(request.build_absolute_uri("/").removesuffix("/")),
        **content,
    }
    return render(request, "accounts/tokens/page.html", context, status=status)


def _owner(user: User, account: int | None) -> User:
    """Return the user, or a program. Not even superusers create tokens in the name of another person."""
    if account in (None, user.pk):
        return user
    if not permissions.may_configure(user):
        raise Http404
    return get_object_or_404(Program, user__id=account, user__is_active=True).user


def _form_context(request: UserRequest, form: TokenForm, renewed: ApiToken | None) -> dict[str, Any]:
    chosen = form["clusters"].value() or ()
    return {
        "token_form": form,
        "renewed": renewed,
        "scopes": [(scope.value, name, hint, form.scope_refusal(scope)) for scope, (name, hint) in SCOPES.items()],
        "lifetimes": [
            (days, _lifetime(days), str(days) == str(form["days"].value()))
            for days in sorted(OFFERED_DAYS | {form.initial["days"]})
        ],
        "clusters": [(cluster, slug in chosen) for slug, cluster in form.readable.items()],
        "reminder": _reminder(form.owner),
        "address": signin.client_ip(request),
        "needs_password": signin.is_password_entry_old(request),
    }


def _lifetime(days: int) -> str:
    text = ngettext("In %(count)s day, on %(date)s", "In %(count)s days, on %(date)s", days)
    return text % {"count": days, "date": date_format(timezone.localtime() + timedelta(days=days), "j M Y")}


def _reminder(owner: User) -> str:
    if programs.is_program(owner):
        return _("The console reminds the superusers a week before.")
    if owner.email:
        return _("The console reminds you a week before, on the start page and by e-mail.")
    return _("The start page reminds you a week before. Your account has no e-mail address.")
