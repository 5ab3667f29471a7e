"""Runs `manage.py serve` of any checkout, with a data folder of its own, and measures its processor time.

Other versions of the console are measured in the same way, so this module uses only what all versions have: commands,
pages, and the tables of the database.
"""

import os
import re
import shutil
import sqlite3
import subprocess
import sys
import tempfile
import time
from collections.abc import Callable, Mapping
from contextlib import closing
from html import unescape
from http.cookiejar import CookieJar
from pathlib import Path
from typing import Protocol
from urllib.parse import urlencode
from urllib.request import HTTPCookieProcessor, ProxyHandler, Request, build_opener

START_SECONDS = 900
REQUEST_SECONDS = 600
STOP_SECONDS = 30
TICKS_PER_SECOND = os.sysconf("SC_CLK_TCK")
ADD_CLUSTERS = """
from django.core.management import call_command
for number in range(1, {count} + 1):
    size = ["sample=sized", "profile=2025", "nodes={nodes}", "machines={machines}"]
    call_command("addcluster", f"bench{{number:03}}", backend="simulator", option=size)
"""


class Server:
    """A console with simulated clusters named bench001, bench002 and so on. Use it in a `with` statement."""

    def __init__(
        self, checkout: Path, count: int, nodes: int, machines: int, data: Path | None = None, add_clusters: str = ""
    ) -> None:
        """Use a copy of the folder `data`, or the Python code `add_clusters`, instead of adding simulated clusters."""
        self._checkout, self._data, self.count = checkout, data, count
        self._add_clusters = add_clusters or ADD_CLUSTERS.format(count=count, nodes=nodes, machines=machines)
        self._process: subprocess.Popen[str] | None = None
        self.variables: dict[str, str] = {}  # further environment variables, to be set before the start

    def __enter__(self) -> Server:
        self._folder = Path(tempfile.mkdtemp(prefix="benchmark-"))
        self._log = self._folder / "server.log"
        try:
            self._prepare()
            self.started_at = time.monotonic()
            self._start()
            self.wait_until(lambda: self._observed() >= self.count)
        except BaseException as error:
            self.__exit__(type(error), error)
            raise
        return self

    def __exit__(self, kind: object = None, error: object = None, trace: object = None) -> None:
        if isinstance(error, Exception):
            print(self._log_end(), file=sys.stderr)
        if self._process is not None and self._process.poll() is None:
            self._process.terminate()
            try:
                self._process.wait(STOP_SECONDS)
            except subprocess.TimeoutExpired:
                self._process.kill()
                self._process.wait()
        shutil.rmtree(self._folder, ignore_errors=True)

    @property
    def pid(self) -> int:
        """The process id, for example for a profiler."""
        assert self._process is not None
        return self._process.pid

    @property
    def password(self) -> str:
        """The password of the user `admin`."""
        return self.read("administrator-password")

    def read(self, name: str) -> str:
        """Return the text of a file in the data folder."""
        return (self._folder / name).read_text(encoding="ascii").strip()

    def new_token(self) -> str:
        """Return a token with which the user `admin` reads through the API."""
        return self._manage("createtoken", f"benchmark-{time.time_ns()}", "--user", "admin", "--scope", "read").strip()

    def run_code(self, code: str) -> None:
        self._manage("shell", "--command", code)

    def restart(self) -> None:
        assert self._process is not None
        self._process.terminate()
        self._process.wait(START_SECONDS)
        self.started_at = time.monotonic()
        self._start()

    def processor_seconds(self) -> float:
        """Return the processor time that the server has used."""
        return processor_seconds(self.pid)

    def process_status(self, name: str) -> int:
        """Return a number that Linux has for the server, such as "Threads", or "VmRSS" in kB."""
        found = re.search(rf"^{name}:\s*(\d+)", Path(f"/proc/{self.pid}/status").read_text(encoding="utf-8"), re.M)
        assert found is not None
        return int(found[1])

    def processor_share(self, seconds: float) -> float:
        """Return the processor time of the next `seconds`, in percent of a core."""
        began, used = time.monotonic(), self.processor_seconds()
        time.sleep(seconds)
        return 100 * (self.processor_seconds() - used) / (time.monotonic() - began)

    def database(self) -> sqlite3.Connection:
        """Open the database for reading."""
        return sqlite3.connect(f"file:{self._folder / 'console.sqlite3'}?mode=ro", uri=True, isolation_level=None)

    def positions(self) -> dict[int, int]:
        """Return the sequence number of each cluster."""
        with closing(self.database()) as database:
            return dict(database.execute("SELECT cluster_id, seq FROM clusters_ledger"))

    def _observed(self) -> int:
        """Return how many clusters the console has observed completely: their roles are stored in one transaction."""
        with closing(self.database()) as database:
            return int(database.execute("SELECT count(DISTINCT cluster_id) FROM clusters_role").fetchone()[0])

    def wait_until(self, done: Callable[[], bool], pause_seconds: float = 0.1) -> None:
        """Raises TimeoutError."""
        until = time.monotonic() + START_SECONDS
        while not done():
            if time.monotonic() > until or self._process is None or self._process.poll() is not None:
                raise TimeoutError("The console does not respond.")
            time.sleep(pause_seconds)

    def _log_end(self) -> str:
        """Return the last lines of the log, which may name the cause of a failure."""
        return self._log.read_text(encoding="utf-8")[-3000:] if self._log.exists() else ""

    def _prepare(self) -> None:
        if self._data is not None:
            shutil.copytree(self._data, self._folder, dirs_exist_ok=True)
        self._manage("migrate")
        self._manage("collectstatic", "--no-input")
        if self._data is None:
            self.run_code(self._add_clusters)
        self._manage("firststart")

    def _start(self) -> None:
        with self._log.open("w") as log:
            self._process = subprocess.Popen(
                [*self._python, "serve", "--host", "127.0.0.1", "--port", "0"],
                cwd=self._checkout, env=self._environment, stdin=subprocess.DEVNULL, stdout=log, stderr=log, text=True,
            )  # fmt: skip
        self.wait_until(lambda: "Serving on " in self._log.read_text(encoding="utf-8"))
        found = re.search(r"Serving on (http://127\.0\.0\.1:\d+)", self._log.read_text(encoding="utf-8"))
        assert found is not None
        self.address = found[1]

    def _manage(self, *arguments: str) -> str:
        command = [*self._python, *arguments]
        return subprocess.check_output(
            command, cwd=self._checkout, env=self._environment, timeout=START_SECONDS, text=True
        )

    @property
    def _python(self) -> tuple[str, str]:
        return str(self._checkout / ".venv/bin/python"), "manage.py"

    @property
    def _environment(self) -> dict[str, str]:
        kept = {name: value for name, value in os.environ.items() if not name.startswith(("CLUSTERMGR_", "DJANGO_"))}
        private = {"CLUSTERMGR_VAR_DIR": str(self._folder), "CLUSTERMGR_SOCKETS_PER_PERSON": "5000"}
        return {**kept, **private, **self.variables, "DATABASE_URL": "", "REDIS_URL": "", "HOST": "127.0.0.1"}


