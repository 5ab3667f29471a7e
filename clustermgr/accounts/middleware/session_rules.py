"""Renews the session key after a change of rights, and stops people whose second factor is overdue."""

from collections.abc import Callable

from django.contrib.auth.models import User
from django.http import HttpRequest, HttpResponseBase
from django.utils import timezone

from clustermgr.accounts.services.factors import requirement
from clustermgr.accounts.views.factors.required import demand_factor
from clusters.access import session_keys, signin
from clusters.views.login_required import is_script_request

OPEN_WITHOUT_FACTOR = ("/accounts/", "/i18n/")  # to sign in and out, to confirm, and to set up the factor


def apply_session_rules(
    respond: Callable[[HttpRequest], HttpResponseBase],
) -> Callable[[HttpRequest], HttpResponseBase]:
    """Middleware. It covers the administration pages, too."""

    def answer(request: HttpRequest) -> HttpResponseBase:
        user = request.user
        session = request.session
        if not isinstance(user, User):
            return respond(request)
        is_replaced = signin.REPLACED in session
        if not is_replaced and request.method == "GET" and not is_script_request(request):
            session_keys.renew_if_rights_changed(request, user)
        lacks_factor = requirement.is_overdue(user, session, timezone.now())
        vars(request)["lacks_factor"] = lacks_factor  # the pages that stay open then show no clusters
        is_allowed = not lacks_factor or request.path_info.startswith(OPEN_WITHOUT_FACTOR)
        response = respond(request) if is_allowed else demand_factor(request)
        if is_replaced and signin.REPLACED in session:
            session.modified = False  # otherwise the browser would get its old key back
        return response

    return answer
