"""Handles requests of users who have not signed in, or whose session has ended.

A page redirects to the sign-in page and back. Fragments must not put the sign-in page into another page: a dialog says
what happened, and everywhere else the whole page is loaded again.
"""

from collections.abc import Callable
from functools import wraps
from typing import Any
from urllib.parse import urlsplit

from django.contrib.auth.views import redirect_to_login
from django.http import HttpRequest, HttpResponse, HttpResponseBase
from django.shortcuts import render
from django.utils.translation import gettext as _

DIALOG = "dialog"


def signed_in(view: Callable[..., HttpResponseBase]) -> Callable[..., HttpResponseBase]:
    """Allow the view only for users who have signed in."""

    @wraps(view)
    def guarded(request: HttpRequest, *args: Any, **kwargs: Any) -> HttpResponseBase:
        return view(request, *args, **kwargs) if request.user.is_authenticated else _login_response(request)

    return guarded


def csrf_failure(request: HttpRequest, reason: str = "") -> HttpResponse:
    """Refuse a form without a valid CSRF token. Usually its page was opened before the user signed in."""
    if is_script_request(request):
        reason = _(
            "This page was opened before you signed in, so nothing was changed. Reload the page, then try again."
        )
        return render(request, "clusters/frame/_refused.html", {"reason": reason}, status=403)
    return render(request, "403_csrf.html", status=403)


def _login_response(request: HttpRequest) -> HttpResponse:
    if not is_script_request(request):
        return redirect_to_login(request.get_full_path())
    if request.headers.get("HX-Target") == DIALOG:
        # Only path and query, so that the header cannot redirect to another site after the sign-in.
        page = urlsplit(request.headers.get("HX-Current-URL", ""))
        sign_in = redirect_to_login(f"{page.path}?{page.query}" if page.query else page.path or "/")
        return render(request, "clusters/frame/_signedout.html", {"sign_in_url": sign_in.url}, status=401)
    # The page is loaded again, which redirects to the sign-in page and back.
    return HttpResponse(status=401, headers={"HX-Refresh": "true"})


def is_script_request(request: HttpRequest) -> bool:
    """Return whether a script sent the request, so that the answer is not a page of its own."""
    return "HX-Request" in request.headers or "X-Requested-With" in request.headers
