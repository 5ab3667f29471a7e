"""Other computers cannot use the console over plain HTTP, unless that is allowed."""

import pytest
from asgiref.testing import ApplicationCommunicator
from django.contrib.auth.models import User
from django.test import Client

from clustermgr import settings as defaults
from clustermgr.asgi import application

pytestmark = pytest.mark.django_db

NAME = "console.example.org"
LOGIN = "/accounts/login/"
LOOPBACK = ["localhost", "LOCALHOST:8000", "console.localhost", "127.0.0.1:8000", "127.0.0.2", "[::1]:8000"]
OTHERS = [NAME, "192.0.2.5:8000", "[2001:db8::5]", "localhost.example.org", "127.0.0.1.example.org"]


@pytest.fixture(autouse=True)
def default_rule(settings):
    settings.ALLOW_HTTP = defaults.ALLOW_HTTP
    settings.ALLOWED_HOSTS = [".example.org", ".localhost", "127.0.0.1", "127.0.0.2", "[::1]"]
    settings.ALLOWED_HOSTS += ["192.0.2.5", "[2001:db8::5]"]


def use_proxy(settings):
    settings.BEHIND_HTTPS, settings.SECURE_PROXY_SSL_HEADER = True, ("HTTP_X_FORWARDED_PROTO", "https")


def get(path=LOGIN, host=NAME, **headers):
    return Client().get(path, headers={"host": host, **headers})


@pytest.mark.parametrize("host", LOOPBACK + OTHERS)
def test_only_names_of_this_computer_get_the_sign_in_form(host):
    assert get(host=host).status_code == (200 if host in LOOPBACK else 403)


@pytest.mark.parametrize("path", [LOGIN, "/", "/admin/", "/wall/", "/metrics", "/health/details/", "/api/v1/me"])
def test_the_refusal_names_the_variable_and_has_no_form_or_cookie(path):
    response = get(path)
    assert (response.status_code, "CLUSTERMGR_ALLOW_HTTP=yes" in response.text) == (403, True)
    assert "<form" not in response.text
    assert not response.cookies


def test_only_a_wall_tries_again_by_itself():
    assert [get(path).headers.get("Refresh") for path in ("/wall/", "/wall/noc/", LOGIN)] == ["10", "10", None]


def test_programs_get_a_code():
    assert get("/api/v1/me").json()["code"] == "https-required"


def test_a_password_signs_nobody_in():
    User.objects.create_user("anna", password="a long password")
    response = Client().post(LOGIN, {"username": "anna", "password": "a long password"}, headers={"host": NAME})
    assert (response.status_code, User.objects.get().last_login) == (403, None)


def test_the_health_check_is_exempt():
    assert get("/health/").text == "ok\n"


@pytest.mark.parametrize("path", [LOGIN, "/api/v1/me"])
def test_an_unknown_name_keeps_its_own_refusal(path):
    response = get(path, host="unknown.example")
    assert (response.status_code, "CLUSTERMGR_ALLOWED_HOSTS" in response.text) == (400, True)


def test_the_variable_allows_it(settings):
    settings.ALLOW_HTTP = True
    assert get().status_code == 200


def test_only_a_configured_proxy_can_report_https(settings):
    assert get(x_forwarded_proto="https").status_code == 403
    use_proxy(settings)
    assert [get(x_forwarded_proto=scheme).status_code for scheme in ("https", "http")] == [200, 403]
    assert get().status_code == 403


async def first_answer(host, scheme=""):
    """A page of another version is accepted and closed without a session."""
    headers = {"host": host, "origin": "http://localhost", "x-forwarded-proto": scheme}
    encoded = [(name.encode(), value.encode()) for name, value in headers.items() if value]
    scope = {"type": "websocket", "path": "/live/", "query_string": b"version=another", "headers": encoded}
    socket = ApplicationCommunicator(application, scope)
    await socket.send_input({"type": "websocket.connect"})
    answer = await socket.receive_output(60)
    await socket.send_input({"type": "websocket.disconnect", "code": 1000})
    await socket.wait(60)
    return answer["type"].removeprefix("websocket.")


@pytest.mark.django_db(transaction=True)
async def test_websockets_follow_the_same_rule(settings):
    settings.CSRF_TRUSTED_ORIGINS = ["http://localhost"]  # the application has read its allowed origins at the start
    assert await first_answer("localhost") == "accept"
    assert await first_answer(NAME) == "close"
    for scheme in ("https", "wss"):
        assert await first_answer(NAME, scheme) == "close"
    use_proxy(settings)
    for scheme, expected in {"https": "accept", "wss": "accept", "http": "close", "ws": "close"}.items():
        assert await first_answer(NAME, scheme) == expected
    settings.ALLOW_HTTP = True
    assert await first_answer(NAME) == "accept"
