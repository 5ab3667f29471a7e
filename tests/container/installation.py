"""The containers of compose.yaml in one folder."""

import ssl
from contextlib import contextmanager

import pytest

from tests.container.programs import SECONDS, attempt, is_healthy, run
from tests.container.visits import sign_in
from tests.processes.waiting import wait_until

PORT = 9443
PROCESSES = ("console-1", "console-2", "console-3")


class Installation:
    def __init__(self, folder):
        self.folder = folder
        self.trusted = folder / "trusted.pem"

    def choose_images(self, base, tag):
        settings = {"BASE": base, "TAG": tag, "NAME": "127.0.0.1", "PORT": PORT, "SETTINGS": "settings.env"}
        (self.folder / ".env").write_text("".join(f"CONSOLE_{name}={value}\n" for name, value in settings.items()))

    def compose(self, *arguments):
        return run("podman-compose", *arguments, folder=self.folder)

    def container(self, service):
        return f"{self.folder.name}-{service}"

    def execute(self, service, *argv, stdin=""):
        return run("podman", "exec", "-i", self.container(service), *argv, stdin=stdin)

    def up(self):
        self.compose("up", "-d")
        self.wait()

    def wait(self):
        wait_until(
            lambda: all(is_healthy(self.container(name)) for name in PROCESSES), "all processes are healthy", SECONDS
        )
        self.trusted.write_text(served_certificate())

    def sign_in(self):
        return sign_in(f"https://127.0.0.1:{PORT}", self.execute("console-1", "cat", "administrator-password"))


def served_certificate():
    return ssl.get_server_certificate(("127.0.0.1", PORT), timeout=60)


@contextmanager
def started(folder, base, tag):
    """Start the containers, and remove them with their volumes afterwards."""
    (folder / "settings.env").write_text("CLUSTERMGR_IDLE_HOURS=3\n")
    installation = Installation(folder)
    installation.choose_images(base, tag)
    with pytest.MonkeyPatch.context() as patch:
        patch.setenv("SSL_CERT_FILE", str(installation.trusted))
        try:
            installation.up()
            yield installation
        finally:
            attempt("podman-compose", "down", "--volumes", folder=folder)
            attempt("podman", "network", "rm", f"{folder.name}_default")
