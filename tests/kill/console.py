"""The console as a process with the database of the test, which can be killed at any moment."""

import os
import signal
import subprocess
import sys
import time
from collections.abc import Callable
from pathlib import Path
from urllib.parse import urlsplit

from django.db import connection
from django.db.migrations.loader import MigrationLoader
from django.db.migrations.recorder import MigrationRecorder
from django.db.models import Sum
from django.test import override_settings

from clusters.models import Ledger

MANAGE = Path(__file__).resolve().parents[2] / "manage.py"
# Only a fault takes so long, or a very busy computer.
START_SECONDS = 300
END_SECONDS = 300


class Console:
    """Runs `manage.py serve` with the given settings. Its output is in console.log."""

    def __init__(self, settings: str, folder: Path, **environment: str) -> None:
        _record_migrations()
        self._environment = {
            **os.environ,
            "DJANGO_SETTINGS_MODULE": settings,
            "DATABASE_URL": database_url(),
            "CLUSTERMGR_VAR_DIR": str(folder),
            **environment,
        }
        self._log = folder / "console.log"
        self._process: subprocess.Popen[bytes] | None = None

    def start(self) -> None:
        """Start the server, and wait until it controls all clusters."""
        terms, clusters = _terms(), Ledger.objects.count()
        serve = [sys.executable, str(MANAGE), "serve", "--port", "0"]
        with self._log.open("ab") as log:
            self._process = subprocess.Popen(serve, env=self._environment, stdout=log, stderr=log)
        wait_until(lambda: _terms() >= terms + clusters, START_SECONDS, self._log_end)

    def kill(self) -> None:
        """Kill the server without warning."""
        assert self._end(signal.SIGKILL) == -signal.SIGKILL

    def stop(self) -> None:
        """Stop the server with SIGTERM. Fails if it reports an error."""
        assert self._end(signal.SIGTERM) == 0, self._log_end()

    def clean_up(self) -> None:
        """Kill the server if it is still running after the test."""
        if self._process is not None and self._process.poll() is None:
            self._end(signal.SIGKILL)

    def _log_end(self) -> str:
        return self._log.read_text(encoding="utf-8")[-2000:]

    def _end(self, how: signal.Signals) -> int:
        assert self._process is not None
        self._process.send_signal(how)
        return self._process.wait(END_SECONDS)


def database_url() -> str:
    """Return the address of the test database for another process."""
    name = str(connection.settings_dict["NAME"])
    if connection.vendor == "sqlite":
        return f"sqlite:///{name}"
    return urlsplit(os.environ["DATABASE_URL"])._replace(path=f"/{name}").geturl()


def wait_until(done: Callable[[], bool], seconds: float, log: Callable[[], str] = str) -> None:
    """Wait until the condition is met. Fails with the log of the console if it takes longer."""
    until = time.monotonic() + seconds
    while not done():
        assert time.monotonic() < until, f"the condition was not met in time. {log()}"
        time.sleep(0.05)


def _record_migrations() -> None:
    """Tests create the newest tables without migrations. `serve` starts only if the database names them."""
    recorder = MigrationRecorder(connection)
    with override_settings(MIGRATION_MODULES={}):
        missing = MigrationLoader(None).disk_migrations.keys() - recorder.applied_migrations().keys()
    for app, name in missing:
        recorder.record_applied(app, name)


def _terms() -> int:
    total: int = Ledger.objects.aggregate(Sum("term"))["term__sum"] or 0
    return total
