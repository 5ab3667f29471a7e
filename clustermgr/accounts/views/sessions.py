"""My sessions: users see and end their own sessions, not those of others."""

from django.http import HttpResponse
from django.shortcuts import redirect, render
from django.utils.translation import gettext as _
from django.views.decorators.http import require_POST, require_safe

from clustermgr.accounts.presenters.sessions import line
from clusters.access import company_accounts, sessions
from clusters.views.frame import Crumb, UserRequest, themes
from clusters.views.login_required import signed_in


@signed_in
@require_safe
def page(request: UserRequest) -> HttpResponse:
    """Show each session with its browser, address, start and last use."""
    context = {
        "crumbs": (Crumb(_("My sessions")),),
        "themes": themes(),
        "is_local": company_accounts.is_local(request.user),
        "lines": [line(session) for session in sessions.list_sessions(request.user, request.session.session_key)],
    }
    return render(request, "accounts/signin/sessions.html", context)


@signed_in
@require_POST
def end(request: UserRequest) -> HttpResponse:
    """End one session, or all except the present one."""
    if "others" in request.POST:
        count = sessions.end_others(request.user, request.session.session_key)
    else:
        count = sessions.end(request.user, request.POST.get("session", ""))
    sessions.record_end(request.user, request.user, count)
    return redirect("sessions")
