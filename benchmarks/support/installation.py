"""Runs an installation of several console processes, with a PostgreSQL and a Redis of its own on private sockets."""

import os
import re
import shutil
import subprocess
import sys
import tempfile
import time
from collections.abc import Callable, Sequence
from contextlib import ExitStack, suppress
from dataclasses import dataclass
from pathlib import Path
from signal import SIGINT, SIGTERM, Signals
from typing import Any
from urllib.parse import quote

import psycopg

from benchmarks.support.server import START_SECONDS, STOP_SECONDS, TICKS_PER_SECOND, processor_seconds


@dataclass(frozen=True, slots=True)
class Process:
    """One console process, and the password of the user `admin`."""

    pid: int
    port: int
    password: str

    @property
    def address(self) -> str:
        return f"http://127.0.0.1:{self.port}"


class Installation:
    """So many processes of `manage.py serve`, in a `with` statement. The Python code `add_clusters` runs first."""

    def __init__(self, checkout: Path, count: int, add_clusters: str) -> None:
        self.processes: list[Process] = []
        self._checkout, self._count, self._add_clusters = checkout, count, add_clusters
        self._started: list[subprocess.Popen[bytes]] = []

    def __enter__(self) -> Installation:
        with ExitStack() as self._stops:
            self._folder = Path(self._stops.enter_context(tempfile.TemporaryDirectory(prefix="benchmark-")))
            self._folder.chmod(0o711)
            self._postgresql, self._redis = self._start_postgresql(), self._start_redis()
            self._manage("migrate")
            self._manage("collectstatic", "--no-input")
            self._manage("shell", "--command", self._add_clusters)
            self._manage("firststart")
            self._serve()
            self._stops = self._stops.pop_all()
        return self

    def __exit__(self, kind: object = None, error: object = None, trace: object = None) -> None:
        if isinstance(error, Exception):
            print(self._logs(), file=sys.stderr)
        self._stops.close()

    def processor_seconds(self) -> dict[str, float]:
        """Return the processor time that the console processes, PostgreSQL and Redis have used."""
        return {
            "console": sum(processor_seconds(process.pid) for process in self.processes),
            "PostgreSQL": _with_children(self._postgresql),
            "Redis": processor_seconds(self._redis),
        }

    def number(self, query: str) -> int:
        """Return the one number that a query finds."""
        with psycopg.connect(self._database_url) as database:
            return int(database.execute(query).fetchall()[0][0])

    def wait_until(self, done: Callable[[], bool]) -> None:
        """Raises TimeoutError."""
        until = time.monotonic() + START_SECONDS
        while not done():
            if time.monotonic() > until or any(process.poll() is not None for process in self._started):
                raise TimeoutError(f"A server has ended or does not respond.\n{self._logs()}")
            time.sleep(0.5)

    def _start_postgresql(self) -> int:
        found = sorted(Path("/usr/lib/postgresql").glob("*/bin/initdb")) or [Path(shutil.which("initdb") or "")]
        if not found[-1].is_file():
            raise SystemExit("PostgreSQL is missing; .ci/packages installs it.")
        folder = self._folder / "postgresql"
        folder.mkdir(0o700)
        options: dict[str, Any] = {"cwd": folder}
        if os.geteuid() == 0:  # PostgreSQL refuses to run as root
            shutil.chown(folder, "postgres")
            options["user"] = "postgres"
        create = [str(found[-1]), "--pgdata=data", "--username=console", "--auth=trust", "--encoding=UTF8", "--no-sync"]
        subprocess.run(create, check=True, stdout=subprocess.DEVNULL, timeout=START_SECONDS, **options)
        command = [str(found[-1].with_name("postgres")), "-D", "data", "-h", "", "-k", str(folder)]
        pid = self._start("postgresql", command, SIGINT, **options)  # after SIGTERM, it waits for its clients
        status = folder / "data/postmaster.pid"
        self.wait_until(lambda: status.exists() and "ready" in status.read_text("utf-8"))
        return pid

    def _start_redis(self) -> int:
        if shutil.which("redis-server") is None:
            raise SystemExit("Redis is missing; .ci/packages installs it.")
        socket = self._folder / "redis.sock"
        command = ["redis-server", "--port", "0", "--unixsocket", str(socket), "--unixsocketperm", "700", "--save", ""]
        pid = self._start("redis", command, cwd=self._folder)
        self.wait_until(socket.exists)
        return pid

    def _serve(self) -> None:
        password = (self._folder / "console/administrator-password").read_text(encoding="ascii").strip()
        command = [*self._python, "serve", "--host", "127.0.0.1", "--port", "0"]
        names = [f"console{number}" for number in range(self._count)]
        pids = [self._start(name, command, cwd=self._checkout, env=self._environment) for name in names]
        self.wait_until(lambda: all(map(self._port, names)))
        self.processes = [Process(pid, self._port(name), password) for pid, name in zip(pids, names, strict=True)]

    def _port(self, name: str) -> int:
        found = re.search(r"Serving on http://127\.0\.0\.1:(\d+)", (self._folder / f"{name}.log").read_text("utf-8"))
        return int(found[1]) if found else 0

    def _start(self, name: str, command: Sequence[str], stop: Signals = SIGTERM, **options: Any) -> int:
        with (self._folder / f"{name}.log").open("wb") as log:
            process = subprocess.Popen(command, stdin=subprocess.DEVNULL, stdout=log, stderr=log, **options)
        self._started.append(process)
        self._stops.callback(_stop, process, stop)
        return process.pid

    def _manage(self, *arguments: str) -> None:
        subprocess.run(
            [*self._python, *arguments], cwd=self._checkout, env=self._environment, check=True,
            stdout=subprocess.DEVNULL, timeout=START_SECONDS,
        )  # fmt: skip

    def _logs(self) -> str:
        return "\n".join(f"{log.name}:\n{log.read_text('utf-8')[-2000:]}" for log in self._folder.glob("*.log"))

    @property
    def _python(self) -> tuple[str, str]:
        return str(self._checkout / ".venv/bin/python"), "manage.py"

    @property
    def _database_url(self) -> str:
        return f"postgres://console@{quote(str(self._folder / 'postgresql'), safe='')}/postgres"

    @property
    def _environment(self) -> dict[str, str]:
        kept = {name: value for name, value in os.environ.items() if not name.startswith(("CLUSTERMGR_", "DJANGO_"))}
        private = {"CLUSTERMGR_VAR_DIR": str(self._folder / "console"), "CLUSTERMGR_SOCKETS_PER_PERSON": "5000"}
        servers = {"DATABASE_URL": self._database_url, "REDIS_URL": f"unix://{self._folder / 'redis.sock'}"}
        return {**kept, **private, **servers, "HOST": "127.0.0.1"}


def _stop(process: subprocess.Popen[bytes], stop: Signals) -> None:
    process.send_signal(stop)
    try:
        process.wait(STOP_SECONDS)
    except subprocess.TimeoutExpired:
        process.kill()
        process.wait(STOP_SECONDS)


def _with_children(pid: int) -> float:
    """Return the processor time of a process and of its children, also of those that have ended."""
    ticks = 0
    for stat in Path("/proc").glob("[0-9]*/stat"):
        with suppress(OSError):  # the process has just ended
            fields = stat.read_text(encoding="ascii", errors="replace").rpartition(")")[2].split()
            if str(pid) in (stat.parent.name, fields[1]):
                ticks += sum(map(int, fields[11:15]))
    return ticks / TICKS_PER_SECOND