class Reachable(Protocol):
    """A console process, and the password of its user `admin`."""

    @property
    def address(self) -> str: ...

    @property
    def password(self) -> str: ...


class Visitor:
    """An administrator who is signed in."""

    def __init__(self, server: Reachable) -> None:
        self._address = server.address
        self.cookies = CookieJar()
        self._opener = build_opener(ProxyHandler({}), HTTPCookieProcessor(self.cookies))
        self.get("/accounts/login/")
        self.post("/accounts/login/", username="admin", password=server.password, next="/sessions/")
        assert self.cookie("sessionid"), "signing in failed"

    def get(self, path: str, headers: Mapping[str, str] | None = None) -> str:
        """Return the page."""
        return self._send(path, None, headers or {})

    def post(self, path: str, **fields: str | list[str]) -> str:
        """Send a form, and return the next page."""
        return self._send(path, urlencode(fields, doseq=True).encode(), {"X-CSRFToken": self.cookie("csrftoken")})

    def confirm(self, path: str, **fields: str) -> str:
        """Send the dialog of an action, with the impact that it shows for these answers."""
        shown = self.post(path, **fields, **{"only-show": "assessment"})
        impact = re.findall(r'name="impact" value="([^"]*)"', shown)
        return self.post(path, **fields, impact=list(map(unescape, impact)))

    def _send(self, path: str, form: bytes | None, headers: Mapping[str, str]) -> str:
        request = Request(self._address + path, form, dict(headers))  # noqa: S310  # our own server
        with self._opener.open(request, timeout=REQUEST_SECONDS) as answer:
            return str(answer.read().decode())

    def cookie(self, name: str) -> str:
        """Return the value of a cookie, or ""."""
        return next((cookie.value or "" for cookie in self.cookies if cookie.name == name), "")


def processor_seconds(pid: int) -> float:
    """Return the processor time that a process has used."""
    fields = Path(f"/proc/{pid}/stat").read_text(encoding="ascii", errors="replace").rpartition(")")[2].split()
    return (int(fields[11]) + int(fields[12])) / TICKS_PER_SECOND
