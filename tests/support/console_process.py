"""The console in a separate process, for tests that use, measure or kill it."""

import http.cookiejar
import json
import os
import re
import signal
import ssl
import subprocess
import sys
import urllib.parse
import urllib.request
from collections.abc import Iterator
from contextlib import AbstractContextManager, contextmanager
from pathlib import Path
from typing import Self

from websockets.sync.client import ClientConnection, connect
from websockets.typing import Origin

from tests.support.collected_files import add_static_files
from tests.support.dialog_posts import ASSESS, impact_in
from tests.support.migrated_database import with_database
from tests.support.source_code import ROOT

COMMAND_SECONDS = 600
STOP_SECONDS = 120
REQUEST_SECONDS = 120


class Console:
    """An installation in its own folder, and its server. A context manager that always stops the server."""

    def __init__(self, folder: Path, **environment: str) -> None:
        self.folder = folder
        self.tree = ROOT  # the checkout that it runs
        self.address = ""
        self.server: subprocess.Popen[str] | None = None
        self._environment = {
            **os.environ,
            "CLUSTERMGR_VAR_DIR": str(folder),
            "DJANGO_SETTINGS_MODULE": "clustermgr.settings",
            **environment,
        }

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *_: object) -> None:
        self.kill()

    def manage(self, *arguments: str) -> str:
        """Run a management command and return its output. Raises CalledProcessError."""
        return subprocess.run(
            [sys.executable, "manage.py", *arguments],
            cwd=self.tree,
            env=self._environment,
            check=True,
            timeout=COMMAND_SECONDS,
            text=True,
            stdout=subprocess.PIPE,
        ).stdout

    def prepare(self) -> Self:
        """Do what `make run` does before it starts the server."""
        if self._environment.get("DATABASE_URL"):
            self.manage("migrate", "--verbosity", "0")
        else:
            with_database(self.folder)
        if self.tree == ROOT:
            add_static_files(self.folder)
        else:
            self.manage("collectstatic", "--no-input", "--verbosity", "0")
        self.manage("firststart", "--skip-checks")  # as in `run`
        return self

    @property
    def password(self) -> str:
        """The password of the user `admin`."""
        return (self.folder / "administrator-password").read_text(encoding="ascii").strip()

    @property
    def errors(self) -> str:
        """The log of the server."""
        return (self.folder / "errors").read_text(encoding="utf-8")

    def serve(self, port: int = 0, *arguments: str) -> Self:
        """Start the server and wait until it listens."""
        with (self.folder / "errors").open("a", encoding="utf-8") as errors:
            self.server = subprocess.Popen(
                [sys.executable, "manage.py", "serve", "--host", "127.0.0.1", "--port", str(port), *arguments],
                cwd=self.tree,
                env=self._environment,
                text=True,
                stdout=subprocess.PIPE,
                stderr=errors,
            )
        assert self.server.stdout is not None
        first_line = self.server.stdout.readline()
        listening = re.search(r"http://\S+?(?=/?\s)", first_line)
        assert listening, f"the first line of the server was {first_line!r}; {self.errors}"
        self.address = listening[0]
        return self

    @property
    def port(self) -> int:
        """The port of the server."""
        return int(self.address.rpartition(":")[2])

    def stop(self) -> None:
        """Stop the server with SIGTERM, and wait until it has ended."""
        assert self.server is not None
        self.server.send_signal(signal.SIGTERM)
        self.server.wait(STOP_SECONDS)

    def kill(self) -> None:
        """Kill the server without warning, like a power failure."""
        if self.server is None:
            return
        self.server.kill()
        self.server.wait(STOP_SECONDS)
        if self.server.stdout:
            self.server.stdout.close()
        self.server = None


class Visitor:
    """A signed-in user without a browser: pages, actions and the websocket of a page."""

    def __init__(self, console: Console, name: str, password: str) -> None:
        self.address = console.address
        self._cookies = http.cookiejar.CookieJar()
        self._opener = urllib.request.build_opener(urllib.request.HTTPCookieProcessor(self._cookies))
        self._opener.addheaders.append(("Referer", f"{self.address}/"))  # with HTTPS, Django refuses forms without it
        self.get("/accounts/login/")
        self.post("/accounts/login/", username=name, password=password)
        assert "sessionid" in self.cookies, "the login was refused"

    @property
    def cookies(self) -> dict[str, str]:
        return {cookie.name: cookie.value or "" for cookie in self._cookies}

    def get(self, path: str) -> str:
        """Return the page."""
        with self._opener.open(self.address + path, timeout=REQUEST_SECONDS) as answer:
            return str(answer.read().decode())

    def post(self, path: str, **fields: str) -> int:
        """Send a form. Return the status of the response. Raises HTTPError if the form is refused."""
        return self.send(path, **fields)[0]

    def confirm(self, path: str, **fields: str) -> int:
        """Send the dialog of an action like `post`, with the impact that it shows for these answers."""
        _status, shown = self.send(path, **fields, **ASSESS)
        return self.post(path, **fields, **impact_in(shown))

    def send(self, path: str, **fields: str) -> tuple[int, str]:
        """Send a form. Return the status and text of the response. Raises HTTPError if the form is refused."""
        body = urllib.parse.urlencode({**fields, "csrfmiddlewaretoken": self.cookies["csrftoken"]}, doseq=True).encode()
        with self._opener.open(self.address + path, body, REQUEST_SECONDS) as answer:
            return int(answer.status), str(answer.read().decode())

    def follow(self, path: str) -> AbstractContextManager[ClientConnection]:
        """Load a page, and open its websocket like its script."""
        return self.resume(path, self.get(path))

    @contextmanager
    def resume(self, path: str, page: str) -> Iterator[ClientConnection]:
        """Open the websocket of a page that was loaded before."""
        query = urllib.parse.urlencode({"page": path, "lang": "en"})
        with self.connect(f"/live/?{query}") as socket:
            socket.send(first_message(page))
            yield socket

    def connect(self, path: str) -> ClientConnection:
        """Open a websocket as a page of the console does."""
        cookies = "; ".join(f"{name}={value}" for name, value in self.cookies.items())
        return connect(
            f"{self.address.replace('http', 'ws', 1)}{path}",
            origin=Origin(self.address),
            additional_headers={"Cookie": cookies},
            open_timeout=REQUEST_SECONDS,
            ssl=websocket_tls() if self.address.startswith("https") else None,
        )


def first_message(page: str) -> str:
    """Return what the script of this page sends first on its websocket."""
    marks = dict(re.findall(r'data-(position|token)="([^"]*)"', page[page.index('id="at"') :].partition(">")[0]))
    return json.dumps({"at": marks["position"], "list": marks.get("token", ""), "open": ""})


def websocket_tls(trusted: Path | None = None) -> ssl.SSLContext:
    """The client reads and writes in two threads, which breaks if a session ticket of TLS 1.3 arrives meanwhile."""
    context = ssl.create_default_context(cafile=trusted)
    context.maximum_version = ssl.TLSVersion.TLSv1_2
    return context
