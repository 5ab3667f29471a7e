"""Encrypts secrets with keys outside the database: in a file that only its owner can read, or in the environment.

The first key encrypts, and every key decrypts, so that a new one can be added at any time. An encrypted text belongs to
its context: it cannot be decrypted in another row. No secret appears in messages, logs or representations.

A removed key still decrypts for a while, from a file beside that of the keys. Whoever removed it may have asked the
wrong database which keys are needed.
"""

import base64
import binascii
import fcntl
import glob
import hashlib
import json
import os
import secrets
from collections.abc import Callable, Container, Iterator
from contextlib import contextmanager, suppress
from dataclasses import dataclass, field
from datetime import date, timedelta
from pathlib import Path

from cryptography.exceptions import InvalidTag
from cryptography.hazmat.primitives.ciphers.aead import AESGCM
from django.conf import settings
from django.views.decorators.debug import sensitive_variables

from clusters.contract.text_files import NotText, guess_text
from clusters.domain.messages import Message, say

KEY_BYTES = 32  # for AES-256-GCM
NONCE_BYTES = 12  # the standard size for GCM; random, because far too few texts are encrypted for two equal ones
ID_LENGTH = 12
RECOVERABLE = timedelta(days=30)  # so long after its removal, a key is destroyed
_REMOVED = ".removed-"  # between the name of the file of the keys and the day


class UnreadableSecret(Exception):
    """A secret cannot be decrypted or encrypted. The message says why and what to do."""

    def __init__(self, message: Message) -> None:
        super().__init__(message.code)
        self.message = message


class KeysInEnvironment(Exception):
    """The keys are set in the environment, so the console cannot change them."""


@dataclass(frozen=True, slots=True)
class Key:
    """One encryption key."""

    raw: bytes = field(repr=False)  # error pages and logs show representations

    @property
    def id(self) -> str:
        """Identify the key without revealing it."""
        # The prefix makes this digest different from every other digest of the key.
        return hashlib.sha256(b"console key id" + self.raw).hexdigest()[:ID_LENGTH]

    @property
    def text(self) -> str:
        """Return the key as written in the file or the environment."""
        return base64.urlsafe_b64encode(self.raw).decode()


@dataclass(frozen=True, slots=True)
class Encrypted:
    """An encrypted text and the id of its key."""

    key_id: str
    ciphertext: bytes


@sensitive_variables()
def encrypt(text: str, *context: str) -> Encrypted:
    """Encrypt a text for this context. Creates the first key if there is none. Raises UnreadableSecret."""
    key = (read_keys() or [_create_first_key()])[0]
    nonce = secrets.token_bytes(NONCE_BYTES)
    return Encrypted(key.id, nonce + AESGCM(key.raw).encrypt(nonce, text.encode(), _context_bytes(context)))


def decrypt(encrypted: Encrypted, *context: str) -> str:
    """Decrypt a text. Raises UnreadableSecret if its key is missing, or the text is damaged or from another context."""
    keys = {key.id: key for key in read_keys()}
    if encrypted.key_id not in keys:
        keys = _removed_keys()
    if encrypted.key_id not in keys:
        raise UnreadableSecret(say("credential-key-lost", key=encrypted.key_id))
    nonce = encrypted.ciphertext[:NONCE_BYTES]
    body = encrypted.ciphertext[NONCE_BYTES:]
    try:
        return AESGCM(keys[encrypted.key_id].raw).decrypt(nonce, body, _context_bytes(context)).decode()
    except (InvalidTag, ValueError) as error:
        raise UnreadableSecret(say("credential-damaged")) from error


def read_keys() -> list[Key]:
    """Return the keys, newest first. Never cached, because another process may add a key. Raises UnreadableSecret."""
    if settings.CREDENTIAL_KEYS:
        if keys := _parse_keys(settings.CREDENTIAL_KEYS, "CLUSTERMGR_CREDENTIAL_KEYS"):
            return keys
        raise UnreadableSecret(say("credential-keys-unreadable", place="CLUSTERMGR_CREDENTIAL_KEYS"))
    return _read(_file())


def add_key() -> Key:
    """Add a new key, which encrypts from now on. Raises KeysInEnvironment, UnreadableSecret."""
    key = Key(secrets.token_bytes(KEY_BYTES))
    _rewrite(lambda ring: [key, *ring])
    return key


def remove_unused_keys(needed: Container[str], today: date) -> int:
    """Move the unused keys except the first to today's file of removed keys, and return their number.

    Raises KeysInEnvironment, UnreadableSecret.
    """
    with _changing():
        ring = read_keys()
        unused = [key for key in ring[1:] if key.id not in needed and key != ring[0]]
        if unused:
            # First this file, so that an interruption loses no key.
            _write(removed_file(today), [*unused, *_read(removed_file(today))])
            _write(_file(), [key for key in ring if key not in unused])
    return len(unused)


