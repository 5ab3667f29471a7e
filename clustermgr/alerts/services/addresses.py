"""Encrypts the addresses to which alerts are sent. A stored one is decrypted only to send."""

from collections.abc import Iterable

from django.db import transaction

from clustermgr.alerts.models import AlertAddress
from clustermgr.alerts.services.address_formats import Parsed
from clusters.credentials import keyring
from clusters.credentials.keyring import Encrypted, UnreadableSecret
from clusters.domain.messages import Message, say


def store(address: AlertAddress, parsed: Parsed) -> None:
    """Save an address with this URL. Raises UnreadableSecret if it cannot be encrypted."""
    # The encrypted text belongs to the row, whose number a new address gets when it is saved.
    with transaction.atomic():
        address.shown = parsed.shown
        address.save()
        _encrypt(address, parsed.url)


def decrypt(address: AlertAddress) -> str:
    """Return the URL or the e-mail address. Raises UnreadableSecret."""
    try:
        return keyring.decrypt(Encrypted(address.key_id, bytes(address.ciphertext)), *_context(address))
    except UnreadableSecret as error:
        raise UnreadableSecret(say("alert-address-unreadable")) from error


def encrypt_again() -> tuple[int, list[tuple[AlertAddress, Message]]]:
    """Encrypt all addresses with the newest key. Return their number, and the unreadable ones with reasons."""
    done = 0
    lost = []
    with transaction.atomic():
        for address in AlertAddress.objects.select_for_update():
            try:
                _encrypt(address, decrypt(address))
                done += 1
            except UnreadableSecret as unreadable:
                lost.append((address, unreadable.message))
    return done, lost


def keys_in_use() -> Iterable[str]:
    """Return the ids of the encryption keys that are in use."""
    return AlertAddress.objects.values_list("key_id", flat=True)


def _encrypt(address: AlertAddress, url: str) -> None:
    encrypted = keyring.encrypt(url, *_context(address))
    address.ciphertext = encrypted.ciphertext
    address.key_id = encrypted.key_id
    address.save(update_fields=["ciphertext", "key_id"])


def _context(address: AlertAddress) -> tuple[str, ...]:
    return "alert-address", str(address.pk)
