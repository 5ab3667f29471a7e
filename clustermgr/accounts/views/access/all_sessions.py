"""The page on which superusers see and end the sessions of everybody."""

from django.contrib.auth.models import User
from django.http import HttpResponse
from django.shortcuts import get_object_or_404, redirect
from django.utils.translation import gettext as _
from django.views.decorators.http import require_POST, require_safe

from clustermgr.accounts.presenters.sessions import line
from clusters.access import sessions
from clusters.views.access_frame import manages_access, render_access_page
from clusters.views.frame import UserRequest


@manages_access
@require_safe
def page(request: UserRequest) -> HttpResponse:
    """Show the sessions of each person."""
    found = sessions.list_all(request.session.session_key)
    people = [(user, [line(session) for session in own]) for user, own in found]
    return render_access_page(request, "accounts/access/sessions.html", _("Sessions"), {"people": people})


@manages_access
@require_POST
def end(request: UserRequest, number: int) -> HttpResponse:
    """End one session of the person, or all except the present one."""
    user = get_object_or_404(User, pk=number)
    if "others" in request.POST:
        count = sessions.end_others(user, request.session.session_key)
    else:
        count = sessions.end(user, request.POST.get("session", ""))
    sessions.record_end(request.user, user, count)
    return redirect("all-sessions")
