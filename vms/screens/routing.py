"""The URL of the websocket that shows the screen of a virtual machine."""

from django.urls import URLPattern, URLResolver, path

from vms.screens.socket import screen_socket

screen_urlpatterns: list[URLPattern | URLResolver] = [
    path("screen/", screen_socket)  # type: ignore[arg-type]  # an ASGI application, not a view
]
