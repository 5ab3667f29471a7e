"""Fits allauth's sign-in to the console: one further step, no registration, no mails and no messages."""

from typing import Any
from urllib.parse import urlencode

from allauth.account.adapter import DefaultAccountAdapter
from django.contrib.auth.models import User
from django.http import HttpRequest, HttpResponse
from django.urls import reverse
from django.utils import timezone

from clustermgr.accounts.services import emergency
from clustermgr.accounts.services.factors import requirement


def welcome(request: HttpRequest, user: User, next_url: str) -> str:
    """Report an emergency sign-in. Return the first page: for people who need a second factor, the page for it."""
    request.session.clear_expired()
    emergency.report_if_emergency(request, user)
    if requirement.deadline(user, request.session, timezone.now()):
        return f"{reverse('factors')}?{urlencode({'next': next_url})}"
    return next_url


class AccountAdapter(DefaultAccountAdapter):  # type: ignore[misc]  # allauth has no types
    """The value of ACCOUNT_ADAPTER."""

    def get_login_stages(self) -> list[str]:
        return ["clustermgr.accounts.services.factors.allauth_internals.FactorStage"]

    def post_login(self, request: HttpRequest, user: User, **options: Any) -> HttpResponse:
        options["redirect_url"] = welcome(request, user, options["redirect_url"] or "/")
        response: HttpResponse = super().post_login(request, user, **options)
        return response

    def is_open_for_signup(self, request: HttpRequest) -> bool:
        return False

    def add_message(self, *args: Any, **options: Any) -> None:
        """Add nothing: the administration pages would show "Successfully signed in" much later."""
