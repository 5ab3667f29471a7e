"""Encrypts stored secrets with a new key, and removes old keys that are no longer needed.

These are the credentials of clusters, the addresses that receive alerts, and the secrets for signing in.

If the command is interrupted, run it again: old keys are removed last. If the keys come from the environment, add the
new key at the front there first. The command then encrypts everything with it.
"""

from argparse import ArgumentParser
from typing import Any

from django.core.management.base import BaseCommand, CommandError
from django.utils.translation import gettext as _

from clustermgr.alerts.services import addresses
from clusters.audit.recording import record
from clusters.credentials import keyring, stored_secrets
from clusters.credentials import of_clusters as credentials
from clusters.domain.audit.events import AuditEvent
from clusters.presenters.words.sentences import sentence

STORES = (credentials, addresses, stored_secrets)


class Command(BaseCommand):
    help = "Encrypt the credentials of clusters with a new key."

    def add_arguments(self, parser: ArgumentParser) -> None:
        parser.add_argument("--keep-old", action="store_true", help="keep old keys, which older backups need")

    def handle(self, *args: Any, **options: Any) -> None:
        try:
            self._rotate(options["keep_old"])
        except keyring.UnreadableSecret as unreadable:
            raise CommandError(sentence(unreadable.message)) from unreadable

    def _rotate(self, keep_old: bool) -> None:
        fixed = False
        try:
            keyring.add_key()
        except keyring.KeysInEnvironment:
            fixed = True
        results = [store.encrypt_again() for store in STORES]
        done = sum(count for count, _lost in results)
        lost = [one for _count, some in results for one in some]
        record(AuditEvent.KEYS_ROTATED, None, count=done, unreadable=len(lost), keeps_old_keys=keep_old or fixed)
        self.stdout.write(_("Credentials encrypted with the new key: %(count)s") % {"count": done})
        for stored, reason in lost:
            self.stderr.write(f"{stored}: {sentence(reason)}")
        # Remove only unused keys, and last. Credentials that could not be read keep their key.
        if not (keep_old or fixed):
            dropped = keyring.delete_unused_keys({key for store in STORES for key in store.keys_in_use()})
            self.stdout.write(_("Old keys removed: %(count)s") % {"count": dropped})
        if lost:
            raise CommandError(_("Some credentials could not be read. They were not changed."))
