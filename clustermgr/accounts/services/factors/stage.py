"""The step of a sign-in between the password and the session. Meanwhile the browser is not signed in."""

from allauth.account.stages import LoginStage, LoginStageController
from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect

from clustermgr.accounts.services.factors import stored
from clusters.access import signin


class FactorStage(LoginStage):  # type: ignore[misc]  # allauth has no types
    """Asks everybody who has a second factor for it, unless the first step included one."""

    key = "second_factor"
    urlname = "factor"

    def handle(self) -> tuple[HttpResponse | None, bool]:
        is_needed = not self.request.session[signin.FACTOR] and stored.factors_of(self.login.user).exists()
        return redirect(self.urlname) if is_needed else None, True

    def finish(self, factor: str) -> HttpResponse:
        """Sign in, with a new session key, after the factor was checked."""
        self.request.session[signin.FACTOR] = factor
        response: HttpResponse = self.exit()
        return response


def pending(request: HttpRequest) -> FactorStage | None:
    """Return the sign-in that waits for its factor. None if it is too old, or the account was closed meanwhile."""
    stage: FactorStage | None = LoginStageController.enter(request, FactorStage.key)
    user = stage.login.user if stage else None
    return stage if user and signin.may_sign_in(user, signin.way_of(request)) else None
