"""Reads and creates private SSH keys.

asyncssh is imported lazily: loading it takes a quarter of a second, and the start of the console needs no key.
"""

from dataclasses import dataclass, field

lazy import asyncssh

from clusters.domain.messages import Message, say

ALGORITHM = "ssh-ed25519"
COMMENT = "failover cluster console"
QUOTES = "\"'`“”„‘’"
INVISIBLE = {**dict.fromkeys(map(ord, "\ufeff\u200b\u2060")), 0xA0: " ", 0x202F: " "}
MAX_KEY_LENGTH = 20_000  # an RSA key of 16384 bits has 13 kB


class NoKey(ValueError):
    """The text is not a private key, or its passphrase is missing or wrong. `message` says which."""

    def __init__(self, message: Message) -> None:
        super().__init__(message.code)
        self.message = message


@dataclass(frozen=True, slots=True)
class PrivateKey:
    """A private key. `text` is secret and has no passphrase. The other fields may be shown."""

    text: str = field(repr=False)
    public: str
    fingerprint: str


def read(text: str, passphrase: str = "") -> PrivateKey:
    """Read a key in the format of ssh-keygen. Raises NoKey."""
    if len(text) > MAX_KEY_LENGTH:
        raise NoKey(say("key-unreadable"))
    text = _cleaned(text)
    try:
        key = asyncssh.import_private_key(text, passphrase or None)
    except (asyncssh.KeyEncryptionError, asyncssh.KeyImportError, ValueError) as error:
        raise NoKey(_why_unreadable(passphrase, str(error).lower())) from error
    return _private_key(key)


def generate() -> PrivateKey:
    """Create a new key."""
    return _private_key(asyncssh.generate_private_key(ALGORITHM, comment=COMMENT))


def fingerprint(public: str) -> str:
    """Return the fingerprint of a public key, like `ssh-keygen -l`. Raises ValueError if it is not one."""
    try:
        return asyncssh.import_public_key(public).get_fingerprint()
    except asyncssh.KeyImportError as error:
        raise ValueError("no public key") from error


def _cleaned(text: str) -> str:
    """Remove quotes, indents and special spaces, which come from copying the key out of another file."""
    plain = text.translate(INVISIBLE).replace("\\n", "\n").strip().strip(QUOTES)
    return "\n".join(line.strip() for line in plain.strip().splitlines()) + "\n"


def _why_unreadable(passphrase: str, error: str) -> Message:
    """Return why the key cannot be read."""
    locked = "passphrase" in error or "decrypt" in error or "encrypt" in error
    if not locked:
        return say("key-unreadable")
    return say("key-passphrase-wrong") if passphrase else say("key-passphrase-needed")


def _private_key(key: asyncssh.SSHKey) -> PrivateKey:
    public = key.export_public_key().decode().strip()
    return PrivateKey(key.export_private_key().decode(), public, key.get_fingerprint())
