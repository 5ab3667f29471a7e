"""Encrypts stored secrets with a new key, and removes old keys that are no longer needed.

These are the credentials of clusters, the addresses that receive alerts, and the secrets for signing in.

If the command is interrupted, run it again: old keys are removed last. If the keys come from the environment, add the
new key at the front there first. The command then encrypts everything with it.
"""

from argparse import ArgumentParser
from datetime import date
from typing import Any

from django.conf import settings
from django.core.management.base import BaseCommand, CommandError
from django.db import connection
from django.utils import timezone
from django.utils.translation import gettext as _

from clustermgr.server import database_in_use
from clustermgr.server.configuration import databases
from clustermgr.server.key_retention import STORES, keys_in_use
from clusters.audit.recording import record
from clusters.credentials import keyring
from clusters.domain.audit.events import AuditEvent
from clusters.presenters.words.sentences import sentence


class Command(BaseCommand):
    help = (
        "Encrypt the credentials of clusters with a new key. "
        f"The old keys stay recoverable for {keyring.RECOVERABLE.days} days."
    )

    def add_arguments(self, parser: ArgumentParser) -> None:
        old_keys = parser.add_mutually_exclusive_group()
        old_keys.add_argument("--keep-old", action="store_true", help="keep old keys, which older backups need")
        old_keys.add_argument(
            "--destroy-old", action="store_true", help="destroy all old keys at once, because one has leaked"
        )
        parser.add_argument("--noinput", action="store_true", help="do not ask for confirmation of --destroy-old")

    def handle(self, *args: Any, **options: Any) -> None:
        try:
            if options["destroy_old"]:
                _require_safe_destruction(asks=not options["noinput"])
            self._rotate(keep_old=options["keep_old"], destroy_old=options["destroy_old"])
        except keyring.UnreadableSecret as unreadable:
            raise CommandError(sentence(unreadable.message)) from unreadable

    def _rotate(self, *, keep_old: bool, destroy_old: bool) -> None:
        needed = keys_in_use()  # first, so that a database that fails leaves the keys as they are
        fixed = False
        try:
            keyring.add_key()
        except keyring.KeysInEnvironment:
            fixed = True
        keyring.recover_keys(needed)
        results = [store.encrypt_again() for store in STORES]
        done = sum(count for count, _lost in results)
        lost = [one for _count, some in results for one in some]
        record(
            AuditEvent.KEYS_ROTATED,
            None,
            count=done,
            unreadable=len(lost),
            keeps_old_keys=keep_old or fixed,
            destroys_old_keys=destroy_old,
        )
        self.stdout.write(_("Credentials encrypted with the new key: %(count)s") % {"count": done})
        for stored, reason in lost:
            self.stderr.write(f"{stored}: {sentence(reason)}")
        # Remove only unused keys, and last. Credentials that could not be read keep their key.
        if not (keep_old or fixed):
            self._remove_old_keys(destroy=destroy_old)
        self.stdout.write(f"The command worked on {_database()}.")
        if lost:
            raise CommandError(_("Some credentials could not be read. They were not changed."))

    def _remove_old_keys(self, *, destroy: bool) -> None:
        today = timezone.now().date()
        count = keyring.remove_unused_keys(keys_in_use(), today)
        self.stdout.write(_("Old keys removed: %(count)s") % {"count": count})
        if destroy:
            keyring.destroy_removed_keys(before=date.max)
            self.stdout.write("All removed keys are destroyed.")
        elif count:
            self.stdout.write(
                f"Removed keys stay recoverable until {today + keyring.RECOVERABLE}, in {keyring.removed_file(today)}. "
                "If a key has leaked, run `manage.py rotatekeys --destroy-old`."
            )


def _database() -> str:
    return databases.description(connection.settings_dict)


def _require_safe_destruction(*, asks: bool) -> None:
    """Raise CommandError unless the old keys can be destroyed, and nothing says that another database needs them."""
    if settings.CREDENTIAL_KEYS:
        raise CommandError(
            "Nothing was changed, because the keys are in CLUSTERMGR_CREDENTIAL_KEYS. Put a new key first there, run "
            "the command without --destroy-old, and then remove the old key from the variable."
        )
    connection.ensure_connection()  # in a mistyped address, a part of the password may be read as the name
    used = database_in_use.recorded(settings.VAR_DIR)
    if used and used != _database():
        raise CommandError(
            f"Nothing was changed, because the console last ran on {used}, which may need the old keys. Set "
            "DATABASE_URL as the console has it. If the console has moved, start it on its new database first."
        )
    if not asks:
        return
    try:
        answer = input(
            f"This destroys every key that {_database()} does not need afterwards. Credentials in any other database "
            "and in backups become unreadable. If the console uses this database, type yes to continue: "
        )
    except EOFError:
        raise CommandError("Nothing was changed. Without a terminal, add --noinput.") from None
    if answer.strip().lower() != "yes":
        raise CommandError("Nothing was changed.")
