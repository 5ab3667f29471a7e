"""Sends people who must set up a second factor to the page for it."""

from urllib.parse import urlencode

from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect
from django.urls import reverse

from clusters.views.login_required import is_script_request


def demand_factor(request: HttpRequest) -> HttpResponse:
    """Return the answer instead of the requested page. Scripts load the whole page, not a part of it."""
    if is_script_request(request):
        return HttpResponse(status=401, headers={"HX-Redirect": reverse("factors")})
    query = f"?{urlencode({'next': request.get_full_path()})}" if request.method == "GET" else ""
    return redirect(reverse("factors") + query)
