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


class AccountAdapter(DefaultAccountAdapter):  # type: ignore[misc]  # allauth has no types
    """The value of ACCOUNT_ADAPTER."""

    def get_login_stages(self) -> list[str]:
        return ["clustermgr.accounts.services.factors.stage.FactorStage"]

    def post_login(self, request: HttpRequest, user: User, **options: Any) -> HttpResponse:
        """Report an emergency sign-in, and lead people who need a second factor to the page for it."""
        request.session.clear_expired()
        emergency.report_if_emergency(request, user)
        if requirement.deadline(user, request.session, timezone.now()):
            options["redirect_url"] = f"{reverse('factors')}?{urlencode({'next': options['redirect_url'] or '/'})}"
        response: HttpResponse = super().post_login(request, user, **options)
        return response

    def is_open_for_signup(self, request: HttpRequest) -> bool:
        return False

    def add_message(self, *args: Any, **options: Any) -> None:
        """Add nothing: the administration pages would show "Successfully signed in" much later."""
