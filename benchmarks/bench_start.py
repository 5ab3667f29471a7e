"""Starts the console with `make run`, and an empty Django project with Daphne, and waits for their first pages.

Both have run before, and a browser is still signed in. They take turns. Each figure is the median of all rounds, and
counts from the start of the command. Nothing is installed: `make install` has to be done before.
"""

import os
import signal
import socket
import subprocess
import sys
import tempfile
import time
from argparse import ArgumentParser
from collections.abc import Iterator, Mapping, Sequence
from contextlib import contextmanager
from dataclasses import dataclass, field
from http.cookiejar import CookieJar
from pathlib import Path
from statistics import median
from urllib.parse import urlencode
from urllib.request import HTTPCookieProcessor, ProxyHandler, build_opener

sys.path.insert(0, str(Path(__file__).resolve().parent.parent))

from benchmarks.support.report import ROOT, add_json, show
from benchmarks.support.server import REQUEST_SECONDS, START_SECONDS, STOP_SECONDS, processor_seconds

POLL_SECONDS = 0.01
TARGETS = {"sign-in page, s": 4, "then the start page, s": 4}
MAKE_RUN = ("make", "--silent", "--old-file=.venv/.runtime", "--old-file=static/novnc/LICENSE.txt", "run")


@dataclass(frozen=True, slots=True)
class Site:
    """A program that serves pages, and a browser that visits them."""

    command: Sequence[str]
    folder: Path
    environment: Mapping[str, str]
    port: int
    sign_in_page: str
    start_page: str
    start_page_text: str
    password_file: Path
    cookies: CookieJar = field(default_factory=CookieJar)

    @contextmanager
    def running(self) -> Iterator[subprocess.Popen[bytes]]:
        """Start the program, and wait until it has sent the sign-in page to a new visitor."""
        process = subprocess.Popen(
            self.command, cwd=self.folder, env=self.environment, stdin=subprocess.DEVNULL, stdout=subprocess.DEVNULL
        )
        try:
            self._wait_for_sign_in_page(process)
            yield process
        finally:
            process.terminate()  # make passes the signal on
            process.wait(STOP_SECONDS)

    def sign_in(self) -> None:
        self.request(self.sign_in_page, self.cookies)
        token = next(cookie.value for cookie in self.cookies if cookie.name == "csrftoken")
        password = self.password_file.read_text(encoding="ascii").strip()
        form = {"username": "admin", "password": password, "csrfmiddlewaretoken": token, "next": self.start_page}
        self.request(self.sign_in_page, self.cookies, urlencode(form).encode())

    def request(self, path: str, cookies: CookieJar, form: bytes | None = None) -> str:
        """Return the page. Raises URLError."""
        opener = build_opener(ProxyHandler({}), HTTPCookieProcessor(cookies))
        with opener.open(f"http://127.0.0.1:{self.port}{path}", form, REQUEST_SECONDS) as answer:
            return str(answer.read().decode())

    def _wait_for_sign_in_page(self, process: subprocess.Popen[bytes]) -> None:
        until = time.monotonic() + START_SECONDS
        while process.poll() is None and time.monotonic() < until:
            try:
                socket.create_connection(("127.0.0.1", self.port), REQUEST_SECONDS).close()
            except ConnectionRefusedError:
                time.sleep(POLL_SECONDS)
            else:
                assert 'type="password"' in self.request(self.sign_in_page, CookieJar())
                return
        raise TimeoutError(f"{self.command[0]} does not respond.")


def console(folder: Path) -> Site:
    """Return the console of this checkout, with its data in `folder`."""
    port = _free_port()
    environment = _environment(CLUSTERMGR_VAR_DIR=str(folder), DATABASE_URL="", REDIS_URL="")
    command = (*MAKE_RUN, "HOST=127.0.0.1", f"PORT={port}")
    password_file = folder / "administrator-password"
    return Site(command, ROOT, environment, port, "/accounts/login/", "/", "AMS-CLUSTER01", password_file)


def empty_project(folder: Path) -> Site:
    """Return what `django-admin startproject` makes, with its tables and a user. Its pages are those of the admin."""
    port, password_file = _free_port(), folder / "password"
    password_file.write_text(password := os.urandom(12).hex(), encoding="ascii")
    environment = _environment(DJANGO_SUPERUSER_PASSWORD=password)
    for step in (
        "-m django startproject empty .",
        "manage.py migrate",
        "manage.py createsuperuser --no-input --username admin --email admin@example.org",
    ):
        subprocess.run(
            [sys.executable, *step.split()],
            cwd=folder, env=environment, check=True, stdout=subprocess.DEVNULL, timeout=START_SECONDS,
        )  # fmt: skip
    command = (
        sys.executable,
        *f"-m daphne --verbosity 0 --bind 127.0.0.1 --port {port} empty.asgi:application".split(),
    )
    return Site(command, folder, environment, port, "/admin/login/", "/admin/", "Site administration", password_file)


def measure(site: Site) -> dict[str, float]:
    """Start and stop the site once."""
    began = time.monotonic()
    with site.running() as process:
        figures = {"sign-in page, s": time.monotonic() - began}
        assert site.start_page_text in site.request(site.start_page, site.cookies)
        figures["then the start page, s"] = time.monotonic() - began
        children = Path(f"/proc/{process.pid}/task/{process.pid}/children").read_text(encoding="ascii").split()
        figures["processor time, s"] = sum(map(processor_seconds, (process.pid, *map(int, children))))
    return figures


def _free_port() -> int:
    with socket.create_server(("127.0.0.1", 0)) as listening:
        return int(listening.getsockname()[1])


def _environment(**added: str) -> dict[str, str]:
    left_out = ("CLUSTERMGR_", "DJANGO_", "MAKE", "PYTHONDONTWRITEBYTECODE")
    return {name: value for name, value in os.environ.items() if not name.startswith(left_out)} | added


def main() -> None:
    """Read the options, and measure."""
    parser = ArgumentParser(description=__doc__)
    parser.add_argument("--rounds", type=int, default=5)
    add_json(parser)
    options = parser.parse_args()
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(1))  # so that the servers are stopped
    with tempfile.TemporaryDirectory(prefix="benchmark-") as ours, tempfile.TemporaryDirectory() as theirs:
        sites = {"console": console(Path(ours)), "empty Django": empty_project(Path(theirs))}
        for name, site in sites.items():
            began = time.monotonic()
            with site.running():
                if name == "console":
                    first = {"with an empty data folder, sign-in page, s": time.monotonic() - began}
                site.sign_in()
        rounds = [{name: measure(site) for name, site in sites.items()} for _ in range(options.rounds)]
    figures = {name: {row: median(one[name][row] for one in rounds) for row in rounds[0][name]} for name in sites}
    show("first start", {"console": first}, {}, options.json)
    show("later starts", figures, TARGETS, options.json)


if __name__ == "__main__":
    main()
