"""Prepares a new installation: creates an administrator and the demo clusters.

Does nothing if users already exist, so `make run` calls it every time. The password is random, and is stored in a file
that only the owner of the installation can read.
"""

import fcntl
import os
import secrets
from argparse import ArgumentParser
from collections.abc import Iterator
from contextlib import contextmanager
from io import StringIO
from pathlib import Path
from typing import Any

from django.conf import settings
from django.contrib.auth.models import User
from django.core.management import call_command
from django.core.management.base import BaseCommand
from django.db import transaction
from django.utils import timezone
from django.utils.crypto import salted_hmac

from clustermgr.server.configuration.console_url import server_url
from clustermgr.server.configuration.environment import number, text
from clustermgr.server.demo_schedule import add_schedule
from clustermgr.server.start import notes
from clustermgr.server.start.database import require_own_database
from clusters.contract.text_files import NotText, text_of
from clusters.models import Cluster

NAME = "admin"
_PASSWORD_BYTES = 12
_NOTE = "password-check"


class Command(BaseCommand):
    help = (
        "If there are no users yet, create an administrator and the demo clusters. Show how to sign in. "
        "CLUSTERMGR_NO_DEMO=yes leaves out the demo."
    )

    def add_arguments(self, parser: ArgumentParser) -> None:
        parser.add_argument("--host", default=text("HOST", "127.0.0.1"))
        parser.add_argument("--port", type=int, default=number("PORT", 8000, 0))
        parser.add_argument(
            "--full-demo", action="store_true", help="add the demo of `loaddemo --full`, and a schedule"
        )
        parser.add_argument("--rehearse", action="store_true", help="let the console run the demo's rehearsals once")

    def handle(self, *args: Any, **options: Any) -> None:
        """Create what is missing, then print the address and how to sign in."""
        password_file = Path(settings.VAR_DIR) / "administrator-password"
        if not User.objects.exists():
            require_own_database()
            with _only_first_start():
                if not User.objects.exists():
                    self._set_up(password_file, rehearse=options["rehearse"], full=options["full_demo"])
        self.stdout.write(f"\nOpen      {server_url(options['host'], options['port'])}")
        self.stdout.write(f"Sign in   {login(password_file)}\n")

    def _set_up(self, password_file: Path, *, rehearse: bool, full: bool) -> None:
        """Add the administrator last, so that an interrupted start is repeated, and nobody has used its demo.

        The demo cannot be one transaction, because its simulation writes from several threads.
        """
        # Store the password first: if this fails, no administrator with an unknown password exists.
        write_password(password_file, secrets.token_urlsafe(_PASSWORD_BYTES))
        password = _password_in(password_file)
        unfinished = Path(settings.VAR_DIR) / "unfinished-demo"
        if unfinished.exists():
            call_command("removedemo", noinput=True, stdout=StringIO())
        has_demo = not settings.NO_DEMO and not Cluster.objects.exists()
        if has_demo:
            self.stdout.write("Adding the demo clusters ...")
            self.stdout.flush()
            unfinished.touch()
            call_command("loaddemo", rehearse=rehearse, full=full)
        with transaction.atomic():
            user = User.objects.create_superuser(NAME, password=password)
            if has_demo and full:  # not in `loaddemo`, which must not plan work in the name of an existing user
                add_schedule(Cluster.objects.get(slug="amsterdam"), user, timezone.now())
        unfinished.unlink(missing_ok=True)
        notes.write(_NOTE, f"{_fingerprint(user, password)} same")


@contextmanager
def _only_first_start() -> Iterator[None]:
    """Wait for another first start, whose demo would otherwise be taken for that of an interrupted one."""
    with (Path(settings.VAR_DIR) / "first-start.lock").open("w") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        yield


def write_password(path: Path, password: str) -> None:
    """Write the password to a file that only its owner can read."""
    # Always a new file, because an existing one may belong to another user or be open in another program.
    path.unlink(missing_ok=True)
    with os.fdopen(os.open(path, os.O_WRONLY | os.O_CREAT | os.O_EXCL, 0o600), "w", encoding="ascii") as file:
        file.write(password + "\n")


def login(password_file: Path) -> str:
    """Return how to sign in: with the generated password as long as it is in use."""
    user = User.objects.filter(username=NAME).first()
    password = _password_in(password_file) if user and password_file.exists() else ""
    if user and password and _has_password(user, password):
        return f"{NAME}, password {password} (kept in {password_file})"
    return "with your user name and password"


def _password_in(path: Path) -> str:
    try:
        return text_of(path.read_bytes()).strip()
    except NotText:
        return ""


def _fingerprint(user: User, password: str) -> str:
    return salted_hmac(_NOTE, f"{user.password} {password}", algorithm="sha256").hexdigest()


def _has_password(user: User, password: str) -> bool:
    """Whether this is the user's password. The check takes long on purpose, so its result is kept."""
    compared = _fingerprint(user, password)
    noted, _, result = notes.read(_NOTE).partition(" ")
    if noted != compared or result not in ("same", "different"):
        result = "same" if user.check_password(password) else "different"
        notes.write(_NOTE, f"{compared} {result}")
    return result == "same"
