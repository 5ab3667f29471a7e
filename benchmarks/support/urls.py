"""Adds a page with a single part of about a kilobyte, to measure how fast updates are sent."""

from django.http import HttpRequest, HttpResponse
from django.urls import path

from clustermgr.urls import urlpatterns as console


def bench(request: HttpRequest, slug: str) -> HttpResponse:
    """Return nothing, because only the websocket of this page is used."""
    return HttpResponse(status=204)


urlpatterns = [path("bench/<slug:slug>/", bench, name="bench"), *console]