def recover_keys(needed: Container[str]) -> int:
    """Put the removed keys that are needed back, and return their number. Raises UnreadableSecret."""

    def missing(ring: list[Key]) -> list[Key]:
        return [key for key in _removed_keys().values() if key.id in needed and key not in ring]

    count = len(missing(read_keys()))
    if count:
        # Never in the first place, which encrypts: the key may have been removed because it has leaked.
        _rewrite(lambda ring: [*(ring or [Key(secrets.token_bytes(KEY_BYTES))]), *missing(ring)])
    return count


def destroy_removed_keys(*, before: date) -> None:
    """Delete the keys that were removed before that day. Raises UnreadableSecret."""
    if files := [file for day, file in removed_files().items() if day < before]:
        with _changing():
            for file in files:
                file.unlink(missing_ok=True)
            _sync_folder()


def removed_file(day: date) -> Path:
    """Return the file for the keys that are removed on that day. It has the same format as the file of the keys."""
    return _file().with_name(f"{_file().name}{_REMOVED}{day}")


def removed_files() -> dict[date, Path]:
    """Return the files of removed keys by their day. None counts while the keys are set in the environment."""
    if settings.CREDENTIAL_KEYS:
        return {}
    prefix = f"{_file().name}{_REMOVED}"
    files = {}
    for file in _file().parent.glob(f"{glob.escape(prefix)}????-??-??"):
        with suppress(ValueError):
            files[date.fromisoformat(file.name.removeprefix(prefix))] = file
    return files


def _removed_keys() -> dict[str, Key]:
    return {key.id: key for file in removed_files().values() for key in _read(file)}


def _create_first_key() -> Key:
    """Return the first key. If two processes start together, the second uses the key of the first."""
    return _rewrite(lambda ring: ring or [Key(secrets.token_bytes(KEY_BYTES))])[0]


def _context_bytes(context: tuple[str, ...]) -> bytes:
    # As JSON: with a separator, ("a", "b/c") and ("a/b", "c") would be the same context.
    return json.dumps(context).encode()


def _parse_keys(text: str, place: str) -> list[Key]:
    try:
        read = [Key(base64.b64decode(word, b"-_", validate=True)) for word in text.replace(",", " ").split()]
    except (binascii.Error, ValueError) as error:
        raise UnreadableSecret(say("credential-keys-unreadable", place=place)) from error
    if any(len(key.raw) != KEY_BYTES for key in read):
        raise UnreadableSecret(say("credential-keys-unreadable", place=place))
    return read


def _read(file: Path) -> list[Key]:
    try:
        return _parse_keys(guess_text(file.read_bytes()).text, str(file))
    except FileNotFoundError:
        return []
    except (OSError, NotText) as error:
        raise UnreadableSecret(say("credential-keys-unreadable", place=file)) from error


def _rewrite(change: Callable[[list[Key]], list[Key]]) -> list[Key]:
    """Replace the keys in the file. Raises KeysInEnvironment, UnreadableSecret."""
    with _changing():
        # Read under the lock, so that two processes that add a key at the same time keep both.
        changed = change(read_keys())
        _write(_file(), changed)
    return changed


@contextmanager
def _changing() -> Iterator[None]:
    """Let only this process change the files of keys. Raises KeysInEnvironment, UnreadableSecret."""
    if settings.CREDENTIAL_KEYS:
        raise KeysInEnvironment
    try:
        with _locked():
            yield
    except OSError as error:
        raise UnreadableSecret(say("credential-keys-unreadable", place=_file())) from error


def _write(target: Path, keys: list[Key]) -> None:
    """Replace the file, completely or not at all."""
    draft = _file().with_name(f"{_file().name}.new")
    draft.unlink(missing_ok=True)
    with os.fdopen(os.open(draft, os.O_WRONLY | os.O_CREAT | os.O_EXCL, 0o600), "w", encoding="ascii") as file:
        file.write("".join(f"{key.text}\n" for key in keys))
        file.flush()
        os.fsync(file.fileno())
    draft.replace(target)
    _sync_folder()


def _sync_folder() -> None:
    """Write the folder to disk: after a power failure, the database may need the new keys."""
    folder = os.open(_file().parent, os.O_RDONLY)
    try:
        os.fsync(folder)
    finally:
        os.close(folder)


@contextmanager
def _locked() -> Iterator[None]:
    # A separate file, because the file of the keys is replaced, and a lock on a replaced file has no effect.
    lock = os.open(_file().with_name(f"{_file().name}.lock"), os.O_WRONLY | os.O_CREAT, 0o600)
    try:
        fcntl.flock(lock, fcntl.LOCK_EX)
        yield
    finally:
        os.close(lock)


def _file() -> Path:
    return Path(settings.CREDENTIAL_KEYS_FILE)
