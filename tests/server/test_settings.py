"""The settings are secure by default."""

import os
import subprocess
import sys
from io import StringIO
from pathlib import Path
from types import SimpleNamespace

import pytest
from django.conf import settings
from django.contrib.auth.models import User
from django.test import Client

from clustermgr.server.management.commands import serve
from tests.support.source_code import ROOT

POLICY = {
    "default-src 'none'",
    "script-src 'self'",
    "style-src 'self'",
    "font-src 'self'",
    "img-src 'self'",
    "connect-src 'self'",
    "form-action 'self'",
    "frame-ancestors 'none'",
    "base-uri 'none'",
}


@pytest.mark.django_db
def test_each_kind_of_response_can_load_only_files_of_the_console() -> None:
    client = Client()
    answers = [client.get(path) for path in ("/accounts/login/", "/admin/", "/api/v1/me", "/health")]
    answers.append(client.get("/", headers={"Host": "not a name"}))
    client.force_login(User.objects.create_superuser("alice"))
    answers += [client.get(path) for path in ("/admin/", "/no-such-page/")]
    assert [answer.status_code for answer in answers] == [200, 302, 401, 200, 400, 200, 404]
    for answer in answers:
        assert set(answer["Content-Security-Policy"].split("; ")) == POLICY


@pytest.mark.django_db
@pytest.mark.parametrize("path", ["/", "/admin/"])
def test_every_page_needs_a_signed_in_user(path: str) -> None:
    assert "/login/?next=" in Client().get(path)["Location"]


@pytest.mark.django_db
def test_scripts_cannot_read_the_cookies() -> None:
    User.objects.create_user("alice", password="a-long-one")
    client = Client()
    client.get("/accounts/login/")
    client.post("/accounts/login/", {"username": "alice", "password": "a-long-one"})
    for name in ("sessionid", "csrftoken"):
        assert client.cookies[name]["httponly"]
        assert client.cookies[name]["samesite"] == "Lax"


@pytest.mark.django_db
def test_a_form_without_a_csrf_token_is_refused() -> None:
    assert Client(enforce_csrf_checks=True).post("/accounts/login/", {"username": "alice"}).status_code == 403


def test_an_unknown_host_name_is_refused() -> None:
    assert Client().get("/accounts/login/", headers={"host": "evil.example"}).status_code == 400


def test_debug_pages_are_disabled() -> None:
    assert settings.DEBUG is False


@pytest.mark.django_db
@pytest.mark.parametrize(
    ("header", "value"),
    [
        ("X-Content-Type-Options", "nosniff"),
        ("X-Frame-Options", "DENY"),
        ("Referrer-Policy", "same-origin"),
        ("Cross-Origin-Opener-Policy", "same-origin"),
    ],
)
def test_every_response_has_the_security_headers(header: str, value: str) -> None:
    for path in ("/accounts/login/", "/", "/nothing/here"):
        assert Client().get(path)[header] == value


@pytest.mark.django_db
def test_pages_are_not_cached_for_other_users() -> None:
    client = Client()
    client.force_login(User.objects.create_user("alice"))
    assert set(client.get("/")["Cache-Control"].split(", ")) == {"no-cache", "private"}


def manage(folder: Path, *command: str, **environment: str) -> str:
    """Return the output of a management command in a new installation."""
    installation = {**os.environ, "CLUSTERMGR_VAR_DIR": str(folder), "DJANGO_SETTINGS_MODULE": "clustermgr.settings"}
    finished = subprocess.run(
        [sys.executable, "manage.py", *command],
        cwd=ROOT, env={**installation, **environment}, capture_output=True, text=True, timeout=60, check=False,
    )  # fmt: skip
    return finished.stdout + finished.stderr


def setting(folder: Path, name: str, **environment: str) -> str:
    code = f"from django.conf import settings; print(settings.{name})"
    return manage(folder, "shell", "--no-imports", "-c", code, **environment).strip()


@pytest.mark.thorough
@pytest.mark.parametrize(("host", "there"), [("192.0.2.5", True), ("console.example", True), ("::", False)])
def test_the_listening_address_is_an_allowed_host(tmp_path: Path, host: str, there: bool) -> None:
    assert (f"'{host}'" in setting(tmp_path, "ALLOWED_HOSTS", HOST=host)) is there


@pytest.mark.slow
def test_with_https_cookies_are_sent_encrypted_only(tmp_path: Path) -> None:
    both = "SESSION_COOKIE_SECURE, settings.CSRF_COOKIE_SECURE"
    assert setting(tmp_path, both, CLUSTERMGR_HTTPS="1") == "True True"


@pytest.mark.thorough_variants
@pytest.mark.slow
@pytest.mark.parametrize("hours", ["0", "-1", "twelve"])
def test_an_invalid_number_is_reported_with_its_variable(tmp_path: Path, hours: str) -> None:
    assert "CLUSTERMGR_IDLE_HOURS" in setting(tmp_path, "DEBUG", CLUSTERMGR_IDLE_HOURS=hours).splitlines()[-1]


@pytest.mark.thorough
@pytest.mark.parametrize(("days", "expected"), [("", "None"), (' "400" ', "400"), ("30", "30")])
def test_the_retention_of_the_history_is_a_setting(tmp_path, days, expected):
    assert setting(tmp_path, "HISTORY_DAYS", CLUSTERMGR_HISTORY_DAYS=days) == expected


@pytest.mark.thorough_variants
@pytest.mark.slow
@pytest.mark.parametrize("days", ["0", "29", "1y", "999999"])
def test_a_retention_out_of_range_stops_the_start(tmp_path, days):
    refusal = setting(tmp_path, "HISTORY_DAYS", CLUSTERMGR_HISTORY_DAYS=days).splitlines()[-1]
    assert f"CLUSTERMGR_HISTORY_DAYS: '{days}' is not a whole number from 30 to 36500" in refusal


@pytest.mark.thorough
def test_consoles_with_the_same_redis_server_are_separated(tmp_path: Path) -> None:
    prefixes = {
        setting(
            tmp_path, "CHANNEL_LAYERS['default']['CONFIG']['prefix']", REDIS_URL="redis:///0", CLUSTERMGR_SECRET_KEY=key
        )
        for key in ("of one", "of another")
    }
    assert len(prefixes) == 2


@pytest.mark.thorough
def test_a_folder_name_can_contain_special_characters_of_addresses(tmp_path: Path) -> None:
    assert (
        setting(tmp_path / "#1?", "DATABASES['default']['NAME']", DATABASE_URL="") == f"{tmp_path}/#1?/console.sqlite3"
    )


@pytest.mark.slow
def test_only_the_owner_can_read_the_files_of_the_console(tmp_path: Path) -> None:
    """Even if others can read the folder."""
    tmp_path.chmod(0o755)
    manage(tmp_path, "migrate", "--verbosity", "0", "sessions", DATABASE_URL="")
    written = {path.name: path.stat().st_mode & 0o077 for path in tmp_path.iterdir()}
    assert {"secret-key", "console.sqlite3"} <= set(written)
    assert not any(written.values())


def test_links_in_alerts_have_the_port_of_the_server(settings):
    settings.ALLOWED_HOSTS = ["127.0.0.1", "localhost", "[::1]"]
    server = SimpleNamespace(listening_addresses=[("127.0.0.1", 8123)])
    serve.Command(stdout=StringIO())._announce(server)
    assert settings.CONSOLE_URL == "http://127.0.0.1:8123"
