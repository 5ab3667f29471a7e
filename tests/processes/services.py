"""A PostgreSQL and a Redis on private sockets, which can be stopped and started again."""

import os
import shutil
import signal
import subprocess
import tempfile
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager
from pathlib import Path
from typing import Any
from urllib.parse import quote

import psycopg

from tests.processes.waiting import wait_until

SECONDS = 300  # only a fault takes so long, or a very busy computer
POSTGRESQL = max(Path("/usr/lib/postgresql").glob("*/bin"), key=lambda path: float(path.parent.name), default=None)


def missing_programs() -> list[str]:
    """Return the programs that an installation needs, and that are not installed."""
    missing = [name for name in ("redis-server", "nginx", "openssl") if not shutil.which(name)]
    return missing if POSTGRESQL else [*missing, "postgresql"]


class Postgresql:
    """A server with its default limits, and the database `console`."""

    def __init__(self, folder: Path) -> None:
        self._folder = folder
        self._user = "postgres" if os.getuid() == 0 else None  # PostgreSQL refuses to run as root
        self.url = f"postgres://console@{quote(str(folder), safe='')}/console"

    def create(self) -> None:
        """Create the database, and start the server."""
        if self._user:
            shutil.chown(self._folder, self._user)
        self._run("initdb", "--pgdata=data", "--username=console", "--auth=trust", "--encoding=UTF8", "--no-sync")
        self.start()
        self._run("createdb", f"--host={self._folder}", "--username=console", "console")

    def start(self) -> None:
        options = f"--options=-c listen_addresses= -c unix_socket_directories={self._folder} -c fsync=off"
        self._run("pg_ctl", "--pgdata=data", f"--timeout={SECONDS}", "--log=postgresql.log", options, "start")

    def stop(self, mode: str = "fast") -> None:
        """Stop the server as its service does. The mode "immediate" is like a crash."""
        if (self._folder / "data" / "postmaster.pid").exists():
            self._run("pg_ctl", "--pgdata=data", f"--timeout={SECONDS}", f"--mode={mode}", "stop")

    def rows(self, query: str, *values: object) -> list[tuple[Any, ...]]:
        """Return the result of a query."""
        with psycopg.connect(self.url, autocommit=True) as connection:
            return connection.execute(query.encode(), values).fetchall()

    def _run(self, program: str, *arguments: str) -> None:
        command = [f"{POSTGRESQL}/{program}", *arguments]
        subprocess.run(command, cwd=self._folder, user=self._user, check=True, timeout=SECONDS, capture_output=True)


class Redis:
    """A server that stores nothing."""

    def __init__(self, folder: Path) -> None:
        self._socket = folder / "redis.sock"
        self._server: subprocess.Popen[bytes] | None = None
        self.url = f"unix://{self._socket}"

    def start(self) -> None:
        command = ["redis-server", "--port", "0", "--unixsocket", str(self._socket), "--save", ""]
        self._server = subprocess.Popen(command, cwd=self._socket.parent, stdout=subprocess.DEVNULL)
        wait_until(self._socket.exists, "Redis listens")

    def stop(self) -> None:
        if self._server:
            self._server.send_signal(signal.SIGTERM)
            self._server.wait(SECONDS)
            self._server = None


@contextmanager
def services() -> Iterator[tuple[Postgresql, Redis]]:
    """Run both servers. Their folder has a short path, because that of a socket is limited."""
    with ExitStack() as stack:
        folder = Path(stack.enter_context(tempfile.TemporaryDirectory(prefix="console-services.")))
        postgresql, redis = Postgresql(folder), Redis(folder)
        stack.callback(postgresql.stop, "immediate")
        stack.callback(redis.stop)
        postgresql.create()
        redis.start()
        yield postgresql, redis
