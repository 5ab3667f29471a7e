"""compose.yaml starts three processes, PostgreSQL, Redis and the proxy, as docs/run/container.md describes."""

import gzip
from urllib.request import Request, urlopen

import pytest

from tests.container.conftest import BASE, TAG
from tests.container.installation import PORT, PROCESSES, served_certificate, started
from tests.container.programs import SECONDS, attempt, inspect, log, run
from tests.container.visits import NODES, pause_a_node, shows_paused, wait_for_page
from tests.processes.waiting import wait_until

pytestmark = [pytest.mark.container, pytest.mark.timeout(3600)]


@pytest.fixture(scope="module")
def installation(checkout, private_network):
    with started(checkout, BASE, TAG) as installation:
        yield installation


def test_the_first_start_happens_once_and_all_processes_have_the_same_settings(installation):
    assert installation.execute("database", "psql", "-U", "console", "-Atc", "SELECT count(*) FROM auth_user") == "1"
    script = "from django.conf import settings as s; print(s.SESSION_COOKIE_AGE, s.SECRET_KEY, s.AUDIT_KEYS)"
    (answer,) = {installation.execute(name, "clustermgr", "shell", "-v0", "-c", script) for name in PROCESSES}
    assert answer.startswith("10800 ")
    assert {inspect(installation.container(name), ".RestartCount") for name in PROCESSES} == {"0"}


def test_only_the_proxy_is_published_and_the_servers_need_passwords(installation):
    for service in (*PROCESSES, "database", "redis"):
        assert not run("podman", "port", installation.container(service))
    assert run("podman", "port", installation.container("proxy")) == f"8443/tcp -> 127.0.0.1:{PORT}"
    assert "NOAUTH" in installation.execute("redis", "redis-cli", "ping")
    psql = ("psql", "-w", "-h", "127.0.0.1", "-U", "console", "-c", "")
    assert "no password supplied" in attempt("podman", "exec", installation.container("database"), *psql).stderr
    assert "Redis responds" in installation.sign_in().get("/health/details/")


def test_a_change_reaches_open_pages_and_survives_down_and_up(installation):
    admin, certificate = installation.sign_in(), served_certificate()
    node = pause_a_node(admin)
    installation.compose("down")
    installation.up()
    assert served_certificate() == certificate
    wait_for_page(admin)
    assert shows_paused(admin.get(NODES), node)


def test_the_proxy_compresses_pages(installation):
    request = Request(f"https://127.0.0.1:{PORT}/accounts/login/", headers={"Accept-Encoding": "gzip"})
    with urlopen(request, timeout=SECONDS) as answer:  # noqa: S310
        assert b"<form" in gzip.decompress(answer.read())


def test_the_proxy_finds_a_process_that_was_started_again(installation):
    admin = installation.sign_in()
    first, *others = map(installation.container, PROCESSES)
    run("podman", "stop", "--time=30", first, *others)
    assert {inspect(name, ".State.ExitCode") for name in (first, *others)} == {"0"}, log(first)
    run("podman", "start", first)
    wait_for_page(admin)
    run("podman", "start", *others)
    installation.wait()


def test_a_backup_is_restored(installation):
    installation.execute("console-1", "clustermgr", "backup", "console.backup")
    node = pause_a_node(installation.sign_in())
    installation.compose("stop", *PROCESSES)
    assert "is restored" in installation.compose(
        "run", "--rm", "--no-deps", "-T", "console-1", "restore", "console.backup"
    )
    installation.compose("start", *PROCESSES)
    installation.wait()
    assert not shows_paused(installation.sign_in().get(NODES), node)


def test_an_own_certificate_replaces_the_generated_one_unless_its_key_is_wrong(installation, tmp_path):
    new = "openssl req -x509 -noenc -newkey rsa:2048 -subj /CN=own -addext subjectAltName=IP:127.0.0.1".split()
    own, _other = (run(*new, "-keyout", tmp_path / name) + "\n" for name in ("own.key", "other.key"))
    command = "podman", "exec", "-i", installation.container("proxy"), "use-certificate"
    assert "The key is not that" in attempt(*command, stdin=own + (tmp_path / "other.key").read_text()).stderr
    run(*command, stdin=own + (tmp_path / "own.key").read_text())
    wait_until(lambda: served_certificate() == own, "the proxy uses the certificate")
    installation.wait()
