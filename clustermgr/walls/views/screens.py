"""The page that a new screen opens. It shows a code until an administrator has entered it on the page "Walls"."""

import re
from math import ceil

from django.http import HttpRequest, HttpResponse, HttpResponseBase
from django.shortcuts import redirect, render
from django.urls import reverse
from django.utils import timezone
from django.views.decorators.http import require_http_methods

from clustermgr.accounts.presenters.sessions import browser_name
from clustermgr.walls.services import pairing, screens
from clustermgr.walls.services.pairing import Browser
from clusters.access.signin import client_ip
from clusters.access.throttle import MustWait

RESOLUTION = re.compile(r"[1-9]\d{1,4} × [1-9]\d{1,4}", re.ASCII)


@require_http_methods(["GET", "HEAD", "POST"])
def screen(request: HttpRequest) -> HttpResponseBase:
    """Show the page, or its code to the script that requests it every few seconds. A screen with access goes to its
    wall."""
    if connected := screens.screen_of(request.COOKIES):
        return redirect("wall", connected.wall.slug)
    browser = _browser(request)
    if request.method == "POST":
        return _code(request, browser)
    context = {
        "was_revoked": pairing.was_revoked(request.COOKIES),
        "browser": browser_name(browser.agent),
        "address": browser.address,
        "console": f"{request.get_host()}{reverse('walls')}".rstrip("/"),
    }
    return render(request, "walls/screen.html", context)


def _code(request: HttpRequest, browser: Browser) -> HttpResponse:
    try:
        key, shown = pairing.show_code(request.COOKIES, browser, timezone.now())
    except MustWait as wait:
        return render(request, "walls/_code.html", {"minutes": ceil(wait.seconds / 60)})
    context = {"digits": (shown.code[:3], shown.code[3:]), "until": shown.created_at + pairing.VALID_FOR}
    answer = render(request, "walls/_code.html", context)
    screens.set_key(answer, key, pairing.KEEP_FOR)  # the wall keeps it for longer
    return answer


def _browser(request: HttpRequest) -> Browser:
    """Return what the browser reports about itself. Anyone can send this, so nothing but text and figures is kept."""
    resolution = request.POST.get("resolution", "")
    return Browser(
        client_ip(request),
        request.headers.get("User-Agent", ""),
        resolution if RESOLUTION.fullmatch(resolution) else "",
    )
