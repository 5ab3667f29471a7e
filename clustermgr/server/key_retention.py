"""Keeps the encryption keys that this database needs, and destroys removed ones when their time is over."""

import logging

from django.utils import timezone

from clustermgr.alerts.services import addresses
from clusters.credentials import keyring, of_clusters, stored_secrets
from clusters.ledger.database.threads import in_database_thread
from clusters.operations import retention
from clusters.workers.loop import repeat

STORES = (of_clusters, addresses, stored_secrets)
LOOK_SECONDS = 3600

log = logging.getLogger(__name__)


class RemovedKeysWorker:
    """Looks after the removed keys at the start, and then every hour."""

    async def run(self) -> None:
        """Work until cancelled."""
        failure = "the removed encryption keys could not be checked"
        await repeat(lambda: in_database_thread(review_removed_keys), seconds=LOOK_SECONDS, log=log, failure=failure)


def keys_in_use() -> set[str]:
    """Return the ids of the keys that the secrets in this database need."""
    return {key for store in STORES for key in store.keys_in_use()}


def review_removed_keys() -> None:
    """Put back the removed keys that are still needed, and destroy the expired ones. Raises UnreadableSecret."""
    if not keyring.removed_files():
        return
    if count := keyring.recover_keys(keys_in_use()):
        log.warning(
            "Encryption keys that were put back, because this database needs them: %s. `rotatekeys` ran on another "
            "database, or an older backup was restored. Copy the file of the keys to your other computers and backups.",
            count,
        )
    now = timezone.now()
    if retention.are_ages_right(now):
        keyring.destroy_removed_keys(before=now.date() - keyring.RECOVERABLE)
